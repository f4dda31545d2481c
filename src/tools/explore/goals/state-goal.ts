import { isRecord } from '../../../core/models/json.ts';
import type { ServerState, ServerView } from '../../../core/protocol/examples.ts';
import type { Steering } from '../../../core/runner/steps/steering.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import type { Machine } from '../../../core/sim/process/machine.ts';
import { AN_OUTCOME, THE_STATE } from '../search/search-goal.ts';
import { clusterOf, outcomesOf } from './outcome-plan.ts';

/** A goal that depends on the state of all servers. */
export interface StateGoal {
  /** If true, reaching the goal ends only the path, and the search goes on. */
  readonly collects: boolean;
  /** Returns the names of what has been reached. `start` is the state in which the search began. */
  reachedIn(now: readonly ServerView[], start: readonly ServerView[]): readonly string[];
}

/** The distinct durable states that each server has had before a search begins. */
export class EarlierViews {
  readonly byServer: ServerView[][] = [];

  record(scenario: Scenario, steering: Steering): void {
    for (const id of steering.run.simulation.servers) {
      const machine = steering.machine(id);
      const view = viewOf(scenario, machine)!;
      this.byServer[id] ??= [];
      const views = this.byServer[id];
      if (!machine.disk.journal.isSyncing && !isEqual(view, views.at(-1))) views.push(view);
    }
  }
}

/** Returns null if the goal is a mark or a violation. */
export function stateGoalOf(goal: string | null, scenario: Scenario, earlier?: EarlierViews): StateGoal | null {
  const reach = scenario.explore?.reach;
  if (goal === THE_STATE && typeof reach === 'object') {
    const isReached = (now: readonly ServerView[]) =>
      reach.every((wanted, id) => matches(now[id], wanted, scenario.nodes[id]?.role ?? null));
    return { collects: false, reachedIn: (now) => (isReached(now) ? [goal] : []) };
  }
  if (goal !== AN_OUTCOME) return null;
  const { outcomesIn } = outcomesOf(scenario);
  const cluster = clusterOf(scenario);
  return { collects: true, reachedIn: (now, start) => outcomesIn(now, start, cluster, earlier?.byServer) };
}

/** A running server has its fixed role, whether or not it announces one. */
function matches(view: ServerView | undefined, wanted: ServerState, fixedRole: string | null): boolean {
  const hasFixedRole = fixedRole !== null && wanted.role === fixedRole && view?.down === false;
  return includes(hasFixedRole ? { ...view, role: fixedRole } : view, wanted);
}

/** A goal may omit fields at any depth, such as the proposer of a ballot. A log must match as a whole. */
function includes(actual: unknown, wanted: unknown): boolean {
  if (!isRecord(wanted) || !isRecord(actual)) return isEqual(actual, wanted);
  return Object.entries(wanted).every(([field, value]) => includes(actual[field] ?? null, value));
}

/** Returns the view of a server, or undefined for a client. */
export function viewOf(
  { protocol, nodes }: Scenario,
  { id, process, disk, role, epoch }: Machine,
): ServerView | undefined {
  if (id >= nodes.length) return undefined;
  const down = process === null;
  return { ...protocol.examples?.read?.(disk, process), down, role: down ? null : role, epoch };
}

export function viewsOf(scenario: Scenario, steering: Steering): readonly ServerView[] {
  return steering.run.simulation.servers.map((id) => viewOf(scenario, steering.machine(id))!);
}

/** Returns the names at both ends of each link that is cut. */
export function cutsOf({ run: { simulation } }: Steering): readonly (readonly string[])[] {
  const nodes = [...simulation.servers, ...simulation.clients];
  return nodes.flatMap((from, at) =>
    nodes
      .slice(at + 1)
      .filter((to) => simulation.isBlocked(from, to))
      .map((to) => [simulation.nameOf(from), simulation.nameOf(to)]),
  );
}
