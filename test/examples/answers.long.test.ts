import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { resultOfSeed } from '../../src/core/runner/sweep/sweep.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { artifactOf } from '../../src/operations/store/formats/artifact-document.ts';
import { compareWithArtifact } from '../../src/operations/store/formats/artifact-match.ts';
import { wordsOf } from '../../src/report/counterexample/counterexample.ts';
import { notationOf } from '../../src/report/counterexample/notation.ts';
import { effectsOf } from '../../src/report/narration/effects.ts';
import { keyMoments } from '../../src/report/narration/summary.ts';
import { acceptorsAsText } from '../../src/report/slides/acceptor-text.ts';
import { storyOf } from '../../src/report/slides/story.ts';
import { AN_OUTCOME } from '../../src/tools/explore/search/search-goal.ts';
import { bySteps, explore } from '../tools/explore/explore.ts';
import { answerTo, example, logs, outcomesOf } from './example.ts';

const accepted = { ballot: 1, value: 'X' };
const CHOSEN = { protocol: 'paxos', given: { n1: { accepted, down: true }, n2: { proposes: 'Y' }, n3: { accepted } } };
const OPEN = { protocol: 'paxos', given: { n1: { accepted } } };
const BLOCKED = ['flush except Decision', 'drop', 'crash coordinator1'];
const REPAIR = { given: logs([3], [3, 3, 4], [3, 3, 5]), steps: ['fire n3 Election', 'flush'] };

const transaction = (steps: readonly string[]) => ({
  protocol: 'two-phase-commit',
  nodes: 2,
  steps: ['request c1 coordinator1 txn participant1 participant2', ...steps],
});
const traceOf = (scenario: Scenario) => runSeed(scenario, 1, { record: true }).record!.trace;
const answerOf = (scenario: Scenario) => explore(scenario, { ...bySteps, goal: AN_OUTCOME }).searched!;

describe('a search for outcomes', () => {
  it('continues past an outcome that holds at the start', () => {
    expect(outcomesOf(example({ ...CHOSEN, bug: 'own-value-always' }))).toEqual(['X', 'Y']);
  });

  const elected = ['fire n1 Election', 'flush'];
  const unsent = [...elected, 'request c1 n1 write x 1', 'deliver c1 n1 Request', 'drop'];
  const preCommitted = ['flush except PreCommit', 'deliver coordinator1 participant2 PreCommit', ...BLOCKED.slice(1)];
  const rivals = { n1: { accepted }, n2: { accepted: { ballot: 2, value: 'Y' }, proposes: 'Z' } };

  it.each([
    ['X can be chosen. Y cannot be chosen.', CHOSEN],
    ['not value-1, value-2: every quorum of 2 running', { ...OPEN, given: { n1: { accepted }, n2: { down: true } } }],
    ['no value is proposed by n3', OPEN],
    ['X, Z cannot be chosen if only n2 can propose', { protocol: 'paxos', given: rivals }],
    ['The transaction is blocked: no running participant can decide while coordinator1', transaction(BLOCKED)],
    ['n1, n2 can be the next leader.', { protocol: 'raft', steps: [...elected, 'crash n3'] }],
    ['n1, n2 can be the next leader.', { given: { n3: { down: true } }, steps: unsent }],
    ['n1, n2, n3, n4, n5 can be the next leader.', { nodes: 5, steps: unsent }],
    ['not n1: it needs 2 votes, and only 1 can be cast', { steps: [...elected, 'crash n2', 'crash n3'] }],
    ['not n3: it gets at most 1 of the 2 votes that it needs', { given: logs([1, 1], [1, 1], [1]) }],
    ['n3 cannot be the next leader if no node crashes', { given: logs([1], [1]), bug: 'vote-not-persisted' }],
    [
      'commit can be decided by a running participant. abort can be decided by a running participant only after',
      { ...transaction(preCommitted), protocol: 'three-phase-commit' },
    ],
  ])('reports "%s"', (words, fields) => {
    const { kind, answer, reason, assumptions } = answerTo('outcomes', fields);
    expect([kind === 'unknown', [answer, ...reason, ...assumptions].join('\n')]).toEqual([
      false,
      expect.stringContaining(words),
    ]);
  });

  const unlearned = ['fire n1 Propose', 'flush except Accepted'];

  it.each([
    [[...unlearned, 'drop', 'crash n1', 'crash n3'], ' while n1, n3 stay down.'],
    [[...unlearned, 'crash n2', 'crash n3'], ' while n2, n3 stay down, and if no message that is in flight arrives.'],
    [['crash n1', 'crash n3'], '.'],
    [[...unlearned, 'drop', 'crash n1'], undefined],
    [['fire n1 Propose', 'flush', 'crash n1', 'crash n3'], undefined],
  ])('says that Paxos is blocked only if no running node can learn a value, after %j', (steps, condition) => {
    const { answer } = answerTo('outcomes', { protocol: 'paxos', nodes: 3, steps });
    expect(answer.split('Paxos is blocked: no running node can learn a value')[1]).toBe(condition);
  });

  it.each([
    [{ faults: [{ at: '0s', crash: 'n3' }] }],
    [{ faults: [{ at: '0s', isolate: 'n3' }] }],
    [{ nemesis: [{ crash: 'leader', every: '1s', for: '300ms' }] }],
  ])('is inconclusive if it ignores %j', (faults) => {
    const { kind, answer, assumptions } = answerTo('outcomes', { given: logs([1, 1], [1], [1]), ...faults });
    expect([kind, answer]).toEqual(['unknown', expect.stringContaining("if the scenario's faults are left out")]);
    expect(assumptions.at(-1)).toMatch(/^not checked: faults/);
  });

  it.each([{}, { batch: 1, pipeline: 1 }])('lists what a new Multi-Paxos leader can propose, with %j', (options) => {
    const given = { n1: { accepted: ['A in 1', 'B in 1'] }, n2: { accepted: { 1: 'A in 1', 3: 'C in 2' } } };
    expect(outcomesOf(example({ protocol: { use: 'multi-paxos', ...options }, given }))).toEqual([
      'A in slot 1',
      'B in slot 2',
      'C in slot 3',
      'a new command in slot 3',
      'no-op in slot 2',
    ]);
  });

  it('gives schedules whose replays show their outcomes', () => {
    const scenario = example(OPEN);
    const { possible } = answerOf(scenario);
    expect(possible).toHaveLength(2);
    for (const { outcome, played } of possible) {
      expect(keyMoments(played.record!.trace, scenario, {}).map(({ text }) => text)).toContain(`${outcome} is chosen`);
      const artifact = artifactOf(scenario, { file: 'a.yaml', text: '' }, played.result, false);
      expect(compareWithArtifact(artifact, played.result)).toMatch(/^This run matches .* hash \w+\.$/);
    }
  });
});

