import type { ProtocolDefinition } from '../../../../core/protocol/definition.ts';
import type { Override } from '../../../../core/scenario/load.ts';
import type { ScenarioText } from '../../../../core/scenario/text/scenario-text.ts';

/** A scenario as a stored file has it, with the flags that selected and changed it. */
export interface StoredScenario extends ScenarioText {
  readonly overrides: readonly Override[];
  readonly variant?: string | null;
  readonly bug?: string | null;
}

/** The violation for which a scenario was stored. */
export interface Failure {
  readonly property: string;
  readonly message: string;
}

export interface Origin {
  /** The release whose language and defaults the scenario has. */
  readonly release: string;
  /** The definition in the user's protocol file, or null if the scenario names none, or if it does not load. */
  readonly protocol: ProtocolDefinition | null;
  /** The protocols that come with splitbrain, for the steps that load the scenario. */
  readonly builtIns?: readonly ProtocolDefinition[];
  readonly failure?: Failure | undefined;
}

/** Rewrites a scenario so that it keeps its meaning after one change to the language or to a default. */
export interface ScenarioStep {
  /** The release that made the change. */
  readonly changedIn: string;
  /** Leaves an invalid scenario to the loader, which reports its errors. */
  apply(scenario: StoredScenario, origin: Origin): StoredScenario;
}
