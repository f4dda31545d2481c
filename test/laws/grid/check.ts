import { traceLaws } from '../checkers/index.ts';
import type { TraceLaw } from '../law.ts';
import { runOf } from '../model/run.ts';
import type { ProbeScenario } from '../model/scenario.ts';
import { simulate } from '../simulate.ts';

export interface Findings {
  /** The laws that had at least one case to check. */
  readonly applied: ReadonlySet<TraceLaw>;
  /** The first violation of each law in each cell. */
  readonly violations: readonly Violation[];
}

interface Violation {
  readonly law: TraceLaw;
  readonly problem: string;
  readonly scenario: ProbeScenario;
  readonly seed: number;
}

/** Runs each cell with its own seed, and checks every law. */
export function checkCells(cells: readonly ProbeScenario[]): Findings {
  const applied = new Set<TraceLaw>();
  const violations: Violation[] = [];
  for (const [seed, scenario] of cells.entries()) {
    const run = runOf(scenario, simulate(scenario, seed).trace);
    for (const law of traceLaws) {
      const problems: string[] = [];
      law.check(run, (holds, { timeUs }, problem) => {
        applied.add(law);
        if (!holds) problems.push(`At ${timeUs} us, ${problem()}.`);
      });
      if (problems.length > 0) violations.push({ law, problem: problems[0]!, scenario, seed });
    }
  }
  return { applied, violations };
}
