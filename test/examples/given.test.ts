import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { recorded } from '../core/runner/scenario-of.ts';
import { sized } from '../size.ts';
import { explore } from '../tools/explore/explore.ts';
import { answerTo, byNode, example, logs, RAFT, reachVerdictOf } from './example.ts';
import { paxosState, raftState } from './papers.ts';

const vote = (ballot: number, value: string) => ({ accepted: { ballot, value } });

function problemOf(fields: object): string | undefined {
  const text = JSON.stringify({ scenario: 'a', nodes: 3, ...fields });
  return loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() }).problems[0]?.message;
}

it.each([
  ['raft', logs([2, 1]), 'never decrease'],
  ['raft', logs([1, 3], [2, 3]), 'the log of one leader'],
  ['raft', logs([1, 2], [1, 1, 2]), 'the log of one leader'],
  [
    'raft',
    byNode(
      [
        [1, 1],
        [1, 1],
        [1, 2],
      ].map((log) => ({ term: 2, log })),
    ),
    'no majority can have voted',
  ],
  ['raft', logs([1], [2], [3]), 'held the more up-to-date logs [1] and [2]'],
  ['raft', byNode([{ log: [2] }, { term: 1 }, { term: 1 }]), 'no majority can have voted'],
  ['raft', byNode([{ term: 1, log: [2] }]), 'enters a term before'],
  ['raft', byNode([{ term: 2, votedFor: 'n2' }, { term: 1 }]), 'has only reached term 1'],
  ['paxos', byNode([vote(1, 'X'), vote(1, 'Y')]), 'only one value'],
  ['paxos', byNode([vote(1, 'X'), vote(1, 'X'), vote(2, 'Y')]), 'must adopt'],
  ['paxos', byNode([vote(2, 'X'), { promised: 1 }, { promised: 1 }]), 'needs 2 promises'],
  ['paxos', byNode([{ ...vote(2, 'X'), promised: 1 }]), 'also promises it'],
  ['multi-paxos', byNode([{ accepted: { 2: 'X in 1' } }, { accepted: ['none', 'Y in 1'] }]), 'in slot 2'],
])('a state of %s that cannot occur fails at time 0: %j', (protocol, given, reason) => {
  const scenario = example({ protocol, given });
  const { violations, virtualTimeUs } = runSeed(scenario, 1).result;
  expect([virtualTimeUs, violations.map(({ message }) => message).join()]).toEqual([
    0,
    expect.stringContaining(reason),
  ]);
  expect(explore(scenario).verdict).toBe('fail');
});

it('accepts every state that the rules of the papers produce', () => {
  for (let seed = 0; seed < sized(100, 3000); seed += 1) {
    for (const [protocol, states] of Object.entries({ raft: raftState(seed), paxos: paxosState(seed) })) {
      expect(example({ protocol, nodes: states.length, given: byNode(states) }).given!.impossible).toBeNull();
    }
  }
});

it.each([
  [logs([1], [1], [2]), 'an omitted term is 3'],
  [logs([1, 1], [1, 1], [1, 2]), 'an omitted term is 3'],
  [logs([1, 1], [1], [1, 2]), 'an omitted term is 2'],
])('an omitted term is raised until %j can occur', (given, assumption) => {
  expect(answerTo('occurs', { given })).toMatchObject({ kind: 'yes', assumptions: [assumption, expect.any(String)] });
  expect(runSeed(example({ given }), 1).result.violations).toEqual([]);
});

it.each([
  ['raft', { n1: { term: 1, votedFor: 'n2', log: [1] }, n2: { term: 1 }, n3: { term: 1, log: [] } }],
  ['primary-backup', { n2: { log: [1] }, view1: { primary: 'n1' } }],
])('a state of %s that fails only because of a default is an error in the file', (protocol, given) => {
  expect(problemOf({ protocol, given })).toContain('the defaults do not fit this state');
});

it.each([
  [{ n1: { log: [1, 3] }, n2: { log: [2, 3] } }, 'the log of one primary'],
  [{ n1: { log: [3] }, view1: { view: 2 } }, 'has only reached view 2'],
  [{ n1: { log: [] }, n2: { log: [2] }, view1: { view: 2, primary: 'n1' } }, 'its primary, n1, lacks that entry'],
  [{ view1: { primary: 'n1', backups: ['n1'] } }, 'two places'],
])('primary-backup refuses %j', (given, reason) => {
  const answer = answerTo('occurs', { protocol: 'primary-backup', given });
  expect(answer).toMatchObject({ kind: 'no', reason: [expect.stringContaining(reason)] });
});

