// The liveness properties other than `progress` hold in the long run.

import { eventualStrongAccuracy, onlyUsesDetector } from '../../../checkers/liveness/eventual-strong-accuracy.ts';
import type { Late, WindowOutcome } from '../../../checkers/liveness/monitor.ts';
import { notChecked } from '../../../checkers/liveness/not-checked.ts';
import { oneLeader } from '../../../checkers/liveness/one-leader.ts';
import { progress } from '../../../checkers/liveness/progress.ts';
import { hasDeadline, hasDefaultLimit } from '../../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../../sim/message.ts';
import type { Snapshot } from '../../checks/check-log.ts';
import { type Check, type Checks, isDerived } from '../../liveness/checks.ts';
import { givesOnlyNote, isFailure } from '../../liveness/judge.ts';
import type { Answer } from '../../liveness/ledger.ts';
import { timesOf } from '../../liveness/ledger-totals.ts';
import type { Interruptible } from '../../turns.ts';
import type { ExtraTime } from '../extra-time.ts';
import type { Goal } from '../goal.ts';
import { awaitHolding } from '../holding.ts';
import { describeStop, recordOfStop } from '../property-stops.ts';
import { continuedUntil, slowRecovery } from '../stop-wording.ts';

export function propertiesHold({ all }: Checks): readonly Goal[] {
  return all.filter(isGoal).map((check) => ({ property: check.entry.property, pursue: (run) => pursue(run, check) }));
}

function isGoal({ entry, property }: Check): boolean {
  if (!hasDeadline(entry)) return entry.property !== progress.name;
  // A deadline sees only one instant, at which a leader that cannot keep its role may happen to have it.
  return property.mustLast === true || (property.isState === true && entry.after.kind === 'settle');
}

function* pursue(run: ExtraTime, check: Check): Interruptible<readonly Answer[]> {
  const { scenario, simulation, observers, ledger } = run;
  const { entry, property, obligation } = check;
  if (observers.checker.standing.some((each) => each.property === entry.property || isDerived(check))) return [];
  const fromUs = simulation.now();
  // A rare mistake in the extra time must not fail a seed, so a property with a limit gets several chances to last.
  const { quietUs } = run.limits.guessedTimeout ?? run.limits;
  const lateAfterUs = run.limits.giveUpUs + entry.withinUs + quietUs;

  // The window of the settle phase does not cover the work that is open at its end.
  const hasEarlierWindow = property.mustLast && observers.liveness.extra.hasAttempt(check);
  let pursuit = yield* awaitProperty(run, check, lateAfterUs);
  if (hasEarlierWindow && pursuit.outcome.kind !== 'late') {
    const atEnd = yield* awaitProperty(run, check, lateAfterUs);
    if (atEnd.outcome.kind !== 'idle') pursuit = atEnd;
  }
  const { outcome, seen } = pursuit;
  if (!run.canContinue) return [];
  if (outcome.kind === 'late') return yield* answerStop(run, check, outcome, seen);
  if (outcome.kind !== 'met') return [];

  const tookUs = simulation.now() - scenario.run.forUs;
  if (hasDefaultLimit(entry) && simulation.now() - fromUs > lateAfterUs) {
    const report = slowRecovery(run, entry, 'it did not hold when the run ended.', tookUs);
    return [{ obligation, evidence: [{ kind: 'recovered', tookUs, isLate: true }], report }];
  }
  if (property === eventualStrongAccuracy) yield* warnOfLateMistake(run, check);
  if (pursuit.isSlow && property === oneLeader) {
    const message = `the run was ${continuedUntil(run)}, because it had no stable leader before`;
    const evidence = { kind: 'recovered', tookUs: hasDeadline(entry) ? undefined : tookUs } as const;
    return [{ obligation, evidence: [evidence], report: { message } }];
  }
  if (!hasDeadline(entry)) return [{ obligation, evidence: [{ kind: 'met', tookUs }] }];
  // Under random loss, a detector's default limit counts only from the end of the run.
  const isFirstCheck =
    property === eventualStrongAccuracy && hasDefaultLimit(entry) && timesOf(ledger, check.index).length === 0;
  return isFirstCheck ? [{ obligation, evidence: [{ kind: 'met', tookUs: outcome.tookUs }] }] : [];
}

