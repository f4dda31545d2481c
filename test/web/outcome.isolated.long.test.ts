import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { demonstrationOf } from '../../src/operations/load/demonstration.ts';
import { recordingOf } from '../../src/operations/store/formats/recording.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { orderOf } from '../../web/player/order.ts';
import { record } from '../../web/simulation/record.ts';
import { unpackRecording } from '../../web/simulation/recorded.ts';
import { steer } from '../../web/simulation/steer.ts';
import { outcomeOfSweep } from '../../web/simulation/sweep.ts';
import { sampled } from '../size.ts';

const textOf = (rest: string) => `{ scenario: a, nodes: 3, run: { for: 500ms, settle: 500ms, seed: 1 }, ${rest} }`;

function load(text: string) {
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
  expect(problems).toEqual([]);
  return scenarios[0]!;
}

describe('a page shows the verdict of the command line', () => {
  it.each([
    ['only exceptions', 'pass', /^only exceptions were checked/, 'always: [], eventually: []'],
    [
      'a figure without a bound',
      'pass',
      /^only exceptions/,
      'always: [], metrics: { availability: {} }, eventually: []',
    ],
    ['a property', 'pass', /^not checked: /, 'always: [election-safety], eventually: []'],
    [
      'a violation in another seed',
      'inconclusive',
      /does not decide 'violated: linearizable'/,
      'violated: [linearizable]',
    ],
  ])('if the scenario looks for %s', async (_, verdict, reason, expected) => {
    const rest = `protocol: raft, expect: { ${expected} }`;
    const text = textOf(rest);
    const scenario = load(text);
    const { animation } = record(scenario, { seed: 1, strict: false }, { onProgress: () => {}, onGlimpse: () => {} });
    const { run } = await unpackRecording(recordingOf(scenario, runSeed(scenario, 1, { record: true }), false));
    const byHand = steer(scenario, {
      order: orderOf(text, 1),
      from: { atUs: 0, events: 0 },
      setup: [],
      commands: ['wait 500ms'],
    });
    expect([animation.verdict, run.verdict]).toEqual([verdict, verdict]);
    // A schedule checks a property that `violated` names.
    expect(byHand.animation.verdict).toBe('pass');
    expect(animation.reasons[0] ?? '').toMatch(reason);
    expect(resultOfSeed(scenario, runSeed(scenario, 1).result).verdict).toBe(verdict);
    // No seed of the sweep has the expected violation.
    expect(outcomeOfSweep(orderOf(text, 1))).toMatchObject({ verdict: verdict === 'pass' ? 'pass' : 'fail' });
  });
});

describe('the demonstration of a planted bug', () => {
  const main = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];
  const planted = protocols
    .filter(({ name }) => main.includes(name))
    .flatMap((protocol) => protocol.bugs.map((bug) => ({ protocol, bug })));

  it.each(
    sampled(
      planted.filter(({ bug }) => bug.shownBy !== undefined),
      3,
    ),
  )('violates the property of $bug.name', (subject) => {
    const { file, text, bug, variant, seed } = demonstrationOf(subject, '')!;
    const { scenarios } = loadScenarios({ file, text, bug, registry: defaultRegistry() });
    const { result } = runSeed(scenarios.find((each) => each.variant === variant)!, seed, { stopAtViolation: true });
    expect(result.violations).toContainEqual(
      expect.objectContaining({ property: subject.bug.caughtBy, expected: false }),
    );
  });

  it('is not offered if no seed shows the bug', () => {
    const { protocol, bug } = planted.find(({ bug }) => bug.name === 'member-added-twice')!;
    expect(demonstrationOf({ protocol, bug: { ...bug, caughtBy: 'vote-durability' } }, '')).toBeNull();
  });
});

it('the maximum of a bounded metric in a table of variants leads to its run', () => {
  const text = `scenario: a
protocol: raft
nodes: 3
run: { for: 2s, settle: 1s, seeds: 2 }
faults: [{ at: 1s, crash: leader, for: 500ms }]
expect: { metrics: { unavailability: { atMost: 2s } } }
variants: { one: {}, two: { faults.0.crash: majority } }`;
  const outcome = outcomeOfSweep({ file: 'a.yaml', text, bug: null, overrides: [], protocol: null });
  const seeds = 'maxima' in outcome ? outcome.maxima.flatMap((group) => group.seeds) : [];
  const bounded = seeds.filter(({ label }) => label.startsWith('unavailability.max'));
  expect(bounded.map(({ variant }) => variant)).toEqual(['one', 'two']);
});
