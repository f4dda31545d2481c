// Divides an outage among its causes, and selects those that explain most of it.

import { lengthOf, merged, type Period, totalOf } from '../../metrics/timeline/periods.ts';
import { stateAt } from '../../metrics/timeline/timeline.ts';
import { recoveryAllowanceUs } from '../../scenario/recovery-allowance.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { SealedResult } from '../sealed-result.ts';
import { retriesAfterFaultsUs } from './background-loss.ts';
import { type CauseFinder, causeFinderOf } from './cause.ts';

/** The causes that a report names must together explain more than this fraction of the outage. */
const MOST = 0.5;
/** A second cause is named if it explains this fraction, even if the first explains most. */
const NOTABLE = 0.25;

interface Cause {
  readonly sentence: string;
  /** The first time at which the cause was found. */
  readonly foundUs: Microseconds;
  /** The parts of the outage in which the cause was present, or in which the service was recovering from it. */
  readonly periods: Period[];
}

export interface MainCauses {
  /** One or two causes in words, or null if no two explain most of the outage. */
  readonly text: string | null;
  /** The parts of the outage that have a cause, if they are most of it. Otherwise, the list is empty. */
  readonly explained: readonly Period[];
}

export function mainCausesOf(outage: Period, run: ObservedRun, sealed: SealedResult): MainCauses {
  const finder = causeFinderOf(run, sealed);
  const all = causesIn(outage, finder, run, sealed);
  const fractionOf = (...causes: readonly Cause[]) =>
    totalOf(causes.flatMap(({ periods }) => periods)) / lengthOf(outage);
  if (!(fractionOf(...all) > MOST)) return { text: null, explained: [] };
  const explained = merged(all.flatMap(({ periods }) => periods).sort((a, b) => a.fromUs - b.fromUs));
  const [main, next] = all.toSorted((a, b) => fractionOf(b) - fractionOf(a)) as [Cause, Cause?];
  if (next === undefined || (fractionOf(main) > MOST && fractionOf(next) < NOTABLE))
    return { text: main.sentence, explained };
  if (fractionOf(main, next) <= MOST) return { text: null, explained };
  const [first, second] = main.foundUs < next.foundUs ? [main, next] : [next, main];
  return { text: `${first.sentence}. Also, ${finder.causeAt(second.foundUs, first.foundUs)}`, explained };
}

/**
 * A cause explains the time in which it is present, and the recovery that follows. It never explains the time before
 * it. If that time is an outage in itself, an unknown cause is at work, which may also be what delays the recovery.
 */
function causesIn(outage: Period, finder: CauseFinder, run: ObservedRun, sealed: SealedResult): readonly Cause[] {
  const { scenario, observers } = run;
  const timeline = observers.recorder!.timeline();
  const aftermathUs = recoveryAllowanceUs(scenario) + retriesAfterFaultsUs(outage, run, sealed);
  const causes = new Map<string, Cause>();
  let latest: { readonly cause: Cause; readonly recoveredUs: Microseconds } | null = null;
  let unexplainedUs = 0;
  for (const part of partsOf(outage, finder.changesUs)) {
    const foundUs = part.fromUs + lengthOf(part) / 2;
    const hasOtherCause = unexplainedUs > scenario.expect.outageThresholdUs;
    const recoveredUs = latest === null || hasOtherCause ? part.fromUs : latest.recoveredUs;
    const recovery = { fromUs: part.fromUs, untilUs: Math.min(part.untilUs, Math.max(part.fromUs, recoveredUs)) };
    // A rollout counts as active between its restarts, where the recovery from the last one would look like slow service.
    const { stopped, faults } = stateAt(timeline, foundUs);
    const isBetweenRestarts = stopped.size === 0 && faults.length > 0 && faults.every(({ isRollout }) => isRollout);
    const sentence = isBetweenRestarts && recovery.untilUs === part.untilUs ? null : finder.causeAt(foundUs);
    if (sentence === null) {
      if (lengthOf(recovery) > 0) latest!.cause.periods.push(recovery);
      unexplainedUs += lengthOf(part) - lengthOf(recovery);
    } else {
      const cause = causes.getOrInsert(sentence, { sentence, foundUs, periods: [] });
      cause.periods.push(part);
      latest = { cause, recoveredUs: part.untilUs + aftermathUs };
    }
  }
  return [...causes.values()];
}

/** Cuts an outage at the times at which its cause may change. */
function partsOf({ fromUs, untilUs }: Period, changesUs: readonly Microseconds[]): readonly Period[] {
  const cuts = new Set(changesUs.filter((timeUs) => fromUs < timeUs && timeUs < untilUs));
  const starts = [fromUs, ...cuts].sort((a, b) => a - b);
  return starts.map((startUs, index) => ({ fromUs: startUs, untilUs: starts[index + 1] ?? untilUs }));
}
