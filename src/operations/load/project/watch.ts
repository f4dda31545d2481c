import { statSync } from 'node:fs';
import { dirname } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { reloadProtocols } from '../../../io/process-state.ts';
import type { Changes } from '../../jobs/subject.ts';
import { Stop } from '../../workers/stop.ts';
import { type Dependencies, dependenciesOf, scenarioFiles } from './dependencies.ts';

// Files are polled by path. Unlike file system events, polling also works if an editor saves by renaming, if a
// directory is replaced, and on network and container mounts.

const POLL = { minMs: 40, maxMs: 2000 };
/** Dependencies can change although no watched file does, as when `a.ts` is added beside `a.js`. */
const RESCAN = { minMs: 500, maxMs: 10_000 };
/** A save can consist of several writes, so a rerun starts only after the files have been unchanged for this long. */
const SETTLE_MS = 25;
/** In a large project, the intervals grow so that polling and rescanning each use about this fraction of a core. */
const MAX_LOAD = 0.03;

export interface WatchPlan {
  /** Returns the current paths and patterns. This function is called often, and must not throw. */
  readonly paths: () => readonly string[];
  /** Files on which every scenario depends. */
  readonly shared: readonly string[];
  readonly overrides: Changes['overrides'];
  /** Ends watching. */
  readonly signal: AbortSignal;
  /**
   * Runs some scenario files, or everything if `files` is null.
   *
   * @param signal fires if a later change makes this run obsolete
   */
  readonly run: (files: readonly string[] | null, signal: AbortSignal, changed: readonly string[]) => Promise<void>;
}

/**
 * Runs all scenarios once. Then, until the signal fires, reruns the scenarios that depend on each file that changes.
 */
export async function watch(plan: WatchPlan): Promise<void> {
  let state = await scan(plan);
  let due: { files: readonly string[] | null; changed: readonly string[] } = { files: null, changed: [] };
  while (!plan.signal.aborted) {
    using obsolete = new Stop(plan.signal);
    using failed = new Stop(plan.signal);
    let isFinished = false;
    reloadProtocols();
    const running = plan.run(due.files, obsolete.signal, due.changed).then(() => {
      isFinished = true;
    });
    running.catch(() => failed.interrupt());
    const change = await nextChange(state, plan, failed.signal);
    const unfinished = isFinished ? [] : due.files;
    obsolete.interrupt();
    await running;
    if (change === null) return;
    state = change.state;
    const isDue = (file: string) => change.files?.includes(file) || unfinished?.includes(file);
    const files =
      change.files === null || unfinished === null ? null : state.scenarios.map(({ file }) => file).filter(isDue);
    due = { files, changed: change.changed };
  }
}

/** The identity, size and modification time of each path. */
type Stamps = ReadonlyMap<string, string>;

interface State {
  readonly listing: string;
  readonly scenarios: readonly Dependencies[];
  readonly stamps: Stamps;
  /** The directories that contain code. A change to one causes only a rescan, because runs may write there. */
  readonly directories: Stamps;
  readonly scannedAtMs: number;
  readonly rescanAfterMs: number;
}

async function scan({ paths, shared, overrides }: WatchPlan): Promise<State> {
  const startedMs = performance.now();
  const files = scenarioFiles(paths());
  const scenarios = await dependenciesOf(files, overrides);
  return {
    listing: files.join('\n'),
    scenarios,
    stamps: stampsOf([...shared, ...scenarios.flatMap((scenario) => scenario.files)]),
    directories: stampsOf(scenarios.flatMap(({ code }) => code.map((file) => dirname(file)))),
    scannedAtMs: performance.now(),
    rescanAfterMs: pauseAfter(startedMs, RESCAN),
  };
}

function isRescanDue({ directories, scannedAtMs, rescanAfterMs }: State): boolean {
  const ageMs = performance.now() - scannedAtMs;
  return ageMs >= rescanAfterMs || (ageMs >= RESCAN.minMs && hasChanged(directories));
}

/** Returns how long to wait before repeating the work that has just ended. */
function pauseAfter(startedMs: number, { minMs, maxMs }: typeof POLL): number {
  return Math.min(maxMs, Math.max(minMs, (performance.now() - startedMs) / MAX_LOAD));
}

function stampsOf(paths: readonly string[]): Stamps {
  return new Map([...new Set(paths)].map((path) => [path, stampOf(path)]));
}

function hasChanged(stamps: Stamps): boolean {
  return [...stamps].some(([path, stamp]) => stampOf(path) !== stamp);
}

function stampOf(file: string): string {
  try {
    const { ino, size, mtimeNs, ctimeNs } = statSync(file, { bigint: true });
    return `${ino} ${size} ${mtimeNs} ${ctimeNs}`;
  } catch {
    return 'missing';
  }
}

async function isCurrent({ listing, scenarios, stamps }: State, { paths, overrides }: WatchPlan): Promise<boolean> {
  if (hasChanged(stamps)) return false;
  // The dependencies of an unreadable scenario are unknown, so that scenario is read again.
  for (const { file, error } of scenarios) {
    if (error !== null && (await dependenciesOf([file], overrides))[0]?.error !== error) return false;
  }
  return scenarioFiles(paths()).join('\n') === listing;
}

/**
 * Waits for a change that affects a scenario, and then waits until the files have stopped changing. Returns null if the
 * wait is aborted.
 */
async function nextChange(start: State, plan: WatchPlan, signal: AbortSignal) {
  let [before, state] = [start, start];
  for (let waitMs = POLL.minMs; ;) {
    await sleep(waitMs, null, { signal }).catch(() => {});
    if (signal.aborted) return null;
    const startedMs = performance.now();
    const isSettled = await isCurrent(state, plan);
    waitMs = pauseAfter(startedMs, POLL);
    if (!isSettled || (state === before && isRescanDue(state))) {
      state = await scan(plan);
      waitMs = SETTLE_MS;
    } else if (state !== before) {
      const change = difference(before, state, plan);
      if (change.files === null || change.files.length > 0) return { ...change, state };
      before = state;
    }
  }
}

function difference(before: State, after: State, { shared }: WatchPlan) {
  const stampAfter = (file: string) => after.stamps.get(file) ?? stampOf(file);
  const edited = new Set(before.stamps.keys().filter((file) => before.stamps.get(file) !== stampAfter(file)));
  const isEdited = (file: string) => edited.has(file);
  const affected = after.scenarios.filter(({ file, files, code, error }) => {
    const known = before.scenarios.find((scenario) => scenario.file === file);
    if (known === undefined || known.error !== error) return true;
    return known.code.join('\n') !== code.join('\n') || [...known.files, ...files].some(isEdited);
  });
  return { changed: [...edited], files: shared.some(isEdited) ? null : affected.map(({ file }) => file) };
}
