import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import schema from '../../schema/report.json' with { type: 'json' };
import { violations } from '../report/schema-check.ts';
import { passing, splitbrain, temporaryDirectory } from './binary.ts';

/** Has sweep-level expectations: bounds that some seeds miss, and a mark that only some seeds reach. */
const judged = `${passing.replace('seeds: 1..3', 'seeds: 1..11')}expect:
  sometimes: [log-truncated]
  metrics:
    operation-latency.mean: { atMost: 1us }
    recovery-time.p99: { atMost: 1us }
`;
const varied = `${passing.replace('small', 'varied')}variants:
  plain: {}
  lossy: { network.loss: 5% }
`;

function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

/** The parts of a report that the tests corrupt. */
interface Report {
  readonly tool: object;
  readonly shard: object;
  readonly scenarios: readonly [{ readonly runs: readonly [object] }];
}

/** Runs all shards of a sweep and returns the names of their reports. */
function shardsOf(directory: string, of: number, args: readonly string[]): readonly string[] {
  return Array.from({ length: of }, (_, index) => {
    const file = `shard-${index + 1}.json`;
    splitbrain(['run', ...args, '--shard', `${index + 1}/${of}`, '--reporter', `json=${file}`], { directory });
    return file;
  });
}

describe('merge', () => {
  it.each([
    ['two', 2, []],
    ['more shards than some scenario has seeds', 4, []],
    ['other seeds and a changed scenario', 3, ['--seeds', '9@release', '--set', 'network.loss=3%']],
    ['a planted bug', 2, ['--bug', 'vote-not-persisted']],
  ])('produces the same bytes as an unsharded sweep: %s', (_, of, more) => {
    // The interval of a latency depends on the number of samples in each seed, which a shard does not list.
    const confident = `${judged}    operation-latency.p50: { atMost: 500ms, confidence: 95% }\n`;
    const directory = directoryWith({ 'judged.yaml': confident, 'varied.yaml': varied });
    const args = ['judged.yaml', 'varied.yaml', ...more];
    const whole = splitbrain(['run', ...args, '--reporter', 'json=whole.json'], { directory });
    const shards = shardsOf(directory, of, args);
    const merged = splitbrain(['merge', ...shards.toReversed(), '--reporter', 'json=merged.json'], { directory });
    expect(splitbrain(['merge', 'shard-*.json'], { directory }).stdout).toBe(merged.stdout);
    const read = (file: string) => readFileSync(join(directory, file), 'utf8');
    expect(read('merged.json')).toBe(read('whole.json'));
    expect([merged.code, merged.stdout]).toEqual([whole.code, whole.stdout]);
    expect(merged.stderr).toBe('');
    expect(violations(JSON.parse(read('shard-1.json')), schema)).toEqual([]);
  });

  it('checks the expectations that no single shard can', () => {
    const directory = directoryWith({ 'judged.yaml': judged });
    const [first = '', second = ''] = shardsOf(directory, 2, ['judged.yaml']);
    const verdictsOf = (text: string) => {
      const [{ expectations }] = JSON.parse(text).scenarios;
      return expectations
        .filter(({ kind }: { kind: string }) => kind === 'metric')
        .map(({ verdict }: { verdict: string }) => verdict);
    };
    expect(verdictsOf(readFileSync(join(directory, first), 'utf8'))).toEqual(['not-judged', 'not-judged']);
    const { stdout } = splitbrain(['merge', first, second, '--reporter', 'json'], { directory });
    expect(verdictsOf(stdout)).toEqual(['fail', 'fail']);
  });

  it('lists the seeds that a shard did not run, and does not pass without them', () => {
    const directory = directoryWith({ 'judged.yaml': judged });
    const [first = '', second = ''] = shardsOf(directory, 2, ['judged.yaml']);
    const report = JSON.parse(readFileSync(join(directory, second), 'utf8'));
    report.scenarios[0].runs.pop();
    writeFileSync(join(directory, second), JSON.stringify(report));
    const { code, stdout, stderr } = splitbrain(['merge', first, second], { directory });
    expect(stderr).toContain('shard-2.json: small: seed 11 did not run\n');
    expect(stdout).toContain('not checked');
    expect(stdout).toMatch(/INCONCLUSIVE.*1 of 11 seeds did not run/);
    expect(code).toBe(3);
  });
});

