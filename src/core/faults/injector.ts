import type { FileRecord } from '../sim/disk/file-record.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../sim/message.ts';
import { type Interception, PASS } from '../sim/network/message-types.ts';
import { type RandomStream, randomStream } from '../sim/random/random.ts';
import type { Simulation } from '../sim/simulation.ts';
import { endAmong } from './ending-order.ts';
import type { DiskPosition, Episode, ExtraLoad } from './episode.ts';
import type { FaultEntry, NemesisEntry } from './fault.ts';
import { hitBy } from './hit.ts';
import { asFaultEntry, drawFaults, drawNetwork, drawTriggeredFaults } from './nemesis.ts';
import { type LimitsPlan, NemesisLimits } from './nemesis-limits.ts';
import { type FaultRecovery, type FaultRequest, isRecovered, requestedEntry } from './requests.ts';
import type { Parties, TargetContext } from './targets.ts';
import { faultOf, hasDuration } from './traits.ts';
import { listenerFor, MESSAGE_EVENTS, TriggerWatch } from './trigger-watch.ts';

/** An observer that is notified when faults start and end, and when the settle phase begins. */
export interface FaultWatcher {
  /** Called before the fault takes effect. */
  beforeFaultStart?(episode: Episode): void;
  /** Called after the fault has taken effect. */
  afterFaultStart?(episode: Episode): void;
  /** Called before a fault that has a duration stops having effect. */
  beforeFaultEnd?(episode: Episode): void;
  faultEnded?(episode: Episode): void;
  /** Called after a message fault has fired. Receives the matched message and the fault's effect on that message. */
  messageIntercepted?(episode: Episode, from: NodeId, to: NodeId, message: Message, fate: Interception): void;
  settleStarts?(): void;
}

export interface InjectorPlan extends LimitsPlan {
  readonly entries: readonly FaultEntry[];
  readonly settleAt: Microseconds;
  readonly seed: string;
  readonly leaderRole: string | null;
  /** The fixed role from which `any`, `all`, `minority` and `majority` select, or null for all servers. */
  readonly countedRole: string | null;
  readonly extraLoad: ExtraLoad | null;
  readonly watchers: readonly FaultWatcher[];
}

/** Each entry has its own random stream, so that adding an entry does not change the random values of other entries. */
export function streamOf({ path }: FaultEntry, seed: string): RandomStream {
  return randomStream(seed, `fault ${path}`);
}

/** How long a rollout waits before it checks again whether its next restart would leave a majority. */
const ROLLOUT_RETRY_US = 100_000;

/** A fault entry and the run-time state that is needed to fire it. */
interface Armed {
  readonly entry: FaultEntry;
  readonly random: RandomStream;
  /** The nemesis entry whose limits apply to the fault, or null if none do, as for a scripted fault. */
  readonly nemesisEntry: NemesisEntry | null;
}

/** An action in the schedule. */
type ScheduledAction =
  | {
      readonly kind: 'start';
      readonly armed: Armed;
      readonly since: Microseconds;
      readonly parties: Parties | null;
      readonly match: number | null;
      readonly beforeTrigger?: DiskPosition;
    }
  | { readonly kind: 'end'; readonly episode: Episode }
  | { readonly kind: 'tick'; readonly episode: Episode; readonly count: number }
  | { readonly kind: 'undo'; readonly episode: Episode }
  | { readonly kind: 'request'; readonly request: FaultRequest | FaultRecovery }
  | { readonly kind: 'settle' };

type Start = Extract<ScheduledAction, { kind: 'start' }>;

function untriggeredStart(armed: Armed, since: Microseconds): Start {
  return { kind: 'start', armed, since, parties: null, match: null };
}

/**
 * Injects the faults of a scenario. Overlapping faults are reference-counted, so the engine restores a node or link
 * only when the last fault that affects it ends.
 *
 * For `{ at: 2s, crash: leader, for: 5s }`, `prepare` adds an action to `schedule`, and queues an event with its index.
 * At 2 s, the engine passes that index to `onFault`. The fault then chooses its target, becomes an *episode*, and
 * schedules its own end in the same way. The effect of each kind of fault is in `verbs/`.
 */
