import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { withReruns } from '../../../operations/jobs/seeds/reruns.ts';
import { runOne, type SeedOptions, type SeedOutcome } from '../../../operations/jobs/seeds/run-one.ts';
import type { SeedsInput } from '../../../operations/jobs/seeds/seeds-job.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { BaseScenario } from './base-scenario.ts';
import { withExercisedChecks } from './checks/exercised.ts';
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
 * Works like the `seeds` job, but runs each seed in a generated scenario. If a seed is inconclusive, the remaining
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
    if (outcome.result.verdict === 'inconclusive' && !isVacuous(outcome.result)) undecided = { generated, outcome };
    const { dropped = [] } = generated;
    yield dropped.length === 0 ? outcome : { ...outcome, result: { ...outcome.result, droppedKinds: dropped } };
  }
};

/**
 * Runs one seed. A failure always comes from the full scenario, so that its document reproduces the failure. A loss or
 * a divergence that the extra time cures is not a failure.
 */
export function* runGenerated(
  generated: GeneratedScenario,
  seed: number,
  options: SeedOptions,
): Interruptible<SeedOutcome> {
  const { screening } = generated;
  // A hunt reports no metrics, so only a failing seed is measured, because its artifact includes the metrics.
  const unmeasured = { ...options, withoutMetrics: true };
  const ran = yield* runOne(screening ?? generated.scenario, seed, unmeasured);
  const first: SeedOutcome = screening === undefined ? ran : { ...ran, result: { ...ran.result, isScreening: true } };
  const { verdict, programs = [] } = first.result;
  // A program that is still waiting may be a test that needs the longer settle phase.
  const isCutShort = screening !== undefined && programs.some(({ isFinished }) => !isFinished);
  const isDecided = verdict === 'pass' || isVacuous(first.result) || (screening === undefined && verdict !== 'fail');
  if (isDecided && !isCutShort) return withExercisedChecks(first, screening ?? generated.scenario);
  yield 'events';
  const full = yield* runOne(generated.scenario, seed, { ...options, awaitsRepairs: generated.awaitsRepairs });
  return withExercisedChecks(full, generated.scenario);
}