describe('incomplete or mismatched shards', () => {
  const directory = () =>
    directoryWith({ 'small.yaml': passing, 'other.yaml': varied, 'empty.json': '', 'text.json': '{ "a": ' });

  it('are rejected, and nothing is written', () => {
    const here = directory();
    const [one = '', two = '', three = ''] = shardsOf(here, 3, ['small.yaml']);
    const change = (name: string, changes: (report: Report) => unknown) => {
      const report = JSON.parse(readFileSync(join(here, two), 'utf8'));
      changes(report);
      writeFileSync(join(here, name), JSON.stringify(report));
      return name;
    };
    const [other = ''] = shardsOf(here, 2, ['small.yaml']).map((file) => {
      writeFileSync(join(here, `of-two-${file}`), readFileSync(join(here, file)));
      return `of-two-${file}`;
    });
    shardsOf(here, 3, ['small.yaml']);
    splitbrain(['run', 'small.yaml', '--reporter', 'json=whole.json'], { directory: here });
    const cases: readonly (readonly [readonly string[], string])[] = [
      [[one, three], 'shard 2 missing'],
      [[one, two, two, three], 'are both shard 2'],
      [[one, other, three], 'one was split into 3 shards, the other into 2'],
      [[one, two, 'whole.json'], 'is the report of a whole sweep'],
      [[one, two, 'empty.json'], 'did that shard end early?'],
      [[one, two, 'text.json'], 'is not JSON'],
      [[one, two, 'small.yaml'], 'is not JSON'],
      [[one, two, 'shard-4.json'], 'No such file: shard-4.json'],
      [
        [one, change('a.json', ({ tool }) => Object.assign(tool, { version: '0.0.1' })), three],
        'was written by splitbrain 0.0.1, and',
      ],
      [[one, change('b.json', (report) => Object.assign(report, { schemaVersion: 3 })), three], 'schema version 3'],
      [[one, change('c.json', ({ shard }) => Object.assign(shard, { seeds: '1..9' })), three], 'with --seeds 1..9'],
      [
        [one, change('d.json', ({ scenarios }) => Object.assign(scenarios[0], { runs: [{}] })), three],
        'is corrupted: scenarios.0.runs.0.seed is missing',
      ],
      [
        [one, change('e.json', ({ shard }) => Object.assign(shard, { sources: [{ file: 'x', text: '' }] })), three],
        'the other x',
      ],
      [
        [one, change('f.json', ({ scenarios }) => Object.assign(scenarios[0].runs[0], { seed: 77 })), three],
        'seed 77 of small does not belong',
      ],
    ];
    for (const [files, message] of cases) {
      const { code, stdout, stderr } = splitbrain(['merge', ...files, '--reporter', 'json=out.json'], {
        directory: here,
      });
      expect(stderr).toContain(message);
      expect([code, stdout]).toEqual([2, '']);
      expect(() => readFileSync(join(here, 'out.json'))).toThrow('ENOENT');
    }
  });

  it('checks shards from an earlier version, with a warning', () => {
    const here = directory();
    const shards = shardsOf(here, 2, ['small.yaml']);
    for (const file of shards) {
      const report = readFileSync(join(here, file), 'utf8');
      writeFileSync(join(here, file), report.replace(/"version":\s*"[^"]*"/, '"version":"0.0.1"'));
    }
    const { code, stderr } = splitbrain(['merge', ...shards], { directory: here });
    expect(stderr).toContain('the shards were run by splitbrain 0.0.1');
    expect(code).toBe(0);
  });
});

it('keeps the verdict of a whole report, including unmatched arguments and the comparison of a project', () => {
  const directory = temporaryDirectory();
  const run = 'run: { for: 500ms, settle: 0s, seeds: 10 }';
  writeFileSync(join(directory, 'a.yaml'), `scenario: a\nprotocol: paxos\n${run}\nexpect: { never: [torn-write] }\n`);
  const codeOf = (...args: string[]) => splitbrain([...args, '--quiet'], { directory }).code;
  expect(codeOf('run', 'a.yaml', 'missing/*.yaml', '--reporter', 'json=base.json')).toBe(4);
  expect(codeOf('merge', 'base.json')).toBe(4);
  writeFileSync(join(directory, 'splitbrain.yaml'), 'baseline: base.json\ntolerance: 5%\n');
  expect(codeOf('run', 'a.yaml', '--set', 'expect.never=[]', '--reporter', 'json=new.json')).toBe(3);
  expect(codeOf('merge', 'new.json', '--no-project')).toBe(3);
});
