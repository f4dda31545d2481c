import type { PropertyContext, PropertyDefinition } from '../../core/checkers/property.ts';
import type { Schedule } from '../../core/runner/steps/schedule.ts';
import { STEP_US } from '../../core/runner/steps/scheduled-step.ts';
import type { ExplorePlan, Scenario } from '../../core/scenario/scenario.ts';
import { clientsIn } from '../../core/scenario/sections/examples/steps.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { Distribution } from '../../core/sim/random/distribution.ts';
import { constant } from '../../core/sim/random/distributions.ts';
import { outcomePlanOf } from './goals/outcome-plan.ts';

/**
 * Adapts a scenario for exploration. The protocol, nodes, workload and safety properties are kept, but the search
 * controls faults and timing.
 */
export function exploredScenario(scenario: Scenario, plan: ExplorePlan, invokesOnSend = true): Scenario {
  const { commands: explored, changes = [] } = plan;
  const { clients, run, disk, nodes } = scenario;
  // The search chooses the order of deliveries, so messages do not queue on a link.
  const { bandwidth: _bandwidth, ...network } = scenario.network;
  const added = changes.filter(({ change, node }) => change === 'add' && !nodes.some(({ name }) => name === node));
  const never = constant(0);
  const stepClients = clientsIn(scenario.steps);
  const commands = [...Array.from({ length: stepClients }, () => []), ...explored];
  // The order of events within a scenario's steps depends on its delays.
  const delayOf = ({ mean }: Distribution) => constant(scenario.steps === undefined ? STEP_US : Math.round(mean));
  return {
    ...withSafetyOnly(withoutTimedProperties(scenario)),
    nodes: [...nodes, ...added.map(({ node }) => ({ name: node, role: null, joins: true }))],
    clients: { ...clients, count: commands.length, commands, stepClients, invokesOnSend, isOpen: false, ask: 'any' },
    network: {
      ...network,
      latency: delayOf(network.latency),
      loss: 0,
      duplicate: 0,
      corrupt: 0,
      links: [],
      between: [],
    },
    disk: { sync: disk.sync.max === 0 ? never : delayOf(disk.sync) },
    clocks: { offset: never, drift: never },
    run: { ...run, start: never, hasDefaultStart: false },
    faults: [],
    nemesis: null,
  };
}

/**
 * Adapts a scenario for a takeover, in which a schedule continues an ordinary run. The run stays the same, but only
 * safety properties are checked, and a violation fails the run even if the scenario expects it. `expect.never` is
 * dropped, because it assumes the scenario's own faults.
 */
export function takenOverScenario(scenario: Scenario): Scenario {
  const { expect } = scenario;
  const violated = violatedSafety(expect).map((expectation) => ({ ...expectation, isJudged: true }));
  return withSafetyOnly({
    ...scenario,
    expect: { ...expect, always: [...expect.always, ...violated], violated: [], never: [] },
  });
}

/** Adapts a scenario for a saved schedule, which either `explore` or the player wrote. */
export function scheduledScenario(scenario: Scenario, schedule: Schedule): Scenario {
  const { takeover, isOfOutcome, inTurn } = schedule;
  if (takeover !== undefined) return takenOverScenario(scenario);
  if (!isOfOutcome && drawsRequests(schedule)) return requestedScenario(scenario);
  const invokesOnSend = schedule.invokesOnSend === true;
  const plan = { ...scenario.explore!, ...(inTurn && { commands: [inTurn] }) };
  return exploredScenario(scenario, isOfOutcome ? outcomePlanOf(scenario, plan) : plan, invokesOnSend);
}

export function drawsRequests(schedule: Schedule): boolean {
  return schedule.drawsRequests ?? schedule.steps.some((step) => 'request' in step);
}

/** Adapts a scenario for schedules with `request` steps, whose clients draw operations from the workload. */
export function requestedScenario(scenario: Scenario): Scenario {
  return { ...exploredScenario(scenario, scenario.explore!), clients: { ...scenario.clients, isOpen: false } };
}

export function violatedSafety({ violated, eventually }: Scenario['expect']): Scenario['expect']['violated'] {
  return violated.filter(({ property }) => !eventually.some((liveness) => liveness.property === property));
}

/** The names of the properties that a late timer alone can violate. */
export function timedProperties({ protocol }: Scenario): readonly string[] {
  return protocol.properties.filter((each) => each.needsTimelyTimers).map(({ name }) => name);
}

function withoutTimedProperties(scenario: Scenario): Scenario {
  const timed = timedProperties(scenario);
  const always = scenario.expect.always.filter(({ property }) => !timed.includes(property));
  return { ...scenario, expect: { ...scenario.expect, always } };
}

function withSafetyOnly(scenario: Scenario): Scenario {
  const { expect, protocol } = scenario;
  const forbidden = expect.never
    .filter(({ mark }) => Object.hasOwn(protocol.marks, mark))
    .map(({ mark }) => neverReached(mark));
  const always = forbidden.map(({ name }) => ({ property: name, isJudged: true, position: null }));
  return {
    ...scenario,
    protocol: { ...protocol, properties: [...protocol.properties, ...forbidden] },
    expect: {
      ...expect,
      always: [...expect.always, ...always],
      violated: violatedSafety(expect),
      eventually: [],
      sometimes: [],
      never: [],
      metrics: [],
    },
  };
}

/**
 * Converts `expect.never` to a safety property, so that its violations are found, reported and replayed in the usual
 * way.
 */
function neverReached(mark: string): PropertyDefinition {
  return {
    name: `never-${mark}`,
    about: `No node reaches the mark ${mark}.`,
    source: 'expect.never',
    create: (context) => new MarkWatch(context, mark),
  };
}

class MarkWatch {
  private readonly context: PropertyContext;
  private readonly mark: string;

  constructor(context: PropertyContext, mark: string) {
    this.context = context;
    this.mark = mark;
  }

  onMark(node: NodeId, { name }: { readonly name: string }): void {
    if (name !== this.mark) return;
    this.context.violate(
      [node],
      `${this.context.world.nameOf(node)} reached the mark ${name}, which is listed in expect.never.`,
    );
  }
}
