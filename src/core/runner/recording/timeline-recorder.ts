import type { Episode } from '../../faults/episode.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import { disrupts, faultOf, isTransfer } from '../../faults/traits.ts';
import { isContested } from '../../metrics/leadership/split-brain.ts';
import type { MeasuredProtocol } from '../../metrics/metric.ts';
import { NEVER } from '../../metrics/timeline/periods.ts';
import { SuspicionLog } from '../../metrics/timeline/suspicion-log.ts';
import type { AppointerMark, ClusterState, Fault, Term, Timeline } from '../../metrics/timeline/timeline.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { FaultEffect, Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';

type Open<Each> = Omit<Each, 'untilUs'> & { untilUs: Microseconds };
type OpenFault = Open<Omit<Fault, 'completedUs'>> & { completedUs?: Microseconds };

const CANDIDATE = /^(pre[-_]?)?candidate$/;

/** Records when each server last received a message from each other server. */
class Receipts implements Listener {
  private readonly world: World;
  private readonly count: number;
  private readonly times: Float64Array;
  private readonly lastTimeout = { node: -1, timeUs: -1, setUs: 0 };

  constructor(world: World) {
    this.world = world;
    this.count = world.servers.length;
    this.times = new Float64Array(this.count * this.count).fill(Number.NEGATIVE_INFINITY);
  }

  onDeliver(from: NodeId, to: NodeId): void {
    if (from < this.count && to < this.count) this.times[to * this.count + from] = this.world.now();
  }

  onTimeout(node: NodeId, _timer: string, setUs = NEVER): void {
    this.lastTimeout.node = node;
    this.lastTimeout.timeUs = this.world.now();
    this.lastTimeout.setUs = setUs;
  }

  /** The start of a silence that ends now. A message that did not reset the timer which ends it has not broken it. */
  silentSince(observer: NodeId, suspect: NodeId): Microseconds {
    const heardUs = this.of(observer)[suspect] ?? Number.NEGATIVE_INFINITY;
    return this.isTimingOut(observer) ? Math.min(heardUs, this.lastTimeout.setUs) : heardUs;
  }

  isTimingOut(node: NodeId): boolean {
    return this.lastTimeout.node === node && this.lastTimeout.timeUs === this.world.now();
  }

  of(node: NodeId): Float64Array {
    return this.times.slice(node * this.count, (node + 1) * this.count);
  }
}

/** Appends what happens in a run to its timeline. It attributes nothing, and measures nothing. */
export class TimelineRecorder implements Listener, FaultWatcher {
  private readonly world: World;
  private readonly protocol: MeasuredProtocol;
  /** Only the loss of a leader is dated by messages. */
  private readonly receipts: Receipts | null;
  private readonly faults: OpenFault[] = [];
  /** The rolling restarts that are in progress, each with the earliest time at which it reaches its last node. */
  private readonly rollingRestarts = new Map<OpenFault, Microseconds>();
  private readonly states: ClusterState[] = [];
  private readonly terms: Term[] = [];
  private readonly appointerMarks: AppointerMark[] = [];
  private readonly suspicions = new SuspicionLog();
  private readonly linkFaults = new Set<Episode>();
  private readonly startedEntries = new Set<string>();
  /** The number of those faults on each link, by sender and receiver. */
  private readonly faultsOnLinks = new Map<NodeId, Map<NodeId, number>>();
  /** The candidates that stand because a timer expired. */
  private readonly timedOut = new Set<NodeId>();
  private current: Pick<ClusterState, 'unheard' | 'terms' | 'faults' | 'endedFault'>;
  private latestTerm: Term | null = null;
  private hasCandidates = false;
  /** Is told when the last node of a rolling restart is back. */
  private readonly onCompleted: (fault: number) => void;

  constructor(world: World, protocol: MeasuredProtocol, onCompleted: (fault: number) => void) {
    this.onCompleted = onCompleted;
    this.world = world;
    this.protocol = protocol;
    this.receipts = protocol.leaderRole == null ? null : new Receipts(world);
    this.current = { unheard: new Map(), terms: [], faults: [], endedFault: null };
  }

  get listeners(): readonly Listener[] {
    return this.receipts === null ? [this] : [this.receipts, this];
  }

