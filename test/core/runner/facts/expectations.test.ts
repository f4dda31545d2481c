// Checks expectations against hand-made runs. The rules are in docs/scenarios/verdicts.md.

import { describe, expect, it } from 'vitest';
import { withPlugin } from '../../../../src/core/plugin/capabilities-of.ts';
import { NOT_SIMULATED } from '../../../../src/core/plugin/check-names.ts';
import { checkExpectations } from '../../../../src/core/runner/checks/expectations.ts';
import type { RunResult } from '../../../../src/core/runner/scenario-result.ts';
import { Evidence } from '../../../../src/core/runner/sweep/evidence.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';
import type { Scope } from '../../../../src/core/verdicts/table.ts';
import { serverPlugin } from '../../../../src/programs/plugins/server.ts';
import { scenarioOf } from '../scenario-of.ts';

const base = scenarioOf('run: { for: 1s, settle: 2s, seeds: 1..2 }\nexpect: { always: [], eventually: [] }');
const EMPTY_RUN = {
  verdict: 'pass',
  operations: { ok: 0, fail: 0, info: 0 },
  invoked: {},
  succeeded: {},
  faults: [],
  violations: [],
  inconclusive: [],
  metrics: {},
  latencies: new Float64Array(),
  marks: [],
  eventually: [],
  answers: [],
};
const position = { line: 7, column: 1 };

interface Setting {
  readonly scope?: Scope;
  readonly protocol?: object;
  readonly clients?: object;
  readonly expect?: object;
}

function resultsOf(expectations: object, runs: readonly object[], setting: Setting = {}) {
  const scenario: Scenario = {
    ...base,
    protocol: { ...base.protocol, ...setting.protocol },
    clients: { ...base.clients, ...setting.clients },
    expect: { ...base.expect, ...expectations, ...setting.expect },
  };
  const evidence = new Evidence(scenario);
  for (const [index, run] of runs.entries())
    evidence.add({ ...EMPTY_RUN, seed: index + 1, ...run } as unknown as RunResult);
  const { samples } = evidence;
  const metrics = Object.fromEntries(samples.metrics.map((name) => [name, samples.of(name).statistics('ms')]));
  return checkExpectations({ scenario, evidence, metrics, scope: setting.scope ?? 'whole' });
}

const textOf = (...args: Parameters<typeof resultsOf>) =>
  resultsOf(...args)
    .map(({ verdict, detail }) => `${verdict}: ${detail}`)
    .join('\n');

const violating = (property: string, known = false) => ({ violations: [{ property, known, expected: known }] });
const undecided = (property: string) => ({ inconclusive: [{ property, why: 'too hard' }] });
const withFact = (kind: string, property = 'progress') => ({ facts: [{ kind, property }] });
const endedEarly = undecided(NOT_SIMULATED);
const ENDED_EARLY = 'inconclusive: not decided: a run ended early';

const always = (fields = {}) => ({ always: [{ property: 'safe', isJudged: true, position, ...fields }] });
const eventually = (fields = {}) => ({
  eventually: [{ property: 'progress', after: { kind: 'settle' }, withinUs: 2_000_000, position, ...fields }],
});
const sometimes = { sometimes: [{ mark: 'safe', position: null }] };
const never = { never: [{ mark: 'safe', position }] };
const violated = { violated: [{ property: 'safe', position }] };
const marked = { marks: ['safe'] };
const idle = { idle: [{ property: 'safe', why: 'no events' }] };
/** A protocol whose nodes need not report what the property `safe` needs. */
const program = { protocol: { monitors: { safe: { name: 'safe', needs: [], whyIdle: 'no reports' } } } };

// The Wilson limit for none of n is 1.96² / (n + 1.96²).
const NONE_OF_TWO = 'in none of 2 seeds; estimated probability per seed: at most 65.8 %';

