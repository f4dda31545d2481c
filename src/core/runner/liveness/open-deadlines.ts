import { assert } from '../../base/assert.ts';
import type { Window } from '../../checkers/liveness/monitor.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import type { Episode } from '../../faults/episode.ts';
import type { EventuallyExpectation } from '../../scenario/scenario.ts';
import { hasDeadline, hasDefaultLimit } from '../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { SeedFact } from '../facts/seed-facts.ts';
import type { Check, Checks } from './checks.ts';
import { type Deadline, type Ending, endingWhenDue, endingWhenRunEnds, isPostponed, isTrial } from './deadline.ts';
import { sharedWindowFact } from './deadline-facts.ts';
import type { EndedDeadlines } from './ended-deadlines.ts';
import type { Restarts } from './restarts.ts';

/** Holds the deadlines that have not ended yet, and ends each of them exactly once. */
export class OpenDeadlines {
  /** The next deadline, or Infinity if none is open. The scheduler pauses there. */
  nextEnd: Microseconds = Number.POSITIVE_INFINITY;
  readonly facts: SeedFact[] = [];
  private readonly checks: Checks;
  private readonly ended: EndedDeadlines;
  private readonly restarts: Restarts;
  private readonly world: World;
  private readonly endUs: Microseconds;
  /** The deadlines that can still fail the seed, in the order in which they were opened or moved. */
  private binding: Deadline[] = [];
  /** The others, with the earliest first. Message faults can leave thousands, so this list is never scanned. */
  private readonly interrupted: Deadline[] = [];
  /** The ids of all their windows. They are kept apart from the lists, to reveal a deadline that a list has lost. */
  private readonly unended = new Set<number>();
  /** While a `heal` is ending faults, the checks of users that await their window, each with those faults. */
  private awaitingHeal: Map<Check, (Episode | null)[]> | null = null;

  constructor(checks: Checks, ended: EndedDeadlines, restarts: Restarts, world: World, endUs: Microseconds) {
    this.endUs = endUs;
    this.restarts = restarts;
    this.checks = checks;
    this.ended = ended;
    this.world = world;
  }

  /** Opens a deadline for each entry that counts from now. */
  openAll(countsFromNow: (after: EventuallyExpectation['after']) => boolean, episode: Episode | null): void {
    for (const check of this.checks.all) {
      if (!countsFromNow(check.entry.after) || !hasDeadline(check.entry)) continue;
      if (this.awaitingHeal === null || isBuiltIn(check.property)) this.open(check, this.world.now(), episode);
      else this.awaitingHeal.getOrInsert(check, []).push(episode);
    }
  }

  /** Interrupts the deadlines that count from other faults. */
  interruptBy(fault: Episode): void {
    // A limit that applies at any time holds in spite of the faults.
    this.cutShort(({ check }) => check.entry.after.kind !== 'anytime');
    const isOfOther = (each: Deadline) =>
      (each.episode !== null || isTrial(each)) && each.episode !== fault && !startsWith(each, fault);
    const ofOthers = this.takeBinding(isOfOther);
    for (const deadline of ofOthers) this.watch({ ...deadline, interruptedBy: fault });
    this.restarts.noteInterruption(fault, ofOthers);
  }

  /** Faults that start together count as one, so a window begins only when the last of them has taken effect. */
  joinWith(fault: Episode): void {
    for (const { window, ...deadline } of this.takeBinding((each) => startsWith(each, fault))) {
      this.unended.delete(window.id);
      this.begin(deadline, window);
    }
  }

  /** Starts each interrupted deadline again that no fault keeps waiting any more. */
  restartDue(): void {
    const fromUs = this.world.now();
    for (const { withinUs, ...deadline } of this.restarts.takeDue())
      this.begin(deadline, { fromUs, toUs: fromUs + withinUs, beginsWithFault: false });
  }

  /** Tests whether the entries without `after` would also hold if they counted from this fault, or from the start. */
  testOmittedAfter(episode: Episode | null, applies = (_: Check) => true): void {
    const fromUs = this.world.now();
    for (const check of this.checks.all) {
      if (!check.entry.omitsAfter || !isBuiltIn(check.property) || !applies(check)) continue;
      const window = { fromUs, toUs: fromUs + check.entry.withinUs };
      this.begin({ check, episode, testsOmittedAfter: true }, { ...window, beginsWithFault: episode !== null });
    }
  }

  /** A user's monitor may keep the state of just one window, so a `heal` opens only one for all the faults that it ends. */
  healStarts(): void {
    this.awaitingHeal = new Map();
  }

