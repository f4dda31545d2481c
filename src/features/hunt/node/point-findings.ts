// Turns the failures of `hunt --crash-points` into findings.

import { kill } from '../../../faults/verbs/terminate.js';
import { describeRerun } from '../../../platform/corpus/rerun.js';
import { signatureOf } from '../../../platform/corpus/signature.js';
import { movedTo } from '../../../platform/operations/shrink.js';
import { Stop } from '../../../platform/pool/stop.js';
import { Sweep } from '../../../runner/sweep/sweep.js';
import { SHRUNK_SUFFIX } from '../../../runner/verdict/scope.js';
import { findingOf } from '../../../runner/verdict/verdicts.js';
import { writeDocument } from '../../../scenario/text/document.js';
import type { PointRun } from '../crash-points/observed-run.js';
import type { Attempt } from '../crash-points/plan.js';
import { PointScenarios } from '../crash-points/scenarios.js';
import type { Failure } from '../generate/tally.js';
import {
  type Draft,
  derivedSubject,
  type SavedFindings,
  type SavingPlan,
  saveDrafts,
  saveRun,
  worthShrinking,
} from './findings.js';

export interface PointFailure extends Failure, PointRun {
  /** Null if no fault was added. */
  readonly attempt: Attempt | null;
}

/** Whether a failure shows a mistake at its own point. A further power failure could expose one anywhere. */
function isDirect({ attempt, result }: PointFailure): boolean {
  return attempt?.lastRestart === 'none' || result.faults.every(({ verb }) => verb === kill.verb);
}

function kindOf(failure: PointFailure): string {
  const { attempt } = failure;
  return [findingOf(failure), attempt?.name, isDirect(failure) && attempt?.point.file].join();
}

/** Reduces the first failure of each kind, and saves those that still differ. */
export async function pointFindingsOf(
  failures: readonly PointFailure[],
  plan: SavingPlan,
  onStart: (count: number) => void,
): Promise<SavedFindings> {
  const kinds = failures.map(kindOf);
  const firsts = failures.filter((_, index) => kinds.indexOf(kinds[index]!) === index);
  // A kill is the mildest fault, so failures that need a power failure must not displace it.
  const isMild = (each: PointFailure) => isDirect(each) && each.attempt?.leaves === 'killed';
  const chosen = worthShrinking(firsts.toSorted((a, b) => Number(isMild(b)) - Number(isMild(a))));
  if (chosen.length > 0) onStart(chosen.length);
  return saveDrafts(await Promise.all(chosen.map((failure) => draftOf(failure, plan))), plan);
}

/** All runs have the same seed, so the trace hash names the artifact. */
export function savePointRun({ document, result }: PointRun, plan: SavingPlan): Promise<string | null> {
  const subject = derivedSubject(PointScenarios.of(plan.subject).load(document), document, plan);
  return saveRun(subject, result, result.hash, plan);
}

async function draftOf(failure: PointFailure, plan: SavingPlan): Promise<Draft> {
  const { subject, pool, strict, signal, corpus } = plan;
  const { document: given, result: failed, attempt: _attempt, ...rest } = failure;
  let simplest: PointRun = { document: given, result: failed };
  const onUpdate = (run: PointRun) => {
    simplest = run;
  };
  const end = failure.run && (await pool.run('reduce-point', subject, { ...simplest, strict }, { signal, onUpdate }));
  const { name } = subject.scenario;
  const { message } = simplest.result.violations.find(({ expected }) => !expected) ?? failure;
  const { scenario: _name, ...fields } = simplest.document;
  const document = { scenario: name.endsWith(SHRUNK_SUFFIX) ? name : name + SHRUNK_SUFFIX, ...fields };
  const placed = corpus?.accepts(subject) ? movedTo(corpus.pathOf(`${name}.yaml`), document, subject) : document;
  const text = writeDocument(placed, [`Found by ${plan.command}.`, `${failure.property}: ${message.split('\n')[0]}`]);
  const artifact = await savePointRun(simplest, plan);
  const describe = artifact === null ? {} : { describe: () => describeArtifact(simplest, artifact, plan) };
  return {
    ...rest,
    ...describe,
    message,
    text,
    artifact,
    signature: signatureOf(text),
    isShrunk: end?.kind === 'done',
    cutOffAfter: null,
  };
}

async function describeArtifact({ document, result }: PointRun, artifact: string, plan: SavingPlan): Promise<string> {
  const scenario = { ...PointScenarios.of(plan.subject).load(document), artifact };
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(result);
  const stop = new Stop(plan.signal);
  try {
    const outcome = { subjects: [derivedSubject(scenario, document, plan)], results: [sweep.finish()] };
    return (await describeRerun(outcome, { ...plan, stop }))[0]!;
  } finally {
    stop.release();
  }
}