export class Injector {
  readonly episodes: Episode[] = [];
  /** @internal The scripted entries that were due while no node matched their target. */
  readonly delayed = new Set<FaultEntry>();
  private readonly plan: InjectorPlan;
  private readonly armed: readonly Armed[];
  private readonly watches: readonly TriggerWatch[];
  private readonly schedule: ScheduledAction[] = [];
  private readonly running = new Set<Episode>();
  private readonly endsAt = new Map<Episode, Microseconds>();
  /** The times of the scheduled `heal` entries. */
  private readonly healsAt = new Set<Microseconds>();
  /** The requests of an operator that are repeated until they are fulfilled. */
  private readonly requests = new Set<Episode>();
  private readonly rollouts = new Map<Episode, Armed>();
  private readonly nemesisLimits: NemesisLimits;
  /** Fault episodes that have ended but are not yet fully reverted, each with the number of its next rollback step. */
  private readonly undoing = new Map<Episode, number>();
  /** Faults that are due but target a role that no node holds. Each entry waits at most once. */
  private waiting: Start[] = [];
  private simulation!: Simulation;
  /** Whether the scenario's faults may fire: from `prepare` until `suspend`, which the settle phase calls. */
  private mayFire = false;

  constructor(plan: InjectorPlan) {
    this.plan = plan;
    this.nemesisLimits = new NemesisLimits(plan, this);
    const scripted = plan.entries.map((entry) => ({
      entry,
      random: streamOf(entry, plan.seed),
      nemesisEntry: null,
    }));
    const triggered = drawTriggeredFaults(plan.nemesis, plan.seed);
    this.armed = [...scripted, ...triggered.map(({ entry }) => this.armedFrom(entry))];
    this.watches = [
      ...plan.entries.flatMap(({ timing }, index) =>
        timing.kind === 'when' ? [new TriggerWatch(timing.trigger, index)] : [],
      ),
      ...triggered.map(({ trigger, strikes }, index) => new TriggerWatch(trigger, scripted.length + index, strikes)),
    ];
  }

  /**
   * Returns a listener for the role changes and trigger events that faults are waiting for. This listener is registered
   * last, so that other listeners see an event before they see the fault that it triggers.
   */
  listener(): Listener {
    const triggers = listenerFor(
      this.watches,
      (watch, node) => this.fire(watch, { sender: node, receiver: node }),
      (watch, node, change) => this.fireAfterWrite(watch, node, change),
    );
    // A vacant role can be filled when a node enters the role, restarts or resumes.
    const { onRole, onRestart, onResume } = triggers;
    const onRequest = (_: NodeId, request: FaultRequest) =>
      this.scheduleAt(this.simulation.now(), { kind: 'request', request });
    return {
      ...{ onTestFault: onRequest, onTestRecovery: onRequest },
      ...triggers,
      onConfiguration: () => this.dropFulfilled(),
      onRole: (node, observation) => {
        this.dropFulfilled();
        this.simulation.transport.held.noteRole(node);
        this.retryAfter(() => onRole?.(node, observation));
      },
      onRestart: (node, observation) => this.retryAfter(() => onRestart?.(node, observation)),
      onResume: (node, observation) => this.retryAfter(() => onResume?.(node, observation)),
    };
  }

  attach(simulation: Simulation): void {
    this.simulation = simulation;
  }

