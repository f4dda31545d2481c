import type { Symptom } from '../verdicts/fact-details.ts';
import type { DiagnosticCode, Severity } from '../verdicts/table.ts';

/**
 * A message about something that a scenario did not check, or that weakens its result. Every report shows all
 * diagnostics.
 */
export interface Diagnostic {
  readonly code: DiagnosticCode;
  /**
   * A warning has severity `fail` if `--deny-warnings` is set. Otherwise, warnings and notes do not change the verdict.
   */
  readonly severity: Severity;
  readonly message: string;
  /** The line in the scenario file, if there is one. */
  readonly line: number | null;
  /** The kind of fact, as in the tables of `docs/reference/diagnostics.md`. */
  readonly kind: string;
  /** The name of the check that the diagnostic concerns, if it concerns only one. */
  readonly subject?: string;
  /** The first seed in which something has stopped for good, if the diagnostic reports a stop. */
  readonly seed?: number;
  /** @internal How the clients saw that stop. */
  readonly symptom?: Symptom;
  /** @internal True for a note that the default report shows only beside a failed bound. */
  readonly isDetail?: true;
  /** @internal True if the diagnostic repeats a warning or a note of the loader. */
  readonly isFromLoader?: true;
  /** @internal Notes that have the same topic differ only in their figures. */
  readonly topic?: string;
}
