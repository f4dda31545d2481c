import type { FactKind } from './table.ts';
import { type Verdict, verdictOfFact } from './verdicts.ts';

/** The parts of an exploration that decide its verdict. */
interface Explored {
  readonly question: { readonly goal: string | null; readonly most: number; readonly by: string };
  readonly plan: { readonly allowUnchecked?: boolean | null | undefined };
  readonly coverage: {
    readonly isComplete: boolean;
    readonly covered: number;
    readonly states: number;
    readonly unchecked: readonly unknown[];
  };
  readonly found: { readonly finding: { readonly property: string } } | null;
  readonly unconfirmed: string | null;
}

/** The verdict on an exploration. */
export function explorationVerdict(explored: Explored): Verdict {
  return verdictOfFact(factOfExploration(explored));
}

function factOfExploration({ question, plan, coverage, found, unconfirmed }: Explored): FactKind | null {
  const { isComplete, covered, states, unchecked } = coverage;
  if (found !== null) return found.finding.property === question.goal ? null : 'violated';
  if (unconfirmed !== null || (unchecked.length > 0 && plan.allowUnchecked !== true)) return 'search-incomplete';
  if (question.goal !== null) return isComplete ? 'unreachable' : 'search-incomplete';
  if (isComplete) return states === 1 ? 'nothing-checked' : null;
  // If the user set a bound, the search must reach it. Otherwise, the headline states the bound that was reached.
  const required = Number.isFinite(question.most) ? question.most : question.by === 'steps' ? 1 : 0;
  return covered >= required ? null : 'search-incomplete';
}
