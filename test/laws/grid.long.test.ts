import { describe, expect, it } from 'vitest';
import { traceLaws } from './checkers/index.ts';
import { SUITES } from './grid/cells.ts';
import { checkCells, type Findings } from './grid/check.ts';
import { groupBy } from './model/collections.ts';

const checked = new Map<string, Findings>();

function findingsOf(suite: string): Findings {
  if (!checked.has(suite)) checked.set(suite, checkCells(SUITES[suite]!()));
  return checked.get(suite)!;
}

/** Describes each broken law with one example. */
function reportOf({ violations }: Findings): string {
  const groups = [...groupBy(violations, ({ law }) => law.name).values()];
  const lines = groups.flatMap((group) => {
    const { law, problem, scenario, seed } = group[0]!;
    return [
      `${law.name} (${group.length} cells): ${law.statement}`,
      `  ${problem}`,
      `  Seed ${seed} of ${JSON.stringify(scenario)}`,
    ];
  });
  return lines.join('\n');
}

describe('the grid', () => {
  it.each(Object.keys(SUITES))('breaks no law with %s', (suite) => {
    expect(reportOf(findingsOf(suite))).toBe('');
  });

  it('gives every law a case to check', () => {
    const idle = traceLaws.filter((law) => !Object.keys(SUITES).some((suite) => findingsOf(suite).applied.has(law)));
    expect(idle.map(({ name }) => name)).toEqual([]);
  });
});
