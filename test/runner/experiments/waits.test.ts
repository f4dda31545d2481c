// The experiments that only wait. The rules are in docs/reference/verdicts.md.
import { describe, expect, it } from 'vitest';
import { Continuation } from '../../../src/runner/experiments/continuation.js';
import { budgetOf, pursue } from '../../../src/runner/experiments/goal.js';
import { questionAbout } from '../../../src/runner/experiments/question.js';
import type { ProgramEnd } from '../../../src/runner/run-result.js';
import { withoutPause } from '../../../src/runner/turns.js';
import {
  eventually,
  experimented,
  FOREVER,
  idOf,
  LISTED,
  mayStop,
  type Script,
  ScriptedRun,
  SECOND,
} from './scripted-run.js';

const long = { withinUs: 20 * SECOND };

it.each<[Script, number[]]>([
  [{}, [2, 20, 150]],
  [{ clients: { timeoutUs: 3 * SECOND } }, [3, 30, 150]],
  [{ clients: { timeoutUs: 3 * SECOND, count: 0 } }, [2, 20, 150]],
  [{ expect: { eventually: [eventually('progress', long)] } }, [20, 200, 200]],
  [{ expect: { eventually: [eventually('leader', long), eventually('progress', FOREVER)] } }, [2, 20, 150]],
])('with %j, the deadline, the retries and a wait take %j seconds', (script, expected) => {
  const { deadlineUs, retriesUs, waitUs } = budgetOf(new ScriptedRun(script).scenario);
  expect([deadlineUs, retriesUs, waitUs].map((timeUs) => timeUs / SECOND)).toEqual(expected);
});

it('one entry is enough to list a property or to give it a deadline', () => {
  const { scenario } = new ScriptedRun({
    expect: { eventually: [eventually('leader', LISTED), eventually('leader', FOREVER)] },
  });
  expect(questionAbout('leader', scenario)).toMatchObject({
    isListed: true,
    hasDeadline: true,
    controls: 1,
    extraUs: 0,
  });
});

describe('a continuation', () => {
  it('retries at doubling intervals, up to an eighth of the deadline', () => {
    const run = new ScriptedRun({});
    const times: number[] = [];
    const goal = { isReached: () => false, retry: () => times.push(run.nowUs / 1000 - 10_000) };
    expect(withoutPause(pursue(run.continuation(), goal, SECOND))).toBe(false);
    expect(times).toEqual([5, 15, 35, 75, 155, 315, 565, 815]);
    expect([run.seconds, run.contacts.patienceUs]).toEqual([11, 2 * SECOND]);
  });

  it.each([
    [false, ['events', 64, 'events', 64, 'judgement']],
    [true, ['events', 1, 'seen', 'events', 1, 'seen', 'judgement']],
  ])('yields between events, and ends where it is told to (watched: %s)', (isWatched, expected) => {
    const run = new ScriptedRun({});
    const steps: unknown[] = [];
    const ended = { ...run.asEndedRun(), advance: (most: number) => steps.push(most) < 3 };
    const afterEvent = isWatched ? () => steps.push('seen') : undefined;
    const continuation = new Continuation(ended, { afterEvent, untilUs: 11 * SECOND });
    for (const turn of continuation.continueFor(5 * SECOND)) steps.push(turn);
    expect(steps).toEqual(expected);
    expect([run.seconds, continuation.canContinue, continuation.isShown]).toEqual([11, false, isWatched]);
  });

  it.each([
    ['may-stop', 'new', true, false],
    ['needed-more-time', 'new', true, true],
    ['violated', 'new', false, true],
    ['violated', 'expected', true, true],
  ] as const)(
    'with the fact %s about the property "%s" goes on: %s, and is shown: %s',
    (kind, property, ...expected) => {
      const run = new ScriptedRun({ violated: ['old'], expect: { violated: [{ property: 'expected' }] } });
      const continuation = run.continuation();
      run.judge.report({ kind, property, message: '' });
      expect([continuation.canContinue, continuation.isShown]).toEqual(expected);
    },
  );

  it('stays at the time of an exception, and tells nothing to a client that is down', () => {
    const run = new ScriptedRun({ throwsAt: 10, down: ['c1'] });
    const continuation = run.continuation();
    withoutPause(continuation.continueFor(SECOND));
    continuation.tell(idOf('c1'), 'onRetry');
    expect([run.seconds, continuation.isShown, run.requests]).toEqual([10, true, []]);
  });
});

