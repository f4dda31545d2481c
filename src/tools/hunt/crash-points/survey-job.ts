import { nothingLost } from '../../../core/checkers/nothing-lost.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import type { ScratchFiles } from '../../../programs/index.ts';
import { withCommas } from '../../../report/terminal/text.ts';
import type { Activity } from './activity.ts';
import { FileNames, type RandomName, randomNamesIn } from './file-names.ts';
import { observedRun, type PointRun } from './observed-run.ts';
import { measurePace, type Pace } from './pace.ts';
import { type CrashPoint, pointsOf } from './points.ts';
import { PointScenarios } from './scenarios.ts';

const MOST_POINTS = 20_000;
/** Finding the stores at a system call means reading all mapped data. */
const MOST_WATCHED_BYTES = 2 ** 20;

/** A program that keeps more of a file than this has not discarded it. */
const MOST_KEPT_BYTES = 16;

/** What every attempt needs to know about the scenario. */
export interface Setup {
  readonly pace: Pace;
  readonly watchesMappings: boolean;
  readonly randomNames: readonly RandomName[];
  readonly scratch: ScratchFiles;
  /** Whether attempts play the programs from tapes up to their faults. */
  readonly playsTapes: boolean;
}

/** Some points, and the scenario that showed them. */
export interface Recording {
  readonly document: Document;
  readonly points: readonly CrashPoint[];
}

export interface Survey extends PointRun, Recording {
  /** The points before the programs are first ready, or null if there are none. */
  readonly creation: (PointRun & Recording) | null;
  /** Patterns for the files that programs have mapped for writing. */
  readonly mappedFiles: readonly string[];
  /** The tests and clients that have changed files, but get no faults. */
  readonly spared: readonly string[];
  /** Why the workload could not show a loss, if it could not. */
  readonly blindness: 'no-updates' | 'repeated-values' | null;
  /** Null if the run has not passed or has no points. */
  readonly setup: Setup | null;
}

/** Runs the scenario to list its crash points, and a few more times to learn its file names and measure a restart. */
export const surveyJob: Job<{ readonly strict: boolean }, never, Survey> = function* (subject, { strict }) {
  const { scenario } = subject;
  const { activity, watchesMappings, ...run } = yield* firstRun(subject, strict);
  const scenarios = PointScenarios.of(subject, { watchesMappings });
  const writers = [...new Set([...activity.operations.keys(), ...activity.earlyWriters])];
  const servers = writers.filter((node) => !isLoad(node, scenario));
  // If only a test or a client changes files after the start-up, its store is embedded.
  const nodes = servers.some((node) => activity.operations.has(node)) ? servers : writers;
  requireFewPoints(nodes.flatMap((node) => activity.operations.get(node) ?? []).length);
  const passes = run.result.verdict === 'pass';
  const other = passes ? yield* observedRun(scenarios, run.document, false, { seed: otherSeed(scenarios) }) : null;
  const randomNames = randomNamesIn([...activity.paths], [...(other?.activity.paths ?? [])]);
  const pointsIn = (each: Activity) => nodes.flatMap((node) => pointsOf(node, each, new FileNames(randomNames)));
  const points = pointsIn(activity);
  const fromStart = () => PointScenarios.of(subject, { watchesMappings, isCreation: true });
  const hasCreation = passes && activity.earlyWriters.size > 0;
  const creation = hasCreation ? yield* surveyCreation(fromStart(), activity.startUpUs, pointsIn) : null;
  const measured = points.length > 0 ? points : (creation?.points ?? []);
  const restart = passes && measured.length > 0 ? yield* measurePace(scenarios, measured, activity) : null;
  const onlyReads = run.result.operations.ok > 0 && activity.updates.length === 0;
  const names = new FileNames(randomNames);
  return {
    ...run,
    points,
    creation,
    mappedFiles: [...new Set(activity.mappedFiles.map(({ path }) => names.patternOf(path)))],
    spared: writers.filter((node) => !nodes.includes(node)),
    blindness: onlyReads
      ? 'no-updates'
      : repeatsValues(scenario, restart?.activity.updates ?? [])
        ? 'repeated-values'
        : null,
    setup: restart && {
      pace: restart.pace,
      watchesMappings,
      randomNames,
      scratch: scratchFilesIn(restart.activity),
      playsTapes: activity.hasNativeWriter,
    },
  };
};

/** Runs the scenario without added faults. Unless the user has chosen, it watches mappings if that is affordable. */
function* firstRun(subject: Subject, strict: boolean) {
  const { scenario, document } = subject;
  function* runWith(watchesMappings: boolean) {
    const scenarios = PointScenarios.of(subject, { watchesMappings });
    return { ...(yield* observedRun(scenarios, scenarios.with([], scenario.run.forUs, 0), strict)), watchesMappings };
  }
  const plain = yield* runWith(scenario.disk.watchMappings === true);
  const { mappedFiles } = plain.activity;
  const bytes = mappedFiles.reduce((sum, { dataBytes }) => sum + dataBytes, 0);
  const hasChosen = (document.disk as Document | undefined)?.watchMappings !== undefined;
  if (hasChosen || mappedFiles.length === 0 || bytes > MOST_WATCHED_BYTES) return plain;
  const watched = yield* runWith(true);
  return [...watched.activity.operations.values()].flat().length > MOST_POINTS ? plain : watched;
}

/** Guesses from one restart which mapped files only serve as shared memory. Every attempt checks the guess. */
function scratchFilesIn(activity: Activity): ScratchFiles {
  const files = activity.lastRestartUs === 0 ? [] : activity.mappedFiles;
  const kept = files.map(({ path }) => [path, activity.inheritedBytesOf(path)] as const);
  return Object.fromEntries(kept.filter(([, bytes]) => bytes <= MOST_KEPT_BYTES));
}

function otherSeed({ seed }: PointScenarios): number {
  return seed === 1 ? 2 : 1;
}

function* surveyCreation(
  scenarios: PointScenarios,
  startUpUs: Microseconds,
  pointsIn: (activity: Activity) => readonly CrashPoint[],
): Interruptible<Survey['creation']> {
  const document = scenarios.with([], startUpUs + scenarios.original.run.forUs, 0);
  const { activity, result } = yield* observedRun(scenarios, document, false);
  const points = result.verdict === 'pass' ? pointsIn(activity).filter(({ timeUs }) => timeUs <= activity.readyUs) : [];
  return { document, result, points };
}

function repeatsValues({ expect, clients }: Scenario, updates: Activity['updates']): boolean {
  const checksSet = expect.always.some(({ property }) => property === nothingLost.name);
  const values = new Set(updates.map(({ value }) => JSON.stringify(value)));
  return checksSet && clients.from !== undefined && values.size < updates.length;
}

function isLoad(node: string, { nodes, run, clients }: Scenario): boolean {
  const role = nodes.find(({ name }) => name === node)?.role;
  const isTest = role != null && run.tests?.includes(role) === true;
  return isTest || clients.from?.includes(node) === true;
}

function requireFewPoints(count: number): void {
  if (count <= MOST_POINTS) return;
  throw new UsageError(
    `The scenario makes ${withCommas(count)} file operations, and --crash-points takes at most ${withCommas(MOST_POINTS)}.`,
    "Shorten 'run.for' or lower the load. Small logs and buffers let a short run include a compaction.",
  );
}
