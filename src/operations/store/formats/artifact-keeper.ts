import type { RunResult, ScenarioResult } from '../../../core/runner/scenario-result.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { findingName } from '../../../core/verdicts/verdicts.ts';
import { OutputError } from '../../../io/write-all.ts';
import type { Selection } from '../../load/select.ts';
import type { OnWarning } from '../../options.ts';
import { artifactNames, artifactOf, artifactPath, type OutputOptions, outputDirOf, writeArtifact } from './artifact.ts';

/** The number of failing seeds that are kept per scenario. The first seed of a new finding has a higher limit. */
const KEPT_MOST = { seeds: 5, withNewFindings: 20 } as const;

/** Keeps the first failing seeds of each scenario, and writes them to files. */
export class ArtifactKeeper {
  private readonly failures = new Map<Scenario, RunResult[]>();
  private readonly selection: Selection;
  private readonly strict: boolean;
  private readonly onWarning: OnWarning | undefined;
  private readonly names: ReadonlyMap<Scenario, string>;
  private readonly directory: string;
  private readonly warnings = new Set<string>();
  private readonly tried = new Set<string>();
  private readonly written = new Set<string>();

  constructor(
    selection: Selection,
    strict: boolean,
    options: OutputOptions & { readonly onWarning?: OnWarning | undefined },
  ) {
    this.onWarning = options.onWarning;
    this.directory = outputDirOf(options);
    this.selection = selection;
    this.strict = strict;
    this.names = artifactNames(selection.scenarios);
  }

  take(scenario: Scenario, run: RunResult): void {
    if (run.verdict !== 'fail') return;
    const kept = this.failures.get(scenario) ?? [];
    const seen = kept.flatMap(({ violations }) => violations.map(findingName));
    const isNew = run.violations.some((violation) => !violation.expected && !seen.includes(findingName(violation)));
    if (kept.length < (isNew ? KEPT_MOST.withNewFindings : KEPT_MOST.seeds))
      this.failures.set(scenario, [...kept, run]);
  }

  /** Writes the failures that it has not tried to write yet. A failed write is only a warning, so that the report is still produced. */
  async write(): Promise<void> {
    const { warnings, tried } = this;
    for (const [scenario, runs] of this.failures) {
      const { source } = this.selection.subjects.find((subject) => subject.scenario === scenario)!;
      for (const run of runs) {
        const path = this.pathFor(scenario, run.seed);
        if (tried.has(path)) continue;
        tried.add(path);
        try {
          await writeArtifact(path, artifactOf(scenario, source, run, this.strict), scenario);
          this.written.add(path);
        } catch (error) {
          if (!(error instanceof OutputError)) throw error;
          if (!warnings.has(error.message)) this.onWarning?.(`note: ${error.message}`);
          warnings.add(error.message);
        }
      }
    }
  }

  private pathFor(scenario: Scenario, seed: number): string {
    return artifactPath(this.directory, `${this.names.get(scenario)!}-${seed}`);
  }

  /** The artifact of a scenario's lowest failing seed; null if it was not written. */
  pathOf({ scenario, evidence }: ScenarioResult): string | null {
    if (evidence.firstFailure === null) return null;
    const path = this.pathFor(scenario, evidence.firstFailure.seed);
    return this.written.has(path) ? path : null;
  }
}