it.each<[string, object, object[], Setting?]>([
  ['pass: ', always(), [{}]],
  ['fail: violated in 1 seed', always(), [{}, violating('safe')]],
  ['not-judged: known to fail', always(), [violating('safe', true)]],
  ['inconclusive: not decided in 1 seed: too hard', always(), [undecided('safe')], { scope: 'out-of-time' }],
  [
    "inconclusive: cannot be checked for raft in this scenario. Remove it from 'expect.always'",
    always({ isJudged: false }),
    [{}],
  ],
  [
    "inconclusive: nothing to check: no events. Make the scenario exercise it, or remove it from 'expect'",
    always(),
    [idle],
  ],
  ['not-judged: no events', always({ position: null }), [idle]],
  ['not-judged: no events', always(), [idle], { scope: 'part' }],
  ['inconclusive: a program reported nothing', always(), [withFact('silent-sdk', 'safe')]],
  [
    'fail: holds as written, but is violated if the faults start later',
    always(),
    [withFact('violated-when-shifted', 'safe')],
  ],
  ['pass: in 1 of 2 seeds', sometimes, [{}, marked]],
  [`fail: ${NONE_OF_TWO}`, sometimes, [{}, {}]],
  ['fail: in none of 1 seed; the scenario specifies 2 seeds', sometimes, [{}]],
  ['not-judged: in none of 1 seed', sometimes, [{}], { scope: 'part' }],
  [
    'inconclusive: undecided when the time budget ran out: in none of 1 seed. Increase --time-budget',
    sometimes,
    [{}],
    { scope: 'out-of-time' },
  ],
  [ENDED_EARLY, sometimes, [endedEarly]],
  [`pass: ${NONE_OF_TWO}`, never, [{}, {}]],
  ['fail: in 1 of 2 seeds', never, [endedEarly, marked]],
  [ENDED_EARLY, never, [endedEarly]],
  [
    'pass: in 1 of 2 seeds, first in seed 2',
    { ...violated, ...eventually({ property: 'safe' }) },
    [{}, violating('safe')],
  ],
  [`fail: ${NONE_OF_TWO}`, violated, [{}, {}]],
])('a property or a mark gives "%s" (%#)', (expected, expectations, runs, setting = {}) => {
  expect(textOf(expectations, runs, setting)).toBe(expected);
});

it.each([
  [always(), [{}, violating('safe')], 2, true],
  [always(), [violating('safe'), violating('safe')], 1, undefined],
  [never, [marked], 1, true],
  [never, [{}, marked], 2, undefined],
])(
  'a failure names its first seed, and says whether it is about that seed alone (%#)',
  (expectations, runs, ...expected) => {
    const [result] = resultsOf(expectations, runs);
    expect([result!.firstSeed, result!.isAboutOneSeed]).toEqual(expected);
    expect(result).not.toHaveProperty('examined');
  },
);

it.each([
  ['is idle', always({ position: null }), {}, 0],
  ['has no window', eventually({ property: 'safe', position: null }), {}, 0],
  ['is listed', always(), {}, 1],
  ['fails', always({ position: null }), violating('safe'), 1],
  ['examines something', always({ position: null }), { examined: { safe: { events: 1 } } }, 1],
  ['is undecided', always({ position: null }), undecided('safe'), 1],
  ['only shares its name with a mark', sometimes, marked, 1],
])("a program's optional property that %s", (_, expectations, run, shown) => {
  expect(resultsOf(expectations, [run], program)).toHaveLength(shown);
});

describe('a liveness property', () => {
  const forever = { withinUs: Infinity };
  const afterCrash = { after: { kind: 'fault', verb: 'crash', edge: 'start' }, withinUs: 9_000_000 };
  const declared = { expect: { mayStop: {} } };
  const firing = (...verbs: string[]) => ({ faults: verbs.map((verb) => ({ entry: verb, verb, nodes: [] })) });
  const IDLE = 'inconclusive: nothing to check:';

  it.each<[string, object, object, Setting?]>([
    ['pass: slowest 3 ms, seed 1', {}, { eventually: [[1000, 3000]] }],
    ['fail: not in 1 seed', {}, { eventually: [[1000, null]] }],
    ['not-judged: known to fail', {}, { eventually: [[null]], ...violating('progress', true) }],
    [ENDED_EARLY, {}, endedEarly],
    ['inconclusive: not decided in 1 seed', {}, undecided('progress')],
    ['not-judged: not everything works again', {}, withFact('undeclared-stop')],
    ['not-judged: the clients waited only for', {}, withFact('may-stop'), declared],
    [`${IDLE} no time window`, {}, withFact('may-stop')],
    [`${IDLE} no time window`, {}, {}, declared],
    [`${IDLE} fewer than two servers`, { property: 'converged' }, {}],
    [`${IDLE} the run ended before the deadline`, { withinUs: 2_000_001 }, {}],
    [`${IDLE} no 'crash' fault fired`, afterCrash, firing('pause')],
    [`${IDLE} no time window`, afterCrash, firing('pause', 'crash')],
    ['pass', forever, {}],
    [`${IDLE} a run in real time`, forever, {}, { protocol: { keepsRealTime: () => true } }],
    ['not-judged: the permanent faults exceed', forever, withFact('may-stop')],
    ['pass', forever, withFact('may-stop'), declared],
    [`${IDLE} no reports`, { ...forever, property: 'safe' }, {}, program],
    ['pass', { ...forever, property: 'safe' }, { eventually: [[1]] }, program],
  ])('gives "%s" (%#)', (expected, fields, run, setting = {}) => {
    expect(textOf(eventually(fields), [run], setting)).toContain(expected);
  });
});

