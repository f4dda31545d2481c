import type { Reply } from '../../../core/models/client.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { contactedServers } from '../../../core/scenario/server-classes.ts';
import type { SimulationEvent } from '../../../core/sim/events/event.ts';
import { drawIndex, drawOne, type RandomStream } from '../../../core/sim/random/random.ts';
import { Choices } from '../../../core/workloads/choices.ts';
import { PhaseNetwork } from './phase-network.ts';
import { StaleMessages } from './stale-messages.ts';
import { type Walk, WalkedRun } from './walked-run.ts';

/** The maximum number of steps in one walk. */
const LENGTH = 1500;
/** The maximum number of operations in one walk. The limit keeps logs and histories short. */
const OPERATIONS = 60;
/**
 * The maximum number of operations that clients send to a minority in one phase. These operations let the minority get
 * ahead of the majority.
 */
const MINORITY_OPERATIONS = 9;

// Bit flags for the kinds of progress that a server can make in one step.
const LEADS = 1;
const CHANGES_ROLE = 2;
const COMMITS = 4;
const APPLIES = 8;
const RESTORES = 16;
const WRITES = 32;
/**
 * The possible goals of a phase. Each goal is a set of progress flags. A phase may end early when a server makes one of
 * those kinds of progress.
 */
const GOALS = [LEADS, COMMITS, COMMITS, COMMITS, WRITES, RESTORES | COMMITS, APPLIES, 0];

/**
 * Each walk draws its own settings, as in swarm testing (Groce et al. 2012). The possible values were tuned to find the
 * planted bugs in the labs.
 */
function settingsOf(random: RandomStream) {
  return {
    /** The probability that an earlier message is delivered late or for a second time. */
    stale: drawOne(random, [0.02, 0.1, 0.25]),
    /** The probability that a message is delivered before messages that were sent earlier. */
    disorder: drawOne(random, [0, 0.1, 0.5]),
    /** The probability that an open link loses a message. */
    loss: drawOne(random, [0, 0, 0.1, 0.25]),
    /** The probability that a server crashes between two phases, or while it has unsynced writes. */
    crash: drawOne(random, [0, 0.03, 0.15]),
    /** The probability that the servers outside the active group are paused for a phase. */
    pause: drawOne(random, [0.3, 0.9]),
    /** The probability that the timers of clients fire in a phase, so that they retry at other servers. */
    retry: drawOne(random, [0, 0, 0.3]),
    /** The probability that a phase is arranged so that one chosen server can become leader again. */
    comeback: drawOne(random, [0, 0, 0.9]),
    /** The maximum number of operations that start together. */
    burst: drawOne(random, [1, 2, 4]),
    /** The maximum number of steps in a phase. */
    phase: drawOne(random, [60, 120, 120, 300]),
  };
}

/**
 * One long run in the engine, in phases with different partitions. A phase ends just after a server makes progress, for
 * example by becoming leader or committing, so that the other servers have received only some of the resulting
 * messages. Meanwhile, messages of all earlier phases arrive, and servers crash between their writes.
 *
 * The walk does not depend on a protocol's message names or timeouts. Timers fire in deadline order, and a timer is
 * late only if its server was paused, so the walk is also valid for a protocol that relies on leases.
 */
export class PartitionWalk implements Walk {
  readonly run: WalkedRun;
  private readonly scenario: Scenario;
  private readonly random: RandomStream;
  private readonly settings: ReturnType<typeof settingsOf>;
  private readonly servers: readonly number[];
  /** The servers that the walk may crash. */
  private readonly replicas: readonly number[];
  private readonly network: PhaseNetwork;
  private readonly choices: Choices;
  private readonly inFlight: SimulationEvent[] = [];
  private readonly stale: readonly StaleMessages[];
  /** The stale messages that arrive next. */
  private readonly due: SimulationEvent[] = [];
  private readonly left: { crashes: number; operations: number };
  private phase = { goal: 0, endsAt: 0, requests: 0, pausesOthers: false, pausesClients: true };
  /** The server that most recently made progress. */
  private focus = 0;
  /** The server that most recently became leader or committed. */
  private leader = 0;
  private highestApplied = 0;

