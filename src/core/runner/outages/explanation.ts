import { limit } from '../../base/text/quantities.ts';
import { describeFault } from '../../faults/describe-fault.ts';
import { LONGEST_OUTAGE, RECOVERY_TIME } from '../../metrics/availability/outage-metrics.ts';
import { ballotsBeforeDecision, decidesOnce } from '../../metrics/protocol/ballots.ts';
import { lengthOf, overlapping, type Period } from '../../metrics/timeline/periods.ts';
import { periodsIn, stateAt } from '../../metrics/timeline/timeline.ts';
import type { Microseconds } from '../../sim/message.ts';
import { faultsDuring } from '../active-faults.ts';
import { excessOf, toleranceOf } from '../liveness/tolerance.ts';
import type { ObservedRun } from '../observed-run.ts';
import type { RunExplanation, RunResult, RunViolation } from '../run-result.ts';
import type { SealedResult } from '../sealed-result.ts';
import { mayBeDueToLoss } from './background-loss.ts';
import { causeOfStall } from './cause.ts';
import { joinedOutageOf } from './joined-outage.ts';
import { mainCausesOf } from './main-causes.ts';

/** More pairs than this say only that the detector errs everywhere. */
export const NAMED_SUSPICIONS = 4;

/** Returns null if the run has nothing to explain. */
export function explanationOf(
  run: ObservedRun,
  sealed: SealedResult,
  violations: readonly RunViolation[],
): RunExplanation | null {
  if (run.observers.recorder === null) return null;
  const stall = violations.find(({ kind, expected }) => kind === 'liveness' && !expected);
  const outage = longestOutageOf(sealed);
  const exceedsTolerance = stall !== undefined && toleranceOf(run) === 'exceeded';
  const blamed: string[] = [];
  const wait = outage ?? longWaitForDecision(run, sealed);
  const observed = stall ? causeOfStall(stall, run, sealed, blamed) : wait && outageInWords(wait, run, sealed);
  const cause = observed ?? (exceedsTolerance ? excessOf(run) : null);
  const falseSuspicions = run.scenario.protocol.isDetector ? falseSuspicionsOf(run, sealed) : [];
  const lateDecisionUs = lateDecisionOf(run);
  const explanation = {
    ...(lateDecisionUs !== null && { lateDecisionUs }),
    ...(cause !== null && { obstacle: cause }),
    ...(blamed.length > 0 && { setting: blamed[0] }),
    ...(exceedsTolerance && { exceedsTolerance }),
    ...(falseSuspicions.length > 0 && { falseSuspicions }),
  };
  return Object.keys(explanation).length === 0 ? null : explanation;
}

/** A run lists an unfinished outage even if an earlier one was longer. The sample of `longest-outage` has the longer one. */
export function longestOutageOf({ outages, metrics }: Pick<RunResult, 'outages' | 'metrics'>): Period | undefined {
  const listed = outages?.find(({ client }) => client === null);
  if (listed === undefined) return undefined;
  const measured = listed.goesOn ? metrics[LONGEST_OUTAGE]?.[0]?.period : undefined;
  return measured ?? { fromUs: listed.fromUs, untilUs: listed.fromUs + listed.lengthUs };
}

/** A protocol with one decision has no clients, and so no outages. */
function longWaitForDecision({ scenario }: ObservedRun, { metrics }: SealedResult): Period | undefined {
  const period = decidesOnce(scenario.protocol) ? metrics[RECOVERY_TIME]?.[0]?.period : undefined;
  return period !== undefined && lengthOf(period) > scenario.expect.outageThresholdUs ? period : undefined;
}

