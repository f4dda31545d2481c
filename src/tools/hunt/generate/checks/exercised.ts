// Counts the seeds of a hunt in which each check had something to examine.
import { progress } from '../../../../core/checkers/liveness/progress.ts';
import { isOptional, total } from '../../../../core/runner/checks/examined.ts';
import type { Fact } from '../../../../core/runner/facts/facts.ts';
import type { RunResult } from '../../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import { allLiveness } from '../../../../core/scenario/sections/eventually.ts';
import type { SeedOutcome } from '../../../../operations/jobs/seeds/run-one.ts';

/** Names the checks in the result, because only the worker knows the generated scenario. */
export function withExercisedChecks(outcome: SeedOutcome, { expect }: Scenario): SeedOutcome {
  const { result } = outcome;
  const { examined = {}, eventually, impliedOutcomes = [], operations } = result;
  const outcomes = [...eventually, ...impliedOutcomes];
  const safety = expect.always.filter(({ property }) => total(examined[property]) > 0);
  const liveness = allLiveness(expect).filter(({ property }, index) => {
    return property === progress.name ? total(operations) > 0 : (outcomes[index]?.length ?? 0) > 0;
  });
  const exercised = [...new Set([...safety, ...liveness].map(({ property }) => property))];
  return { ...outcome, result: { ...result, exercised } };
}

/** The entries of `expect.never` that fail a hunted seed. */
export function huntedMarks({ expect }: Scenario): readonly string[] {
  return expect.never.filter(({ scope }) => scope !== 'this-scenario').map(({ mark }) => mark);
}

export class ExercisedChecks {
  private readonly scenario: Scenario;
  private readonly marks: readonly string[];
  private readonly seeds = new Map<string, number>();

  constructor(scenario: Scenario) {
    const { expect, protocol } = scenario;
    this.scenario = scenario;
    this.marks = huntedMarks(scenario).map((mark) => `never ${mark}`);
    for (const { property, position } of [...expect.always, ...expect.eventually])
      if (position !== null || !isOptional(property, protocol)) this.seeds.set(property, 0);
  }

  add({ exercised = [] }: RunResult): void {
    for (const name of [...exercised, ...this.marks]) this.seeds.set(name, (this.seeds.get(name) ?? 0) + 1);
  }

  get counts(): Readonly<Record<string, number>> {
    return Object.fromEntries(this.seeds);
  }

  /** Some properties need a rare kind of scenario, so a short hunt may miss one that the user has listed. */
  get facts(): readonly Fact[] {
    const listed = this.scenario.expect.eventually.filter(({ position }) => position !== null);
    const idle = new Set(listed.map(({ property }) => property).filter((name) => this.seeds.get(name) === 0));
    if (idle.size === 0) return [];
    const message = `no seed exercised ${[...idle].join(', ')}, so this hunt does not show that it holds`;
    const remedy = 'Hunt more seeds, or check it with a scenario of your own';
    return [{ kind: 'probable-mistake', code: 'nothing-checked', message, remedy }];
  }
}