  constructor(scenario: Scenario, random: RandomStream, isRecorded: boolean) {
    const { nodes, protocol, clients, explore } = scenario;
    this.scenario = scenario;
    this.random = random;
    this.settings = settingsOf(random);
    this.run = new WalkedRun(scenario, random, isRecorded, 2 * LENGTH);
    this.servers = nodes.map((_, node) => node);
    this.replicas = this.servers.filter((node) => [undefined, nodes[node]!.role].includes(protocol.entryRole));
    this.network = new PhaseNetwork(this.servers, random);
    this.choices = new Choices(clients);
    this.stale = nodes.map(() => new StaleMessages(nodes.length));
    this.left = { crashes: explore!.crashes, operations: clients.count === 0 ? 0 : OPERATIONS };
    if (this.settings.comeback > 0) this.run.favourite = drawOne(random, this.replicas);
  }

  fails(): boolean {
    const { run, left } = this;
    run.start();
    this.post();
    this.startPhase(drawOne(this.random, GOALS));
    while (run.length < LENGTH && !run.hasFailed) {
      if (run.length >= this.phase.endsAt && this.due.length === 0) {
        if (left.operations === 0 && this.scenario.clients.count > 0) break;
        this.changeNetwork();
      }
      if (!this.next()) break;
    }
    return run.finish();
  }

  private changeNetwork(): void {
    const { random, network, settings, leader } = this;
    const { favourite } = this.run;
    if (favourite !== null && random() < settings.comeback) {
      network.changeForComeback(favourite, leader);
      this.focus = favourite;
      this.startPhase(network.group.includes(favourite) && !network.group.includes(leader) ? LEADS : COMMITS);
    } else {
      network.changeAround(this.focus);
      this.startPhase(drawOne(random, GOALS));
    }
    if (random() < settings.crash) this.crash(random() < 0.5 ? this.focus : drawOne(random, this.replicas));
  }

  private startPhase(goal: number): void {
    const { random, settings } = this;
    const { isMinority } = this.network;
    this.phase = {
      goal,
      endsAt: this.run.length + (goal === 0 || isMinority ? 5 + drawIndex(random, settings.phase / 2) : settings.phase),
      requests: drawIndex(random, 1 + (isMinority ? MINORITY_OPERATIONS : settings.burst)),
      pausesOthers: random() < settings.pause,
      pausesClients: random() >= settings.retry,
    };
    for (const messages of this.stale) messages.startPhase();
    this.maySendStale(this.focus);
  }

  private endPhaseWithin(steps: number): void {
    this.phase.endsAt = Math.min(this.phase.endsAt, this.run.length + steps);
  }

  /** Returns false if nothing can happen any more. */
  private next(): boolean {
    const { random, settings, inFlight, phase, left } = this;
    if (random() < settings.stale) this.sendStale(random() < 0.6 ? this.focus : drawOne(random, this.servers));
    if (this.due.length > 0) {
      // A correct server ignores most stale messages. If this message has an effect, sometimes end the phase early to
      // explore the consequences.
      if (this.deliver(this.due.pop()!) !== 0 && random() < 0.3) this.endPhaseWithin(drawIndex(random, 4));
    } else if (phase.requests > 0 && left.operations > 0 && random() < (inFlight.length === 0 ? 0.6 : 0.1)) {
      phase.requests -= 1;
      this.request();
    } else if (inFlight.length > 0) {
      this.carry(inFlight.splice(random() < settings.disorder ? drawIndex(random, inFlight.length) : 0, 1)[0]!);
    } else {
      const timer = this.run.firstTimer((node) => !this.isPaused(node));
      if (timer !== undefined) this.take(timer);
      else if (left.operations === 0) return false;
      else this.request();
      if (timer === undefined && random() < 0.3) this.endPhaseWithin(0);
    }
    return true;
  }

  private isServer(node: number): boolean {
    return node < this.servers.length;
  }

  private isPaused(node: number): boolean {
    const { pausesOthers, pausesClients } = this.phase;
    return this.isServer(node) ? pausesOthers && !this.network.group.includes(node) : pausesClients;
  }

  /**
   * Sends a client request. The request usually goes to a server that has the leader role, even if a newer leader
   * exists.
   */
  private request(): void {
    const { run, random } = this;
    const { clients, protocol } = this.scenario;
    const contacted = contactedServers(this.scenario);
    const leaders = contacted.filter((node) => run.machine(node).role === protocol.leaderRole);
    const likely = random() < 0.9 && leaders.length > 0 ? leaders : contacted;
    const active = likely.filter((node) => this.network.group.includes(node));
    const server = drawOne(random, active.length > 0 && random() < 0.7 ? active : likely);
    // Clients take turns, because a workload may relate consecutive operations.
    const client = this.servers.length + ((OPERATIONS - this.left.operations--) % clients.count);
    const request = this.choices.operation(random());
    run.act({ request, by: run.machine(client).name, to: run.machine(server).name });
    this.post();
  }

