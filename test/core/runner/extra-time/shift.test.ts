import { describe, expect, it } from 'vitest';
import type { PropertyContext } from '../../../../src/core/checkers/property.ts';
import { withPlugin } from '../../../../src/core/plugin/capabilities-of.ts';
import { runShifted, shiftedMetrics } from '../../../../src/core/runner/reruns/shift.ts';
import type { RunResult } from '../../../../src/core/runner/scenario-result.ts';
import { withoutPause } from '../../../../src/core/runner/turns.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';
import { EXTERNAL_PROGRAMS } from '../../../../src/programs/shared/capabilities.ts';
import { scenarioOf, scenariosOf } from '../scenario-of.ts';

it.each<[string, object, object, string[], boolean]>([
  ['raft', {}, {}, [], false],
  ['raft', { preset: {} }, {}, [], true],
  ['raft', {}, { isDetector: true }, [], true],
  ['primary-backup', {}, {}, ['throughput'], true],
  ['primary-backup', {}, { leaderRole: null }, [], false],
  ['primary-backup', {}, withPlugin({}, EXTERNAL_PROGRAMS), [], false],
  ['primary-backup', { variant: 'a' }, {}, [], true],
  ['primary-backup', { variant: 'a' }, {}, ['throughput'], true],
])('%s with %j, %j and bounds on %j has its reaction times rerun: %s', (name, fields, traits, listed, isRerun) => {
  const [base] = scenariosOf(`scenario: a\nprotocol: ${name}`);
  const metrics = listed.map((metric) => ({ metric }));
  const scenario = { ...base, ...fields, protocol: { ...base!.protocol, ...traits }, expect: { metrics } };
  const reactions = isRerun ? ['detection-time', 'failover-time', 'recovery-time'] : [];
  expect(shiftedMetrics(scenario as unknown as Scenario)).toEqual([...listed, ...reactions]);
});

describe('a shifted rerun', () => {
  const crashingAt = (at: string, target = 'n1') =>
    scenarioOf(`nodes: 3
clients: { count: 1, rate: 10/s }
run: { for: 1s, settle: 100ms }
faults: [{ at: 0s, pause: n3, for: 1ms }, { at: ${at}, crash: ${target}, for: forever }]
expect: { eventually: [], metrics: { recovery-time: { atMost: 9s }, throughput: { atLeast: 0/s } } }`);

  function rerun(scenario: Scenario, reactionMs: number, fields: Partial<RunResult> = {}) {
    const metrics = { 'recovery-time': [{ value: reactionMs * 1000 }], throughput: [{ value: 1e9 }] };
    const run = {
      seed: 1,
      verdict: 'pass',
      violations: [],
      inconclusive: [],
      virtualTimeUs: 1_100_000,
      metrics,
      ...fields,
    };
    return withoutPause(runShifted(scenario, run as unknown as RunResult, 0.5));
  }

  it.each([
    ['400ms', 99, [99, 49]],
    ['400ms', 259, [250, 120]],
    ['400ms', 900, [300, 150]],
    ['400ms', 0, [300, 150]],
    ['301..400ms', 100, [100, 50]],
    ['300..400ms', 100, undefined],
    ['400ms', 1, undefined],
    ['0s', 100, undefined],
  ])('of a fault at %s with a reaction of %i ms has the span and shift %j', (at, reactionMs, expected) => {
    const { shifted, facts } = rerun(crashingAt(at), reactionMs);
    expect(shifted && [shifted.spanUs / 1000, shifted.byUs / 1000]).toEqual(expected);
    expect(facts).toBeUndefined();
  });

  it('spans any bounded time, and ignores triggered faults and missed deadlines', () => {
    const scenario = scenarioOf(`run: { for: 1s, settle: 100ms }
faults: [{ at: 400ms, crash: all }, { when: { observe: leader }, pause: n1, for: 1ms }]
expect: { eventually: [{ leader: one, within: 1ms, after: settle }], metrics: { unavailability: { atMost: 9s } } }`);
    const { shifted, facts } = rerun(scenario, 0, { metrics: { unavailability: [{ value: 80_000, fault: 0 }] } });
    expect([shifted?.spanUs, facts]).toEqual([80_000, undefined]);
  });

  it.each<[Partial<RunResult>, boolean]>([
    [{ verdict: 'fail' }, false],
    [{ metrics: {} }, false],
    [{ virtualTimeUs: 1_100_001 }, false],
    [{}, true],
  ])('has no samples for a run with %j (in real time: %s)', (fields, isReal) => {
    const scenario = crashingAt('400ms');
    const protocol = { ...scenario.protocol, keepsRealTime: () => isReal };
    expect(rerun({ ...scenario, protocol }, 100, fields).shifted).toBeUndefined();
  });

  it.each([
    [199, true],
    [200, false],
  ])('keeps a censored sample only if over two reactions of %i ms remain', (reactionMs, isKept) => {
    const { samples } = rerun(crashingAt('500ms', 'all'), reactionMs).shifted!;
    expect(samples['recovery-time']!.includes(null)).toBe(isKept);
    expect(samples.throughput).toHaveLength(1);
  });

  it.each([false, true])(
    'reports a violation with the command that repeats it, unless it is expected (%s)',
    (isExpected) => {
      const base = crashingAt('400ms');
      const create = ({ world, violate }: PropertyContext) => ({
        onCrash: () => violate([], `crashed at ${world.now()}`),
      });
      const listed = [{ property: 'no-crash', isJudged: true, position: null }];
      const protocol = { ...base.protocol, properties: [{ name: 'no-crash', about: '', source: '', create }] };
      const scenario = {
        ...base,
        protocol,
        expect: { ...base.expect, always: listed, violated: isExpected ? listed : [] },
      };
      const message = expect.stringMatching(
        /start 50 ms later: crashed at 450000\n.* --seed 1 --set faults.1.at=450ms$/,
      );
      const facts = [{ kind: 'violated-when-shifted', property: 'no-crash', message }];
      expect(rerun(scenario as Scenario, 100).facts).toEqual(isExpected ? undefined : facts);
    },
  );
});
