import type { DrawnOperation } from './diagram.ts';
import type { Excerpt } from './excerpt.ts';

/** Returns the operations that the given events belong to. */
export function drawnOperations(excerpt: Excerpt, events: readonly number[], culprit: number | null): DrawnOperation[] {
  const operations = new Set(events.map((event) => excerpt.of(event)));
  return [...operations].map(({ who, call, asked, end, ended }) => {
    const isKnown = ended !== null && ended.type !== 'info';
    return {
      who,
      asked,
      call,
      answered: ended,
      end: isKnown ? end : null,
      isCulprit: culprit !== null && end === culprit,
    };
  });
}