  /**
   * Schedules the faults in the order of the scenario file. Faults that are due at the same time fire in that order.
   */
  prepare(): void {
    this.mayFire = true;
    for (const armed of this.armed) {
      const { timing } = armed.entry;
      if (timing.kind !== 'at') continue;
      let at = timing.at.quantile(armed.random());
      let startsLeft = timing.times ?? Number.POSITIVE_INFINITY;
      do {
        this.scheduleAt(at, untriggeredStart(armed, at));
        at += timing.repeatUs ?? Number.POSITIVE_INFINITY;
        startsLeft -= 1;
      } while (startsLeft > 0 && at < this.plan.settleAt);
    }
    this.prepareNemesis();
    this.prepareMessageTriggers();
    this.scheduleAt(this.plan.settleAt, { kind: 'settle' });
  }

  private prepareNemesis(): void {
    const network = drawNetwork(this.plan.nemesis, this.plan.seed);
    if (network !== null) {
      const random = randomStream(this.plan.seed, `strike ${network.path}`);
      const armed = { entry: network, random, nemesisEntry: null };
      this.scheduleAt(0, untriggeredStart(armed, 0));
    }
    const armedBy = new Map<NemesisEntry, Armed>();
    for (const { at, entry, lasts } of drawFaults(this.plan.nemesis, this.plan.seed)) {
      const armed = armedBy.get(entry) ?? this.armedFrom(entry);
      armedBy.set(entry, armed);
      const timed = lasts === undefined ? armed : { ...armed, entry: { ...armed.entry, lasts } };
      this.scheduleAt(at, untriggeredStart(timed, at));
    }
  }

  private armedFrom(entry: NemesisEntry): Armed {
    const random = randomStream(this.plan.seed, `strike ${entry.path}`);
    return { entry: asFaultEntry(entry), random, nemesisEntry: entry };
  }

  private prepareMessageTriggers(): void {
    for (const [event, moment] of Object.entries(MESSAGE_EVENTS)) {
      const watches = this.watches.filter(({ trigger }) => trigger.event === event);
      for (const type of new Set(watches.map(({ trigger }) => trigger.subject))) {
        const waiting = watches.filter(({ trigger }) => trigger.subject === type);
        this.simulation.intercept(type, moment, (from, to, message) => this.intercept(waiting, from, to, message));
      }
    }
  }

  private scheduleAt(at: Microseconds, due: ScheduledAction): void {
    if (due.kind === 'start' && faultOf(due.armed.entry).endsOthers) this.healsAt.add(Math.round(at));
    this.simulation.schedule(at, this.addAction(due));
  }

  /** Returns the index that the engine later passes to `onFault`. */
  private addAction(action: ScheduledAction): number {
    return this.schedule.push(action) - 1;
  }

  /** Runs the scheduled action with this index. */
  onFault(index: number): void {
    const due = this.schedule[index]!;
    if (due.kind === 'start') this.startIfInFaultPhase(due);
    else if (due.kind === 'end') this.expire(due.episode);
    else if (due.kind === 'tick') this.tick(due.episode, due.count);
    else if (due.kind === 'undo') this.undo(due.episode);
    else if (due.kind === 'request') this.grant(due.request);
    else this.settle();
  }

  // --- manual control ------------------------------------------------------------------------------------------------

  /** The episodes that are in effect. */
  get active(): readonly Episode[] {
    return [...this.running];
  }

  /** Stops the scenario's triggers from firing. Active faults stay in effect. */
  suspend(): void {
    this.mayFire = false;
    this.waiting = [];
  }

  /** Starts a fault that is not part of the scenario. */
  inject(entry: FaultEntry): void {
    const armed = { entry, random: streamOf(entry, this.plan.seed), nemesisEntry: null };
    this.startEpisode(untriggeredStart(armed, this.simulation.now()));
  }

  private grant(request: FaultRequest | FaultRecovery): void {
    if (request.kind === 'test:fault') this.inject(requestedEntry(request));
    else this.endTogether(this.active.filter((each) => isRecovered(each, request, (id) => this.simulation.nameOf(id))));
  }

  // --- triggers ------------------------------------------------------------------------------------------------------