describe('a bound', () => {
  const metric = 'unavailability';
  const bound = (fields: object) => ({
    metrics: [{ name: metric, metric, stat: null, atMost: null, atLeast: null, position, ...fields }],
  });
  const sample = (ms: number) => ({ value: ms * 1000, fault: null });
  const cutOff = { value: null, fault: null, observedUs: 30_000 };
  const finished = { metrics: { [metric]: [10, 20, 60].map(sample) } };
  const unfinished = { metrics: { [metric]: [sample(10), cutOff] } };

  it.each([
    [{ atMost: 60 }, finished, 'pass: 60 ms', 'pass'],
    [{ atMost: 59 }, finished, 'fail: 60 ms', 'fail'],
    [{ atLeast: 10 }, finished, 'pass: 10 ms', 'pass'],
    [{ atLeast: 11 }, finished, 'fail: 10 ms', 'fail'],
    [{ atLeast: 5, atMost: 59 }, finished, 'fail: 60 ms', 'fail'],
    [{ stat: 'p50', atMost: 20 }, finished, 'pass: 20 ms', 'pass'],
    [{ stat: 'p20', atMost: 10 }, finished, 'pass: 10 ms', 'pass'],
    [{ stat: 'mean', atMost: 29 }, finished, 'fail: 30 ms', 'not-judged'],
    [{ stat: 'min', atMost: 9 }, finished, 'fail: 10 ms', 'not-judged'],
    [{ stat: 'max', atLeast: 61 }, finished, 'fail: 60 ms', 'not-judged'],
    [
      { atMost: 30 },
      unfinished,
      'inconclusive: at least 30 ms (1 of 2 samples are unfinished), but the observed part meets the bound. Seed 1 may',
      'inconclusive',
    ],
    [{ atMost: 29 }, unfinished, 'fail: at least 30 ms (1 of 2 samples are unfinished)', 'fail'],
    [{ stat: 'mean', atMost: 20 }, unfinished, 'inconclusive: at least 20 ms', 'not-judged'],
    [{ atMost: 60 }, { ...finished, ...endedEarly }, ENDED_EARLY, 'inconclusive'],
    [{ atMost: 60 }, {}, 'inconclusive: nothing to check: no samples', 'not-judged'],
    [{}, {}, 'not-judged: no samples', 'not-judged'],
    [{}, finished, 'not-judged: 10 ms to 60 ms', 'not-judged'],
    [{ stat: 'mean' }, finished, 'not-judged: 30 ms', 'not-judged'],
    [{ stat: 'max' }, unfinished, 'not-judged: at least 30 ms', 'not-judged'],
  ])('of %j in a sweep and in a shard (%#)', (fields, run, inSweep, inShard) => {
    expect(textOf(bound(fields), [run])).toContain(inSweep);
    const [result] = resultsOf(bound(fields), [run], { scope: 'part' });
    expect(result!.verdict).toBe(inShard);
    expect(result!.isCensored).toBe(run === unfinished ? true : undefined);
  });

  it.each([
    [[metric, 'recovery-time'], 'fail'],
    [['recovery-time', metric], 'not-judged'],
  ])('on the first of %j that has samples is %s in a shard', (firstOf, verdict) => {
    const protocol = { metrics: [{ metrics: { either: { unit: 'ms', about: '', firstOf } } }] };
    const either = bound({ name: 'either', metric: 'either', atMost: 59 });
    expect(resultsOf(either, [finished], { scope: 'part', protocol })).toMatchObject([{ verdict }]);
  });

  it('shows equal samples as one figure', () => {
    expect(textOf(bound({}), [{ metrics: { [metric]: [sample(5)] } }])).toBe('not-judged: 5 ms');
  });

  it('on a statistic is not decided by a selected seed', () => {
    expect(resultsOf(bound({ stat: 'mean', atMost: 29 }), [finished], { scope: 'selected-seed' })).toMatchObject([
      { verdict: 'inconclusive', detail: expect.stringContaining('Run all seeds'), isAboutOneSeed: true },
    ]);
  });

  it.each([
    [null, null, 'run.settle'],
    [1, null, 'run.for'],
    [null, 1, 'run.for'],
  ])(
    'that is cut off, if the clients stop at %s and only read from %s, needs a longer %s',
    (untilUs, finaleUs, field) => {
      expect(resultsOf(bound({ atMost: 30 }), [unfinished], { clients: { untilUs, finaleUs } })).toMatchObject([
        { detail: expect.stringContaining(`Increase '${field}'`), isAboutOneSeed: true },
      ]);
    },
  );

  it.each([
    [metric, false, 0, /gives a sample$/],
    [metric, true, 1, /gives a sample$/],
    [metric, true, 0, /need clients/],
    ['failover-time', true, 1, /gives a sample; .*role/],
  ])('on %s without samples (programs: %s, clients: %i) says %s', (name, runsPrograms, count, remedy) => {
    const protocol = runsPrograms ? withPlugin({ observes: [] }, serverPlugin) : {};
    const setting = { protocol, clients: { count } };
    expect(textOf(bound({ metric: name, atMost: 1 }), [{}], setting)).toMatch(remedy);
  });
});
