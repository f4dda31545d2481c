// A client whose read fails counts as waiting until its next read. If that one meets the next step of a rolling
// restart, both steps are one outage. The run cannot show whether reads worked in between, so the figure stands, and
// the report says what it includes.

import { plural } from '../../base/text/quantities.ts';
import { type Wait, waitsOf } from '../../metrics/availability/stalls.ts';
import { lengthOf, longestOf, type Period } from '../../metrics/timeline/periods.ts';
import { stateAt, type Timeline } from '../../metrics/timeline/timeline.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { ObservedRun } from '../observed-run.ts';
import { outageRuleOf } from '../recording/outage-rule.ts';
import type { SealedResult } from '../sealed-result.ts';

export interface JoinedOutage {
  /** The longest of the interruptions. */
  readonly longest: Period;
  /** Says why they count as one, and how to measure them separately. */
  readonly text: string;
}

/** A time between two restarts, in which a waiting client was served but did not retry the type that had failed. */
interface Gap extends Period {
  readonly wait: Wait;
  readonly successes: number;
}

/** Returns null unless the outage consists of several interruptions with successful operations between them. */
export function joinedOutageOf(outage: Period, run: ObservedRun, sealed: SealedResult): JoinedOutage | null {
  const gaps = gapsIn(outage, run, sealed);
  if (gaps.length === 0) return null;
  const starts = [outage.fromUs, ...gaps.map(({ untilUs }) => untilUs)];
  const parts = starts.map((fromUs, index) => ({ fromUs, untilUs: gaps[index]?.fromUs ?? outage.untilUs }));
  const successes = gaps.reduce((sum, gap) => sum + gap.successes, 0);
  const { client, f } = gaps[0]!.wait;
  const sentences = [
    `This outage joins ${parts.length} interruptions, because ${run.simulation.nameOf(client)} sent no '${f}' between two that failed`,
    `In between, every server was up and ${plural(successes, 'other operation')} succeeded`,
    `To measure each interruption, ${adviceFor(gaps, run)}`,
  ];
  return { longest: longestOf(parts, outage.fromUs), text: sentences.join('. ') };
}

function gapsIn(outage: Period, { scenario, observers }: ObservedRun, { virtualTimeUs }: SealedResult): readonly Gap[] {
  const timeline = observers.recorder!.timeline();
  const periods = betweenRestarts(timeline).filter(
    ({ untilUs }) => outage.fromUs < untilUs && untilUs < outage.untilUs,
  );
  if (periods.length === 0) return [];
  const { operations } = observers.history;
  const waits = waitsOf(operations, outageRuleOf(scenario, observers.refusals), virtualTimeUs, timeline.faults);
  return periods.flatMap((period): readonly Gap[] => {
    const fromUs = Math.max(period.fromUs, outage.fromUs);
    const { untilUs } = period;
    const within = operations.filter(({ invokedUs, endedUs }) => fromUs <= invokedUs && (endedUs ?? untilUs) < untilUs);
    const wait = waits.find((each) => each.fromUs < untilUs && untilUs < each.untilUs && isNotRetried(each, within));
    const successes = within.filter(({ outcome }) => outcome === 'ok').length;
    return wait === undefined ? [] : [{ fromUs, untilUs, wait, successes }];
  });
}

/**
 * The periods from the return of the last stopped server until the next one stops. `periodsIn` would miss a restart
 * without downtime.
 */
function betweenRestarts({ states }: Timeline): readonly Period[] {
  const periods: Period[] = [];
  let wasDown = false;
  let upSinceUs: number | null = null;
  for (const { fromUs, stopped } of states) {
    const isDown = stopped.size > 0;
    if (wasDown && !isDown) upSinceUs = fromUs;
    if (isDown && !wasDown && upSinceUs !== null) periods.push({ fromUs: upSinceUs, untilUs: fromUs });
    wasDown = isDown;
  }
  return periods;
}

/** Whether the client was served again, and from then on sent no operation of the type for which it waits. */
function isNotRetried({ client, f, fromUs }: Wait, operations: readonly ClientOperation[]): boolean {
  const own = operations.filter((each) => each.client === client);
  const served = own.find(({ outcome }) => outcome === 'ok');
  if (served === undefined || served.invokedUs < fromUs) return false;
  return !own.some((each) => each.f === f && each.invokedUs >= served.invokedUs);
}

/** Separate faults help only if they leave more fault-free time than the outage threshold. See `waitsOf`. */
function adviceFor(gaps: readonly Gap[], { scenario, observers }: ObservedRun): string {
  const timeline = observers.recorder!.timeline();
  const wouldSeparate = (gap: Gap): boolean => {
    const { faults } = stateAt(timeline, gap.fromUs);
    const hasOnlyRollouts = faults.length > 0 && faults.every(({ isRollout }) => isRollout);
    return hasOnlyRollouts && lengthOf(gap) > scenario.expect.outageThresholdUs;
  };
  const moreRequests = "let each client send that operation more often ('clients.rate' or 'clients.mix')";
  return gaps.every(wouldSeparate)
    ? `${moreRequests}, or write each restart as a separate fault, such as a crash or a stop`
    : moreRequests;
}