it.each([
  ['raft', 'log', [1, 1, 3], [['1 1 3'], '1 1 3', '1, 1, 3', '[1 1 3]']],
  ['paxos', 'promised', [3, 'n2'], [[3, 2], ['3 n2'], '(3, n2)', 3.2, '3.n2', { round: 3, node: 'n2' }]],
  ['paxos', 'accepted', { ballot: [3, 'n2'], value: 'X' }, ['X in (3, n2)', 'X in ballot 3.2']],
])('%s reads the usual spellings of %s', (protocol, field, usual, spellings) => {
  const stateOf = (value: unknown) => answerTo('occurs', { protocol, given: { n1: { [field]: value } } }).state;
  for (const spelling of spellings) expect(stateOf(spelling)).toEqual(stateOf(usual));
});

it.each([
  ['raft', { log: [1, 'x', 3] }, "'x' is not valid for 'log'"],
  ['raft', { log: 113 }, "113 is not valid for 'log'"],
  ['paxos', { promised: [3, 0] }, "'0' is not valid for 'promised'"],
  ['paxos', { promised: '(3' }, "'(3' is not valid for 'promised'"],
  ['paxos', { accepted: { ballot: 1 } }, "'accepted' has no 'value'"],
  ['multi-paxos', { accepted: ['none in 1'] }, "'none in 1' is not valid for 'accepted'"],
  ['multi-paxos', { accepted: { 0: 'X in 1' } }, "'0' is not valid for 'accepted'"],
])('%s names the wrong word in %j', (protocol, n1, message) => {
  expect(problemOf({ protocol, given: { n1 } })).toBe(message);
});

it('the properties know the given promises', () => {
  const given = { n1: { proposes: 'X', nextBallot: 1 }, n3: { promised: 5 } };
  const steps = ['fire n1 Propose', 'flush n1 n2', 'deliver n1 n3 Accept'];
  const violated = (bug: string) => runSeed(example({ protocol: 'paxos', given, steps, bug }), 1).result.violations;
  expect([violated('none'), violated('accept-unchecked')]).toMatchObject([[], [{ property: 'promise-kept' }]]);
});

it('the given state is durable at time 0', () => {
  const reach = (log: readonly number[]) =>
    reachVerdictOf(
      example({ given: logs([1, 2]), steps: ['restart n1'], explore: { timers: 0, commands: [], reach: logs(log) } }),
    );
  expect([reach([1, 2]), reach([])]).toEqual(['pass', 'fail']);
});

it('textbook Raft appends no no-op, and steps back by one for each rejected probe', () => {
  const steps = ['fire n1 Election', 'flush except AppendEntries', 'duplicate n1 n2 AppendEntries', 'flush'];
  const { trace } = recorded(example({ given: logs([1, 3, 3, 3], [1, 2, 2, 2], [1]), steps }));
  const sent = trace.filter(({ kind, to }) => kind === 'send' && to === 'n2').map(({ message }) => message);
  const probes = [4, 3, 2, 1, 4].map((prevLogIndex) => ({ prevLogIndex, entries: { length: 4 - prevLogIndex } }));
  expect(sent.slice(0, 6)).toMatchObject([{ type: 'RequestVote' }, ...probes]);
});

it.each([{}, { reads: 'read-index' }, { pipeline: true }, { snapshotEvery: 20 }])(
  'textbook Raft survives faults with %j',
  (options) => {
    const scenario = example({
      protocol: { ...RAFT, ...options },
      nemesis: [{ crash: 'leader', every: '600ms', for: '300ms' }],
    });
    for (let seed = 0; seed < sized(2, 50); seed += 1) expect(runSeed(scenario, seed).result.verdict).toBe('pass');
  },
);

it('an option that is set wins over textbook', () => {
  expect(example({ protocol: { preVote: true, ...RAFT } }).options).toMatchObject({
    preVote: true,
    checkQuorum: false,
  });
});

it('any value in a state or a step gives a scenario or a located error', async () => {
  const field = fc.constantFrom(
    'term',
    'log',
    'votedFor',
    'down',
    'promised',
    'accepted',
    'proposes',
    'nextBallot',
    'role',
  );
  const value = fc.oneof(
    fc.jsonValue(),
    fc.nat(3),
    fc.array(fc.nat(3)),
    fc.record({ ballot: fc.nat(2), value: fc.jsonValue() }),
  );
  const rule = fc.property(
    fc.constantFrom('raft', 'paxos', 'multi-paxos', 'primary-backup'),
    field,
    value,
    (protocol, name, any) => {
      const state = { n1: { [name]: any } };
      for (const fields of [{ given: state }, { given: any }, { steps: any }, { explore: { reach: state } }]) {
        const text = JSON.stringify({ scenario: 'a', protocol, ...fields });
        const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry() });
        expect(scenarios.length === 1 || problems[0]!.column > 1).toBe(true);
      }
    },
  );
  await fc.assert(rule, { seed: 7, numRuns: sized(60, 2000) });
});