function quietTimeUs({ limits, scenario }: ExtraTime, { obligation, property }: Check): Microseconds {
  // A view service only has to retract its mistakes.
  if (property === eventualStrongAccuracy && onlyUsesDetector(scenario.protocol)) return 0;
  // A scenario that expects the violation is not blamed by a guess.
  return ((obligation.isExpected && limits.guessedTimeout) || limits).quietUs;
}

interface Pursuit {
  readonly outcome: WindowOutcome;
  /** Whether it did not hold within one recovery period. */
  readonly isSlow: boolean;
  /** The state after that period, if it shows the same stop as the end of the wait. */
  readonly seen?: Snapshot;
}

/** @param writtenUs how long to wait if the limit is written */
function* awaitProperty(run: ExtraTime, check: Check, writtenUs: Microseconds): Interruptible<Pursuit> {
  const { recoveryPeriodUs } = run.limits;
  const quietUs = quietTimeUs(run, check);
  const { isState, mustLast } = check.property;
  const first = yield* awaitHolding(run, check, recoveryPeriodUs + (isState && mustLast ? quietUs : 0), quietUs);
  if (first.kind !== 'late') return { outcome: first, isSlow: false };
  if (!run.canContinue || givesOnlyNote(recordOfStop(run, check, first.nodes))) return { outcome: first, isSlow: true };
  const seen = run.observers.checker.snapshot();
  const last = yield* awaitHolding(run, check, check.entry.hasWrittenLimit ? writtenUs : run.horizonUs, quietUs);
  const isSameStop = last.kind === 'late' && String(last.nodes) === String(first.nodes);
  return isSameStop ? { outcome: first, isSlow: true, seen } : { outcome: last, isSlow: true };
}

/** An option that is not marked as a timeout may really be a retention, so a mistake in its quiet time fails no seed. */
function* warnOfLateMistake(run: ExtraTime, check: Check): Interruptible<void> {
  const { guessedTimeout } = run.limits;
  if (guessedTimeout === null) return;
  const outcome = yield* awaitHolding(run, check, run.limits.horizonUs, guessedTimeout.quietUs);
  if (outcome.kind !== 'late' || !run.canContinue) return;
  const message = [
    `the detector was still wrong long after the run: ${outcome.message}`,
    `splitbrain watched it for so long because it guessed that the option '${guessedTimeout.option}' is its timeout.`,
    "To make this mistake fail the seed, or to end the watch sooner, add 'delaysRecovery: true' to the definition of the real timeout",
  ].join(' ');
  run.observers.checker.report({ kind: 'probable-mistake', property: check.entry.property, message });
}

function* answerStop(run: ExtraTime, check: Check, late: Late, seen?: Snapshot): Interruptible<readonly Answer[]> {
  const { property } = check.entry;
  if (late.mayBeLoad) {
    const why =
      "the replicas differed, which is correct while clients write. To check it, set 'clients.until' to settle";
    run.observers.checker.report({
      kind: 'not-covered',
      property,
      message: notChecked(property, why, 'the end of the run'),
    });
    return [];
  }
  const record = recordOfStop(run, check, late.nodes);
  const needsControl = record.obligation.source === 'implied' && isFailure(record);
  if (!needsControl || (yield* areFaultsToBlame(run, check))) return [describeStop(run, check, record, late, seen)];
  const evidence = [...record.evidence, { kind: 'control-no-better' } as const];
  return [describeStop(run, check, { ...record, evidence }, late, seen)];
}

/** Whether the same seed without faults reaches the goal. A leader must also have been absent, and not only brief. */
function* areFaultsToBlame(run: ExtraTime, check: Check): Interruptible<boolean> {
  const { giveUpUs } = run.limits;
  if ((run.observers.liveness.extra.heldFor(check, run.endUs + giveUpUs) ?? 0) > 0) return false;
  const control = yield* run.control();
  if (control === null) return false;
  const { kind } = yield* awaitHolding(control, control.checks[check.index]!, control.horizonUs);
  return kind === 'met' || (kind === 'idle' && check.property !== oneLeader);
}