  private intercept(waiting: readonly TriggerWatch[], from: NodeId, to: NodeId, message: Message): Interception {
    let fate = PASS;
    for (const watch of waiting) {
      if (!this.mayFire || !watch.hasFields(message) || !watch.firesOnMessage(this.simulation, from, to)) continue;
      const { entry, random } = this.armed[watch.entry]!;
      const before = this.episodes.length;
      this.fireFault(watch, { sender: from, receiver: to });
      const episode = this.episodes[before];
      // A fault that was skipped does not affect the message.
      if (episode === undefined) continue;
      const changed = faultOf(entry).intercept?.(fate, entry, random);
      if (changed === undefined) continue;
      fate = changed;
      for (const watcher of this.plan.watchers) watcher.messageIntercepted?.(episode, from, to, message, fate);
    }
    return fate;
  }

  private fire(watch: TriggerWatch, parties: Parties): void {
    if (this.mayFire && watch.firesAt(this.simulation, parties.sender)) this.fireFault(watch, parties);
  }

  /**
   * A trigger without a delay counts each change to a program's files, because its fault can come between any two of
   * them. Otherwise, all writes made by one handler invocation count as a single trigger event. For `write`, that also holds
   * in async and WebAssembly programs, which have handlers as a node class does.
   */
  private fireAfterWrite(watch: TriggerWatch, node: NodeId, change: FileRecord | null): void {
    const { simulation } = this;
    if (!this.mayFire) return;
    const { delayUs, event } = watch.trigger;
    const canBeExact = event === 'write' ? simulation.isPreemptible(node) : simulation.hasFileSystem(node);
    const isExact = change !== null && delayUs === 0 && canBeExact;
    // The storage also makes records that no call causes: its first one, and the stores to mappings when a process ends.
    if (isExact && (change.op === 'start' || !simulation.isRunning(node))) return;
    if (!isExact && !watch.isNewHandler(simulation.events, node)) return;
    if (!watch.firesAt(simulation, node)) return;
    const parties = { sender: node, receiver: node };
    // The change is itself the latest record. An exact fault follows the whole call, including any sync in it.
    const records = isExact
      ? Number.POSITIVE_INFINITY
      : simulation.hardware.recordsOf(node) - (change === null ? 0 : 1);
    if (delayUs > 0) {
      this.fireFault(watch, parties, records);
      return;
    }
    const action = this.addAction(this.triggeredStart(watch, parties, records));
    simulation[isExact ? 'fireAfterCall' : 'fireAfterHandler'](action);
  }

  /** Fires the fault of a trigger that has matched, either now or after the trigger's delay. */
  private fireFault(
    watch: TriggerWatch,
    parties: Parties,
    records = this.simulation.hardware.recordsOf(parties.sender),
  ): void {
    const due = this.triggeredStart(watch, parties, records);
    if (watch.trigger.delayUs > 0) this.scheduleAt(due.since, due);
    else watch.during(due.armed.entry.path, () => this.startIfInFaultPhase(due));
  }

  /** @param records how many records of the sender's disk precede the trigger */
  private triggeredStart(watch: TriggerWatch, parties: Parties, records: number): Start {
    return {
      kind: 'start',
      armed: this.armed[watch.entry]!,
      since: this.simulation.now() + watch.trigger.delayUs,
      parties,
      match: watch.matches,
      beforeTrigger: { node: parties.sender, records },
    };
  }

  // --- episodes ------------------------------------------------------------------------------------------------------

  /**
   * Retries the faults that are waiting for a node to hold their target role. The retry runs after the current handler,
   * because a node may enter the role in that handler.
   */
  private retryAfter(trigger: () => void): void {
    trigger();
    if (this.waiting.length === 0) return;
    const now = this.simulation.now();
    for (const due of this.waiting) this.scheduleAt(now, due);
    this.waiting = [];
  }

