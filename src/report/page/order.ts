import type { Schedule } from '../../core/runner/steps/schedule.ts';
import type { ScenarioText } from '../../core/scenario/text/scenario-text.ts';

/** The simulation run that the HTML page executes. The fields correspond to the arguments of `replay`. */
export interface Order extends ScenarioText {
  readonly file: string;
  readonly seed: number;
  /**
   * Set until the loader has read a new text. `seed` then applies only if this is still the scenario's first seed.
   * Otherwise, the page plays the first seed. Null means that the user has chosen no seed.
   */
  readonly earlierFirstSeed?: number | null | undefined;
  readonly strict: boolean;
  readonly variant: string | null;
  /** The variant that was chosen before an edit. It applies if `variant` is null and the text still defines it. */
  readonly earlierVariant?: string | undefined;
  readonly bug: string | null;
  readonly overrides: readonly { readonly path: string; readonly value: string }[];
  /** The events that a lesson refers to, in order. The page is notified of the time at which each one occurs. */
  readonly moments?: readonly string[];
  /** The modules of a custom protocol, or null for a built-in protocol. */
  readonly protocol: CarriedModules | null;
  /**
   * A packed `RecordedRun` and its trace. If this field is set, the page plays the recording instead of simulating the
   * run, and the user cannot change the run.
   */
  readonly recording?: string | undefined;
  /**
   * If set, the page executes these steps instead of the seed's own order of events, and the user cannot change the
   * run.
   */
  readonly schedule?: ScheduleFile | undefined;
  /** Identifies the run's scenario in links, on a page that has several. */
  readonly key?: string;
  /** For a run from edited logs, the text of the scenario whose logs the user has edited. */
  readonly derivedFrom?: string;
}

/** A saved schedule, with the path of its file. */
export type ScheduleFile = Schedule & { readonly file: string };

/** Returns true if the page can run the scenario again with a different seed, bug or override. */
export function isEditable({ recording, schedule }: Order): boolean {
  return recording === undefined && schedule === undefined;
}

/**
 * A module and its transitive imports, with dependencies first. Each module is a list of code fragments. The numbers
 * between the fragments replace import specifiers: each is the index of the imported module, or -1 for splitbrain.
 */
export type CarriedModules = readonly (readonly (string | number)[])[];

/** The source files that the page needs to run a seed of a scenario. */
export interface Source extends Pick<Order, 'file' | 'text' | 'files' | 'protocol'> {
  /** False if the protocol needs features that a browser does not have. */
  readonly isPlayable: boolean;
}
/** The settings that select and configure one scenario from its file. */
export type Choice = Pick<Order, 'variant' | 'bug' | 'overrides' | 'strict'>;
