import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type CommandOutcome, exitCodeOf } from '../../src/cli/exit-code.ts';
import { parseReporters } from '../../src/cli/output/reporters.ts';
import { UsageError } from '../../src/core/options/usage-error.ts';
import { countSeeds } from '../../src/core/scenario/sections/seeds.ts';
import { eachSeed, parseShard, selectSeeds } from '../../src/operations/jobs/seeds/seeds.ts';
import { parseOverride } from '../../src/operations/load/parse-override.ts';

const own = [{ first: 1, last: 200 }];

describe('selectSeeds', () => {
  it("defaults to all of the scenario's seeds", () => {
    expect(selectSeeds(own, {})).toEqual({ ranges: own, partial: false });
  });

  it.each([
    ['5..9', { first: 5, last: 9 }],
    ['7', { first: 1, last: 7 }],
    ['0..0', { first: 0, last: 0 }],
    ['9007199254740990..9007199254740991', { first: 2 ** 53 - 2, last: 2 ** 53 - 1 }],
  ])('reads --seeds %s', (seeds, range) => {
    expect(selectSeeds(own, { seeds })).toEqual({ ranges: [range], partial: false });
  });

  it('treats a single seed as a partial sweep', () => {
    expect(selectSeeds(own, { seed: '17' })).toEqual({
      ranges: [{ first: 17, last: 17 }],
      partial: true,
      isOneSeed: true,
    });
  });

  it.each(['', '0', 'x', '1-5', '5..1', '1..', '..5', '1..2..3', '-1', '1.5', '1e3', '9007199254740992', '100@'])(
    'refuses --seeds %j',
    (seeds) => {
      expect(() => selectSeeds(own, { seeds })).toThrow(UsageError);
    },
  );

  it.each(['', '1x', '-1', '1.5', '1..5', '9007199254740992'])('refuses --seed %j', (seed) => {
    expect(() => selectSeeds(own, { seed })).toThrow(UsageError);
  });

  it('rejects --seed together with --seeds', () => {
    expect(() => selectSeeds(own, { seed: '1', seeds: '1..2' })).toThrow('are mutually exclusive');
  });

  it('counts and visits both ends of every range, in order', () => {
    const ranges = [
      { first: 3, last: 5 },
      { first: 0, last: 1 },
    ];
    expect([...eachSeed(ranges)]).toEqual([3, 4, 5, 0, 1]);
    expect(countSeeds(ranges)).toBe(5);
  });
});

describe('shards', () => {
  const ranges = fc.uniqueArray(fc.integer({ min: 0, max: 40 }), { minLength: 1, maxLength: 8 }).map((starts) =>
    // Each block of 100 holds at most one range, so ranges never overlap.
    starts.map((start) => ({ first: start * 100, last: start * 100 + ((start * 7) % 90) })),
  );

  it('partition the seeds evenly and in order', async () => {
    await fc.assert(
      fc.property(ranges, fc.integer({ min: 1, max: 20 }), (all, of) => {
        const parts = Array.from({ length: of }, (_, index) => selectSeeds(all, {}, { index: index + 1, of }));
        expect(parts.flatMap((part) => [...eachSeed(part.ranges)])).toEqual([...eachSeed(all)]);
        const sizes = parts.map((part) => countSeeds(part.ranges));
        expect(Math.max(...sizes) - Math.min(...sizes)).toBeLessThanOrEqual(1);
        expect(parts.every(({ partial }) => partial)).toBe(true);
      }),
    );
  });

  it('are numbered from 1', () => {
    expect(parseShard('2/8')).toEqual({ index: 2, of: 8 });
    for (const text of ['0/8', '9/8', '1', '1/0', 'a/b', '-1/2', '1.5/2', '']) {
      expect(() => parseShard(text)).toThrow(UsageError);
    }
  });
});

describe('parseOverride', () => {
  it('splits at the first equals sign', () => {
    expect(parseOverride('network.loss=5%')).toEqual({ path: 'network.loss', value: '5%' });
    expect(parseOverride('about=a=b')).toEqual({ path: 'about', value: 'a=b' });
    expect(parseOverride('about=')).toEqual({ path: 'about', value: '' });
  });

  it.each(['', 'nodes', '=5'])('refuses %j', (text) => {
    expect(() => parseOverride(text)).toThrow('path=value');
  });
});

describe('parseReporters', () => {
  const chosen = (...given: Parameters<typeof parseReporters>) =>
    parseReporters(...given).map(({ reporter, ...where }) => ({ reporter: reporter.name, ...where }));

  it('writes the default report to standard output unless another one goes there', () => {
    const usual = { reporter: 'default', stream: 'output', file: null };
    expect(chosen([])).toEqual([usual]);
    expect(chosen(['json'])).toEqual([{ ...usual, reporter: 'json' }]);
    expect(chosen(['json=a=b.json'])).toEqual([usual, { ...usual, reporter: 'json', file: 'a=b.json' }]);
  });

  it('adds GitHub annotations automatically, on standard error', () => {
    const github = { GITHUB_ACTIONS: 'true' };
    const annotations = { reporter: 'github', stream: 'error', file: null };
    expect(chosen(['json'], github)).toEqual([{ reporter: 'json', stream: 'output', file: null }, annotations]);
    expect(chosen(['github'], github)).toEqual([{ ...annotations, stream: 'output' }]);
  });

  it('rejects two reporters on standard output', () => {
    expect(() => parseReporters(['json', 'default'])).toThrow('Only one reporter');
  });

  it.each([
    ['jsn', "Did you mean 'json'?"],
    ['xml', 'Reporters: default, verbose, json, ndjson, junit, github, markdown, html, csv, baseline.'],
    ['junt', "Did you mean 'junit'?"],
    ['json=', 'json=out.json'],
    ['junit=', 'junit=out.xml'],
  ])('rejects %s and lists the alternatives', (text, hint) => {
    try {
      parseReporters([text]);
      expect.unreachable();
    } catch (error) {
      expect((error as UsageError).hint).toContain(hint);
    }
  });
});

it.each<[CommandOutcome, number]>([
  [{ verdict: null }, 4],
  [{ verdict: 'pass' }, 0],
  [{ verdict: 'pass', hasUnmatched: true }, 4],
  [{ verdict: 'inconclusive', hasUnmatched: true }, 3],
  [{ verdict: 'fail', hasUnmatched: true }, 1],
  [{ verdict: 'fail', hasInvalidInput: true }, 2],
  [{ verdict: 'fail', isUnreliable: true }, 70],
  [{ verdict: 'fail', isUnreliable: true, isDeferred: true }, 0],
  [{ verdict: 'pass', isWritten: false, isDeferred: true }, 70],
])('the outcome %j has the exit code %i', (outcome, code) => {
  expect(exitCodeOf(outcome)).toBe(code);
});
