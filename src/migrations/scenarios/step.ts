import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Override } from '../../scenario/load.js';

/** A scenario as a stored file has it. The text is followed by those of the files that it extends. */
export interface StoredScenario {
  readonly text: string;
  readonly overrides: readonly Override[];
}

export interface Origin {
  /** The release whose language and defaults the scenario has. */
  readonly release: string;
  /** The definition in the user's protocol file, or null if the scenario names none, or if it does not load. */
  readonly protocol: ProtocolDefinition | null;
}

/** Rewrites a scenario so that it keeps its meaning after one change to the language or to a default. */
export interface ScenarioStep {
  /** The release that made the change. */
  readonly changedIn: string;
  /** Leaves an invalid scenario to the loader, which reports its errors. */
  apply(scenario: StoredScenario, origin: Origin): StoredScenario;
}
