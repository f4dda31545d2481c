import { describe, expect, it } from 'vitest';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { exampleOf, KIND_NAMES } from '../../../src/programs/shared/observations/kinds.ts';
import { library } from '../../api/built.ts';
import { splitbrain, temporaryDirectory } from '../../cli/binary.ts';
import { load, project, scenarioOf, simulate } from '../async/simulate.ts';
import { find, isSupported, scenario, shell } from '../native/scenarios.ts';
import { reporting, type Step, violated } from './scripted.ts';

/** Runs an async program that reports the same steps at the same times. */
async function reportingFromMain(steps: readonly Step[], fields: object = {}) {
  const main = `export default (node) => ${JSON.stringify(steps)}.forEach(([name, observe, rest], index) => {
    node.handle('Ping', () => {});
    if (name === node.name) setTimeout(() => node.report({ observe, ...rest }), 1000 * (index + 1));
  });`;
  const run = { for: `${steps.length + 1}s`, settle: '1s' };
  const document = { protocol: { main: './main.mjs' }, nodes: 3, run, ...fields };
  return simulate(await scenarioOf(project({ 'main.mjs': main }), document)).result;
}

/** Runs an external program that reports the same steps at the same times. */
async function reportingOnStdout(steps: readonly Step[], fields: object = {}) {
  const cases = steps.map(
    ([node, observe, rest], index) => `${node}:${index + 1}000000) echo '${JSON.stringify({ observe, ...rest })}';;`,
  );
  const script = `echo '{"idle":null}'; while read -r line; do
    now=\${line#*:}; now=\${now%%[!0-9]*}
    case $line in *node_id*)
      name=\${line#*'"node_id":"'}; name=\${name%%'"'*}
      echo '{"src":"'$name'","dest":"c0","body":{"type":"init_ok","in_reply_to":1}}';;
    esac
    case $name:$now in ${cases.join(' ')} esac
    echo '{"idle":'$((now / 1000000 * 1000000 + 1000000))'}'
  done`;
  const run = { for: `${steps.length + 1}s`, settle: '1s' };
  const document = {
    protocol: { speaks: 'maelstrom', run: ['sh', 'node.sh'] },
    nodes: 3,
    clients: { count: 0 },
    run,
    ...fields,
  };
  return simulate(await scenarioOf(project({ 'node.sh': script }), document)).result;
}

const seconds = ({ metrics }: RunResult, name: string) =>
  metrics[name]?.map(({ value }) => value && Math.round(value / 1e6));

const apply = (node: string, index: number, command: unknown, group?: string): Step => [
  node,
  'apply',
  { index, command, group },
];
const leads = (node: string, epoch?: number, group?: string): Step => [node, 'role', { role: 'Leader', epoch, group }];
const votes = (node: string, candidate: string): Step => [node, 'vote', { epoch: 1, candidate }];
const promises = (ballot: unknown, slot?: number): Step => ['n1', 'paxos:promise', { ballot, slot }];
const accepts = (node: string, ballot: unknown, value: unknown, slot = 1): Step => [
  node,
  'paxos:vote',
  { ballot, value, slot },
];
const learns = (node: string, value: string): Step => [node, 'paxos:learn', { value }];
const proposes: Step = ['n1', 'paxos:propose', { value: 'x' }];
const begins: Step = ['n1', 'transaction:begun', { transaction: 7, participants: ['n2', 'n3'] }];
const says = (node: string, vote: string): Step => [node, 'transaction:voted', { transaction: 7, vote }];
const decides = (node: string, outcome: string): Step => [node, 'transaction:decided', { transaction: 7, outcome }];
const suspects = (node: string, suspect: string): Step => [node, 'suspect', { suspect }];
const trusts = (node: string, trusted: string): Step => [node, 'trust', { trusted }];
const N3_DIES = { faults: [{ at: '1ms', crash: 'n3', for: 'forever' }] };

const ABORTS = { expect: { always: ['ac3-abort-validity'], eventually: [] } };
const allAgree = [begins, says('n2', 'yes'), says('n3', 'yes')];
const promisedBy = (node: string, ballot: unknown): Step => [node, 'paxos:promise', { ballot }];

