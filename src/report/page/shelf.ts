import type { ScenarioText } from '../../core/scenario/text/scenario-text.ts';
import type { CarriedModules } from './opening.ts';

/** The data that is embedded in the playground. */
export interface Shelf<Schema = unknown> {
  /** The JSON Schema of a scenario. */
  readonly schema: Schema;
  readonly examples: readonly Example[];
}

/** A scenario that the playground offers. */
export interface Example extends ScenarioText {
  /** A folder and a name, such as `raft/leader-crash`. */
  readonly name: string;
  /** The path for the command that the page shows. */
  readonly file: string;
  readonly about: string;
  /** The scenario's custom protocol, and its path as written in the scenario. */
  readonly protocol?: { readonly path: string; readonly modules: CarriedModules };
}