  private get appointingRole(): string | undefined {
    const { singleLeader, appointingRole, singleRoles } = this.protocol;
    return singleLeader ? (appointingRole ?? singleRoles?.[0]) : undefined;
  }

  timeline(): Timeline {
    const { world, protocol, faults, states, terms, appointerMarks, appointingRole: role } = this;
    const suspicions = this.suspicions.bySuspect;
    const appointers = role === undefined ? null : world.servers.filter((node) => world.roleOf(node) === role);
    const isService = (node: NodeId) => protocol.countedRole !== undefined && !world.plays(node, protocol.countedRole);
    const showsDetection = protocol.observes === undefined || this.hasCandidates || suspicions.size > 0;
    const retractsSuspicions = protocol.isDetector === true || protocol.retractsSuspicions === true;
    return {
      faults,
      states,
      terms,
      suspicions,
      appointers,
      supervisors: appointers ?? (protocol.retractsSuspicions ? world.servers.filter(isService) : []),
      appointerMarks,
      retractsSuspicions,
      isContested: isContested(protocol),
      showsDetection,
    };
  }

  /** Appends the present state of the cluster. No observation reports the first start of a node, so the run calls this. */
  noteState(change?: Partial<TimelineRecorder['current']>): void {
    const { world } = this;
    if (change !== undefined) this.current = { ...this.current, ...change };
    const stopped = new Set(world.servers.filter((node) => world.heldFor(node) === NEVER));
    this.states.push({ fromUs: world.now(), members: world.members, stopped, ...this.current });
  }

  beforeFaultStart(episode: Episode): void {
    const { id, entry, nodes, cut, startUs } = episode;
    const { restartsPrograms = false, mayDisrupt = false, degrades = false, rolloutStep } = faultOf(entry);
    const isDisruptive = disrupts(entry) || (restartsPrograms && capabilitiesOf(this.protocol).hasProcesses);
    const isReporter = (node: NodeId) => this.world.clients.includes(node) && this.world.servers.includes(node);
    const fault = {
      id,
      nodes,
      members: this.world.members,
      fromUs: startUs,
      untilUs: NEVER,
      disrupts: isDisruptive,
      stoppedReporters: isDisruptive && cut.length === 0 ? nodes.filter(isReporter) : [],
      degrades,
      isRollout: rolloutStep !== undefined,
      mayDisrupt,
      endsOthers: Boolean(faultOf(entry).endsOthers),
      isOnNetwork: cut.length > 0,
      ...(degrades && cut.length > 0 && { degradedLinks: cut }),
      isRepeat: this.startedEntries.has(entry.path),
      isRandom: entry.timing.kind === 'drawn',
      isOpenEnded: entry.timing.kind !== 'drawn' && (entry.lasts === null || entry.lasts === 'forever'),
      ...(isTransfer(entry) && { transfersTo: nodes[0]! }),
      ...(disrupts(entry) && { impact: { stopped: cut.length === 0 ? nodes : [], cut } }),
    };
    this.faults.push(fault);
    if (entry.lasts === 'forever' && faultOf(entry).onlyRestarts?.(entry.modifiers))
      this.rollingRestarts.set(fault, startUs + (nodes.length - 1) * rolloutStep!(entry.modifiers));
    this.startedEntries.add(entry.path);
    this.current = { ...this.current, faults: [...this.current.faults, fault] };
  }

  afterFaultStart(episode: Episode): void {
    if (episode.cut.length > 0) this.linkFaults.add(episode);
    this.countOnLinks(episode, 1);
    this.noteState({ unheard: this.unheardAfter(episode) });
  }

  faultEnded(episode: Episode): void {
    const endedFault = this.faults[episode.id]!;
    endedFault.untilUs = episode.endUs!;
    if (this.linkFaults.delete(episode)) this.countOnLinks(episode, -1);
    const faults = this.current.faults.filter((fault) => fault !== endedFault);
    this.noteState({ faults, endedFault, unheard: this.unheardAfter(episode) });
  }

  private countOnLinks({ cut }: Episode, change: number): void {
    for (const [from, to] of cut) {
      const counts = this.faultsOnLinks.getOrInsertComputed(from, () => new Map());
      const count = (counts.get(to) ?? 0) + change;
      if (count === 0) counts.delete(to);
      else counts.set(to, count);
    }
  }