describe('a condition without a deadline', () => {
  const monitors = {
    reported: { name: 'reported', needs: [] },
    detector: { name: 'detector', needs: [], awaitsNoMessage: true },
  };
  const stuck = { conditionHoldsAt: Infinity };
  const waitFor = (property: string, script: Script, fields = {}) =>
    experimented({
      ...script,
      protocol: { monitors },
      expect: { eventually: [eventually(property, { ...FOREVER, ...fields })], ...script.expect },
    });

  it.each<[string, Script, string, object?]>([
    ['leader', { conditionHoldsAt: 90 }, 'nothing at 90'],
    ['leader', {}, 'stopped-working at 90'],
    ['leader', {}, 'nothing at 10', long],
    ['leader', { violated: ['safe'] }, 'nothing at 10'],
    ['leader', { throwsAt: 20 }, 'nothing at 20'],
    ['leader', { tolerance: 'unknown' }, 'stopped-working at 90'],
    ['leader', { controls: null }, 'same-in-control at 12'],
    ['leader', { controls: [{}, {}, stuck] }, 'same-in-control at 12'],
    ['leader', { controls: [{}, {}, {}, stuck] }, 'stopped-working at 90'],
    ['leader', { expect: mayStop({ servers: ['n1'] }) }, 'stopped-working at 90'],
    ['leader', { expect: mayStop({ servers: ['n1', 'n2'] }) }, 'may-stop at 12'],
    ['strong-completeness', { tolerance: 'exceeded' }, 'may-stop at 12'],
    ['reported', { controls: null }, 'stopped-working at 90'],
    ['reported', { tolerance: 'unknown' }, 'undeclared-stop at 90'],
    ['reported', { tolerance: 'unknown' }, 'stopped-working at 90', LISTED],
    ['detector', { tolerance: 'exceeded' }, 'stopped-working at 90'],
  ])('%s with %j: %s', (property, script, outcome, fields = {}) => {
    expect(waitFor(property, script, fields).outcome).toBe(outcome);
  });

  it.each<[Script, number[]]>([
    [{ conditionHoldsAt: 12 }, [6 * SECOND]],
    [{ throwsAt: 11 }, []],
  ])('needs no control with %j, and is timed from the settle phase', (script, metAfterUs) => {
    expect(waitFor('leader', script)).toMatchObject({ metAfterUs, controlSeeds: [] });
  });

  it.each<[Script, RegExp]>([
    [{}, /The same seed works without the faults\. If that is intended.*n1, n2/],
    [{ controls: null }, /No fault is the cause$/],
    [{ controls: null, network: { loss: 0.1 } }, /No fault is the cause, but 'network.loss' may be$/],
    [{ tolerance: 'exceeded' }, /exceed what the protocol tolerates$/],
    [{ expect: mayStop({ classes: ['all'] }) }, /allows that$/],
  ])('with %j is explained by %s', (script, explanation) => {
    expect(waitFor('leader', script).facts[0]!.message).toMatch(explanation);
  });
});

it.each<[string, Script, number]>([
  ['nothing-lost', { clients: { finaleUs: 1 }, finalChecksHoldAt: 15 }, 15],
  ['nothing-lost', { clients: { maelstrom: {} } }, 30],
  ['nothing-lost', {}, 10],
  ['nothing-lost', { clients: { finaleUs: 1 }, violated: ['safe'] }, 10],
  ['linearizable', { clients: { finaleUs: 1 } }, 10],
])('if %s is undecided with %j, final reads go on until %i', (name, script, seconds) => {
  const run = new ScriptedRun(script);
  run.judge.inconclusive.push({ property: name, why: '' }, { property: 'other', why: '' });
  expect(run.experiment()).toMatchObject({ outcome: `nothing at ${seconds}`, rechecks: seconds > 10 ? [[]] : [] });
});

