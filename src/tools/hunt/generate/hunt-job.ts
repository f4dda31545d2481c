import { CURABLE } from '../../../core/runner/extra-time/goals/final-reads.ts';
import type { RunResult } from '../../../core/runner/run-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import { hasDeadline } from '../../../core/scenario/sections/eventually.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { withReruns } from '../../../operations/jobs/seeds/reruns.ts';
import { runOne, type SeedOptions, type SeedOutcome } from '../../../operations/jobs/seeds/run-one.ts';
import type { SeedsInput } from '../../../operations/jobs/seeds/seeds-job.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { BaseScenario } from './base-scenario.ts';
import { withExercisedChecks } from './checks/exercised.ts';
import type { Draft } from './endings.ts';
import { type GeneratedScenario, type GeneratorSettings, ScenarioGenerator } from './scenario-generator.ts';
import { isVacuous } from './tally.ts';

const latest = new WeakMap<Subject, { readonly key: string; readonly generator: ScenarioGenerator }>();

/** Returns the scenario generator of a hunt. Fields that the subject sets stay fixed. */
export function generatorOf(subject: Subject, settings: GeneratorSettings): ScenarioGenerator {
  const key = JSON.stringify(settings);
  const known = latest.get(subject);
  if (known?.key === key) return known.generator;
  const generator = new ScenarioGenerator(BaseScenario.of(subject), settings);
  latest.set(subject, { key, generator });
  return generator;
}

/**
 * Works like the `seeds` job, but runs each seed in a generated scenario. If a checker cannot decide a seed, the remaining
 * seeds of its scenario are skipped. Those seeds would probably exhaust the checker's budget too, and one such seed
 * takes as long as hundreds of normal seeds.
 */
export const huntJob: Job<SeedsInput & { readonly settings: GeneratorSettings }, SeedOutcome, void> = function* (
  subject,
  input,
) {
  const generator = generatorOf(subject, input.settings);
  let undecided = null as { readonly generated: GeneratedScenario; readonly outcome: SeedOutcome } | null;
  for (const seed of input.seeds) {
    yield 'events';
    const generated = generator.of(seed);
    if (undecided?.generated === generated) {
      yield { ...undecided.outcome, result: { ...undecided.outcome.result, seed } };
      continue;
    }
    const ran: SeedOutcome = yield* runGenerated(generated, seed, input);
    // The other reruns concern the scenario as it is written.
    const reruns = input.reruns[seed]?.filter(({ kind }) => kind === 'determinism') ?? [];
    const outcome: SeedOutcome = yield* withReruns(ran, generated.screening ?? generated.scenario, reruns);
    if (endsScenario(outcome.result)) undecided = { generated, outcome };
    const { dropped = [] } = generated;
    yield dropped.length === 0 ? outcome : { ...outcome, result: { ...outcome.result, droppedKinds: dropped } };
  }
};

/** Whether the remaining seeds of a scenario are skipped. After a late recovery, the next seed may show a stop. */
export function endsScenario(result: RunResult): boolean {
  return result.verdict === 'inconclusive' && !isVacuous(result) && !isOnlyLate(result);
}

/**
 * Runs one seed. A failure never comes from the screening version. A loss or a divergence that the extra time cures is
 * not a failure, and neither is a recovery that misses only the hunt's own limit.
 */
export function* runGenerated(
  generated: GeneratedScenario,
  seed: number,
  options: SeedOptions,
): Interruptible<SeedOutcome> {
  const outcome = yield* runWithEstimates(generated, seed, options);
  if (generated.confirmation === undefined || !mayHaveMissedEstimate(outcome.result, generated)) return outcome;
  yield 'events';
  const { scenario } = generated.confirmation();
  const confirmed = yield* runOne(scenario, seed, { ...options, awaitsRepairs: generated.awaitsRepairs });
  return withExercisedChecks(asVersion(confirmed, 'confirmation'), scenario);
}

function* runWithEstimates(
  generated: GeneratedScenario,
  seed: number,
  options: SeedOptions,
): Interruptible<SeedOutcome> {
  const { screening } = generated;
  // A hunt reports no metrics, so only a failing seed is measured, because its artifact includes the metrics.
  const unmeasured = { ...options, withoutMetrics: true };
  const ran = yield* runOne(screening ?? generated.scenario, seed, unmeasured);
  const first: SeedOutcome = screening === undefined ? ran : asVersion(ran, 'screening');
  const { verdict, programs = [] } = first.result;
  // A program that is still waiting may be a test that needs the longer settle phase.
  const isCutShort = screening !== undefined && programs.some(({ isFinished }) => !isFinished);
  const isDecided = verdict === 'pass' || isVacuous(first.result) || (screening === undefined && verdict !== 'fail');
  if (isDecided && !isCutShort) return withExercisedChecks(first, screening ?? generated.scenario);
  yield 'events';
  const full = yield* runOne(generated.scenario, seed, { ...options, awaitsRepairs: generated.awaitsRepairs });
  return withExercisedChecks(full, generated.scenario);
}

/** Returns the version of a generated scenario that reproduces a run. */
export function versionOf(generated: GeneratedScenario, version: RunResult['version']): Draft {
  if (version === 'screening') return { scenario: generated.screening!, document: generated.screeningDocument! };
  return version === 'confirmation' ? generated.confirmation!() : generated;
}

function asVersion(outcome: SeedOutcome, version: NonNullable<RunResult['version']>): SeedOutcome {
  return { ...outcome, result: { ...outcome.result, version } };
}

function isOnlyLate({ verdict, inconclusive }: RunResult): boolean {
  return verdict === 'inconclusive' && inconclusive.every(({ kind }) => kind === 'slow-recovery');
}

/** A curable property is exempt, because the extra time has already waited for it. */
function mayHaveMissedEstimate(result: RunResult, generated: GeneratedScenario): boolean {
  const isTimed = (name: string) =>
    generated.scenario.expect.eventually.some((entry) => entry.property === name && hasDeadline(entry));
  const violated = result.violations.filter(({ expected }) => !expected).map(({ property }) => property);
  return isOnlyLate(result) || violated.some((name) => isTimed(name) && !CURABLE.includes(name));
}
