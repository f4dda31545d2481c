import { describe, expect, it } from 'vitest';
import { assert, InvariantError } from '../../../src/core/base/assert.ts';
import type { PropertyDefinition } from '../../../src/core/checkers/property.ts';
import { assertDisturbances, assertTimeline } from '../../../src/core/metrics/timeline/invariants.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { SteppedRun } from '../../../src/core/runner/stepped-run.ts';
import type { Simulation } from '../../../src/core/sim/simulation.ts';
import { Beating, beatingWith } from './faulty-protocol.ts';
import { scenarioOf } from './scenario-of.ts';

const SHORT = 'run: { for: 2s, settle: 1s }\n';
const HALFWAY_US = 1_000_000;

function halfwayRun(faults = ''): SteppedRun {
  const run = new SteppedRun(scenarioOf(SHORT + faults, beatingWith(Beating)), 1, {});
  run.start();
  while (run.advance(100, HALFWAY_US));
  return run;
}

describe('a broken invariant of the engine is thrown, and is no violation', () => {
  it.each<[string, (simulation: Simulation) => void, string]>([
    ['an event in the past', (simulation) => simulation.schedule(1, 0), 'time never decreases'],
    ['a step into the past', (simulation) => simulation.advanceTo(1), 'time never decreases'],
    ['an end in the past', (simulation) => simulation.end(1), 'time never decreases'],
    ['a second time 0', (simulation) => simulation.endStartUp(), 'only one time 0'],
    ['a resume without a pause', (simulation) => simulation.resume(simulation.servers[0]!), 'only a paused node'],
    [
      'a link that heals twice',
      (simulation) => simulation.unblock(simulation.servers[0]!, simulation.servers[1]!),
      'only a blocked link',
    ],
  ])('%s', (_, mistake, invariant) => {
    const run = halfwayRun();
    expect(() => run.intervene(HALFWAY_US, mistake) && run.advance()).toThrow(
      expect.objectContaining({ name: 'InvariantError', message: expect.stringContaining(invariant) }),
    );
    expect(run.checks.violations).toEqual([]);
  });
});

describe("a broken invariant is not blamed on the user's code that was running", () => {
  const breakInvariant = (): never => assert(false, 'planted') as never;

  it('in a handler', () => {
    class Breaks extends Beating {
      override onBeat(): void {
        breakInvariant();
      }
    }
    expect(() => runSeed(scenarioOf(SHORT, beatingWith(Breaks)), 1)).toThrow(InvariantError);
  });

  it.each<[string, PropertyDefinition['create']]>([
    ['as it begins', breakInvariant],
    ['at the end', () => ({ onEnd: breakInvariant })],
  ])('in a property, %s', (_, create) => {
    const property = { name: 'broken', about: 'breaks', source: 'none', create };
    expect(() => runSeed(scenarioOf(SHORT, beatingWith(Beating, [property])), 1)).toThrow(InvariantError);
  });
});

describe('the timeline', () => {
  it.each(['states', 'faults'] as const)('of a run is rejected if its %s are out of order', (list) => {
    const run = halfwayRun('faults: [{ at: 100ms, pause: n1, for: 100ms }, { at: 500ms, pause: n2, for: 100ms }]\n');
    run.finish();
    const timeline = run.observers.recorder!.timeline();
    assertTimeline(timeline);
    (timeline[list] as unknown[]).reverse();
    expect(() => run.result()).toThrow(new RegExp(`invariant: the ${list}.* in order`));
  });

  it('allows stalls that overlap, but no such outages', () => {
    const periods = [
      { fromUs: 0, untilUs: 20 },
      { fromUs: 10, untilUs: 30 },
    ];
    const calm = { measuredFromUs: 0, limitUs: 1, abnormal: [], outages: [], outageStalls: [] };
    assertDisturbances(periods, calm);
    expect(() => assertDisturbances(periods.toReversed(), calm)).toThrow('stalls ascend');
    expect(() => assertDisturbances(periods, { ...calm, outages: periods })).toThrow('do not overlap');
  });
});
