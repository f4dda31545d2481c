// A shrunk scenario names exact nodes and times, so a harmless change to the code can make it miss its bug. A corpus
// therefore also keeps the original scenario, whose random faults and triggers adapt to the new timing.

import type { RunResult } from '../../../core/runner/scenario-result.ts';
import { workOf } from '../../../core/runner/work.ts';
import type { Document } from '../../../core/scenario/text/document.ts';
import type { FailureRate } from '../../jobs/shrink/failure-rate-job.ts';
import type { Subject } from '../../jobs/subject.ts';
import { movedTo, type SmallestScenario } from '../../shrink.ts';
import { basicJobs } from '../../workers/jobs.ts';
import { writeRegression } from '../formats/regression-file.ts';
import type { RerunPlan } from './rerun-plan.ts';

/** The limits on the number of seeds of an original scenario. */
const SEEDS = { least: 20, most: 500 } as const;
/** Long runs get fewer seeds, so that their total work stays within this limit. */
export const MOST_WORK = 3_000_000;
/** If a change halves the failure rate, five failures are still expected, and the chance of none is below 1%. */
const EXPECTED_FAILURES = 10;
/** A bug that is still present passes with a chance of 5% if this many failures are expected. */
const FAILURES_TO_CONFIRM = 3;

const NOT_MEASURED: FailureRate = { failed: 0, runs: 0 };
const RATE_LABEL = 'Other seeds with that violation:';

/** The scenario in which a failure was found, and the result of shrinking it. */
export interface Original {
  readonly subject: Subject;
  readonly shrunk: SmallestScenario;
}

/** Whether the bug would probably have failed one of this many seeds, at the rate that the original's text records. */
export function wouldHaveFailed(text: string, seeds: number): boolean {
  const [, failed = 0, runs = 1] = new RegExp(`${RATE_LABEL} (\\d+) of (\\d+)`).exec(text) ?? [];
  return (seeds * Number(failed)) / Number(runs) >= FAILURES_TO_CONFIRM;
}

/** Measures the failure rate, and returns the original scenario as YAML, with enough seeds to find the failure again. */
export async function originalText(original: Original, file: string, plan: RerunPlan): Promise<string> {
  const { subject, shrunk } = original;
  const { before, narrowed = before.document } = shrunk;
  const most = affordableSeeds(before.result);
  const { failed, runs } = most > SEEDS.least ? await measure(original, most, plan) : NOT_MEASURED;
  const needed = failed === 0 ? most : Math.ceil((EXPECTED_FAILURES * runs) / failed);
  const seeds = Math.min(most, Math.max(SEEDS.least, needed));
  const { scenario: _name, ...fields } = narrowed;
  const document = {
    scenario: `${subject.scenario.name}-original`,
    ...fields,
    run: { ...(fields.run as Document), seeds: `1..${seeds}` },
  };
  return writeRegression(
    movedTo(file, document, subject),
    [
      `Seed ${before.seed} of this scenario violated ${before.violation.property}.`,
      runs === 0 ? 'The failure rate was not measured.' : `${RATE_LABEL} ${failed} of ${runs}.`,
      'This scenario runs whenever the shrunk scenario beside it passes. Commit both files.',
    ],
    subject,
    file,
  );
}

function affordableSeeds(run: RunResult): number {
  return Math.max(SEEDS.least, Math.min(SEEDS.most, Math.floor(MOST_WORK / workOf(run))));
}

async function measure({ subject, shrunk }: Original, mostSeeds: number, plan: RerunPlan): Promise<FailureRate> {
  const { property, kind, cause } = shrunk.before.violation;
  const input = {
    wanted: { property, kind, cause },
    failingSeed: shrunk.before.seed,
    strict: plan.strict,
    // A failure that is too rare to occur in these runs gets the most seeds anyway.
    maxRuns: Math.ceil(mostSeeds / EXPECTED_FAILURES),
  };
  const end = await plan.pool.run(basicJobs.failureRate, subject, input, { signal: plan.stop.signal });
  return end.kind === 'done' ? end.result : NOT_MEASURED;
}
