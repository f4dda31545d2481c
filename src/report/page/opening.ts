import type { Schedule } from '../../explorer/replay/schedule.js';
import type { Lesson } from '../../lessons/lesson.js';
import type { ComparisonPage } from '../comparison/page.js';
import type { CheckVerdict } from '../histories/checked-history.js';
import type { HistoryPicture } from '../histories/picture.js';
import type { SweepPage } from './sweep-page.js';

/**
 * The data that is embedded in a page and read when the page loads: a single run, a sweep report, a comparison,
 * lessons, or checked histories.
 */
export type Opening =
  | RunOpening
  | { readonly sweep: SweepPage }
  | { readonly comparison: ComparisonPage }
  | { readonly lessons: readonly Lesson[] }
  | { readonly histories: HistoriesPage };

export type HistoriesPage = readonly {
  readonly file: string;
  readonly model: string;
  readonly verdict: CheckVerdict;
  /** The human-readable report. */
  readonly text: string;
  /** The diagram, or null for a transaction history, which is described only in text. */
  readonly picture: HistoryPicture | null;
}[];

export interface RunOpening {
  readonly order: Order;
  /**
   * The initial playback position, which is either a time in microseconds or the first violation. If the value is null,
   * the player chooses the position.
   */
  readonly around: number | 'violation' | null;
  /**
   * The run that demonstrates the planted bug. The value is null if there is no such run or if the page already shows
   * it.
   */
  readonly demonstration?: Order | null;
}

/** The simulation run that the HTML page executes. The fields correspond to the arguments of `replay`. */
export interface Order {
  readonly file: string;
  readonly text: string;
  readonly seed: number;
  readonly strict: boolean;
  readonly variant: string | null;
  readonly bug: string | null;
  readonly overrides: readonly { readonly path: string; readonly value: string }[];
  /** The events that a lesson refers to, in order. The page is notified of the time at which each one occurs. */
  readonly moments?: readonly string[];
  /** The modules of a custom protocol, or null for a built-in protocol. */
  readonly protocol: CarriedModules | null;
  /** A packed `RecordedRun` and its trace. If set, the page plays it instead of simulating, and nothing can be changed. */
  readonly recording?: string | undefined;
  /** If set, the page executes these steps instead of the seed's own order of events, and nothing can be changed. */
  readonly schedule?: ScheduleFile | undefined;
  /** Identifies the run's scenario in links, on a page that has several. */
  readonly key?: string;
}

/** A saved schedule, with the path of its file. */
export type ScheduleFile = Schedule & { readonly file: string };

/** Returns true if the page can run the scenario again with a different seed, bug or override. */
export function isEditable({ recording, schedule }: Order): boolean {
  return recording === undefined && schedule === undefined;
}

/**
 * A module and its transitive imports, with dependencies first. Each module is a list of code fragments. Every import
 * specifier between them is replaced by the index of the imported module, or by -1 for splitbrain.
 */
export type CarriedModules = readonly (readonly (string | number)[])[];

/**
 * Embeds data in the player's HTML template. Every `<` is escaped, so that text from a scenario cannot close the
 * enclosing element.
 */
export function pageOf(player: string, opening: Opening): string {
  return player.replace('{{opening}}', () => JSON.stringify(opening).replaceAll('<', '\\u003c'));
}
