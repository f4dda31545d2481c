// Every surface names the same gaps.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { directoryWith, splitbrain } from '../cli/binary.ts';

const SHORT = 'run: { for: 2s, settle: 2s, seeds: 1..2 }';
const RAFT = ['protocol: raft', 'nodes: 3', 'clients: { count: 2, rate: 20/s }', SHORT];
const CRASH = 'faults: [{ at: 1s, crash: leader, for: 300ms }]';
const NO_MAJORITY = 'faults: [{ at: 1s, crash: majority, for: forever }]';
const NO_COORDINATOR = ['protocol: two-phase-commit', SHORT, 'faults: [{ at: 1s, crash: coordinator, for: forever }]'];

function projectOf(lines: readonly string[], others: Readonly<Record<string, string>> = {}) {
  const directory = directoryWith({ 'a.yaml': ['scenario: a', ...lines].join('\n'), ...others });
  const command = (...words: readonly string[]) => {
    const { code, stdout, stderr } = splitbrain([...words], { directory });
    return { code, stderr, text: stdout.replace(/\s+/g, ' ') };
  };
  const run = (...flags: readonly string[]) => command('run', 'a.yaml', ...flags);
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  const account = (...flags: readonly string[]) => {
    run('--reporter', 'json=r.json', ...flags);
    return JSON.parse(read('r.json')).scenarios[0].unchecked;
  };
  return { command, run, read, account };
}

describe('a plain scenario with one crash', () => {
  it.each([
    ['raft', 'leader'],
    ['paxos', 'n1'],
    ['two-phase-commit', 'coordinator'],
    ['primary-backup', 'primary'],
  ])('of %s names its safety and liveness properties, and has no gap', (protocol, target) => {
    const { text } = projectOf([`protocol: ${protocol}`, SHORT, `faults: [{ at: 1s, crash: ${target} }]`]).run();
    expect(text).toMatch(/safety ✔ .* liveness ✔ /);
    expect(text).not.toContain('not checked');
  });

  it('counts the property of leases only if some node uses them', () => {
    const { run } = projectOf([...RAFT, CRASH]);
    expect(run().text).toContain('safety ✔ 10 properties');
    expect(run('--set', 'protocol.reads=lease').text).toContain('safety ✔ 11 properties');
    expect(run('--set', 'options={n1: {reads: lease}}').text).toContain('safety ✔ 11 properties');
  });
});

describe('a gap', () => {
  const GAP = 'progress, because no coordinator is left';

  it('is data in the JSON report', () => {
    const entry = { name: 'progress', kind: 'liveness', cause: 'lost-role', reason: 'no coordinator is left' };
    expect(projectOf(NO_COORDINATOR).account()).toContainEqual(entry);
  });

  it.each([[[]], [['--quiet']], [['--reporter', 'verbose']], [['--hunt', '--hunt-seeds', '1']]])(
    'is printed once with the flags %j, and qualifies the pass',
    (flags) => {
      const { code, text } = projectOf(NO_COORDINATOR).run(...flags);
      expect(code).toBe(0);
      expect(text.split(GAP)).toHaveLength(2);
      expect(text).toContain('2 of 2 seeds; liveness was not checked');
    },
  );

  it('is in the Markdown, JUnit and HTML reports', () => {
    const { run, read } = projectOf(NO_COORDINATOR);
    const formats = ['markdown', 'junit', 'html'];
    run(...formats.flatMap((format) => ['--reporter', `${format}=r.${format}`]));
    for (const format of formats) expect(read(`r.${format}`), format).toContain(GAP);
  });

  it('survives the merging of shards, and the reopening of a report', () => {
    const { command, run } = projectOf(NO_COORDINATOR);
    for (const shard of [1, 2]) run('--shard', `${shard}/2`, '--reporter', `json=${shard}.json`);
    expect(command('merge', '1.json', '2.json').text).toContain(GAP);
    run('--reporter', 'json=whole.json');
    expect(command('merge', 'whole.json').text).toContain(GAP);
  });
});

