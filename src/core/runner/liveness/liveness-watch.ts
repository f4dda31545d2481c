import { MembersChanged } from '../../checkers/liveness/members-changed.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import type { Episode } from '../../faults/episode.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import { faultOf } from '../../faults/traits.ts';
import type { EventuallyExpectation, Scenario } from '../../scenario/scenario.ts';
import { hasDeadline } from '../../scenario/sections/eventually.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import { isReflectedIn } from '../../sim/membership.ts';
import type { World } from '../../sim/world.ts';
import type { PropertyChecker } from '../checks/property-checker.ts';
import type { SeedFact } from '../facts/seed-facts.ts';
import { Checks, isDerived } from './checks.ts';
import { deadlineFacts, unwatchedFact } from './deadline-facts.ts';
import { EndedDeadlines } from './ended-deadlines.ts';
import { ExtraWindows } from './extra-windows.ts';
import { monitorsOf } from './monitors.ts';
import { OpenDeadlines } from './open-deadlines.ts';
import { hasPermanentFault } from './permanent-faults.ts';
import { RecentFaults } from './recent-faults.ts';
import { Restarts } from './restarts.ts';
import { Waivers } from './waivers.ts';

/**
 * Connects the entries of `eventually` to the phases and the faults of a run.
 *
 * For `{ progress: true, within: 2s, after: crash }`, a crash at 2 s calls `afterFaultStart`, which opens a deadline for 4 s.
 * The scheduler pauses then, and the monitor's answer becomes the first evidence in that deadline's record.
 */
export class LivenessWatch implements FaultWatcher {
  /** The monitors and the listeners that they depend on. */
  readonly listeners: readonly Listener[];
  /** The monitors of the properties that the protocol defines itself. */
  readonly ofProtocol: readonly Listener[];
  readonly waivers: Waivers;
  readonly checks: Checks;
  readonly deadlines: OpenDeadlines;
  readonly ended: EndedDeadlines;
  readonly extra: ExtraWindows;
  private readonly restarts: Restarts;
  private readonly recentFaults: RecentFaults;
  private readonly world: World;
  private readonly scenario: Scenario;
  private readonly checker: PropertyChecker;

  /**
   * @param remaining a view of the cluster that excludes permanently failed nodes, because liveness properties do not
   * apply to them
   */
  constructor(world: World, remaining: World, scenario: Scenario, checker: PropertyChecker) {
    this.world = world;
    this.scenario = scenario;
    this.checker = checker;
    this.waivers = new Waivers(scenario, world);
    const { checks, listeners, ofProtocol } = monitorsOf(world, remaining, scenario, this.waivers, checker);
    this.checks = new Checks(checks, world, checker);
    this.recentFaults = new RecentFaults(world, scenario);
    const { ledger } = checker;
    this.ended = new EndedDeadlines({ checks: this.checks, recentFaults: this.recentFaults, world, scenario, ledger });
    this.restarts = new Restarts(scenario);
    const endUs = scenario.run.forUs + scenario.run.settleUs;
    this.deadlines = new OpenDeadlines(this.checks, this.ended, this.restarts, world, endUs);
    this.extra = new ExtraWindows(this.checks, world);
    const own: Listener = { onCrash: () => this.ended.checkBeforeRestart(), onEnd: () => this.runEnds(remaining) };
    this.listeners = [...listeners, this.recentFaults, own];
    this.ofProtocol = ofProtocol;
  }

  get facts(): readonly SeedFact[] {
    return [
      ...this.checks.facts,
      ...this.deadlines.facts,
      ...deadlineFacts(this.ended.all, this.checker.standing.length > 0),
      ...[...this.ended.unwatched].map(unwatchedFact),
    ];
  }

  runStarts(): void {
    this.deadlines.openAll((after) => after.kind === 'start' || after.kind === 'anytime', null);
    // Otherwise a limit without `after` would hold only because everything has happened before the settle phase.
    const hasFaults = this.scenario.faults.length > 0 || this.scenario.nemesis !== null;
    this.deadlines.testOmittedAfter(null, ({ property }) => !hasFaults || property.isDecision === true);
  }

  /** A deadline at the very start of another fault is examined before that fault takes effect. */
  beforeFaultStart(episode: Episode): void {
    this.ended.checkBeforeFault();
    if (!interrupts(episode)) {
      this.deadlines.healStarts();
      return;
    }
    this.deadlines.interruptBy(episode);
    this.deadlines.checkInterrupted(this.world.now());
  }

  afterFaultStart(episode: Episode): void {
    this.recentFaults.noteStart(episode);
    this.noteRequest(episode);
    // A fault that has ended another one interrupts the deadline which that end has just opened.
    if (interrupts(episode)) this.deadlines.interruptBy(episode);
    else this.deadlines.healStarted();
    this.deadlines.joinWith(episode);
    this.deadlines.openAll((after) => isEdge(after, episode, 'start'), episode);
    if (interrupts(episode)) this.deadlines.testOmittedAfter(episode);
    this.deadlines.restartDue();
  }

  /** A change of members is owed only if its operator keeps asking for it. */
  private noteRequest({ entry: { subject, modifiers }, nodes }: Episode): void {
    if (subject.kind !== 'membership' || subject.change === 'transfer') return;
    if (modifiers.expected === 'refused' || modifiers.once === true) return;
    const { world } = this;
    const request = { ...subject, change: subject.change, node: nodes[0]! };
    const isMade = () => isReflectedIn({ members: world.members, learners: world.membersAndLearners }, request);
    for (const { monitor } of this.checks.all)
      if (monitor instanceof MembersChanged) monitor.noteRequest({ ...request, sinceUs: world.now(), isMade });
  }

  beforeFaultEnd(): void {
    this.ended.checkBeforeFault();
  }

  faultEnded(episode: Episode): void {
    this.recentFaults.noteEnd(episode);
    this.deadlines.openAll((after) => isEdge(after, episode, 'end'), episode);
    this.restarts.noteFaultEnd(episode);
    this.deadlines.restartDue();
  }

  settleStarts(): void {
    this.deadlines.openAll((after) => after.kind === 'settle', null);
    for (const check of this.checks.all) {
      const { entry, property } = check;
      // The extra time asks these only about the end of the run.
      if (hasDeadline(entry) || property.isState || property === progress || isDerived(check)) continue;
      this.extra.beginAttempt(check, this.scenario.run.settleUs);
    }
  }

  private runEnds(remaining: World): void {
    this.deadlines.runEnds();
    this.ended.checkAtEnd();
    if (hasPermanentFault(this.scenario)) this.checks.noteLeftOut(remaining);
  }
}

/** A `heal` only ends faults, as their `for` does. */
function interrupts({ entry }: Episode): boolean {
  return !faultOf(entry).endsOthers;
}

function isEdge(after: EventuallyExpectation['after'], { entry }: Episode, edge: 'start' | 'end'): boolean {
  return after.kind === 'fault' && after.verb === entry.verb && after.edge === edge;
}
