import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { ReplicatedLogs } from '../../sim/replicated-logs.ts';
import type { World } from '../../sim/world.ts';
import { wellConnected } from './in-touch.ts';
import { incompleteView } from './incomplete-view.ts';
import type { Late, LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessContext, LivenessProperty } from './property.ts';
import { ConvergesOnError, isEmptyState, isSameState, undefinedField } from './same-state.ts';

function replicasUp(world: World): readonly NodeId[] {
  const replicas = world.membersAndLearners;
  return replicas.filter((node) => !world.isDown(node));
}

/** Checks that every member or learner that is not down durably stores the entries that were committed when the window began. */
export class Converged implements LivenessMonitor {
  private readonly world: World;
  private readonly logs: ReplicatedLogs;
  /** The liveness windows that began without a committed entry, or without a replica that needs one. */
  private readonly empty = new Set<number>();
  private readonly owed: () => readonly NodeId[];
  private readonly otherLack: () => Late | null;

  /** @param logs a tracker that listens to the run and is used only by this monitor */
  constructor(world: World, logs: ReplicatedLogs, owed = () => replicasUp(world), otherLack = (): Late | null => null) {
    this.world = world;
    this.logs = logs;
    this.owed = owed;
    this.otherLack = otherLack;
  }

  begin({ id }: Window): void {
    const owed = this.owed();
    if (this.logs.length === 0 || owed.length === 0) this.empty.add(id);
    this.logs.aim(id, owed);
  }

  end({ id, fromUs, toUs }: Window): WindowOutcome {
    if (this.empty.has(id)) return { kind: 'idle' };
    const reached = this.logs.reached.get(id);
    if (reached !== undefined) return this.otherLack() ?? { kind: 'met', tookUs: reached - fromUs };
    const missing = this.logs.missing(id);
    if (missing.length === 0) return this.otherLack() ?? { kind: 'met', tookUs: toUs - fromUs };
    const names = missing.map((node) => this.world.nameOf(node)).join(', ');
    const message = missing.every((node) => this.logs.needsSnapshot(node))
      ? `${names} did not catch up: the leader has compacted the entries that come next, so a further snapshot is needed.`
      : `${names} did not durably store the log up to entry ${this.logs.goal(id)}, which is committed.`;
    return { kind: 'late', nodes: missing, message, shortfall: this.logs.shortfall(id) };
  }
}

/** Checks that all members and learners that are not down have the same state at some point in the window. */
export class AllTheSame implements LivenessMonitor {
  /** The warning to report if the replicas converged, but a field of the state was undefined on every server. */
  warning: string | null = null;
  private readonly world: World;
  private readonly held: (node: NodeId) => unknown;
  private clientsGoOn: boolean;
  /**
   * For each open liveness window, the time at which all replicas had the same state, or null if that has not happened
   * yet.
   */
  private readonly open = new Map<number, Microseconds | null>();

  /**
   * @param clientsGoOn true if clients keep writing, in which case the replicas may never be equal at the same instant
   */
  constructor(world: World, held: (node: NodeId) => unknown, clientsGoOn = false) {
    this.world = world;
    this.held = held;
    this.clientsGoOn = clientsGoOn;
  }

  begin({ id }: Window): void {
    this.open.set(id, null);
    this.look();
  }

  /** The extra time has silenced the clients. */
  noteQuiet(): void {
    this.clientsGoOn = false;
  }

  // A node's state changes only in handlers, so compare the replicas before the next handler runs.
  onDeliver(): void {
    this.look();
  }

  onTimeout(): void {
    this.look();
  }

  end({ id, fromUs }: Window): WindowOutcome {
    this.look();
    const since = this.open.get(id) ?? null;
    this.open.delete(id);
    const up = replicasUp(this.world);
    if (up.length < 2 || (since !== null && up.every((node) => isEmptyState(this.stateOf(node)))))
      return { kind: 'idle' };
    if (since !== null) {
      const field = undefinedField(up.map((node) => this.stateOf(node)));
      if (field !== null)
        this.warning ??=
          `converged did not compare the field '${field}', because convergesOn returned undefined for it on ` +
          'every server. Check the spelling of the field, or return null for a field that has no value';
      return { kind: 'met', tookUs: since - fromUs };
    }
    const nodes = this.firstThatDiffer()!;
    const [one, other] = nodes.map((node) => this.world.nameOf(node));
    const message = `${one} and ${other} have different state.`;
    if (!this.clientsGoOn) return { kind: 'late', nodes, message };
    const advice = 'Clients are still writing; use `clients: { until: settle }` to stop them.';
    return { kind: 'late', nodes, message: `${message} ${advice}`, mayBeLoad: true };
  }

  private look(): void {
    const isAwaited = [...this.open.values()].includes(null);
    if (!isAwaited || this.firstThatDiffer() !== null) return;
    for (const [id, since] of this.open) this.open.set(id, since ?? this.world.now());
  }

  private firstThatDiffer(): readonly NodeId[] | null {
    const [first, ...others] = replicasUp(this.world);
    if (first === undefined) return null;
    const held = this.stateOf(first);
    const other = others.find((node) => !isSameState(this.stateOf(node), held));
    return other === undefined ? null : [first, other];
  }

  private stateOf(node: NodeId): unknown {
    const state = this.held(node);
    if (state !== undefined) return state;
    throw new ConvergesOnError(
      `convergesOn returned undefined for ${this.world.nameOf(node)}; expected the state of the replica`,
    );
  }
}

/** Unless the scenario lists the property, it asks nothing of a replica that the network keeps from its leader. */
function monitorOfLogs(context: LivenessContext): Converged {
  const { remaining, isImplied, hasWrittenLimit, losesForGood, replicatedLogs } = context;
  const reachable = () => (losesForGood ? [] : wellConnected(remaining, remaining.membersAndLearners));
  // A written limit times only the logs.
  const view = hasWrittenLimit || losesForGood ? undefined : () => incompleteView(context);
  return new Converged(remaining, replicatedLogs(), isImplied ? reachable : undefined, view);
}

export const converged: LivenessProperty = {
  name: 'converged',
  about: 'all replicas that are up have the same log or state',
  source: 'Ongaro & Ousterhout 2014, section 5.3',
  whyNotJudged: ({ name, replicatedLog, convergesOn }) =>
    replicatedLog === null && convergesOn === undefined ? `${name} has no replicated log that could converge` : null,
  whyIdle: "fewer than two servers were up, their states are empty, or no server observes 'commit'",
  mustLast: true,
  followsFrom: ({ replicatedLog }) => replicatedLog !== null,
  create: (context) =>
    context.held === null
      ? monitorOfLogs(context)
      : new AllTheSame(context.remaining, context.held, context.clientsGoOn),
};
