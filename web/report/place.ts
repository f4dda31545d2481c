// A report and its runs are entries of the browser's history, and each remembers the reader's place in the report.
import { remember } from '../player/entries.ts';

interface Place {
  readonly top: number;
  /** Whether each fold is open, in the order of the document. */
  readonly folds: readonly boolean[];
  /** How far each table is scrolled sideways. */
  readonly tables?: readonly number[];
}

const folds = () => [...document.querySelectorAll('details')];
const tables = () => [...document.querySelectorAll('.wide-table')];

/** Adds an entry to the history, and shows what its address selects. */
function goTo(fragment: string, place: Place | undefined): void {
  history.pushState({ place }, '', location.href.split('#')[0] + fragment);
  dispatchEvent(new PopStateEvent('popstate'));
}

/** Opens a run of the report in the player. */
export function leaveReport(parameters: Readonly<Record<string, string>>): void {
  const place: Place = {
    top: scrollY,
    folds: folds().map(({ open }) => open),
    tables: tables().map(({ scrollLeft }) => scrollLeft),
  };
  remember({ place });
  goTo(`#${new URLSearchParams(parameters)}`, place);
  scrollTo(0, 0);
}

export function returnToReport(): void {
  goTo('', history.state?.place);
}

export function restorePlace(): void {
  const place: Place | undefined = history.state?.place;
  if (place === undefined) return;
  for (const [index, fold] of folds().entries()) fold.open = place.folds[index] ?? fold.open;
  for (const [index, table] of tables().entries()) table.scrollLeft = place.tables?.[index] ?? 0;
  scrollTo(0, place.top);
}