describe.runIf(isSupported).each([
  ['a server', reporting],
  ['an async program', reportingFromMain],
  ['an external program', reportingOnStdout],
])('the observations of %s', (_host, reporting) => {
  it.each<[string, readonly Step[], object?]>([
    ['election-safety', [leads('n1', 1), leads('n2', 1)]],
    ['election-safety', [leads('n1', 1, 'a'), leads('n2', 1, 'a')]],
    ['one-vote-per-term', [votes('n1', '8e9e'), votes('n1', 'n2')]],
    ['state-machine-safety', [apply('n1', 1, 'a'), apply('n1', 1, 'b')]],
    ['converged', [apply('n1', 1, 'a'), apply('n2', 1, 'a')]],
    ['agreement', [learns('n1', 'x'), learns('n2', 'y')]],
    ['agreement', [accepts('n1', 1, 'x'), accepts('n2', 1, 'x'), accepts('n2', 2, 'y'), accepts('n3', 2, 'y')]],
    ['validity', [proposes, accepts('n1', 1, 'y'), accepts('n2', 1, 'y')]],
    ['one-value-per-ballot', [accepts('n1', '1.n1', 'x'), accepts('n2', [1, 'n1'], 'y')]],
    ['one-vote', [accepts('n1', 1, 'x'), accepts('n1', 1, 'y')], { expect: { always: ['one-vote'] } }],
    ['proposal-is-safe', [accepts('n1', 1, 'x'), promisedBy('n1', 2), promisedBy('n2', 2), accepts('n2', 2, 'y')]],
    ['proposal-is-safe', [accepts('n1', 1, 'x'), promisedBy('n2', 2), accepts('n2', 2, 'y')]],
    ['ac3-abort-validity', [...allAgree, decides('n1', 'abort')], ABORTS],
    ['strong-completeness', [leads('n2', 1), suspects('n1', 'n3')], N3_DIES],
    ['eventual-strong-accuracy', [trusts('n1', 'n2'), trusts('n1', 'n3'), leads('n2', 1), suspects('n1', 'n2')]],
    ['promise-kept', [promises([2, 'n2']), accepts('n1', [2, 'n1'], 'x', 5)]],
    ['learn-only-chosen', [learns('n2', 'x'), accepts('n1', 1, 'x')]],
    ['ac1-agreement', [decides('n1', 'commit'), says('n2', 'no')]],
    ['ac2-commit-validity', [begins, says('n2', 'yes'), decides('n1', 'commit')]],
    ['ac4-stability', [decides('n1', 'abort'), decides('n1', 'COMMIT')]],
    ['ac5-termination', [begins, says('n2', 'yes'), decides('n1', 'abort')]],
    ['strong-completeness', [suspects('n1', 'n3')], N3_DIES],
    ['eventual-strong-accuracy', [trusts('n1', 'n2'), suspects('n1', 'n2')]],
  ])('violate %s (case %#)', async (property, steps, fields) => {
    expect(violated(await reporting(steps, fields))).toEqual([property]);
  });

  it.each<[string, readonly Step[], object?]>([
    ['several groups', [leads('n1', 1, 'a'), leads('n2', 1, 'b'), apply('n1', 1, 'x', 'a'), apply('n2', 1, 'y', 'b')]],
    ['a number and its digits', [learns('n1', '5'), ['n2', 'paxos:learn', { value: 5 }]]],
    ['a repeated vote', [votes('n1', 'n2'), votes('n1', '10.0.0.2:8000')]],
    [
      'repeats, gaps and a snapshot that ends in an internal entry',
      [
        apply('n1', 5, { a: 1, b: 2 }),
        apply('n1', 5, { b: 2, a: 1 }),
        ['n2', 'restore', { index: 5 }],
        ['n3', 'restore', { index: 6 }],
      ],
    ],
    ['a replica that is gone', [apply('n1', 1, 'a'), apply('n2', 1, 'a')], N3_DIES],
    ['a separate Paxos in each slot', [promises(5, 1), accepts('n1', 5, 'x', 1), accepts('n1', 1, 'y', 2)]],
    ['a chosen no-op', [proposes, accepts('n1', 1, null), accepts('n2', 1, null)]],
    ['learned values without votes', [learns('n1', 'x'), learns('n2', 'x')]],
    ['decisions without votes', [begins, decides('n1', 'commit'), decides('n2', 'commit')]],
    [
      'followers that watch only their leader',
      [leads('n3', 1), suspects('n1', 'n3'), leads('n2', 2), trusts('n1', 'n2')],
    ],
    [
      'followers that also watch the next leader',
      [leads('n2', 1), suspects('n1', 'n2'), suspects('n1', 'n3')],
      N3_DIES,
    ],
    ['a leader that watches its followers', [leads('n1', 1), suspects('n1', 'n3')], N3_DIES],
    ['a first ballot without phase 1', [accepts('n1', 0, 'x'), promises(2)]],
    ['a vote that no promiser has cast', [accepts('n1', 1, 'x'), promisedBy('n3', 2), accepts('n2', 2, 'y')]],
    [
      'a stored vote for y in ballot 2 that n2 never reported',
      [accepts('n1', 1, 'x'), promisedBy('n2', 2), promisedBy('n3', 2), promisedBy('n1', 3), accepts('n2', 3, 'y')],
    ],
    ['an abort without a cause', [...allAgree, ...['n1', 'n2', 'n3'].map((node) => decides(node, 'abort'))]],
    [
      'an abort with a cause',
      [...allAgree, ['n1', 'transaction:decided', { transaction: 7, outcome: 'abort', cause: 'timeout' }]],
      ABORTS,
    ],
    [
      'an abort after a crash',
      [...allAgree, decides('n1', 'abort')],
      { ...ABORTS, faults: [{ at: '3500ms', crash: 'n3', for: 'forever' }] },
    ],
  ])('allow for %s', async (_, steps, fields) => {
    expect(await reporting(steps, fields)).toMatchObject({ verdict: 'pass', violations: [] });
  });

  it.each<[readonly Step[], readonly string[]]>([
    [
      [apply('n1', 1, 'a'), apply('n1', 3, 'c'), apply('n2', 2, 'b')],
      ['n1 went from index 1 to 3, but n2 applied index 2'],
    ],
    [
      [['n1', 'restore', { index: 1 }], apply('n1', 3, 'c'), apply('n1', 2, 'b')],
      ['n1 went from index 1 to 3, but n1 applied index 2'],
    ],
    [[apply('n1', 1, 'a'), ['n1', 'restore', { index: 2 }], apply('n1', 4, 'd'), apply('n2', 2, 'b')], []],
    [[apply('n1', 1, 'a'), apply('n1', 3, 'c'), apply('n2', 2, 'b', 'other')], []],
  ])('give a warning only if a replica skips an applied entry (case %#)', async (steps, expected) => {
    const { facts = [] } = await reporting(steps, { expect: { eventually: [] } });
    const warnings = facts.filter(({ kind }) => kind === 'probable-mistake');
    expect(warnings.map(({ message }) => message.split('.')[0])).toEqual(expected);
  });

  it.each([
    ['during the run', '8s'],
    ['in the extra time', '5500ms'],
  ])('give one warning if a replica skips an entry %s', async (_, length) => {
    const log = [apply('n1', 1, 'a'), apply('n1', 2, 'b'), apply('n1', 3, 'c')];
    const steps = [...log, apply('n2', 1, 'a'), apply('n3', 3, 'c'), apply('n2', 3, 'c')];
    const { facts } = await reporting(steps, { run: { for: length, settle: '100ms' } });
    expect(facts).toMatchObject([{ message: expect.stringContaining('n2 went from index 1 to 3') }]);
  });

  it('give a note if a replica is silent after its restart', async () => {
    const steps = ['n1', 'n2', 'n3'].map((node) => apply(node, 1, 'a'));
    const { facts } = await reporting(steps, { faults: [{ at: '3500ms', crash: 'n3', for: '100ms' }] });
    expect(facts).toMatchObject([{ kind: 'not-covered', message: expect.stringContaining('n3 reported no index') }]);
  });

  it('accept the example of every kind', async () => {
    const result = await reporting(
      KIND_NAMES.map((kind) => ['n1', kind, JSON.parse(exampleOf(kind))]),
      { expect: { always: [], eventually: [] } },
    );
    expect(result).toMatchObject({ violations: [], marks: ['compacted'] });
  });

  it.each<[Step, string]>([
    [['n1', 'aply', {}], "did you mean 'apply'?"],
    [['n1', 'vote', { term: 1 }], "'vote' has no field 'term'; its fields are epoch, candidate, group"],
    [['n1', 'apply', { index: 1 }], `needs the field 'command', as in {"observe":"apply"`],
    [apply('n1', -1, 'a'), "expected 'index' to be a whole number"],
    [suspects('n1', 'n9'), "expected 'suspect' to be a node's name or address"],
  ])('reject %j', async (step, message) => {
    expect((await reporting([step])).violations[0]!.message).toContain(message);
  });

  it('give the times of a failure detector', async () => {
    const steps = [
      suspects('n1', 'n3'),
      suspects('n2', 'n3'),
      suspects('n1', 'n2'),
      suspects('n1', 'n2'),
      trusts('n1', 'n2'),
    ];
    const result = await reporting(steps, N3_DIES);
    expect(result.verdict).toBe('pass');
    expect(seconds(result, 'detection-time')).toEqual([1]);
    expect(seconds(result, 'mistake-duration')).toEqual([2]);
  });

  it('give the times of Paxos, unless a chosen value is never reported', async () => {
    const steps = [promises('1.n1'), promises('2.n2'), accepts('n1', '2.n2', 'x'), accepts('n2', '2.n2', 'x')];
    const result = await reporting([...steps, learns('n3', 'x')]);
    expect([seconds(result, 'quorum-to-decision-time'), seconds(result, 'duel-time')]).toEqual([[4], [3]]);
    expect(result.metrics['ballots-to-decide']).toMatchObject([{ value: 2 }]);
    expect(result.metrics['messages-per-decision']).toBeUndefined();
    expect(seconds(await reporting(steps), 'quorum-to-decision-time')).toBeUndefined();
    expect(seconds(await reporting(steps.slice(0, 3)), 'quorum-to-decision-time')).toEqual([null]);
  });

  it('give the time in doubt and the time to catch up', async () => {
    const committed = await reporting([says('n2', 'yes'), decides('n1', 'commit'), decides('n2', 'commit')]);
    expect(seconds(committed, 'in-doubt-time')).toEqual([2]);
    const faults = [{ at: '100ms', isolate: 'n3', for: '2s' }];
    const repaired = await reporting([apply('n1', 9, 'a'), apply('n2', 9, 'a'), ['n3', 'restore', { index: 9 }]], {
      faults,
    });
    expect(seconds(repaired, 'catch-up-time')).toEqual([1]);
    const grouped = await reporting([apply('n1', 9, 'a', 'g'), apply('n2', 2, 'a', 'h'), apply('n3', 2, 'a', 'h')], {
      faults,
    });
    expect(seconds(grouped, 'catch-up-time')).toEqual([1]);
  });

  it('give a detection time only if they show candidates', async () => {
    const faults = [{ at: '1100ms', crash: 'leader', for: 'forever' }];
    const stands: Step = ['n2', 'role', { role: 'candidate' }];
    const result = await reporting([leads('n1'), stands, leads('n2')], { faults });
    expect([seconds(result, 'detection-time'), seconds(result, 'failover-time')]).toEqual([[1], [2]]);
    expect(seconds(await reporting([leads('n1')], { faults }), 'detection-time')).toBeUndefined();
  });
});

