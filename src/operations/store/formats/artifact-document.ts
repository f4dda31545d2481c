// This module imports nothing from Node, because the player also writes artifacts.

import { version } from '../../../core/base/version.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';
import type { Schedule } from '../../../core/runner/steps/schedule.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { type Binaries, binariesOf, type NativeRecord, nativeRecordOf } from '../../../programs/index.ts';
import type { Changes, ScenarioSource } from '../../jobs/subject.ts';

const SCHEMA_VERSION = 2;

/** A failing seed, with everything needed to replay it and to check that this build produces the same run. */
export interface Artifact {
  readonly schemaVersion: number;
  /** A failing seed, or a schedule from `explore` or the player. */
  readonly kind: 'failure' | 'schedule';
  readonly tool: { readonly name: 'splitbrain'; readonly version: string };
  readonly source: ScenarioSource;
  /** The directory in which the path of `source` starts, relative to the artifact's. Default: the parent directory. */
  readonly workingDirectory?: string | undefined;
  readonly changes: Changes;
  /** The secrets that `source` and `changes` show as `${NAME}`. */
  readonly masked?: readonly string[] | undefined;
  readonly scenario: string;
  readonly seed: number;
  readonly strict: boolean;
  /** The trace hash of the run. */
  readonly hash: string;
  /** See `RunResult.digest`. */
  readonly digest?: string | undefined;
  /** The programs and files that the scenario names, if its nodes are servers or WebAssembly programs. */
  readonly binaries?: Binaries | undefined;
  readonly native?: NativeRecord | undefined;
  /** The targets and times that the seed chose for the faults. */
  readonly faults: RunResult['faults'];
  /** The command that generated the scenario, such as `splitbrain hunt raft`. */
  readonly drawnBy?: string;
  /** The order of events that `explore` found or a user chose. This order replaces the one that the seed would produce. */
  readonly schedule?: Schedule;
  /** The first unexpected violation, or null if the run failed without an unexpected violation. */
  readonly violation: Pick<RunResult['violations'][number], 'property' | 'kind' | 'atUs' | 'nodes' | 'message'> | null;
}

export function artifactOf(scenario: Scenario, source: ScenarioSource, run: RunResult, strict: boolean): Artifact {
  const unexpected = run.violations.filter(({ expected }) => !expected).toSorted((a, b) => a.atUs - b.atUs);
  const { property, kind, atUs, nodes, message } = unexpected[0] ?? {};
  const violation =
    property === undefined ? null : { property, kind: kind!, atUs: atUs!, nodes: nodes!, message: message! };
  return {
    schemaVersion: SCHEMA_VERSION,
    kind: 'failure',
    tool: { name: 'splitbrain', version },
    scenario: scenario.name,
    seed: run.seed,
    hash: run.hash,
    digest: run.digest,
    binaries: binariesOf(scenario.protocol),
    native: nativeRecordOf(scenario.protocol, run.loadedCode),
    strict,
    violation,
    faults: run.faults,
    changes: changesOf(scenario),
    source: { file: source.file, text: source.text, files: source.files },
  };
}

/** Returns the overrides, variant and bug that produce this scenario from its file. */
export function changesOf({ flags, variant, bug }: Scenario): Changes {
  const overrides = Object.entries(flags).map(([path, value]) => ({ path, value }));
  return { overrides, variant, bug: bug?.name ?? null };
}