  /** That window begins last, so that its monitor sees every node that has returned. */
  healStarted(): void {
    for (const [check, ended] of this.awaitingHeal!) {
      this.open(check, this.world.now(), ended.at(-1)!);
      if (ended.length > 1) this.facts.push(sharedWindowFact(check.entry.property, ended.length, this.world.now()));
    }
    this.awaitingHeal = null;
  }

  checkDue(untilUs: Microseconds): void {
    this.checkInterrupted(untilUs);
    for (const deadline of this.takeBinding(({ window }) => window.toUs <= untilUs)) this.check(deadline);
  }

  checkInterrupted(untilUs: Microseconds): void {
    while (this.nextInterruptedEnd <= untilUs) this.check(this.interrupted.shift()!);
  }

  runEnds(): void {
    this.cutShort(() => true);
    const remaining = [...this.interrupted.splice(0), ...this.takeBinding(() => true)];
    for (const deadline of remaining) this.end(deadline, endingWhenRunEnds(deadline, this.checks, this.world.now()));
    assert(this.unended.size === 0, 'every deadline that opens also ends');
  }

  /**
   * Tells the monitors that a fault is about to start or that the run ends, and ends the deadlines that no longer wait
   * for anything. A fault at the very start of a window that no fault has opened is a condition of that whole window.
   */
  private cutShort(applies: (deadline: Deadline) => boolean): void {
    const nowUs = this.world.now();
    const canEnd = ({ check: { property, monitor }, window, episode }: Deadline): boolean =>
      isBuiltIn(property) && (episode !== null || window.fromUs < nowUs) && monitor.cutShort?.(window) === true;
    for (const deadline of this.takeBinding((each) => applies(each) && canEnd(each))) this.check(deadline);
  }

  private open(check: Check, fromUs: Microseconds, episode: Episode | null): void {
    const { withinUs, after } = check.entry;
    const beginsWithFault = after.kind === 'fault' && after.edge === 'start';
    // A monitor must be asked when its window ends, so the extra time takes over the rest of a default limit.
    const lastUs = hasDefaultLimit(check.entry) && after.kind !== 'anytime' ? Math.max(fromUs, this.endUs) : Infinity;
    this.begin({ check, episode }, { fromUs, toUs: Math.min(fromUs + withinUs, lastUs), beginsWithFault });
  }

  private begin(deadline: Omit<Deadline, 'window' | 'interruptedBy'>, times: Omit<Window, 'id'>): void {
    const window = { ...times, id: this.checks.newWindowId() };
    this.unended.add(window.id);
    this.watch({ ...deadline, window, interruptedBy: null });
    this.checks.begin(deadline.check, window);
  }

  private check(deadline: Deadline): void {
    const { check, window } = deadline;
    const answer = endingWhenDue(deadline, this.checks, this.world.now());
    if (answer.kind === 'pending') this.watch({ ...deadline, window: { ...window, toUs: answer.untilUs } });
    else this.end(deadline, answer);
    // A postponed deadline already has its successor, and one miss is enough to fail the seed.
    const needsSuccessor = check.entry.after.kind === 'anytime' && !isPostponed(deadline) && answer.kind !== 'missed';
    if (needsSuccessor) this.open(check, window.toUs, null);
  }

  private end(deadline: Deadline, ending: Ending): void {
    const wasOpen = this.unended.delete(deadline.window.id);
    assert(wasOpen, 'a deadline ends only once');
    this.restarts.noteEnding(deadline, ending);
    this.ended.add(deadline, this.restarts.isSuperseded(deadline) ? { kind: 'idle' } : ending);
  }

  private watch(deadline: Deadline): void {
    const { toUs } = deadline.window;
    this.nextEnd = Math.min(this.nextEnd, toUs);
    if (deadline.interruptedBy === null) {
      this.binding.push(deadline);
      return;
    }
    const previous = this.interrupted.findLastIndex(({ window }) => window.toUs <= toUs);
    this.interrupted.splice(previous + 1, 0, deadline);
  }

  /** Removes and returns the matching deadlines. The caller must watch or end each of them. */
  private takeBinding(matches: (deadline: Deadline) => boolean): readonly Deadline[] {
    const taken = this.binding.filter(matches);
    this.binding = this.binding.filter((deadline) => !taken.includes(deadline));
    this.nextEnd = this.binding.reduce(
      (earliest, { window }) => Math.min(earliest, window.toUs),
      this.nextInterruptedEnd,
    );
    return taken;
  }

  private get nextInterruptedEnd(): Microseconds {
    return this.interrupted[0]?.window.toUs ?? Number.POSITIVE_INFINITY;
  }
}

/** The end of a fault is not simultaneous with the next start, and a user's monitor may keep only one window. */
function startsWith({ check, window }: Deadline, fault: Episode): boolean {
  return isBuiltIn(check.property) && window.beginsWithFault === true && window.fromUs === fault.startUs;
}
