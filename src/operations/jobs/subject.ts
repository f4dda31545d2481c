import type { Override } from '../../core/scenario/load.ts';
import type { ProbedPeriods } from '../../core/scenario/periods/run-length.ts';
import { loaderOf } from '../../core/scenario/plugin-loader.ts';
import type { Registry } from '../../core/scenario/registry.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { type Document, documentOf } from '../../core/scenario/text/document.ts';
import type { ScenarioText } from '../../core/scenario/text/scenario-text.ts';
import { registryWith } from '../../protocols/registry-with.ts';

/** The content of a scenario file and of those that it refers to. Runs use it even if the files change later. */
export interface ScenarioSource extends ScenarioText {
  readonly file: string;
}

/** What `--set`, `--bug` and `--variant` change in a scenario file. */
export interface Changes {
  readonly overrides: readonly Override[];
  readonly bug: string | null;
  readonly variant: string | null;
  /** See `LoadInput.isStored`. */
  readonly isStored?: true;
  /** @internal See `LoadInput.isUneditable`. */
  readonly isUneditable?: true;
  /** @internal See `LoadInput.probedPeriods`. */
  readonly probedPeriods?: ProbedPeriods;
  /** The PATH of native programs, if it is that of a recorded run instead of this machine's. */
  readonly searchPath?: string | undefined;
}

/** The changes of a scenario that a command has generated. */
export const GENERATED: Changes = { overrides: [], bug: null, variant: null, isUneditable: true, probedPeriods: {} };

/**
 * Plain data from which a worker can load the same scenario. The loaded scenario contains functions, so it cannot be
 * sent to a worker.
 */
export interface SubjectOrigin {
  readonly source: ScenarioSource;
  readonly changes: Changes;
  /** The index of this scenario among the variants that the source file yields after the changes are applied. */
  readonly index: number;
}

/** One validated scenario, with everything that a job needs to run it or to derive other scenarios from it. */
export interface Subject extends SubjectOrigin {
  readonly scenario: Scenario;
  /** Whether the scenario runs a user's protocol file or programs, which may hang, crash or exhaust memory. */
  readonly isUserCode: boolean;
  /** Set if a command has rewritten the user's scenario, so that positions in it do not refer to the user's file. */
  readonly isDerived?: true;
  /** The name of the user's scenario, if a hunt has renamed it. A corpus stores the hunt's position under this name. */
  readonly derivedFrom?: string;
  /** Resolves the names in `document`, and in documents derived from it. */
  readonly registry: Registry;
  /** The scenario as plain data, with the changes applied. Computed on first use. */
  readonly document: Document;
}

export function subjectOf(scenario: Scenario, { source, changes, index }: SubjectOrigin, isUserCode: boolean): Subject {
  const { protocol, variant } = scenario;
  const plugin = loaderOf(protocol);
  const registry = {
    ...registryWith([protocol], protocol, undefined, plugin.programsOf?.(scenario)),
    plugins: [plugin],
  };
  let document: Document | null = null;
  return {
    source,
    changes,
    index,
    scenario,
    isUserCode,
    registry,
    get document() {
      document ??= documentOf({ ...source, ...changes, variant, registry });
      if (document === null) throw new Error(`${source.file} was valid, but loading it a second time failed`);
      return document;
    },
  };
}
