import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { keyMoments } from '../../src/report/narration/summary.ts';
import { answerOf } from '../../src/tools/explore/goals/answer-of.ts';
import { exploreJob } from '../../src/tools/explore/job.ts';
import { AN_OUTCOME } from '../../src/tools/explore/search/search-goal.ts';
import { bySteps } from '../tools/explore/explore.ts';
import { answerTo, example, logs } from './example.ts';

const NO_MESSAGES = 'if no message is in flight in the given state';
const DECIDED = [
  'request c1 coordinator1 txn participant1 participant2',
  'flush except Decision',
  'deliver coordinator1 participant1 Decision',
  'drop',
];
const CRASHED = [...DECIDED, 'crash coordinator1', 'crash participant1'];
const NO_EVENTS = { crashes: 0, timers: 0, commands: [] };

function summaryOf(fields: object): string {
  const scenario = example(fields);
  const { trace } = runSeed(scenario, 1, { record: true }).record!;
  return keyMoments(trace, scenario, {})
    .map(({ text, note }) => `${text}: ${note}`)
    .join('\n');
}

it.each([
  [{ coordinator1: { decision: 'commit' } }, DECIDED],
  [{ coordinator1: { decision: 'commit' }, participant1: { decision: 'commit', inDoubt: false } }, CRASHED],
  [{ participant2: { decision: 'none', inDoubt: true } }, [...DECIDED, 'crash participant2']],
  [{ participant2: { role: 'participant' } }, DECIDED],
])('a goal reads %j from any site, and from its log while it is down', (reach, steps) => {
  const fields = { protocol: 'two-phase-commit', nodes: 2, steps, explore: { ...NO_EVENTS, reach } };
  expect(answerTo('reach', fields).kind).toBe('yes');
});

it('a logged decision on a site that is down does not end the blocking', () => {
  const fields = { protocol: 'two-phase-commit', nodes: 2, steps: CRASHED };
  expect(answerTo('outcomes', fields).answer).toContain('The transaction is blocked');
  expect(summaryOf(fields)).toContain('must wait for the outcome of T1');
});

it.each([
  [true, 'paxos', { n1: { accepted: 'X in 1.1' }, n2: { promised: 1.3 }, n3: { accepted: 'Y in 1.3', down: true } }],
  [true, 'multi-paxos', { n1: { accepted: ['X in 1'] }, n2: { down: true } }],
  [true, 'raft', logs([1, 1], [1, 1], [1])],
  [false, 'paxos', { n1: { accepted: 'X in 1' }, n2: { accepted: 'X in 1', proposes: 'Y' } }],
  [false, 'raft', { n1: { log: [1], down: true }, n2: { log: [1] }, n3: { log: [1] } }],
])('"cannot" depends on late messages (%s) in %s with %j', (depends, protocol, given) => {
  const { answer } = answerTo('outcomes', { protocol, given });
  expect([answer.includes('cannot'), answer.includes(NO_MESSAGES)]).toEqual([true, depends]);
});

it('a goal that is not reached from a given state names its defaults and late messages', () => {
  const { answer } = answerTo('reach', { given: logs([1]), explore: { ...NO_EVENTS, reach: logs([1], [1]) } });
  expect(answer).toBe(`The state is not reached within the budgets and defaults below, ${NO_MESSAGES}.`);
});

it.each([
  [['cut n1'], 'n1 cannot be the next leader while n1 stays cut off'],
  [['cut n1 n2', 'crash n3'], 'while n3 stays down and n1–n2 stays cut'],
])('"cannot" names the cuts of %j', (steps, words) => {
  expect(answerTo('outcomes', { steps }).answer).toContain(words);
});

it("the command line's job passes the cuts on to the answer", () => {
  const scenario = example({ steps: ['cut n1'] });
  const question = { ...bySteps, goal: AN_OUTCOME };
  const job = exploreJob(() => () => [])({ scenario } as never, question, { stop: null } as never);
  let turn = job.next();
  while (!turn.done) turn = job.next();
  expect(answerOf({ ...turn.value, question, verdict: 'pass' }, scenario, null)?.answer).toContain('n1 stays cut off');
});

it('a server with a lowered priority gets the timeouts that it needs to stand', () => {
  const options = { n1: { priority: 50 }, n2: { witness: true } };
  const { answer, reason } = answerTo('outcomes', { given: logs([1, 1], [1, 1], [1]), options });
  expect(answer).toContain('n1 can be the next leader.');
  expect(reason).toContainEqual(expect.stringMatching(/^not n2: a witness/));
});

it.each([
  ['paxos', 'X in 5.1', 'Y in 5', 'yes'],
  ['paxos', 'X in 5.3', 'Y in 5', 'yes'],
  ['paxos', 'X in 5', 'Y in 5', 'no'],
  ['multi-paxos', ['X in 5.1'], ['Y in 5'], 'unknown'],
])('in %s, whether %j and %j can occur does not rest on a proposer that was filled in', (protocol, x, y, kind) => {
  expect(answerTo('occurs', { protocol, given: { n1: { accepted: x }, n3: { accepted: y } } }).kind).toBe(kind);
});

it('Multi-Paxos reads each spelling of a no-op, and lists the proposals slot by slot', () => {
  const given = {
    n1: { accepted: ['noop in 1', 'NOP in 1', 'A in 1'] },
    n2: { accepted: ['no-op in 1', 'NOOP in 1'] },
  };
  const { reason } = answerTo('outcomes', { protocol: 'multi-paxos', given });
  expect(reason.slice(0, 3)).toEqual(['slot 1: no-op', 'slot 2: no-op', 'slot 3: A or a new command']);
});