  private startIfInFaultPhase(due: Start): void {
    const { entry } = due.armed;
    // Only `at` can name the last instant of the fault phase, and only for a fault that would not end at once.
    const isLastAction = entry.timing.kind === 'at' && !endsAtSettle(entry);
    const isInTime = this.simulation.now() < this.plan.settleAt || isLastAction;
    if (this.mayFire && isInTime) this.startEpisode(due);
  }

  /** Chooses the targets and applies the fault. Without a target, a scripted fault waits and a nemesis fault is skipped. */
  private startEpisode(due: Start): void {
    const { entry, random, nemesisEntry } = due.armed;
    const { simulation } = this;
    const context = this.targetContextFor(due.armed, due.parties);
    const fault = faultOf(entry);
    const hit = fault.hit === undefined ? hitBy(context, entry.subject) : fault.hit(context, entry);
    if (hit === null) {
      if (nemesisEntry === null) this.delayed.add(entry);
      if (nemesisEntry === null && !this.waiting.some(({ armed }) => armed === due.armed)) this.waiting.push(due);
      return;
    }
    if (nemesisEntry !== null && !this.nemesisLimits.allowStart(nemesisEntry, context, entry, hit)) return;
    const now = simulation.now();
    const episode: Episode = {
      id: this.episodes.length,
      entry,
      nodes: hit.nodes,
      cut: hit.cut,
      startUs: now,
      endUs: null,
      waitedUs: now - due.since,
      match: due.match,
      beforeTrigger: due.beforeTrigger ?? null,
      random,
      leaderRole: this.plan.leaderRole,
      extraLoad: this.plan.extraLoad,
    };
    this.episodes.push(episode);
    if (fault.rolloutStep !== undefined) this.rollouts.set(episode, due.armed);
    if (fault.isFulfilled !== undefined) this.addRequest(episode);
    for (const watcher of this.plan.watchers) watcher.beforeFaultStart?.(episode);
    if (fault.endsOthers === true) this.endTogether(this.active.filter((each) => this.isHealable(each)));
    fault.start?.(simulation, episode);
    for (const watcher of this.plan.watchers) watcher.afterFaultStart?.(episode);
    this.scheduleStepsAndEnd(episode);
  }

  private targetContextFor(armed: Armed, parties: Parties | null): TargetContext {
    const { leaderRole, countedRole, extraLoad } = this.plan;
    const world = this.simulation;
    const isCounted = (node: NodeId) => countedRole === null || world.plays(node, countedRole);
    const members = countedRole === null ? world.members : world.servers.filter(isCounted);
    const others = world.servers.filter((node) => !isCounted(node));
    const hasExtraLoad = extraLoad !== null && world.clients.some((client) => !world.servers.includes(client));
    return { world, members, others, taken: [], leaderRole, random: armed.random, parties, hasExtraLoad };
  }

  /** Takes the first step of an episode that has steps, and schedules its end. An instantaneous episode ends now. */
  private scheduleStepsAndEnd(episode: Episode): void {
    const { entry, startUs, random } = episode;
    if (hasDuration(entry)) this.running.add(episode);
    if (faultOf(entry).tick !== undefined) this.tick(episode, 0);
    if (!hasDuration(entry)) {
      episode.endUs = startUs;
      for (const watcher of this.plan.watchers) watcher.faultEnded?.(episode);
      return;
    }
    if (entry.lasts === null || entry.lasts === 'forever') return;
    const endUs = Math.round(startUs + entry.lasts.quantile(random()));
    this.endsAt.set(episode, endUs);
    // A fault ends before any other event at the same time, so that back-to-back faults do not overlap.
    this.simulation.schedule(endUs, this.addAction({ kind: 'end', episode }), true);
  }

  /** Ends an episode whose duration has passed. A `heal` or the settle phase may be about to end others. */
  private expire(episode: Episode): void {
    const now = this.simulation.now();
    const isDue = (other: Episode) =>
      this.endsAt.get(other) === now ||
      (this.healsAt.has(now) && this.isHealable(other)) ||
      (this.plan.settleAt === now && endsAtSettle(other.entry));
    endAmong(this.active.filter(isDue), episode, this.simulation, (each) => this.end(each));
  }

