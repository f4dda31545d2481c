import { prepareHistory } from '../../../../src/core/checkers/linearizability/object-history.ts';
import { DepthFirst } from '../../../../src/core/checkers/linearizability/search/depth-first.ts';
import { Frontier } from '../../../../src/core/checkers/linearizability/search/frontier.ts';
import { Refinement } from '../../../../src/core/checkers/linearizability/search/refinement.ts';
import type { Search, SearchVerdict } from '../../../../src/core/checkers/linearizability/search/search.ts';
import { Transitions } from '../../../../src/core/checkers/linearizability/transitions.ts';
import type { Model } from '../../../../src/core/models/model.ts';
import type { HistoryEvent } from '../../../../src/core/workloads/history.ts';
import { history } from '../conditions/text.ts';
import { expectExplained } from './witness.ts';

const BUDGET = 200_000;

function runInTurns(search: Search): SearchVerdict {
  let verdict: SearchVerdict = 'running';
  for (let steps = 1; verdict === 'running' && steps < BUDGET; steps *= 2) verdict = search.run(steps);
  return verdict;
}

/**
 * Returns the distinct verdicts of the searches on a history of one key, and checks each order that they find.
 * `checkLinearizability` would leave every short history to the depth-first search.
 */
export function verdictsOfSearches(events: readonly HistoryEvent[], model: Model): string[] {
  const { kinds, objects } = prepareHistory(events, model, {});
  const object = objects[0]!;
  const transitions = new Transitions(model, kinds.list, true);
  const searches = [
    new DepthFirst(object, transitions),
    new Frontier(object, transitions, true),
    new Refinement(object, transitions, true),
  ];
  const verdicts = searches.map((search) => {
    const verdict = runInTurns(search);
    if (verdict !== 'linearizable') return verdict;
    const calls = search.order()!.map((operation) => object.source[operation]!);
    expectExplained(events, model, calls);
    return verdict;
  });
  const withoutOrder = runInTurns(new Refinement(object, transitions, false));
  return [...new Set([...verdicts, withoutOrder])];
}

export function repeated(count: number, wordsOf: (index: number) => string): string {
  return Array.from({ length: count }, (_, index) => wordsOf(index)).join(' ');
}

/** Operations of different processes, which are all called before the first one returns. */
export function concurrently(count: number, f: string, valueFor: (process: number) => number): string {
  const calls = repeated(count, (process) => `${process}(${f}:${valueFor(process)}`);
  const returns = repeated(count, (process) => `${process})${f}`);
  return `${calls} ${returns}`;
}

const READS_PER_WORD = 32;
const COUNTERS_PER_WORD = 16;

/**
 * Adds operations that cannot change the verdict of a register's history. They fill the first word of each bitmap and of
 * the counters, apart from `room` places, so that the searches need a second word.
 */
export function crowded(events: readonly HistoryEvent[], room: number): HistoryEvent[] {
  const calls = repeated(READS_PER_WORD - room, (index) => `${100 + index}(read`);
  const returns = repeated(READS_PER_WORD - room, (index) => `${100 + index})read`);
  const impossible = repeated(COUNTERS_PER_WORD - room, (index) => `${200 + index}(cas:[-1,${index}]`);
  return [...history(`${calls} ${impossible}`), ...events, ...history(returns)];
}
