import { asDuration } from '../../../core/base/text/written-durations.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import { disk } from '../../../core/faults/verbs/disk.ts';
import { kill } from '../../../core/faults/verbs/terminate.ts';
import { isSameFinding } from '../../../core/runner/checks/findings.ts';
import type { RunResult, RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { faultsOf } from '../../../operations/jobs/shrink/passes.ts';
import { exitsAtError } from '../../../report/processes/find-windows.ts';
import { FileNames, type RandomName } from './file-names.ts';
import type { TracedPointRun } from './observed-run.ts';
import type { Attempt } from './plan.ts';
import { DOWNTIME_US } from './point-faults.ts';
import { type CrashPoint, DISCARDING, pointsOf } from './points.ts';

/** A kill moves back by at most this many operations, because each of them costs a run. */
const MOST_STEPS = 16;

/** Returns null if the scenario is invalid. */
type Execute = (document: Document) => Interruptible<TracedPointRun | null>;

export function violationOf({ violations }: RunResult): RunViolation | undefined {
  return violations.find(({ expected }) => !expected);
}

/**
 * Finds the fewest, mildest and earliest faults that give a failure, so that the runs which show one mistake end up
 * alike. The rest of the scenario stays as the user wrote it, so this takes only a few runs.
 */
export class Reduction {
  private simplest: TracedPointRun;
  private readonly wanted: RunViolation;
  private readonly execute: Execute;
  private readonly randomNames: readonly RandomName[];

  constructor(failed: TracedPointRun, execute: Execute, randomNames: readonly RandomName[]) {
    this.simplest = failed;
    this.wanted = violationOf(failed.result)!;
    this.execute = execute;
    this.randomNames = randomNames;
  }

  *run(attempt: Attempt | null): Interruptible<TracedPointRun> {
    yield* this.weakenFaults();
    if (attempt !== null) {
      yield* this.replaceExit(attempt);
      yield* this.advanceKill(attempt.point.node);
    }
    return this.simplest;
  }

  private get faults(): readonly Document[] {
    return faultsOf(this.simplest.document);
  }

  /** Removes each fault that the failure does not need, and replaces power failures by kills where that is enough. */
  private *weakenFaults(): Interruptible<void> {
    const given = this.faults;
    // A store may refuse to work after a disk error until it restarts, which is not the original failure.
    const needsRestart = this.wanted.kind === 'liveness' && given.some((fault) => disk.verb in fault);
    for (const [index, fault] of [...given.entries()].reverse()) {
      const mustStay = needsRestart && index === given.length - 1;
      const isRemoved = !mustStay && (yield* this.adopts(this.faults.toSpliced(index, 1)));
      if (!isRemoved && crash.verb in fault) yield* this.adopts(this.faults.with(index, asKill(fault)));
    }
  }

  /** A disk error acts like a kill if the program exits without touching another file. */
  private *replaceExit({ point }: Attempt): Interruptible<void> {
    const index = this.faults.findLastIndex((fault) => disk.verb in fault);
    if (index < 0 || !exitsAtError(this.simplest.trace, point.node)) return;
    const previous = this.pointsOn(point.node).findLast((_, at, all) => all[at + 1]?.call === 'fail');
    for (const each of previous === undefined ? [point] : [previous, point])
      if (yield* this.adopts(this.faults.with(index, killAt(each)))) return yield* this.weakenFaults();
  }

  /** Moves a kill back to the operation that opens its window. */
  private *advanceKill(node: string): Interruptible<void> {
    const given = this.simplest;
    const index = mainFaultOf(this.faults);
    const episode = given.result.faults.find(({ entry }) => entry === `faults[${index}]`);
    if (episode?.verb !== kill.verb) return;
    const earlier = this.pointsOn(node).filter(({ timeUs, isUnreached }) => timeUs <= episode.startUs && !isUnreached);
    for (let step = 1; step <= MOST_STEPS; step += 1) {
      const previous = earlier.at(-step - 1);
      if (previous === undefined || !this.continues(previous, earlier.at(-step)!)) return;
      if (!(yield* this.adopts(this.faults.with(index, killAt(previous))))) return;
    }
    this.simplest = given;
  }

  /** A second mistake may begin at another file, in another request, or at a call that gives up data. */
  private continues(previous: CrashPoint, { file, call, timeUs, restartedUs }: CrashPoint): boolean {
    if (file !== previous.file || restartedUs !== previous.restartedUs || DISCARDING.includes(call)) return false;
    return !this.simplest.activity.updates.some(
      ({ answeredUs }) => answeredUs >= previous.timeUs && answeredUs < timeUs,
    );
  }

  private pointsOn(node: string): readonly CrashPoint[] {
    return pointsOf(node, this.simplest.activity, new FileNames(this.randomNames));
  }

  /** Continues with these faults if they give the same failure. */
  private *adopts(faults: readonly Document[]): Interruptible<boolean> {
    const run = yield* this.execute({ ...this.simplest.document, faults });
    const violation = run && violationOf(run.result);
    if (!violation || !isSameFinding(violation, this.wanted)) return false;
    this.simplest = run;
    return true;
  }
}

/** Returns the position of the last fault that is aimed at a point. The others lead to that point, or expose the damage. */
export function mainFaultOf(faults: readonly Document[]): number {
  const index = faults.findLastIndex((fault) => 'when' in fault || disk.verb in fault);
  return index < 0 ? faults.length - 1 : index;
}

function killAt({ after, node }: CrashPoint): Document {
  return { ...after, kill: node, for: asDuration(DOWNTIME_US) };
}

function asKill({ at, when, crash: target, for: lasts }: Document): Document {
  return { ...(when === undefined ? { at } : { when }), kill: target, ...(lasts !== undefined && { for: lasts }) };
}
