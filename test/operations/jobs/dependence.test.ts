import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { documentOf, loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { checkingOnly } from '../../../src/operations/jobs/checking-only.ts';
import { findDependence, UNKNOWN } from '../../../src/operations/jobs/shrink/decisive.ts';
import { Trial } from '../../../src/operations/jobs/shrink/trial.ts';

/** Returns a run of 20 s with nine faults. In the first, every server loses its disk. */
function failingRun() {
  const pauses = [2, 3, 4, 5, 6, 7, 8, 9].map((second) => `  - { at: ${second}s, pause: n1, for: 1ms }`);
  const text = `scenario: test
protocol: raft
nodes: 3
faults:
  - { at: 1s, restore: all, empty: true, for: 100ms }
${pauses.join('\n')}
run: { for: 20s, settle: 1s }
expect: { always: all }`;
  const source = { file: 'test.yaml', text, registry: defaultRegistry() };
  const scenario = loadScenarios(source).scenarios[0]!;
  const plan = { ...source, document: documentOf(source)!, scenario, seed: 1, strict: false };
  return { plan, ran: runSeed(scenario, 1, { record: true }) };
}

/** A run yields after a fixed number of events, so its turns measure its cost. */
const turnsOf = (work: Iterable<unknown>) => [...work].length;

describe('the search for the faults that a failure needs', () => {
  const { plan, ran } = failingRun();
  const trial = () => new Trial({ ...plan, wanted: ran.result.violations[0]! });
  const wholeRun = turnsOf(trial().attempt(plan.document, [1]));

  it('ends a rerun at the violation', () => {
    expect(withoutPause(trial().reproduces(plan.document, 1))).toBe(true);
    expect(turnsOf(trial().reproduces(plan.document, 1))).toBeLessThan(wholeRun / 4);
  });

  it('continues a rerun after another violation', () => {
    // This property is checked only at the end of the run.
    const later = new Trial({ ...plan, wanted: { property: 'linearizable', kind: 'safety' } });
    expect(turnsOf(later.reproduces(plan.document, 1))).toBeGreaterThan(0.9 * wholeRun);
  });

  it('makes only one rerun if the run is too long for a bisection', () => {
    const search = (events: number) => findDependence(plan, { ...ran, result: { ...ran.result, events } });
    // These lengths allow six and five reruns, and nine faults need at least three steps of bisection.
    expect(withoutPause(search(333_000)).needs?.faults).toMatchObject([{ verb: 'restore' }]);
    expect(withoutPause(search(400_000))).toBe(UNKNOWN);
    const wanted = ran.result.violations[0]!;
    const single = new Trial({ ...plan, wanted, withNeededChecks: (candidate) => checkingOnly(candidate, wanted) });
    expect(turnsOf(search(400_000))).toBe(turnsOf(single.attempt({ ...plan.document, faults: [] }, [1])));
  });
});

describe('a rerun that checks only the violated property', () => {
  const { plan, ran } = failingRun();
  const first = ran.result.violations[0]!;

  it('has the same events and the same violation', () => {
    const { result } = runSeed(checkingOnly(plan.scenario, first), 1, { record: true });
    expect(ran.result.violations.length).toBeGreaterThan(1);
    expect(result.violations).toEqual([first]);
    expect(result.hash).toBe(ran.result.hash);
  });

  it('keeps every property for a stall, or for a violation in the extra time', () => {
    expect(checkingOnly(plan.scenario, { ...first, kind: 'liveness' })).toBe(plan.scenario);
    expect(checkingOnly(plan.scenario, { ...first, atUs: 22_000_000 })).toBe(plan.scenario);
  });
});
