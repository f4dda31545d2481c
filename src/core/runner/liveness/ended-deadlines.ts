import { StrongCompleteness } from '../../checkers/liveness/strong-completeness.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { Checks } from './checks.ts';
import { type Deadline, type EndedDeadline, type Ending, endingIfLate, isTrial, type Missed } from './deadline.ts';
import { violationOf } from './deadline-facts.ts';
import { isFailure, judge } from './judge.ts';
import type { Ledger } from './ledger.ts';
import type { RecentFaults } from './recent-faults.ts';

/** A deadline that was met, and whose property must continue to hold. */
interface LastingDeadline extends EndedDeadline {
  /** The servers that were down at the deadline. */
  readonly down: readonly NodeId[];
}

interface Setting {
  readonly checks: Checks;
  readonly recentFaults: RecentFaults;
  readonly world: World;
  readonly scenario: Scenario;
  readonly ledger: Ledger;
}

/** Gives each deadline that ends its record in the ledger. */
export class EndedDeadlines {
  readonly all: EndedDeadline[] = [];
  /** The properties that met a deadline and must last, but were not checked at the end of the run. */
  readonly unwatched = new Set<string>();
  private readonly setting: Setting;
  private lasting: LastingDeadline[] = [];

  constructor(setting: Setting) {
    this.setting = setting;
  }

  add(deadline: Deadline, ending: Ending): void {
    const { ledger, scenario, world, recentFaults } = this.setting;
    const { check, window, interruptedBy } = deadline;
    const obligation = isTrial(deadline) ? { ...check.obligation, isTrial: true, index: undefined } : check.obligation;
    const record =
      interruptedBy === null
        ? ledger.open(obligation, ending)
        : ledger.open(obligation, { kind: 'interrupted' }, ending);
    // Steps do not pause at a deadline, so the clock has passed it by the time that it ends.
    const isWithinSteps = Boolean(scenario.steps?.length) && world.now() > window.toUs;
    const ended = { deadline, record, atUs: world.now(), isWithinSteps, ending };
    this.all.push(ended);
    if (ending.kind === 'met' && !isTrial(deadline)) this.watchIfMustLast(ended);
    if (ending.kind === 'missed' && isFailure(record)) {
      const message = ending.late.message + recentFaults.lateRestart(deadline, ending.late.nodes);
      this.reportMiss(ended, { ...ending, late: { ...ending.late, message } });
    }
  }

  /**
   * A fault that starts or ends may rightly break a property, but it does not excuse the time before it. Only a
   * deadline of the settle phase stays in force.
   */
  checkBeforeFault(): void {
    const isOfSettle = ({ deadline }: LastingDeadline) => deadline.check.entry.after.kind === 'settle';
    const ending = this.lasting.filter((each) => !isOfSettle(each));
    this.lasting = this.lasting.filter(isOfSettle);
    for (const ended of ending)
      if (!this.setting.recentFaults.excusesMistakes(ended.deadline)) this.checkLasting(ended);
  }

  /** A rollout is one fault, but each of its restarts may rightly break a property as a further fault would. */
  checkBeforeRestart(): void {
    const { recentFaults } = this.setting;
    for (const ended of this.lasting) {
      const { deadline } = ended;
      if (deadline.check.entry.after.kind !== 'settle' && !recentFaults.excusesMistakes(deadline))
        this.checkLasting(ended);
    }
  }

  checkAtEnd(): void {
    for (const ended of this.lasting.splice(0)) {
      if (this.checkLasting(ended)) this.unwatched.delete(ended.deadline.check.entry.property);
    }
  }

  /** Appends a miss to a met deadline if its property has not lasted. Returns whether every server had to hold it. */
  private checkLasting(ended: LastingDeadline): boolean {
    const { checks, recentFaults, world, ledger } = this.setting;
    const { deadline, record, down } = ended;
    const sinceUs = recentFaults.mustHoldSince(deadline, down);
    if (sinceUs === null) return false;
    const nowUs = world.now();
    const { check } = deadline;
    const dueUs = recentFaults.detectionsDue(deadline);
    const window = { ...deadline.window, toUs: sinceUs };
    const current =
      check.monitor instanceof StrongCompleteness
        ? check.monitor.stillHolds(window, dueUs)
        : checks.outcomeOf(check, window, 'stillHolds');
    if (current.kind === 'late' && judge(record) === 'met') {
      const missed = endingIfLate(deadline, current, nowUs) as Missed;
      ledger.append(record, missed);
      this.reportMiss(ended, missed);
    }
    return [...dueUs.values()].every((atUs) => atUs <= nowUs);
  }

  private watchIfMustLast(ended: EndedDeadline): void {
    const { entry, property, monitor } = ended.deadline.check;
    const isOfSettle = entry.after.kind === 'settle';
    if (monitor.stillHolds === undefined || !(isOfSettle || property.mustLast)) return;
    if (!isOfSettle) this.unwatched.add(entry.property);
    if (judge(ended.record) !== 'met') return;
    const { world } = this.setting;
    this.lasting.push({ ...ended, down: world.servers.filter((node) => world.isDown(node)) });
  }

  private reportMiss({ deadline, record }: EndedDeadline, missed: Missed): void {
    this.setting.ledger.reportMiss(record, violationOf(deadline, missed), deadline.window);
  }
}
