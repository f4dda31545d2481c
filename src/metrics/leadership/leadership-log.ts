import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { MeasuredEpisode } from '../measured-episode.js';
import type { MeasuredProtocol, MetricsContext } from '../metric.js';

export interface Holder {
  readonly node: NodeId;
  readonly epoch: number;
}

/** A node that became the leader. */
export interface Entry extends Holder {
  readonly timeUs: Microseconds;
}

interface Suspicion {
  readonly timeUs: Microseconds;
  readonly suspect: NodeId;
}

/**
 * A suspicion held by an observer that is disconnected. The suspicion counts as a failure detection once the observer
 * is reconnected.
 */
interface Unheard {
  readonly observer: NodeId;
  readonly suspect: NodeId;
}

/** A node that cannot make progress for this long counts as disabled, even if no other node detects it. */
const LONG: Microseconds = 2_000_000;

const CANDIDATE = /^(pre[-_]?)?candidate$/;

/** The run's shared leadership log. */
export function leadershipLogOf({ protocol, shared }: MetricsContext): LeadershipLog {
  return shared('leadership-log', (world) => new LeadershipLog(world, protocol));
}

/**
 * Whether nodes compete for leadership. Nodes do not compete for a fixed role, such as coordinator, and several nodes
 * may hold such a role.
 */
export function isContested({ leaderRole = null, roles }: Pick<MeasuredProtocol, 'leaderRole' | 'roles'>): boolean {
  return leaderRole !== null && roles?.[leaderRole] === undefined;
}

/** Records leader changes and suspicions, and determines which nodes are able to lead. */
export class LeadershipLog implements Listener {
  readonly entries: Entry[] = [];
  readonly suspicions: Suspicion[] = [];
  /** The highest epoch that has had a leader. */
  latestEpoch = 0;
  readonly isContested: boolean;
  private readonly world: World;
  private readonly leaderRole: string | null;
  /** Whether suspicions persist until they are retracted. */
  private readonly standing: boolean;
  /** The role that appoints the leader; null if the members elect it. */
  private readonly appointer: string | null;
  private unheard: Unheard[] = [];
  private readonly isOfPrograms: boolean;
  /** False as long as programs have reported neither a suspicion nor a candidate. */
  showsDetection: boolean;

  constructor(world: World, protocol: MeasuredProtocol) {
    this.world = world;
    this.leaderRole = protocol.leaderRole ?? null;
    this.isContested = isContested(protocol);
    this.standing = protocol.isDetector === true || protocol.retractsSuspicions === true;
    this.appointer = protocol.singleLeader ? (protocol.appointingRole ?? protocol.singleRoles?.[0] ?? null) : null;
    this.isOfPrograms = protocol.observes !== undefined;
    this.showsDetection = !this.isOfPrograms;
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (this.isOfPrograms && CANDIDATE.test(role)) this.noteCandidate(node);
    if (role !== this.leaderRole) return;
    this.entries.push({ timeUs: this.world.now(), node, epoch });
    this.latestEpoch = Math.max(epoch, this.latestEpoch);
  }

  /** A server that stands for election has given up on the latest leader. */
  private noteCandidate(node: NodeId): void {
    this.showsDetection = true;
    const leader = this.entries.findLast(({ epoch }) => epoch === this.latestEpoch)?.node ?? node;
    if (leader !== node) this.onSuspect(node, { suspect: leader });
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    this.showsDetection = true;
    if (this.counts(observer, suspect)) this.suspicions.push({ timeUs: this.world.now(), suspect });
    else if (this.standing) this.unheard.push({ observer, suspect });
  }

  /** Records that a leader stepped down because it noticed that it could not make progress. */
  holderGaveUp(node: NodeId): void {
    this.suspicions.push({ timeUs: this.world.now(), suspect: node });
  }

  onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    this.unheard = this.unheard.filter((one) => one.observer !== observer || one.suspect !== trusted);
  }

  onCrash(node: NodeId): void {
    this.unheard = this.unheard.filter(({ observer }) => observer !== node);
  }

  /** Re-evaluates the suspicions of disconnected observers after links have healed. */
  lookAgain(): void {
    for (const { observer, suspect } of this.unheard.splice(0)) this.onSuspect(observer, { suspect });
  }

  /**
   * Returns true if a suspicion counts as a failure detection. A suspicion does not count if the observer is completely
   * isolated, or is in the same minority partition as the suspected node.
   */
  counts(observer: NodeId, suspect: NodeId): boolean {
    const { world } = this;
    if (world.heldFor(suspect) > 0 || !this.isDisabled(suspect)) return true;
    const together = !this.isCutOff(observer, suspect) && this.isDisabled(observer);
    return !together && world.servers.some((other) => other !== observer && this.roundTrip(observer, other) < LONG);
  }

  /** Whether faults prevent the observer from hearing the other node. */
  isCutOff(observer: NodeId, other: NodeId): boolean {
    return this.silence(other, observer) >= LONG;
  }

  /**
   * A protocol without a leader role is a failure detector. For a failure detector, suspecting a node because of a
   * faulty link is a false positive.
   */
  private silence(from: NodeId, to: NodeId): Microseconds {
    if (this.leaderRole !== null) return this.world.silentFor(from, to);
    return this.world.isBlocked(from, to) ? Number.POSITIVE_INFINITY : 0;
  }

  /** How long faults delay a round trip between two nodes. */
  private roundTrip(one: NodeId, other: NodeId): Microseconds {
    return this.silence(one, other) + this.silence(other, one);
  }

  /** Returns the first time, at or after `fromUs`, at which a node was suspected, or null if it never was. */
  firstSuspicionOf(node: NodeId, fromUs: Microseconds): Microseconds | null {
    return this.suspicions.find(({ timeUs, suspect }) => timeUs >= fromUs && suspect === node)?.timeUs ?? null;
  }

  /** Whether a new leader ends the term of an earlier one. In a protocol without epochs, all leaders have the same. */
  replaces(next: Holder, earlier: Holder): boolean {
    if (next.epoch !== earlier.epoch) return next.epoch > earlier.epoch;
    return this.isContested && next.node !== earlier.node;
  }

  /** Returns the first election that replaced the leader that a fault disabled. */
  electionAfter({ holder, holderEpoch, hitUs }: MeasuredEpisode): Entry | undefined {
    const disabled = { node: holder!, epoch: holderEpoch };
    return this.entries.find((entry) => entry.timeUs >= hitUs && this.replaces(entry, disabled));
  }

  /** The nodes in the leader role that are not down, including paused and deposed leaders. */
  holders(): readonly NodeId[] {
    const { world, leaderRole } = this;
    return world.servers.filter((node) => world.roleOf(node) === leaderRole && !world.isDown(node));
  }

  /** The current leader with the highest epoch. */
  holder(): NodeId | null {
    let best: NodeId | null = null;
    for (const node of this.holders()) {
      if (best === null || this.world.epochOf(node) > this.world.epochOf(best)) best = node;
    }
    return best;
  }

  /** Whether the node is unable to run, or to reach the nodes that it needs, for a long time. */
  isDisabled(node: NodeId): boolean {
    return this.outFor(node) >= LONG;
  }

  /** Returns how long faults will block a node's progress, or Infinity if it is blocked until a fault ends. */
  outFor(node: NodeId): Microseconds {
    const own = this.world.heldFor(node);
    if (this.appointer !== null) return Math.max(own, this.cutFromAppointers(node));
    const others = this.world.members;
    const needed = Math.floor(others.length / 2) + 1;
    const waits: Microseconds[] = [];
    let ready = 0;
    for (const other of others) {
      const wait = this.waitFor(node, other);
      if (wait === 0) ready += 1;
      else waits.push(wait);
      if (ready === needed) return own;
    }
    waits.sort((a, b) => a - b);
    return Math.max(own, waits[needed - ready - 1]!);
  }

  /**
   * An appointed leader needs no majority of the replicas. Such a leader counts as disabled while most of the
   * appointing nodes cannot reach the leader but can reach a possible successor.
   */
  private cutFromAppointers(node: NodeId): Microseconds {
    const { world } = this;
    const appointers = world.members.filter((member) => world.roleOf(member) === this.appointer);
    const others = world.members.filter((member) => member !== node && !appointers.includes(member));
    const waits = appointers.map((appointer) => {
      const wait = world.heldFor(appointer) === 0 ? this.roundTrip(node, appointer) : 0;
      return wait > 0 && others.some((other) => this.waitFor(appointer, other) < LONG) ? wait : 0;
    });
    return waits.sort((a, b) => b - a)[Math.floor(waits.length / 2)] ?? 0;
  }

  /** How long a node must wait for a response from another node. */
  waitFor(node: NodeId, other: NodeId): Microseconds {
    if (node === other) return 0;
    const way = this.roundTrip(node, other);
    // A failure detector needs no quorum, so crashed peers do not disable it.
    return this.leaderRole === null ? way : Math.max(way, this.world.heldFor(other));
  }
}
