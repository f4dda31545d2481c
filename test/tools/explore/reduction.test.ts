import { describe, expect, it } from 'vitest';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { exploredScenario } from '../../../src/tools/explore/explored-scenario.ts';
import { Observers } from '../../../src/tools/explore/properties/property-listeners.ts';
import { Budgets } from '../../../src/tools/explore/search/budgets.ts';
import { StepSearch } from '../../../src/tools/explore/search/step-search.ts';
import { HandlerRunner } from '../../../src/tools/explore/state/handler-runner.ts';
import { scenarioOf } from '../../core/runner/scenario-of.ts';

/** One election and its consequences, with unlimited duplicates. */
function explored(isReduced: boolean, rest = 'disk: { sync: 0 }') {
  const timers = 'timers: { Election: 1, Heartbeat: 0, Quorum: 0, Transfer: 0, CatchUp: 0 }';
  const plain = scenarioOf(`nodes: 3\nexplore: { crashes: 0, commands: [], duplicates: any, ${timers} }\n${rest}\n`);
  const scenario = exploredScenario(plain, plain.explore!);
  const runner = new HandlerRunner(scenario);
  const live = scenario.protocol.properties.filter(({ name }) => name === 'committed-is-durable');
  const observers = new Observers({ live, atEnd: [] }, scenario, runner);
  const search = new StepSearch(runner, observers, {
    budgets: new Budgets(plain.explore!, []),
    isSet: true,
    isReduced,
  });
  withoutPause(search.run());
  const statuses = new Set(runner.nodes.all.map((local) => JSON.stringify([local.node, runner.statusOf(local)])));
  return { states: search.states, statuses: [...statuses].sort(), finding: search.finding };
}

describe('partial-order reduction', () => {
  it('visits every local state with a fraction of the global states', () => {
    const [full, reduced] = [explored(false), explored(true)];
    expect(reduced.statuses).toEqual(full.statuses);
    expect([full.finding, reduced.finding]).toEqual([null, null]);
    expect(10 * reduced.states).toBeLessThan(full.states);
  });

  it('still finds a planted bug', () => {
    expect(explored(true, 'bug: quorum-too-small').finding?.property).toBe('committed-is-durable');
  });
});