it('the number of steps to a goal is that of the listed steps', () => {
  const explore = { ...NO_EVENTS, timers: 1, reach: { n1: { role: 'leader' } } };
  const { answer, reason } = answerTo('reach', { explore });
  expect(answer).toContain(`after ${reason[0]!.split(' · ').length} steps`);
});

it("'forget' accepts the name that 'given' has for the term", () => {
  const explore = { ...NO_EVENTS, reach: { n2: { term: 0 } } };
  expect(answerTo('reach', { given: { n2: { term: 1 } }, steps: ['forget n2 term'], explore }).kind).toBe('yes');
});

it.each([
  [2, { view1: { view: 2, primary: 'n1', acknowledged: false }, n1: { down: true } }],
  [1, { n1: { down: true }, view1: { view: 1, primary: 'n1', backups: [], acknowledged: false } }],
])('the summary tells that a primary which has not acknowledged view %i is not replaced', (view, given) => {
  const summary = summaryOf({ protocol: 'primary-backup', nodes: 2, given });
  expect(summary).toContain(`view1 cannot replace n1: n1 has not acknowledged view ${view}`);
});

it('a late heartbeat of the primary is not told as a rejected update', () => {
  const summary = summaryOf({ protocol: 'primary-backup', nodes: 2, steps: ['wait 500ms'] });
  expect(summary).toMatch(/n2 ignores a late heartbeat from n1.*n1 is still the primary/);
});

it('a heartbeat of a deposed primary is not told as an update', () => {
  const steps = ['wait 500ms', 'cut n1 view1', 'play 500ms'];
  const summary = summaryOf({ protocol: 'primary-backup', nodes: 2, steps });
  expect(summary).toContain('n2 rejects a heartbeat from n1');
  expect(summary).not.toContain('rejects an update');
});

it('a leader that yields to a rival of its own term is said to stay in that term', () => {
  const votesFor = (name: string) => [`deliver ${name} n2 RequestVote`, `deliver n2 ${name} RequestVoteReply`];
  const steps = ['fire n1 Election', 'fire n3 Election', ...votesFor('n1'), 'forget n2 votedFor', ...votesFor('n3')];
  const summary = summaryOf({ steps });
  expect(summary).toMatch(/n1 steps down.*follower in term 1/);
});

it.each([
  [{ proposes: 'A' }, '(5, proposer1)', false],
  [{ proposes: 'A', nextBallot: 4 }, '(5, acceptor1)', true],
])('with a proposer in the state %j, round 5 is ballot %s', (proposer1, ballot, isOutside) => {
  const given = { proposer1, acceptor1: { promised: 5 }, acceptor2: { promised: 5 } };
  const { state, assumptions } = answerTo('outcomes', {
    protocol: 'paxos',
    nodes: { proposer: 1, acceptor: 3 },
    given,
  });
  expect(JSON.stringify(state)).toContain(ballot);
  expect(assumptions.join().includes('a proposer outside the scenario')).toBe(isOutside);
});

it('a Multi-Paxos leader is not said to propose in a slot that it has learned', () => {
  const given = { n1: { accepted: ['A in 1'], down: true }, n2: { accepted: ['A in 1'] } };
  const { answer } = answerTo('outcomes', { protocol: 'multi-paxos', given, steps: ['fire n2 Leader', 'flush'] });
  expect(answer).toContain('A in slot 1 can be proposed, or kept as chosen, by the next leader.');
  expect(answer).toContain('proposes nothing in a slot that it has learned: n2 has learned slot 1, n3 has');
});

it.each([
  ['paxos', 'X in 2'],
  ['multi-paxos', ['X in 2']],
])('in %s, a vote above the promise is refused by a rule that is not in the paper', (protocol, accepted) => {
  const given = { n1: { promised: 1, accepted }, n2: { promised: 2 }, n3: { promised: 2 } };
  const { answer, assumptions } = answerTo('occurs', { protocol, given });
  expect(answer).toBe('This state cannot occur if, as in splitbrain, accepting a ballot also promises it.');
  expect(assumptions.join()).toContain("splitbrain's added rule that accepting a ballot also promises it");
});

it("one participant's decision does not hide that another is in doubt", () => {
  const overdraft = 'request c1 coordinator1 transfer participant1 participant2 500';
  const steps = [overdraft, 'flush except Vote', 'crash coordinator1'];
  const protocol = { use: 'two-phase-commit', cooperative: false };
  const { answer } = answerTo('outcomes', { protocol, nodes: 2, steps });
  expect(answer).toMatch(/^abort can be decided.*\. participant2 is in doubt.*does not rule out blocking\.$/);
});

it('"cannot" names a proposer that was filled in', () => {
  const answerWith = (accepted: string) => {
    const given = { n1: { accepted: 'X in 5.2' }, n2: { accepted }, n3: { down: true } };
    return answerTo('outcomes', { protocol: 'paxos', given }).answer;
  };
  expect(answerWith('Y in 5')).toMatch(/Y, .* cannot be chosen .*if Y in 5 is in ballot \(5, n1\)/);
  expect(answerWith('Y in 5.1')).not.toContain('is in ballot');
});

it('a reason that several servers share is in the plural', () => {
  expect(answerTo('outcomes', { steps: ['crash n2', 'crash n3'] }).reason).toContain('not n2, n3: they are down');
});