describe("'violated' without 'always'", () => {
  const run = (...flags: readonly string[]) =>
    projectOf([...RAFT, NO_MAJORITY, 'expect: { violated: [progress] }']).run(...flags);

  it('keeps the safety checks if it names only a liveness property', () => {
    expect(run('--bug', 'sends-before-sync').code).toBe(1);
    expect(run('--deny-warnings').code).toBe(0);
  });

  it('gets no warning if it names a safety property', () => {
    const flags = ['--set', 'expect.violated=[vote-durability]', '--bug', 'sends-before-sync', '--deny-warnings'];
    expect(run(...flags).code).toBe(0);
  });
});

describe('an override of a part of expect', () => {
  const BOUND = 'expect: { metrics: { recovery-time: { atMost: 50ms } } }';
  const OTHER = '{ recovery-time: null, lost-writes: { atMost: 0 } }';

  it('names a bound that a variant drops, and keeps it out of the footer', () => {
    const { text } = projectOf([
      ...RAFT,
      CRASH,
      BOUND,
      `variants: { own: {}, other: { expect.metrics: ${OTHER} } }`,
    ]).run();
    expect(text).toContain("recovery-time at most 50ms, because the variant replaces that part of the file's 'expect'");
    expect(text).not.toContain('Bounds:');
  });

  it('names a bound that --set drops, but not one that it changes', () => {
    const { account } = projectOf([...RAFT, CRASH, BOUND]);
    expect(account('--set', `expect.metrics=${OTHER}`)).toMatchObject([{ name: 'recovery-time', cause: 'replaced' }]);
    expect(account('--set', 'expect.metrics.recovery-time.atMost=1s')).toEqual([]);
  });

  it('names a deadline that becomes none, but not the reverse', () => {
    const listing = (within: string) => `[{ progress: true, within: ${within}, after: settle }]`;
    const uncheckedOf = (before: string, after: string) =>
      projectOf([...RAFT, CRASH, `expect: { eventually: ${listing(before)} }`]).account(
        '--set',
        `expect.eventually=${listing(after)}`,
      );
    expect(uncheckedOf('1s', 'forever')).toMatchObject([{ name: 'progress', part: 'within 1s' }]);
    expect(uncheckedOf('forever', '1s')).toEqual([]);
  });

  it('names a written deadline that the default replaces, but no other spelling of the same check', () => {
    const deadline = (after: string) => `[{ progress: true, within: 1s, after: ${after} }, progress]`;
    const bound = 'metrics: { recovery-time: { atMost: 2s } }';
    const { account } = projectOf([...RAFT, CRASH, `expect: { eventually: ${deadline('crash')}, ${bound} }`]);
    const respelled = `expect={ eventually: ${deadline('crash.start')}, metrics: { recovery-time.max: { atMost: 1s } } }`;
    expect(account('--set', respelled)).toEqual([]);
    expect(account('--set', 'expect.eventually.0={ progress: true, after: crash }')).toMatchObject([
      { part: 'within 1s after crash' },
    ]);
  });

  it('names a mark that an extending file drops', () => {
    const base = ['scenario: base', ...RAFT, CRASH, 'expect: { never: [lease-read] }'].join('\n');
    const { account } = projectOf(['extends: base.yaml', 'expect: { never: [snapshot-outdated] }'], {
      'base.yaml': base,
    });
    expect(account()).toMatchObject([{ name: 'lease-read', kind: 'mark' }]);
  });
});

describe('a part of a liveness check', () => {
  it('is named if an earlier window replaces the default deadline, until the list has both', () => {
    const early = '{ progress: true, within: 1s, after: crash }';
    const { account } = projectOf([...RAFT, CRASH, `expect: { eventually: [${early}] }`]);
    expect(account()).toMatchObject([{ name: 'progress', part: 'after settle' }]);
    expect(account('--set', `expect.eventually=[${early}, progress]`)).toEqual([]);
  });

  it('is named if a later fault cancels the rule that a detector must stay right', () => {
    const { account } = projectOf([
      'protocol: heartbeat',
      'run: { for: 4s, settle: 2s, seeds: 1..2 }',
      'faults: [{ at: 500ms, crash: n1, for: forever }]',
      'expect: { eventually: [{ strong-completeness: true, within: 1s, after: crash }, eventual-strong-accuracy] }',
    ]);
    expect(account()).toEqual([]);
    const later = account('--set', 'faults.1={ at: 3s, pause: n2, for: 10ms }');
    expect(later).toMatchObject([{ name: 'strong-completeness', cause: 'later-fault' }]);
  });
});