  private sendStale(server: number): void {
    const event = this.stale[server]!.draw(this.random);
    if (event !== undefined) this.due.push(event);
  }

  /**
   * Sometimes queues stale messages for a server whose state has just changed. Stale messages are most likely to expose
   * a bug at that point, because the server is waiting for similar messages.
   */
  private maySendStale(server: number): void {
    if (this.random() < 2 * this.settings.stale) for (let count = 0; count < 3; count += 1) this.sendStale(server);
  }

  private carry(event: SimulationEvent): void {
    const { from, node } = event;
    if (!this.isServer(node)) this.take(event);
    else if (!this.isServer(from)) {
      this.deliver(event);
      this.maySendStale(node);
    } else if (this.network.carries(from, node) && this.random() >= this.settings.loss) this.deliver(event);
    else this.stale[node]!.noteLost(event);
  }

  /** A server that was paused handles its overdue timers first. */
  private deliver(event: SimulationEvent): number {
    const { run } = this;
    for (const timer of run.overdueTimers(event.node)) if (run.isOverdue(timer)) this.take(timer);
    return this.take(event);
  }

  /** Executes an event and the disk syncs that it starts. Returns the resulting progress as bit flags. */
  private take(event: SimulationEvent): number {
    const { run, random } = this;
    const { node } = event;
    const { journal } = run.machine(node).disk;
    const written = journal.forced;
    run.take(event);
    let achieved = this.post() | (journal.forced > written ? WRITES : 0);
    // Crash more often during a restore or while several writes are in flight. Protocols are less likely to handle
    // those cases than a crash during a single write.
    const weight = achieved & RESTORES ? 3 : journal.inFlight > 1 ? 1 : 0.25;
    if (journal.inFlight > 0 && random() < weight * this.settings.crash) {
      if (this.crash(node) && random() < 0.5) this.endPhaseWithin(drawIndex(random, 8));
    }
    run.sync(node);
    achieved |= this.post();
    if (achieved !== 0) this.react(node, achieved);
    return achieved;
  }

  private react(node: number, achieved: number): void {
    const { random, phase, run } = this;
    if (achieved & (LEADS | COMMITS)) this.leader = node;
    if (achieved & (LEADS | CHANGES_ROLE)) this.maySendStale(node);
    if (achieved & LEADS) phase.requests = 1 + drawIndex(random, this.settings.burst);
    // Deliver the latest message of each sender and type again. These messages include the last ones from the previous
    // period in which the server had this role.
    if (achieved & (LEADS | RESTORES) && random() < 0.5) this.due.push(...this.stale[node]!.latest);
    // Unless the phase is already about to end, focus on this server. The next phase thus focuses on the server that
    // ended this phase.
    if (phase.endsAt > run.length + 8) this.focus = node;
    if (achieved & phase.goal && random() < 0.7) {
      this.focus = node;
      phase.goal = 0;
      this.endPhaseWithin(drawOne(random, [0, 0, 0, 2, 6]));
    }
  }

  /**
   * Adds the messages that the latest steps sent to those in flight. Returns the progress that the steps made, as bit
   * flags.
   */
  private post(): number {
    const { sent, observations } = this.run.takeEffects();
    let achieved = 0;
    for (const event of sent) {
      this.inFlight.push(event);
      if (this.isServer(event.node)) this.stale[event.node]!.noteSent(event);
      else if ((event.message as Reply).result?.outcome === 'ok') achieved |= COMMITS;
    }
    for (const each of observations) {
      if (each.kind === 'role') achieved |= each.role === this.scenario.protocol.leaderRole ? LEADS : CHANGES_ROLE;
      else if (each.kind === 'restore') achieved |= RESTORES;
      else if (each.kind === 'apply') {
        achieved |= each.index > this.highestApplied ? COMMITS | APPLIES : APPLIES;
        this.highestApplied = Math.max(this.highestApplied, each.index);
      }
    }
    return achieved;
  }

  /** Returns false if the server may not crash. */
  private crash(node: number): boolean {
    if (this.left.crashes === 0 || !this.replicas.includes(node)) return false;
    this.left.crashes -= 1;
    this.run.restart(node);
    this.post();
    this.focus = node;
    for (let count = drawOne(this.random, [0, 3]); count > 0; count -= 1) this.sendStale(node);
    return true;
  }
}
