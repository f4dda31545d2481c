import { afterAll, describe, expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';
import { splitbrain } from '../../cli/binary.ts';

const { run, explore, hunt, merge, validate, replay, WorkerPool } = library;
const pool = new WorkerPool({ size: 1 });
afterAll(() => pool.close());

/** A protocol of two nodes that run `start`, and that never respond to a client. */
function protocol(start: string, fields = ''): string {
  return written({
    'p.mjs': `import { defineProtocol, Node } from 'splitbrain';
      class Member extends Node { onStart() { ${start}; this.broadcast({ type: 'Hi' }); } onHi() { this.greeted = true; } onRequest() {} }
      export default defineProtocol({
        name: 'p', about: 'A test.', nodes: 2, node: Member, receives: { Hi: true, Request: true }, timers: {}, ${fields}
      });`,
  });
}

function scenarioOf(use: string, always?: readonly string[]) {
  const expectations = always === undefined ? {} : { expect: { always } };
  const settings = { run: { for: '200ms', settle: '0s', seeds: 2 }, explore: { crashes: 0 } };
  return { scenario: 'a', protocol: { use }, ...settings, ...expectations };
}

const leaderRole = "heldRoles: ['leader'], leaderRole: 'leader'";
const leads = "this.becomes('leader', { epoch: this.id + 1 })";

describe('a listed property that had nothing to check', () => {
  it.each([
    ['election-safety', '', leaderRole, 'no node reported that it became'],
    ['election-safety', leads, "heldRoles: ['leader']", "no 'leaderRole'"],
    ['state-machine-safety', '', '', 'no server reported that it applied'],
    ['refused-commands', '', '', 'expected: refused'],
  ])('is inconclusive in run and explore: %s %s %s', async (property, start, fields, why) => {
    const scenario = scenarioOf(protocol(start, fields), [property]);
    const { verdict, scenarios } = await run(scenario, { pool });
    expect([verdict, scenarios[0]!.expectations[0]!.detail]).toEqual(['inconclusive', expect.stringContaining(why)]);
    expect((await explore(scenario, { pool })).verdict).toBe('inconclusive');
  });

  it('passes if some seeds had something to check', async () => {
    const sometimes = protocol(`if (this.id === 0 && this.random() < 0.5) ${leads}`, leaderRole);
    const scenario = scenarioOf(sometimes, ['election-safety']);
    const idle: boolean[] = [];
    const { verdict } = await run(scenario, { pool, seeds: 10, onRun: (each) => idle.push('idle' in each) });
    expect([verdict, new Set(idle).size]).toEqual(['pass', 2]);
  });

  it('is inconclusive after a merge', async () => {
    const file = written({ 'a.yaml': JSON.stringify(scenarioOf(protocol('', leaderRole), ['election-safety'])) });
    const shards = [`${file}.1.json`, `${file}.2.json`];
    for (const [index, shard] of shards.entries()) {
      splitbrain(['run', file, '--jobs', '1', '--shard', `${index + 1}/2`, '--reporter', `json=${shard}`]);
    }
    expect((await merge(shards)).verdict).toBe('inconclusive');
  });
});

describe("a user's property", () => {
  const withProperty = (create: string) =>
    scenarioOf(
      protocol(
        "this.observe({ kind: 'lock:held' })",
        `properties: [{ name: 'mine', about: 'A test.', source: 'test', create: ${create} }]`,
      ),
    );

  it.each([
    "({ violate }) => ({ async onLockHeld() { await 0; violate([0], 'late'); } })",
    "({ violate }) => ({ *onLockHeld() { violate([0], 'never'); } })",
    "async ({ violate }) => ({ onLockHeld() { violate([0], 'never'); } })",
  ])('fails if it is not synchronous: %s', async (create) => {
    expect(await run(withProperty(create), { pool })).toMatchObject({
      verdict: 'fail',
      text: expect.stringContaining('async'),
    });
  });

  it.each([
    ['onLockHold() {}', true],
    ['onLockHeld() {}, onLockHold() {}', false],
    ['onQuorumLost() {}', false],
  ])('with the methods %s has a misspelled one: %s', async (methods, isMisspelled) => {
    const scenario = withProperty(`() => ({ ${methods} })`);
    const { diagnostics } = (await run(scenario, { pool })).scenarios[0]!;
    expect(diagnostics.some(({ message }) => message.includes('probably onLockHeld'))).toBe(isMisspelled);
    expect((await explore(scenario, { pool })).verdict).toBe(methods.includes('onLockHeld') ? 'pass' : 'inconclusive');
  });
});

it('an interrupted search is inconclusive, whatever it has covered', async () => {
  const controller = new AbortController();
  const { verdict, coverage } = await explore(
    {
      scenario: 'interrupted',
      protocol: 'raft',
      nodes: 5,
      explore: { crashes: 0, commands: [], timers: 1 },
    },
    {
      pool,
      signal: controller.signal,
      onProgress: ({ depth }) => {
        if (depth > 0) controller.abort();
      },
    },
  );
  expect(coverage!.covered).toBeGreaterThanOrEqual(0);
  expect(verdict).toBe('inconclusive');
});

it('is inconclusive in run and hunt if the servers never respond', async () => {
  const silent = protocol('', "workloads: ['register']");
  expect((await run(scenarioOf(silent), { pool })).verdict).toBe('inconclusive');
  expect((await hunt(silent, { pool, seeds: 2 })).verdict).toBe('inconclusive');
});

it.each([
  ['', true],
  ["properties: [{ name: 'mine', about: 'A test.', source: 'test', create: () => ({ onSend() {} }) }]", false],
])('hunt and explore report a protocol without properties: %s', async (fields, isReported) => {
  const file = protocol('', fields);
  const reports = [await hunt(file, { pool, seeds: 1 }), await explore(scenarioOf(file), { pool })];
  expect(reports.map(({ text }) => /only\s+for\s+exceptions/.test(text))).toEqual([isReported, isReported]);
});

describe('servers that never respond', () => {
  const silent = () => ({
    ...scenarioOf(protocol('', "workloads: ['register']")),
    explore: { crashes: 0, retries: 0 },
  });

  it('are inconclusive in explore', async () => {
    expect(await explore(silent(), { pool })).toMatchObject({
      verdict: 'inconclusive',
      text: expect.stringContaining('no client operation succeeded'),
    });
  });

  it('are inconclusive for one selected seed, but a shard leaves that to merge', () => {
    const file = written({ 'a.yaml': JSON.stringify(silent()) });
    const report = `${file}.json`;
    const commands = [
      ['replay', file, '--seed', '1'],
      ['run', file, '--seed', '1', '--reporter', `json=${report}`],
      ['merge', report],
      ['run', file, '--jobs', '1', '--shard', '1/2'],
    ];
    expect(commands.map((command) => splitbrain(command).code)).toEqual([3, 3, 3, 0]);
  });
});

it.each([
  [[], 'pass'],
  [['--deny-warnings'], 'fail'],
])('merges shards that have a warning and ran with %j to %s', async (deny, verdict) => {
  const rule = { from: 'all', to: 'all', latency: '1ms' };
  const network = { links: [rule, rule] };
  const file = written({ 'a.yaml': JSON.stringify({ ...scenarioOf('heartbeat', []), network }) });
  const report = `${file}.json`;
  const flags = ['--jobs', '1', '--shard', '1/1', '--defer-verdict', ...deny, '--reporter', `json=${report}`];
  expect(splitbrain(['run', file, ...flags]).code).toBe(0);
  expect((await merge([report])).verdict).toBe(verdict);
});

it('validate states that a shared role selects one node, which is not a warning', async () => {
  const faults = ['follower', 'leader', { all: 'follower' }].map((crash) => ({ at: '1s', crash, for: '1s' }));
  const { verdict, files } = await validate({ scenario: 'a', protocol: 'raft', faults }, { denyWarnings: true });
  expect(verdict).toBe('pass');
  expect(files[0]!.scenarios[0]!.notes).toEqual([
    "faults[0]: 'follower' selects only one random node with that role, not all of them",
  ]);
});

it('reproduces a failure of an inline scenario with a library call', async () => {
  const scenario = { scenario: 'a', protocol: 'raft', run: { for: '1s', settle: '1s', seed: 1 } };
  const { text } = await run(scenario, { pool, bug: 'vote-not-persisted', set: { nodes: 3 } });
  const call = /Reproduce: await (.*)/.exec(text)![1];
  const { result } = await new Function('replay', 'scenario', `return ${call}`)(replay, scenario);
  expect(result.violations[0]).toMatchObject({ property: 'vote-durability' });
  expect(Object.keys(result.violations[0].status)).toHaveLength(3);
});
