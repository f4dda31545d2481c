// Several mistakes can have one symptom, such as a lost write. The name of a failure's window tells them apart.

import { placeOf } from '../../../core/base/text/causes.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import { disk } from '../../../core/faults/verbs/disk.ts';
import type { FaultEpisode, TraceRow } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Wait } from '../../../core/sim/process/programs.ts';
import { neededToPass } from '../../../operations/jobs/programs/windows.ts';
import { faultsOf } from '../../../operations/jobs/shrink/passes.ts';
import { type FileOperation, fileOperationIn } from '../../../report/processes/file-windows.ts';
import { suspectsIn } from '../../../report/processes/find-windows.ts';
import type { FileNames } from './file-names.ts';
import { FileTrial, labelOf, type Site } from './file-trial.ts';
import type { TracedPointRun } from './observed-run.ts';
import { mainFaultOf } from './reduction.ts';

/** The functions of the standard libraries that a static executable contains. */
const LIBRARY_FRAME = /^(__|_IO_|<?(std|core)::).*\([^:]*\)$/;
/** Each stack of an interpreted program costs a fork. */
const MOST_STACKS = 8;

interface Operation extends Site {
  readonly timeUs: number;
  readonly record: FileOperation;
}

/** One fault in words, with the operation that it concerns. */
interface Part {
  readonly text: string;
  readonly operation?: Operation;
}

export interface NamedWindow {
  /** Such as `a kill at the removal of /home/log in compact (journal.py:25)`. */
  readonly name: string;
  /** The label of the changes whose loss in a power failure is to blame. */
  readonly loss: string | undefined;
}

export interface Experiments {
  readonly names: FileNames;
  /** The labels of the changes that survive every power failure. */
  readonly spared: readonly string[];
  /** The scenario without added faults. */
  readonly faultless: Document;
  run(document: Document, trial: FileTrial): Interruptible<TracedPointRun>;
}

/** Names the faults of a reduced run. A power failure is named by what it loses, and other faults by where they come. */
export function* windowOf(failed: TracedPointRun, experiments: Experiments): Interruptible<NamedWindow> {
  const { document, trace } = failed;
  const operations = operationsIn(trace);
  const lost = yield* blamedLoss(failed, operations, experiments);
  const parts = partsOf(failed, operations, lost, experiments.names);
  const firstPlaced = parts.find(({ operation }) => operation !== undefined)?.operation;
  let texts: string[] = [];
  for (const { text, operation } of parts) {
    const [call] = operation ? yield* callsAt([operation], document, experiments) : [];
    // Earlier restarts belong to the window only if they lead to a call that the program does not otherwise make.
    const followsRestarts = texts.length > 0 && operation !== undefined && operation === firstPlaced;
    if (followsRestarts && (operation === lost || (call && (yield* isUsual(operation, call, experiments))))) texts = [];
    const frame = call && ownFrameOf(call);
    texts.push(frame === undefined ? text : `${text} in ${placeOf(frame)}`);
  }
  return { name: texts.join(', then ') || 'no fault', loss: lost && labelOf(lost.record, experiments.names) };
}

function partsOf(
  { document, result }: TracedPointRun,
  operations: readonly Operation[],
  lost: Operation | undefined,
  names: FileNames,
): readonly Part[] {
  const faults = faultsOf(document);
  const lastCrash = faults.findLast((fault) => crash.verb in fault);
  const fired = faults.flatMap((fault, index) => {
    const episode = result.faults.find(({ entry }) => entry === `faults[${index}]`);
    return episode === undefined ? [] : { fault, index, episode };
  });
  // A triggered fault may fire after one that is listed below it.
  fired.sort((a, b) => a.episode.startUs - b.episode.startUs);
  return fired.map(({ fault, index, episode }): Part => {
    if (lost && fault === lastCrash) return { text: `losing ${labelOf(lost.record, names)}`, operation: lost };
    const operation = operationHitBy(episode, operations);
    if (operation && 'error' in fault)
      return { text: `${fault.error} on ${names.patternOf(operation.record.path)}`, operation };
    if (!operation || lost || index !== mainFaultOf(faults)) return { text: `a ${episode.verb}` };
    return { text: `a ${episode.verb} at ${labelOf(operation.record, names)}`, operation };
  });
}

function* callsAt(sites: readonly Site[], document: Document, { names, spared, run }: Experiments) {
  const trial = new FileTrial(names, spared, sites);
  yield* run(document, trial);
  return trial.calls;
}

/** Whether the run without added faults makes a call on the same file with the same stack. */
function* isUsual({ record }: Operation, { frames }: Wait, experiments: Experiments) {
  const { names, faultless, run } = experiments;
  const { trace } = yield* run(faultless, new FileTrial(names, []));
  const similar = operationsIn(trace)
    .filter((each) => names.patternOf(each.record.path) === names.patternOf(record.path))
    .filter((each) => each.record.op === record.op || record.op === 'fail');
  const calls = yield* callsAt(similar.slice(0, MOST_STACKS), faultless, experiments);
  return calls.some((call) => call.frames.join() === frames.join());
}

function operationsIn(trace: readonly TraceRow[]): readonly Operation[] {
  return trace.flatMap((row) => {
    const { node, index, timeUs } = row;
    const record = fileOperationIn(row);
    return record === null ? [] : { node: node!, index: Number(index), timeUs, record };
  });
}

function operationHitBy({ verb, nodes, startUs }: FaultEpisode, all: readonly Operation[]): Operation | undefined {
  const operations = all.filter(({ node }) => nodes.includes(node));
  if (verb !== disk.verb) return operations.findLast(({ timeUs }) => timeUs <= startUs);
  return operations.find(({ timeUs, record }) => timeUs >= startUs && (record.op === 'fail' || 'short' in record));
}

/** Returns an operation that must survive the power failures for the run to pass. */
function* blamedLoss(
  { document, trace }: TracedPointRun,
  operations: readonly Operation[],
  { names, spared, run }: Experiments,
): Interruptible<Operation | undefined> {
  const suspects = trace.flatMap((row) =>
    suspectsIn(row, trace).map(
      ({ index }) => operations.find((each) => each.node === row.node && each.index === index)!,
    ),
  );
  // Sparing a removal also spares the file that has taken over the name, so removals get the blame last.
  suspects.sort((a, b) => Number(a.record.op === 'remove') - Number(b.record.op === 'remove'));
  const labels = suspects.map(({ record }) => labelOf(record, names));
  const open = [...new Set(labels)].filter((label) => !spared.includes(label));
  const needed = yield* neededToPass(open, function* (more) {
    const { result } = yield* run(document, new FileTrial(names, [...spared, ...more]));
    return result.verdict === 'pass';
  });
  // An earlier power failure shows the earlier losses alone.
  return suspects.find((_, index) => labels[index] === needed.at(-1));
}

function ownFrameOf({ frames, reason }: Wait): string | undefined {
  const isWrapper = (frame: string) => !frame.includes(':') && reason?.startsWith(frame.split(' ')[0]!);
  return frames.find((frame) => !isWrapper(frame) && !LIBRARY_FRAME.test(frame));
}
