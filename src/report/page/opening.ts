import type { Verdict } from '../../core/runner/scenario-result.ts';
import type { ComparisonPage } from './comparison-page.ts';
import type { HistoryPicture } from './history-picture.ts';
import type { HuntPage } from './hunt-page.ts';
import type { Order } from './order.ts';
import type { SweepPage } from './sweep-page.ts';

export { type CarriedModules, isEditable, type Order, type ScheduleFile } from './order.ts';

/**
 * The data that is embedded in a page and read when the page loads: a single run, a sweep report, a comparison, a
 * hunt, lessons, or checked histories. The tool that writes lessons supplies their type.
 */
export type Opening<Lesson> =
  | RunOpening
  | { readonly sweep: SweepPage }
  | { readonly comparison: ComparisonPage }
  | { readonly hunt: HuntPage }
  | { readonly lessons: readonly Lesson[]; readonly title?: string | undefined; readonly hasSite?: true }
  | { readonly histories: HistoriesPage };

export type HistoriesPage = readonly {
  readonly file: string;
  readonly model: string;
  readonly verdict: Verdict;
  /** The human-readable report. */
  readonly text: string;
  /** The same report with shorter lines. */
  readonly narrowText: string;
  /** The diagram, or null for a transaction history, which is described only in text. */
  readonly picture: HistoryPicture | null;
}[];

export interface RunOpening {
  readonly order: Order;
  /**
   * The initial playback position: a time in microseconds, the first violation, or the first harm that the picture
   * reports, such as a lost write. If the value is null, the player chooses the position.
   */
  readonly around: number | 'violation' | 'harm' | null;
  /**
   * The run that demonstrates the planted bug. The value is null if there is no such run or if the page already shows
   * it.
   */
  readonly demonstration?: Order | null;
}

/**
 * Embeds data in the player's HTML template. Every `<` is escaped, so that text from a scenario cannot close the
 * enclosing element.
 */
export function pageOf<Lesson>(player: string, opening: Opening<Lesson>): string {
  return player.replace('{{opening}}', () => JSON.stringify(opening).replaceAll('<', '\\u003c'));
}