it('counts the time that a restarted replica takes to apply its log again', async () => {
  const faults = [{ at: '3500ms', crash: 'n3', for: '100ms' }];
  const steps = [apply('n1', 1, 'a'), apply('n3', 1, 'a'), apply('n2', 1, 'a')];
  expect(seconds(await reportingFromMain(steps, { faults, run: { for: '7s' } }), 'catch-up-time')).toEqual([2]);
});

it('warns of leaders that cannot be checked', async () => {
  const { warnings } = await reportingFromMain([['n1', 'role', { role: 'StateLeader', epoch: 1 }], leads('n2')]);
  expect(warnings!.join()).toMatch(/'StateLeader' does not count.*no 'epoch'/);
});

describe('an async program that never calls node.report', () => {
  it.each([
    ["node.name === 'n3' || node.applied(1, 'a')", []],
    ["node.observe({ kind: 'paxos:learn', slot: 1, value: node.name })", []],
    ["node.becomes('leader')", ['election-safety']],
  ])('gets no further checks from %s', async (call, expected) => {
    const directory = project({ 'main.mjs': `export default (node) => { node.handle('Ping', () => {}); ${call}; };` });
    const fields = { protocol: { main: './main.mjs' }, nodes: 3, run: { for: '1s', settle: '1s' } };
    expect(violated(simulate(await scenarioOf(directory, fields)).result)).toEqual(expected);
  });
});

