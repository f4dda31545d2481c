import { nothingLost } from '../../../checkers/nothing-lost.js';
import type { Job } from '../../../jobs/job.js';
import { UsageError } from '../../../options/usage-error.js';
import { withCommas } from '../../../report/terminal/text.js';
import type { Interruptible } from '../../../runner/turns.js';
import type { Scenario } from '../../../scenario/scenario.js';
import type { Microseconds } from '../../../sim/message.js';
import type { Activity } from './activity.js';
import { observedRun, type PointRun } from './observed-run.js';
import { DOWNTIME_US } from './point-faults.js';
import { type CrashPoint, pointsOf } from './points.js';
import { PointScenarios } from './scenarios.js';

const MOST_POINTS = 20_000;
/** The number of updates that should succeed between a fault and the last restart. */
const FURTHER_UPDATES = 3;

/** How long the programs take for their work. */
export interface Pace {
  /** The time for a few updates, or null if no client reports updates. */
  readonly updatesUs: Microseconds | null;
  /** The time from a fault until the node has restarted and served a few updates. */
  readonly recoveryUs: Microseconds;
  /** The time from a fault until the node has restarted and repeated the work of a whole run. */
  readonly repeatUs: Microseconds;
}

export interface Survey extends PointRun {
  readonly points: readonly CrashPoint[];
  readonly startUpOperations: number;
  /** The tests and clients that have changed files, but get no faults. */
  readonly spared: readonly string[];
  /** Why the workload could not show a loss, if it could not. */
  readonly blindness: 'no-updates' | 'repeated-values' | null;
  /** Null if the run has not passed or has no points. */
  readonly pace: Pace | null;
}

/** Runs the scenario to list its crash points, and once more to measure a restart. */
export const surveyJob: Job<{ readonly strict: boolean }, never, Survey> = function* (subject, { strict }) {
  const scenarios = new PointScenarios(subject);
  const { activity, ...run } = yield* observedRun(scenarios, scenarios.with([], subject.scenario.run.forUs, 0), strict);
  const writers = [...activity.operations.keys()];
  const servers = writers.filter((node) => !isLoad(node, subject.scenario));
  // If only a test or a client changes files, its store is embedded.
  const nodes = servers.length > 0 ? servers : writers;
  requireFewPoints(nodes.flatMap((node) => activity.operations.get(node)!).length);
  const points = nodes.flatMap((node) => pointsOf(node, activity));
  const canSearch = run.result.verdict === 'pass' && points.length > 0;
  const restart = canSearch ? yield* measureRestart(scenarios, points, activity) : null;
  const onlyReads = run.result.operations.ok > 0 && activity.updates.length === 0;
  const values = restart?.updates.map(({ value }) => JSON.stringify(value)) ?? [];
  const checksSet = subject.scenario.expect.always.some(({ property }) => property === nothingLost.name);
  const repeatsValues =
    checksSet && subject.scenario.clients.from !== undefined && new Set(values).size < values.length;
  return {
    ...run,
    points,
    startUpOperations: activity.startUp.operations,
    spared: writers.filter((node) => !nodes.includes(node)),
    blindness: onlyReads ? 'no-updates' : repeatsValues ? 'repeated-values' : null,
    pace: restart?.pace ?? null,
  };
};

function isLoad(node: string, { nodes, run, clients }: Scenario): boolean {
  const role = nodes.find(({ name }) => name === node)?.role;
  return role != null && [...(run.tests ?? []), ...(clients.from ?? [])].includes(role);
}

function requireFewPoints(count: number): void {
  if (count <= MOST_POINTS) return;
  throw new UsageError(
    `The scenario makes ${withCommas(count)} file operations, and --crash-points takes at most ${withCommas(MOST_POINTS)}.`,
    "Shorten 'run.for' or lower the load. Small logs and buffers let a short run include a compaction.",
  );
}

function* measureRestart(
  scenarios: PointScenarios,
  points: readonly CrashPoint[],
  activity: Activity,
): Interruptible<{ readonly pace: Pace; readonly updates: Activity['updates'] }> {
  const busyUs = points.reduce((latest, { timeUs }) => Math.max(latest, timeUs), 0);
  // A second downtime is the margin for a program that takes almost no time.
  const restartUs = 2 * DOWNTIME_US + activity.startUp.durationUs;
  const { updates } = activity;
  if (updates.length === 0)
    return { pace: { updatesUs: null, recoveryUs: restartUs + busyUs, repeatUs: restartUs + busyUs }, updates };
  const updatesUs = (FURTHER_UPDATES * updates.at(-1)!.answeredUs) / updates.length;
  const { node, timeUs } = points[Math.floor(points.length / 2)]!;
  const allowedUs = restartUs + busyUs + scenarios.original.clients.timeoutUs;
  const document = scenarios.with([scenarios.restart(node, timeUs)], timeUs + allowedUs, 0);
  const restarted = yield* observedRun(scenarios, document, false);
  const [servedUs = timeUs + allowedUs] = restarted.activity.answersSince(timeUs);
  const recoveryUs = Math.max(restartUs, servedUs - timeUs) + updatesUs;
  return { pace: { updatesUs, recoveryUs, repeatUs: recoveryUs + busyUs }, updates: restarted.activity.updates };
}