it('a goal that is not reached names the servers that stay down', () => {
  const steps = ['fire n1 Election', 'flush', 'crash n2', 'crash n3', 'request c1 n1 write x 1'];
  const fields = { steps, explore: { crashes: 0, reach: { n2: { log: [1] } } } };
  expect(answerTo('reach', fields)).toMatchObject({ kind: 'no', answer: expect.stringContaining('n2, n3 stay down') });
  expect(answerTo('reach', { ...fields, steps: [...steps, 'restart n2'] }).kind).toBe('yes');
});

it.each([[['flush']], [BLOCKED], [['flush except Vote', 'restart coordinator1']]])(
  'after %j, a transaction without reads passes, and isolation does not count as checked',
  (steps) => {
    const scenario = example(transaction(steps));
    const { result } = runSeed(scenario, 1);
    expect(resultOfSeed(scenario, result).verdict).toBe('pass');
    expect(result.examined).toMatchObject({ 'strict-serializable': { operations: 0 } });
  },
);

it.each([
  [/nextIndex for n1 to 3.*nextIndex for n1 to 2/s, REPAIR],
  [/leader of term 6: it has votes from n1, n3/, REPAIR],
  [/participant1 must wait.*asks coordinator1, participant2/, transaction(BLOCKED)],
  [/coordinator1 resends the decision to commit.*found its commit record/, transaction(BLOCKED)],
  [/n1 restarts.*the settle phase begins/, CHOSEN],
])('the summary says %s', (words, fields) => {
  const scenario = example(fields);
  const lines = keyMoments(traceOf(scenario), scenario, {}).map(({ text, note }) => `${text}: ${note}`);
  expect(lines.join('\n')).toMatch(words);
});

it('the acceptors have their given state at time 0', () => {
  const scenario = example(CHOSEN);
  expect(acceptorsAsText(traceOf(scenario), scenario, { untilUs: 0 }).slice(2)).toEqual([
    'n1  (1, n1)   X in (1, n1)  down',
    'n2  (1, n1)   none',
    'n3  (1, n1)   X in (1, n1)',
  ]);
});

it.each([
  ['Promise', /n2 promises ballot/, 1, CHOSEN],
  ['Executed', /transaction.(locked|accessed)/, 0, transaction(['flush'])],
])('up to the first %s, the hands-on mode says %s %i times', (type, words, count, fields) => {
  const scenario = example(fields);
  const whole = traceOf(scenario);
  const trace = whole.slice(0, whole.findIndex(({ message }) => (message as { type?: string })?.type === type) + 1);
  const firstRow = trace.findLastIndex(({ kind }) => kind === 'deliver');
  const effects = effectsOf(trace, scenario, wordsOf(trace, null, notationOf(scenario)), firstRow);
  expect(effects.filter(({ text }) => words.test(text))).toHaveLength(count);
});

describe('the summary and the slides of a worked example', () => {
  const lostIn = (scenario: Scenario) => {
    const trace = traceOf(scenario);
    const story = storyOf(trace, scenario, keyMoments(trace, scenario, {}), {});
    return { trace, lost: story.filter(({ text }) => text.endsWith('is lost')) };
  };

  it('show each message that a step drops', () => {
    expect(lostIn(example(transaction(BLOCKED))).lost).toMatchObject(
      ['participant1', 'participant2'].map((to) => ({
        text: `Decision from coordinator1 to ${to} is lost`,
        arrow: { from: 'coordinator1', to, isLost: true },
      })),
    );
  });

  it("omit the network's random losses", () => {
    const { trace, lost } = lostIn(example({ ...transaction([]), network: { loss: '50%' } }));
    expect([trace.some(({ reason }) => reason === 'loss'), lost]).toEqual([true, []]);
  });
});