describe('a late repair', () => {
  const repaired = { violated: ['converged'], conditionHoldsAt: 164, finalChecksHoldAt: 164 };

  it.each<[Script, string, number]>([
    [{}, 'slow-convergence at 164', 0],
    [{ conditionHoldsAt: 165 }, 'nothing at 164', 1],
    [{ finalChecksHoldAt: 165 }, 'nothing at 164', 1],
    [{ violated: ['converged', 'reads-converge'], neverHolds: 'converged' }, 'nothing at 164', 2],
    [{ violated: [], throwsAt: 10 }, 'nothing at 10', 0],
    [{ throwsAt: 164 }, 'nothing at 164', 1],
    [{ violated: ['converged', 'leader'] }, 'nothing at 10', 2],
    [{ expect: { violated: [{ property: 'converged' }] } }, 'nothing at 10', 1],
  ])('with %j gives %s and leaves %i violations', (script, ...expected) => {
    const { outcome, judge, requests } = new ScriptedRun({ ...repaired, ...script }).experiment([], true);
    expect([outcome, judge.violations.length]).toEqual(expected);
    expect(requests).toEqual([]);
  });

  it('is not awaited if the user chose the settle phase', () => {
    expect(experimented(repaired).outcome).toBe('nothing at 10');
  });

  it("is read by Maelstrom's clients after the wait", () => {
    const { requests, facts } = new ScriptedRun({ ...repaired, clients: { maelstrom: {} } }).experiment([], true);
    expect(requests).toMatchObject(
      ['c1', 'c2'].map((client) => ({ client, method: 'onRepeatFinalReads', seconds: 160 })),
    );
    expect(facts[0]!.message).toContain('ended at 10.000 s, but held at 164.000 s');
  });
});

it.each<[number, Script, string]>([
  [10, {}, 'nothing at 10'],
  [15, {}, 'needed-more-time at 17'],
  [15, { expect: { metrics: [{ atMost: 1 }] } }, 'bound-in-doubt at 17'],
  [15, { throwsAt: 15 }, 'nothing at 15'],
  [15, { throwsAt: 16 }, 'nothing at 17'],
  [15, { violated: ['safe'] }, 'nothing at 10'],
  [161, {}, 'undecided at 160'],
])('a release that starts at %i with %j: %s', (startsAt, script, outcome) => {
  const onTime = ({ simulation, seconds }: ScriptedRun) =>
    (simulation.deployments.waiting = seconds < startsAt ? ['n1'] : []);
  const run = experimented({ ...script, onTime });
  expect(run.outcome).toBe(outcome);
  expect(run.rechecks).toHaveLength(run.facts.length);
  for (const { message } of run.facts) expect(message).toContain('started on n1');
});

it.each<[number[], number, Script, string, number]>([
  [[7], 0.5, {}, 'nothing at 10', 0],
  [[9], 0.5, {}, 'nothing at 12', 1],
  [[9], 3, {}, 'nothing at 16', 1],
  [[10], 50, {}, 'nothing at 30', 1],
  [[9, 15, 21, 27], 3, {}, 'undecided at 30', 1],
  [[9, 15], 3, { throwsAt: 16 }, 'nothing at 16', 0],
  [[9], 3, { violated: ['safe'] }, 'nothing at 10', 0],
])(
  'a program that fails at %j after %d s, and restarts 1 s later, with %j: %s',
  (times, lifetime, script, ...expected) => {
    const onTime = ({ simulation, seconds }: ScriptedRun) => {
      simulation.originUs = 100 * SECOND;
      const atUs = simulation.originUs + times.findLast((time) => time <= seconds)! * SECOND;
      simulation.serviceManager.lastFailures.set('n1', { atUs, delayUs: SECOND, lifetimeUs: lifetime * SECOND });
    };
    const { outcome, rechecks, facts } = experimented({ ...script, onTime });
    expect([outcome, rechecks.length]).toEqual(expected);
    for (const { message } of facts) expect(message).toContain('n1 keeps restarting: it failed again at 27.000 s');
  },
);

