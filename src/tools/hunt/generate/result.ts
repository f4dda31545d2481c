import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Diagnostic, Verdict } from '../../../core/runner/scenario-result.ts';
import type { Profile } from './profile.ts';
import { hasCostlySeeds } from './programs/cost.ts';

/** Several seeds share one generated scenario, because loading a scenario takes a third as long as a short run. */
export const SEEDS_PER_SCENARIO = 4;

/** If seeds are costly, loading a scenario is negligible, so each seed gets its own. */
export function seedsPerScenario(protocol: ProtocolDefinition, { profile }: { readonly profile: Profile }): number {
  return hasCostlySeeds(protocol, profile) ? 1 : SEEDS_PER_SCENARIO;
}

/** One way in which a protocol fails, with a scenario that reproduces it. */
export interface Finding {
  /** The violated property, `never MARK` for a forbidden mark, or `lost-seed` if the seed crashed or hung its worker. */
  readonly property: string;
  /** For an exception or an exit: its message without numbers, and its top frame. */
  readonly cause?: string;
  /** With `--crash-points`: the faults and file operations that lead to the failure. It tells mistakes with one symptom apart. */
  readonly window?: string;
  /** Further properties that the scenario checks and violates, and that therefore have no finding of their own. */
  readonly alsoViolates?: readonly string[];
  readonly message: string;
  /** The seed with which the hunt found this failure. */
  readonly seed: number;
  /** The faults and options in the scenario. */
  readonly needs: string;
  /** The planted bug that is enabled in the scenario. */
  readonly bug: string | null;
  /** The scenario as YAML. */
  readonly text: string;
  /** False if the scenario has not been changed since it was generated. */
  readonly isShrunk: boolean;
  /** If shrinking did not finish and the scenario was saved, the command that continues it. */
  readonly continueWith?: string;
  /** Where the scenario, or the artifact of its seed, was saved. */
  readonly file: string | null;
  /**
   * True if the directory already contained a scenario that fails in the same way. `file` is then the path of that
   * scenario.
   */
  readonly isKnown: boolean;
  /**
   * The output of `splitbrain run` for `file`. This field is set only for the smallest new finding of each property
   * and cause.
   */
  readonly counterexample: string | null;
}

/** Something that has stopped for good without failing its seed, with a scenario that reproduces it. */
export interface StopFinding
  extends Pick<Finding, 'property' | 'message' | 'seed' | 'needs' | 'text' | 'isShrunk' | 'file'> {
  /** The name of its row in the table of verdicts, such as `undeclared-stop`. */
  readonly kind: string;
  /** That of the diagnostic which reports the stop. A denied warning has `fail`. */
  readonly severity: Diagnostic['severity'];
}

/** The result of a scenario that was kept in the corpus. */
export interface Regression {
  readonly file: string;
  readonly verdict: Verdict;
  readonly bug: string | null;
  /** The output of `splitbrain run` for the scenario, or what was tried if it passes. */
  readonly text: string;
}

/** Totals over all seeds of a hunt. */
export interface HuntEvidence {
  readonly virtualTimeMs: number;
  readonly operations: { readonly invoked: number; readonly succeeded: number };
  /** The number of faults of each kind, such as `{ crash: 120 }`. */
  readonly faults: Readonly<Record<string, number>>;
  /** For each check, the number of seeds in which it had something to examine. */
  readonly checks?: Readonly<Record<string, number>> | undefined;
  /** The timeout to which the faults were scaled. It is assumed if the probe saw no reaction to a crash. */
  readonly timeout?: { readonly ms: number; readonly isAssumed: boolean } | undefined;
  /** The numbers of `elections`, `catch-ups` and installed `snapshots`, as far as servers report them. */
  readonly recoveries?: Readonly<Record<string, number>> | undefined;
}

/** The coverage of the file operations that have the same call, file and neighbouring calls. */
export interface CrashPointKind {
  readonly points: number;
  /** The number of points at which every applicable fault has been tried. */
  readonly tried: number;
  /** The number of points that have had only some of their faults. */
  readonly partlyTried: number;
  /** The number of faults that are planned at these points, and of those that are done. Reports before 0.7.0 lack both. */
  readonly attempts?: number | undefined;
  readonly done?: number | undefined;
}

/** The findings and seed counts of a hunt. */
export interface HuntResult {
  readonly name: string;
  /** The scenario file or protocol, as the user specified it. */
  readonly target: string;
  /** In the result of a configuration, the variant of `target` that it comes from. */
  readonly variant?: string | undefined;
  /** The combined verdict of the generated scenarios and the regression scenarios. */
  readonly verdict: Verdict;
  /** True if seeds were lost or a seed was nondeterministic. */
  readonly isUnreliable: boolean;
  readonly seeds: {
    readonly run: number;
    readonly passed: number;
    readonly failed: number;
    /**
     * The number of seeds for which a checker ran out of budget. The count includes the seeds of the same generated
     * scenario that were skipped as a result.
     */
    readonly inconclusive: number;
    /** The number of seeds whose worker crashed or hung. These seeds are not counted in `run`. */
    readonly lost: number;
    /** The number of seeds that were run by earlier hunts with the same corpus. */
    readonly earlier: number;
  };
  readonly generatedScenarios: number;
  /** With `crashPoints`, the coverage of each kind of point. `seeds` then counts runs, which all have the same seed. */
  readonly crashPoints?: Readonly<Record<string, CrashPointKind>> | undefined;
  /** What the seeds exercised. Reports of earlier versions omit this field. */
  readonly evidence?: HuntEvidence | undefined;
  /** The number of failing seeds for each `property` in the findings. */
  readonly failures: Readonly<Record<string, number>>;
  /** The number of failing seeds for each `cause` in the findings. Omitted if no finding has one. */
  readonly causes?: Readonly<Record<string, number>>;
  /** With `--crash-points`: the number of failing runs in each window, by the entry of `expect.known` that accepts it. */
  readonly windows?: Readonly<Record<string, number>>;
  readonly findings: readonly Finding[];
  /** One scenario for each property and kind of stop that fails no seed. Omitted if there is none. */
  readonly stops?: readonly StopFinding[] | undefined;
  readonly regressions: readonly Regression[];
  readonly diagnostics: readonly Diagnostic[];
  /** The coverage marks that no seed has reached, either in this hunt or in earlier hunts with the same corpus. */
  readonly unreachedMarks: readonly string[];
  /** In a hunt of several scenarios, the result of each configuration. The other fields then hold the totals. */
  readonly configurations?: readonly HuntResult[] | undefined;
  /** In a hunt of several scenarios, those that did not get a hunt of their own. */
  readonly skipped?: readonly SkippedHunt[] | undefined;
}

/** A scenario that was not hunted. */
export interface SkippedHunt {
  readonly name: string;
  readonly file: string;
  readonly reason: string;
}