describe('a property that needs the reports of a program', () => {
  const SCENARIO = [
    'protocol: { main: ./main.mjs }',
    'nodes: 1',
    'run: { for: 100ms, seeds: 1 }',
    'expect: { always: [], eventually: [] }',
  ];
  const namesFor = (code: string) =>
    projectOf(SCENARIO, { 'main.mjs': `export default (node) => { ${code} };` })
      .account()
      .map(({ name }: { name: string }) => name);

  it('is missed only if the program makes them', () => {
    expect(namesFor("node.becomes('leader', 1);")).toEqual(['election-safety', 'leader']);
    expect(namesFor('')).toEqual([]);
  });
});

it('a history without reads gets a note that linearizable could not have failed', () => {
  const NOTE = 'linearizable could not have failed';
  const { run } = projectOf([...RAFT, CRASH]);
  expect(run('--set', 'clients.mix={ write: 1 }', '--reporter', 'verbose').text).toContain(NOTE);
  expect(run('--reporter', 'verbose').text).not.toContain(NOTE);
});

it('a liveness property that mayStop waives is printed once', () => {
  const { text } = projectOf([...RAFT, NO_MAJORITY, 'expect: { mayStop: [all] }']).run();
  expect(text).toContain('progress was not checked');
  expect(text).not.toContain('– progress');
});

it('the advice to expect a stall keeps the safety checks, and gets no warning', () => {
  const { run } = projectOf(['protocol: paxos', SHORT, 'faults: [{ at: 0s, crash: majority, for: forever }]']);
  const [, violated, always] = /under 'expect': (violated: \[.*?\])\. To keep the safety checks, add '(.*?)'/.exec(
    run().text,
  )!;
  expect(run('--set', `expect={ ${violated}, ${always} }`, '--deny-warnings').text).not.toContain('warning');
});

it('a failing report still names the guarantees that the options give up', () => {
  const { code, text } = projectOf([
    'protocol: { use: primary-backup, mode: asynchronous }',
    SHORT,
    'faults: [{ at: 1s, crash: all, for: forever }]',
  ]).run();
  expect(code).toBe(1);
  expect(text).toMatch(/not checked .*linearizable.* options give no such guarantee/);
});

describe('a passing gate', () => {
  const HUNT = ['--hunt', '--hunt-seeds', '1'];

  it("gives a gap of several scenarios one line, and shortens the author's own list", () => {
    const variants = 'variants: { three: { nodes: 3 }, five: { nodes: 5 } }';
    const { text } = projectOf([...RAFT, CRASH, 'expect: { always: [linearizable] }', variants]).run(...HUNT);
    expect(text.match(/9 safety properties, such as .*? replaces the defaults \(in a\)/g)).toHaveLength(1);
  });

  it('shows lost writes', () => {
    const scenario = ['protocol: { use: primary-backup, mode: asynchronous }', SHORT];
    const { code, text } = projectOf([...scenario, 'faults: [{ at: 1s, partition: [[primary], rest] }]']).run(...HUNT);
    expect(code).toBe(0);
    expect(text).toMatch(/acknowledged writes were lost/);
  });
});

describe('explore', () => {
  const command = (...words: readonly string[]) => projectOf(['protocol: paxos', 'nodes: 1']).command(...words);

  it('names the properties that a list leaves out', () => {
    const { code, text } = command('explore', 'a.yaml', '--set', 'expect.always=[validity]');
    expect(code).toBe(0);
    expect(text).toMatch(/not checked .*agreement.*'expect.always' replaces the defaults/);
  });

  it('is inconclusive if a liveness property is expected to be violated', () => {
    const { code, text } = command('explore', 'a.yaml', '--set', 'expect={ violated: [all-decided], always: all }');
    expect(code).toBe(3);
    expect(text).toContain('expect.violated (all-decided): liveness needs time');
  });
});