describe('an unfinished test', () => {
  const test: ProgramEnd = { node: 'n2', role: 'node', kind: 'test', isFinished: false };
  const noClients = { clients: { count: 0 } };
  const waitsToStart = ({ simulation }: ScriptedRun) => (simulation.serviceManager.describeStuck = () => ['n2']);

  it.each<[Partial<ProgramEnd>, Script, string, number]>([
    [{ isFinished: true }, {}, 'nothing at 10', 0],
    [{ endedBy: 'fault' }, {}, 'nothing at 10', 0],
    [{ endedBy: 'fault' }, { onTime: waitsToStart, finishesAt: { n2: 15 } }, 'needed-more-time at 15', 0],
    [{}, { finishesAt: { n2: 160 } }, 'needed-more-time at 160', 1],
    [{}, { controls: [{ finishesAt: { n2: 30 } }] }, 'stopped-working at 160', 1],
    [{}, { controls: [{ finishesAt: { n2: 31 } }] }, 'nothing at 30', 1],
    [{}, { controls: null }, 'nothing at 30', 0],
    [{}, { down: ['n2'] }, 'nothing at 160', 1],
    [{}, { violated: ['safe'] }, 'nothing at 10', 0],
    [{}, { throwsAt: 15 }, 'nothing at 15', 0],
    [{}, { throwsAt: 15, finishesAt: { n2: 15 } }, 'nothing at 15', 0],
    [{}, { throwsAt: 40 }, 'nothing at 40', 1],
    [{}, { tolerance: 'unknown' }, 'undeclared-stop at 160', 1],
    [{}, { expect: mayStop({ servers: ['n2'] }) }, 'may-stop at 160', 1],
    [{}, { expect: mayStop({ clients: ['n2'] }) }, 'may-stop at 160', 1],
    [{ kind: 'unknown' }, {}, 'nothing at 10', 0],
    [{ kind: 'unknown', isLoaded: true }, noClients, 'nothing at 10', 0],
    [{ kind: 'unknown' }, { ...noClients, controls: [{ finishesAt: {} }] }, 'nothing at 10', 1],
  ])('%j with %j: %s, after %i controls', (fields, script, ...expected) => {
    const { outcome, controlSeeds, rechecks, seconds } = new ScriptedRun(script).experiment([{ ...test, ...fields }]);
    expect([outcome, controlSeeds.length]).toEqual(expected);
    expect(rechecks).toHaveLength(seconds > 10 ? 1 : 0);
  });

  it('is not reported as finished because another has finished', () => {
    const run = new ScriptedRun({ finishesAt: { n1: 15 }, controls: null });
    expect(run.experiment([{ ...test, node: 'n1' }, test]).outcome).toBe('nothing at 30');
  });

  it.each([
    ['test', /^n2 hangs: .* without the faults$/],
    ['unknown', /^n2 hangs: .* mayStop: .*n2/],
  ] as const)('of the kind %s hangs although another finishes', (kind, message) => {
    const run = new ScriptedRun({ ...noClients, finishesAt: { n1: 40 } });
    expect(
      run.experiment([
        { ...test, node: 'n1' },
        { ...test, kind },
      ]).facts,
    ).toMatchObject([{ nodes: [idOf('n2')], awaitsNoMessage: true, message: expect.stringMatching(message) }]);
  });
});

it.each<[Script, string]>([
  [{}, 'not-covered at 30'],
  [{ hasTimersUntil: 30 }, 'nothing at 30'],
  [{ throwsAt: 15 }, 'nothing at 15'],
  [{ violated: ['safe'] }, 'nothing at 10'],
  [{ down: ['n1'] }, 'nothing at 10'],
  [{ finishesAt: {} }, 'nothing at 10'],
])('the timers of a finished test with %j: %s', (script, outcome) => {
  expect(experimented({ run: { tests: ['node'] }, finishesAt: { n1: 0 }, hasTimersUntil: 31, ...script }).outcome).toBe(
    outcome,
  );
});