describe.runIf(isSupported)("a server's observations", () => {
  it.each([
    [apply('n2', 1, 'd'), true],
    [apply('n2', 2, 'c'), true],
    [apply('n2', 2, 'd'), false],
  ])('get a hint if %j may come from a counter that ignores snapshots', async (step, hasHint) => {
    const { violations } = await reporting([apply('n1', 1, 'a'), apply('n1', 2, 'b'), apply('n1', 3, 'c'), step]);
    expect(violations[0]!.message.includes('snapshot')).toBe(hasHint);
  });

  const server = (script: string, fields: object) => ({
    protocol: { speaks: 'sockets', run: shell(`${script}; exec sleep 1000`), ...fields },
    nodes: 2,
    run: { for: '1s', tests: [] },
  });

  it('name leaders without invented epochs', async () => {
    const { violations } = await reporting([leads('n1'), leads('n2')], { expect: { eventually: ['leader'] } });
    expect(violations[0]!.message).toContain('n1 and n2 are leader at once');
  });

  it('come from log patterns, without invented epochs', async () => {
    const logs = [
      { match: 'is (?<role>\\w+)( (?<epoch>\\d+))?' },
      { match: 'applied (?<command>.*)', observe: 'apply', with: { index: 1 } },
    ];
    const fields = server('sleep 0.1; echo is leader; sleep 0.1; echo applied $HOSTNAME', { logs });
    const { result, trace } = simulate(await scenarioOf(project({}), fields));
    expect(violated(result)).toEqual(['state-machine-safety']);
    expect(trace.filter(({ role }) => role === 'leader').map(({ epoch }) => epoch)).toEqual([0, 0]);
  });

  it.runIf(find('etcd'))('add to the guarantees of a system', async () => {
    const logs = [{ match: 'for (?<candidate>.+) at term (?<epoch>.+)', observe: 'vote' }];
    const loaded = await scenarioOf(project({}), { protocol: { system: 'etcd', logs }, nodes: 3 });
    expect(loaded.expect.always.map(({ property }) => property)).toContain('one-vote-per-term');
  });

  it('show as unchecked if their pattern matches no line', async () => {
    const logs = [{ match: '(?<index>.) (?<command>.)', observe: 'apply' }];
    const file = scenario(['sleep', '1000'], { protocol: { logs }, run: { for: '1s', seeds: 1, tests: [] } });
    expect((await library.run(file, { jobs: 1 })).text).toContain('state-machine-safety');
  });

  it('need every field in a log pattern', async () => {
    const { problems } = await load(project({}), server(':', { logs: [{ match: 'x', observe: 'restore' }] }));
    expect(problems.join()).toContain("'restore' needs the field 'index'");
  });

  it.each([
    ['node.applied(1, node.name)', ['state-machine-safety']],
    ["node.report({ observe: 'paxos:learn', value: node.name })", ['agreement']],
    ["node.becomes('leader')", []],
  ])('come from a driver that calls %s', async (call, expected) => {
    const directory = project({ 'driver.mjs': `export default (node) => ${call};` });
    const { result } = simulate(await scenarioOf(directory, server(':', { driver: './driver.mjs' })));
    expect(violated(result)).toEqual(expected);
  });

  it('do not outlast a restart in the table of states', () => {
    const script = 'if mkdir started; then sync; echo is leader; fi; exec sleep 1000';
    const file = scenario(shell(script), {
      protocol: { driver: './driver.mjs', logs: [{ match: 'is (?<role>leader)' }] },
      files: {
        'driver.mjs': "export default (node) => node.incarnation > 1 || node.serve(() => ({ outcome: 'ok' }));",
      },
      clients: { count: 1, workload: 'lin-kv', mix: { write: 1 }, rate: '5/s' },
      faults: [{ at: '1s', crash: 'n1', for: '500ms' }],
      run: { for: '2s', seeds: 1 },
    });
    const { stdout: text } = splitbrain(['run', file, '--reporter', 'verbose'], { directory: temporaryDirectory() });
    expect(text).toContain('last sent');
    expect(text.slice(text.indexOf('last sent')).split('\n')[1]).not.toContain('leader');
  });

  it('are asked for by a listed property, and by no other', async () => {
    const listed = { always: ['all', 'one-vote-per-term'], eventually: ['converged'] };
    const fields = { protocol: { events: true }, run: { for: '1s', seeds: 1, tests: [] }, expect: listed };
    const { verdict, text } = await library.run(scenario(['sleep', '1000'], fields), { jobs: 1 });
    expect(verdict).toBe('inconclusive');
    expect(text).toContain('{"observe":"vote"');
    expect(text).toContain('{"observe":"apply"');
    expect(text).not.toContain('paxos');
  });
});