  private endTogether(due: readonly Episode[]): void {
    for (const episode of due) endAmong(due, episode, this.simulation, (each) => this.end(each));
  }

  /** `nemesis.network` is a condition of the whole fault phase. */
  private isHealable({ entry }: Episode): boolean {
    return !entry.stays && entry.path !== this.plan.nemesis?.network?.path;
  }

  /** Ends an episode, unless it has already ended. */
  end(episode: Episode): void {
    if (!this.running.delete(episode)) return;
    for (const watcher of this.plan.watchers) watcher.beforeFaultEnd?.(episode);
    episode.endUs = this.simulation.now();
    const fault = faultOf(episode.entry);
    fault.end?.(this.simulation, episode);
    for (const watcher of this.plan.watchers) watcher.faultEnded?.(episode);
    if (fault.undo === undefined) return;
    this.undoing.set(episode, 0);
    this.undo(episode);
  }

  /** Ends all active faults except those with `for: forever`. No fault starts after the settle phase has begun. */
  private settle(): void {
    this.suspend();
    this.simulation.transport.held.release();
    this.endTogether(this.active.filter(({ entry }) => endsAtSettle(entry)));
    for (const episode of [...this.undoing.keys()]) this.undo(episode);
    this.simulation.serviceManager.onSettle();
    for (const watcher of this.plan.watchers) watcher.settleStarts?.();
  }

  // --- steps of an episode -------------------------------------------------------------------------------------------

  /** A request replaces an equal one that its entry has made earlier. */
  private addRequest(episode: Episode): void {
    for (const other of this.requests)
      if (other.entry.path === episode.entry.path && other.nodes[0] === episode.nodes[0]) this.requests.delete(other);
    this.requests.add(episode);
  }

  private dropFulfilled(): void {
    for (const episode of this.requests)
      if (faultOf(episode.entry).isFulfilled!(this.simulation, episode)) this.requests.delete(episode);
  }

  private tick(episode: Episode, count: number): void {
    const fault = faultOf(episode.entry);
    if (hasDuration(episode.entry) && !this.running.has(episode)) return;
    if (fault.isFulfilled !== undefined && !this.requests.has(episode)) return;
    if (this.postpones({ kind: 'tick', episode, count }, count)) return;
    const next = fault.tick!(this.simulation, episode, count);
    if (next !== null && fault.isFulfilled !== undefined) episode.retries = count;
    if (next === null) this.requests.delete(episode);
    else this.scheduleAt(this.simulation.now() + next, { kind: 'tick', episode, count: count + 1 });
  }

  /** Postpones a step of a rollout if `keep` forbids the restart of its node. */
  private postpones(step: ScheduledAction & { kind: 'tick' | 'undo' }, count: number): boolean {
    const { entry, nodes } = step.episode;
    const armed = this.rollouts.get(step.episode);
    const node = nodes[count];
    if (armed?.nemesisEntry == null || node === undefined || !this.mayFire) return false;
    if (this.nemesisLimits.allowRestart(armed.nemesisEntry, this.targetContextFor(armed, null), entry, node))
      return false;
    this.scheduleAt(this.simulation.now() + ROLLOUT_RETRY_US, step);
    return true;
  }

  private undo(episode: Episode): void {
    const count = this.undoing.get(episode);
    if (count === undefined || this.postpones({ kind: 'undo', episode }, count)) return;
    const next = faultOf(episode.entry).undo!(this.simulation, episode, count);
    if (next === null) {
      this.undoing.delete(episode);
      return;
    }
    this.undoing.set(episode, count + 1);
    if (!this.mayFire) this.undo(episode);
    else this.scheduleAt(this.simulation.now() + next, { kind: 'undo', episode });
  }
}

function endsAtSettle(entry: FaultEntry): boolean {
  return hasDuration(entry) && entry.lasts !== 'forever';
}
