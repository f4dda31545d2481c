import { crash } from '../../../faults/verbs/crash.js';
import { disk } from '../../../faults/verbs/disk.js';
import type { Job } from '../../../jobs/job.js';
import { faultsOf } from '../../../jobs/shrink/passes.js';
import type { RunResult } from '../../../runner/result.js';
import { findingOf } from '../../../runner/verdict/verdicts.js';
import type { Document } from '../../../scenario/index.js';
import { observedRun, type PointRun } from './observed-run.js';
import { PointScenarios } from './scenarios.js';

/**
 * Removes each fault that a failure does not need, and replaces power failures by kills where that is enough. Yields
 * each simpler run. The rest of the scenario stays as the user wrote it, so this takes only a few runs.
 */
export const reduceJob: Job<PointRun & { readonly strict: boolean }, PointRun, void> = function* (subject, input) {
  const scenarios = PointScenarios.of(subject);
  const wanted = violationOf(input.result)!;
  let faults = faultsOf(input.document);
  // A store may refuse to work after a disk error until it restarts, which is not the original failure.
  const needsRestart = wanted.kind === 'liveness' && faults.some((fault) => disk.verb in fault);
  const restart = faults.at(-1);
  for (const [index, fault] of [...faults.entries()].reverse()) {
    const removed = needsRestart && fault === restart ? [] : [faults.toSpliced(index, 1)];
    const milder = crash.verb in fault ? [faults.with(index, asKill(fault))] : [];
    for (const candidate of [...removed, ...milder]) {
      const document = { ...input.document, faults: candidate };
      if (!scenarios.isValid(document)) continue;
      const { result } = yield* observedRun(scenarios, document, input.strict);
      const violation = violationOf(result);
      if (violation === undefined || findingOf(violation) !== findingOf(wanted)) continue;
      faults = candidate;
      yield { document, result };
      break;
    }
  }
};

function violationOf({ violations }: RunResult) {
  return violations.find(({ expected }) => !expected);
}

function asKill({ at, when, crash: target, for: lasts }: Document): Document {
  return { ...(when === undefined ? { at } : { when }), kill: target, ...(lasts !== undefined && { for: lasts }) };
}