/** Returns null if nothing that the run shows explains most of the outage. */
function outageInWords(outage: Period, run: ObservedRun, sealed: SealedResult): string | null {
  const joined = joinedOutageOf(outage, run, sealed);
  if (joined !== null)
    return withFaults(`${causeOfPart(joined.longest, run, sealed)}. ${joined.text}`, outage, run, sealed);
  const { text, explained } = mainCausesOf(outage, run, sealed);
  const series = [...new Set(explained.flatMap((period) => faultsDuring(period, sealed.faults)))];
  if (text === null && series.length > 1)
    return withLoss(
      `a series of faults: ${kindsOf(series.map(({ id }) => run.episodes[id]!.entry))}`,
      outage,
      run,
      sealed,
    );
  const causes = withLoss(text, outage, run, sealed);
  return causes && withFaults(causes, outage, run, sealed);
}

/** The main causes may omit a fault that prolonged the outage. */
function withFaults(causes: string, outage: Period, run: ObservedRun, sealed: SealedResult): string {
  const entries = new Set(faultsDuring(outage, sealed.faults).map(({ id }) => run.episodes[id]!.entry));
  return entries.size < 2 ? causes : `${causes}. Faults during this outage: ${kindsOf(entries)}`;
}

function kindsOf(entries: Iterable<Parameters<typeof describeFault>[0]>): string {
  const kinds = Map.groupBy(entries, (entry) => describeFault(entry));
  return [...kinds].map(([name, { length }]) => (length > 1 ? `${name} (${length} faults)` : name)).join('; ');
}

/** A restart without downtime stops no server for any time, and would be taken for slow service. */
function causeOfPart(part: Period, run: ObservedRun, sealed: SealedResult): string {
  const { faults } = stateAt(run.observers.recorder!.timeline(), part.fromUs + lengthOf(part) / 2);
  const isInstant = !hasStoppedServer(part, run) && faults.every(({ isRollout }) => isRollout);
  const causes = isInstant ? null : withLoss(mainCausesOf(part, run, sealed).text, part, run, sealed);
  return causes ?? 'operations failed when a server stopped';
}

function withLoss(causes: string | null, outage: Period, run: ObservedRun, sealed: SealedResult): string | null {
  if (!mayBeDueToLoss(outage, run, sealed)) return causes;
  const loss = `network.loss is ${limit(run.scenario.network.loss, 'share')}`;
  const hasFaults = faultsDuring(outage, sealed.faults).length > 0;
  if (hasFaults && causes === null) return `possibly lost messages, because ${loss}`;
  if (hasFaults) return `${causes}. Lost messages may be another cause: ${loss}`;
  // A server may also stop by itself.
  return causes ?? (hasStoppedServer(outage, run) ? null : `no fault was active, but ${loss}`);
}

function hasStoppedServer({ fromUs, untilUs }: Period, { observers }: ObservedRun): boolean {
  const stops = periodsIn(observers.recorder!.timeline(), ({ stopped }) => stopped.size > 0);
  return overlapping(stops, fromUs, untilUs).length > 0;
}

/** The metrics count from the first ballot, so they do not show that no proposer started for a long time. */
function lateDecisionOf({ scenario, observers }: ObservedRun): Microseconds | null {
  if (observers.recorder === null || scenario.protocol.ballots === undefined) return null;
  const { firstBallotUs, decidedUs } = ballotsBeforeDecision(observers.measurement.context);
  return firstBallotUs !== null && firstBallotUs >= scenario.expect.outageThresholdUs ? decidedUs : null;
}

function falseSuspicionsOf({ observers, simulation }: ObservedRun, { virtualTimeUs }: SealedResult): readonly string[] {
  const timeline = observers.recorder!.timeline();
  const pairs = new Set<string>();
  for (const [suspect, suspicions] of timeline.suspicions) {
    for (const { observer, fromUs } of suspicions) {
      if (fromUs > virtualTimeUs || stateAt(timeline, fromUs).stopped.has(suspect)) continue;
      pairs.add(`${simulation.nameOf(observer)} suspected ${simulation.nameOf(suspect)}`);
      if (pairs.size > NAMED_SUSPICIONS) return [...pairs];
    }
  }
  return [...pairs];
}
