// Turns the failures of `hunt --crash-points` into findings.

import { describeRerun } from '../../../platform/corpus/rerun.js';
import { signatureOf } from '../../../platform/corpus/signature.js';
import { movedTo } from '../../../platform/operations/shrink.js';
import { Stop } from '../../../platform/pool/stop.js';
import { Sweep } from '../../../runner/sweep/sweep.js';
import { SHRUNK_SUFFIX } from '../../../runner/verdict/scope.js';
import { findingOf } from '../../../runner/verdict/verdicts.js';
import { writeDocument } from '../../../scenario/text/document.js';
import type { PointRun } from '../crash-points/observed-run.js';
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
  /** The type of fault at the point, or its error. Null if no fault was added. */
  readonly fault: string | null;
}

/** Reduces the first failure of each property and type of fault, and saves those that still differ. */
export async function pointFindingsOf(
  failures: readonly PointFailure[],
  plan: SavingPlan,
  onStart: (count: number) => void,
): Promise<SavedFindings> {
  const kinds = failures.map((each) => `${findingOf(each)} ${each.fault}`);
  const chosen = worthShrinking(failures.filter((_, index) => kinds.indexOf(kinds[index]!) === index));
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
  const { document: given, result: failed, ...rest } = failure;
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
