import type { ScenarioResult } from '../../../core/runner/scenario-result.ts';

/**
 * The result of all seeds of one scenario, as in the JSON report (`schema/report.json`). Times are in milliseconds. A
 * figure is null if it is infinite or has no samples.
 */
export interface CheckedScenario
  extends Pick<
    ScenarioResult,
    'verdict' | 'seeds' | 'expectations' | 'unchecked' | 'diagnostics' | 'metrics' | 'marks'
  > {
  readonly name: string;
  readonly file: string;
  readonly variant: string | null;
  /** The planted bug that ran instead of the correct protocol. */
  readonly bug: string | null;
}
