// The start-up precedes time 0. It lasts until every node that starts first has reached the mark `ready`.

import { virtualSeconds } from '../../core/base/text/quantities.ts';
import type { RunawayGuard } from '../../core/runner/checks/runaway-guard.ts';
import type { SeedFact } from '../../core/runner/facts/seed-facts.ts';
import type { ObservedRun } from '../../core/runner/observed-run.ts';
import type { StartUpPhase } from '../../core/runner/plugin.ts';
import type { ServerPlan } from '../../core/scenario/cluster-plan.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Listener } from '../../core/sim/listening/listener.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { NodePlan } from '../../core/sim/node-plan.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import { awaitedBy, SETTLE } from '../scenario/roles.ts';
import { READY } from '../servers/options.ts';
import { gapIn } from './gaps.ts';

/** The property name under which a seed whose start-up does not end is inconclusive. */
export const START_UP = 'start-up';
const LONGEST_START_UP_US = 120_000_000;

/** The fact that a program has not started, or has left something unfinished at the end, such as a command. */
export function incompleteRun(message: string): SeedFact {
  return { kind: 'undecided', subject: 'run', property: START_UP, message };
}

/** Returns null if the run begins at once. */
export function startUpOf(scenario: Scenario): StartUp | null {
  return scenario.startsFirst === undefined || scenario.run.includesStartUp ? null : new StartUp(scenario);
}

function hasReady({ startsFirst = {} }: Scenario, role: string | null): boolean {
  return Object.hasOwn(startsFirst, role ?? 'node');
}

/** Returns when a server starts. A role with `ready` starts first, and so does every role that it waits for. */
export function startPlanOf(scenario: Scenario, { role }: ServerPlan): Pick<NodePlan, 'startsFirst' | 'service'> {
  const { nodes, run, startsFirst = {}, startsAfter = {} } = scenario;
  const own = role ?? 'node';
  const withReady = Object.keys(startsFirst);
  const isEarly = withReady.some((early) => early === own || awaitedBy(early, startsAfter).has(own));
  // The roles start in the same order, whether or not the start-up precedes time 0.
  const awaited = [...(startsAfter[own] ?? []), ...(run.includesStartUp && !isEarly ? withReady : [])];
  const withoutReady = run.tests?.includes(own) ? 'finish' : 'listening';
  return {
    startsFirst: isEarly && !run.includesStartUp,
    service: {
      after: nodes.flatMap((node, id) => (awaited.includes(node.role ?? 'node') ? (id as NodeId) : [])),
      isFinalCheck: awaited.includes(SETTLE),
      readyAt: hasReady(scenario, role) ? 'mark' : withoutReady,
    },
  };
}

export class StartUp implements Listener, StartUpPhase {
  private readonly waiting: Set<NodeId>;
  private readonly scenario: Scenario;

  constructor(scenario: Scenario) {
    const { nodes } = scenario;
    this.scenario = scenario;
    this.waiting = new Set(nodes.flatMap(({ role }, id) => (hasReady(scenario, role) ? (id as NodeId) : [])));
  }

  onMark(node: NodeId, { name }: { readonly name: string }): void {
    if (name === READY) this.waiting.delete(node);
  }

  step({ simulation, observers }: ObservedRun, guard: RunawayGuard): 'waiting' | 'complete' | 'timed-out' {
    if (this.waiting.size === 0) {
      simulation.endStartUp();
      return 'complete';
    }
    if (simulation.run(LONGEST_START_UP_US, observers.liveness.deadlines, guard, 1)) return 'waiting';
    observers.checker.report(incompleteRun(this.describeDelay(simulation)));
    observers.checker.cutShort('the run did not begin');
    return 'timed-out';
  }

  /** Explains why the run did not begin. */
  private describeDelay(simulation: Simulation): string {
    const nodes = [...this.waiting];
    const names = nodes.map((node) => simulation.nameOf(node));
    const logged = simulation.programsOf(nodes[0]!)[0]?.lastLines?.() ?? [];
    const ready = this.scenario.startsFirst![this.scenario.nodes[nodes[0]!]!.role ?? 'node'];
    const cause =
      ready === 'mark'
        ? `No program on ${names[0]} called node.mark('${READY}').`
        : `No line in the log of ${names[0]} matched /${ready}/.`;
    return [
      `${names.join(', ')} did not become ready within ${virtualSeconds(LONGEST_START_UP_US)}, so the run did not begin. ${cause} 'splitbrain replay' shows the whole start-up.`,
      simulation.serviceManager.describeStuck(),
      gapIn(simulation) ??
        (logged.length === 0 ? [] : [`From the log of ${names[0]}:`, ...logged.map((line) => `  ${line}`)]),
    ]
      .flat()
      .join('\n');
  }
}
