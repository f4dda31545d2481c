import type { SearchPortfolio } from '../search/search-portfolio.ts';

/** The memory limit of one trial, in bytes. */
const TRIAL_MEMORY = 64 * 2 ** 20;

/** Returns true if the searches prove, within a step budget, that no linearization exists. */
export function hasNoOrder(portfolio: SearchPortfolio, budget: number): boolean {
  while (portfolio.steps < budget) {
    const verdict = portfolio.turn(budget - portfolio.steps, TRIAL_MEMORY);
    if (verdict !== 'running') return verdict === 'not-linearizable';
  }
  return false;
}