  /** Asks about each link once, because the answer takes longer the more faults overlap on it. */
  private unheardAfter(changed: Episode): ClusterState['unheard'] {
    if (changed.cut.length === 0) return this.current.unheard;
    const unheard = new Map<NodeId, Set<NodeId>>();
    for (const [from, counts] of this.faultsOnLinks)
      for (const to of counts.keys())
        if (this.isCut(from, to)) unheard.getOrInsertComputed(to, () => new Set()).add(from);
    return unheard;
  }

  /** For a failure detector, which has no leader, suspecting a node behind a lossy link is a mistake. */
  private isCut(from: NodeId, to: NodeId): boolean {
    return this.receipts === null ? this.world.isBlocked(from, to) : this.world.silentFor(from, to) === NEVER;
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (this.receipts === null) return;
    if (this.protocol.observes !== undefined && CANDIDATE.test(role)) this.noteCandidate(node);
    const followsTimeout = this.timedOut.delete(node) || this.receipts.isTimingOut(node);
    if (followsTimeout && CANDIDATE.test(role)) this.timedOut.add(node);
    const held = this.current.terms.find((term) => term.node === node);
    const leads = role === this.protocol.leaderRole;
    if (leads ? held?.epoch === epoch : held === undefined) return;
    const terms = this.current.terms.filter((term) => term !== held);
    const timeUs = this.world.now();
    const heard = this.receipts.of(node);
    if (held?.epoch === epoch) held.resignation = { timeUs, heard };
    if (leads) {
      const term = { node, epoch, fromUs: timeUs, heardAtStart: heard, followsTimeout };
      terms.push(term);
      this.terms.push(term);
      if (epoch >= (this.latestTerm?.epoch ?? epoch)) this.latestTerm = term;
    }
    this.noteState({ terms });
  }

  /** A program that stands for election has given up on the latest leader, but will report no end of that suspicion. */
  private noteCandidate(node: NodeId): void {
    this.hasCandidates = true;
    const leader = this.latestTerm?.node ?? node;
    if (leader === node) return;
    if (this.suspicions.stands(node, leader)) this.onSuspect(node, { suspect: leader });
    else this.suspicions.addInstant(node, leader, this.world.now(), this.silentSince(node, leader));
  }

  private silentSince(observer: NodeId, suspect: NodeId): Microseconds {
    return this.receipts?.silentSince(observer, suspect) ?? Number.NEGATIVE_INFINITY;
  }

  onSuspect(observer: NodeId, { suspect }: Observations['suspect']): void {
    this.suspicions.begin(observer, suspect, this.world.now(), this.silentSince(observer, suspect));
  }

  onTrust(observer: NodeId, { trusted }: Observations['trust']): void {
    this.suspicions.retract(observer, trusted, this.world.now());
  }

  onMark(node: NodeId, { name }: Observations['mark']): void {
    if (this.appointingRole === undefined || this.world.roleOf(node) !== this.appointingRole) return;
    const last = this.appointerMarks.at(-1);
    // An appointer that is blocked reaches the same mark with every message.
    if (last?.name === name && last.fromUs >= this.states.at(-1)!.fromUs) return;
    this.appointerMarks.push({ name, fromUs: this.world.now(), status: this.world.statusOf(node) ?? {} });
  }

  onCrash(node: NodeId): void {
    this.suspicions.forget(node, this.world.now());
    this.noteState({ terms: this.current.terms.filter((term) => term.node !== node) });
  }

  onRestart(node: NodeId): void {
    const nowUs = this.world.now();
    for (const [fault, lastStepUs] of this.rollingRestarts) {
      if (node !== fault.nodes.at(-1) || nowUs < lastStepUs) continue;
      fault.completedUs = nowUs;
      this.rollingRestarts.delete(fault);
      this.onCompleted(fault.id);
    }
    this.noteState();
  }

  onPause(): void {
    this.noteState();
  }

  onResume(): void {
    this.noteState();
  }

  onConfiguration(): void {
    this.noteState();
  }

  onFaultEffect(effect: FaultEffect): void {
    if (effect === 'sync-stalled') this.noteState();
  }
}
