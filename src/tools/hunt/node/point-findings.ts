// Turns the failures of `hunt --crash-points` into findings.

import { knownEntryOf } from '../../../core/runner/checks/findings.ts';
import { Sweep } from '../../../core/runner/sweep/sweep.ts';
import { shrunkName } from '../../../core/scenario/shrunk-name.ts';
import { hashText } from '../../../core/sim/hash.ts';
import { movedTo } from '../../../operations/shrink.ts';
import { describeRerun } from '../../../operations/store/corpus/rerun.ts';
import { signatureOf } from '../../../operations/store/corpus/signature.ts';
import { writeRegression } from '../../../operations/store/formats/regression-file.ts';
import { Stop } from '../../../operations/workers/stop.ts';
import type { PointRun } from '../crash-points/observed-run.ts';
import type { ReducedRun } from '../crash-points/reduce-job.ts';
import { PointScenarios } from '../crash-points/scenarios.ts';
import type { Failure } from '../generate/tally.ts';
import {
  type Draft,
  derivedSubject,
  type SavedFindings,
  type SavingPlan,
  saveDrafts,
  saveRun,
  worthShrinking,
} from './findings.ts';

const TAG_DIGITS = 6;

export type PointFailure = Failure & ReducedRun;

/** Saves the first failure in each window. */
export async function pointFindingsOf(
  failures: readonly PointFailure[],
  plan: SavingPlan,
  onStart: (count: number) => void,
): Promise<SavedFindings> {
  const chosen = worthShrinking([...Map.groupBy(failures, knownEntryOf).values()].map(([first]) => first!));
  if (chosen.length > 0) onStart(chosen.length);
  return saveDrafts(await Promise.all(chosen.map((failure) => draftOf(failure, plan))), plan);
}

/** All runs have the same seed, and some have the same trace hash, so the scenario's hash names the artifact. */
export function savePointRun({ document, result }: PointRun, plan: SavingPlan): Promise<string | null> {
  const subject = derivedSubject(PointScenarios.of(plan.subject).load(document), document, plan);
  return saveRun(subject, result, hashText(JSON.stringify(document)), plan);
}

/** Gives the scenarios of different windows different names, which stay the same from hunt to hunt. */
function nameOf(failure: Failure, { subject }: SavingPlan): string {
  const { name } = subject.scenario;
  return failure.window === undefined ? name : `${name}-${hashText(knownEntryOf(failure)).slice(0, TAG_DIGITS)}`;
}

async function draftOf(failure: PointFailure, plan: SavingPlan): Promise<Draft> {
  const { subject, corpus } = plan;
  const { document: _given, result: _failed, simplest = failure, ...rest } = failure;
  const name = nameOf(failure, plan);
  const { message } = simplest.result.violations.find(({ expected }) => !expected) ?? failure;
  const { scenario: _name, ...fields } = simplest.document;
  const document = { scenario: shrunkName(name), ...fields };
  const output = corpus?.accepts(subject) ? corpus.pathOf(`${name}.yaml`) : undefined;
  const placed = output === undefined ? document : movedTo(output, document, subject);
  const where = failure.window === undefined ? '' : `, after ${failure.window}`;
  const text = writeRegression(
    placed,
    [`Found by ${plan.command}${where}.`, `${failure.property}: ${message.split('\n')[0]}`],
    subject,
    output,
  );
  const artifact = await savePointRun(simplest, plan);
  const describe = artifact === null ? {} : { describe: () => describeArtifact(simplest, name, artifact, plan) };
  return {
    ...rest,
    ...describe,
    name,
    message,
    text,
    artifact,
    signature: signatureOf(text),
    isShrunk: failure.simplest !== undefined,
    cutOffAfter: null,
  };
}

async function describeArtifact(
  { document, result }: PointRun,
  name: string,
  artifact: string,
  plan: SavingPlan,
): Promise<string> {
  const scenario = { ...PointScenarios.of(plan.subject).load(document), name, artifact };
  const sweep = new Sweep(scenario, { seedsArePartial: true });
  sweep.add(result);
  using stop = new Stop(plan.signal);
  const outcome = { subjects: [derivedSubject(scenario, document, plan)], results: [sweep.finish()] };
  return (await describeRerun(outcome, { ...plan, stop }))[0]!;
}
