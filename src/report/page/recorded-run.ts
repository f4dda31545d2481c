import type { RunViolation, Verdict } from '../../core/runner/scenario-result.ts';
import type { ShownPeriod } from '../measured-periods.ts';
import type { TraceSetting } from '../traces/trace-setting.ts';
import type { MissedBound } from './outcome.ts';

/** The maximum number of trace rows that a page embeds. */
export const MOST_RECORDED_ROWS = 1_000_000;

/**
 * The description of a run that a page plays from its trace, because its nodes cannot run in a browser. `Order.recording`
 * holds this object and then the trace rows, as JSON Lines that are gzipped and encoded in base64.
 */
export interface RecordedRun {
  readonly setting: TraceSetting;
  readonly about: string;
  readonly verdict: Verdict;
  readonly reasons: readonly string[];
  readonly missed?: MissedBound | undefined;
  readonly violations: readonly RunViolation[];
  readonly periods?: readonly ShownPeriod[];
  /** Empty for a saved trace, which does not state its hash. */
  readonly hash: string;
  readonly command: string;
  readonly bug: { readonly name: string; readonly about: string } | null;
  readonly regions: Readonly<Record<string, readonly string[]>>;
  readonly endUs: number;
}
