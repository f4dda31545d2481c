import type { Verdict } from '../../core/runner/scenario-result.ts';
import type { FailurePage } from './failure-page.ts';
import type { Order } from './order.ts';

/** The data that the HTML report displays for a hunt. */
export interface HuntPage {
  readonly verdict: Verdict;
  /** What was hunted, and with how many seeds. */
  readonly title: string;
  readonly findings: readonly FindingPage[];
  /** The terminal's report. */
  readonly text: string;
}

/** A failure, a stop or a kept regression, with the scenario that reproduces it. */
export interface FindingPage {
  readonly title: string;
  /** Null for a finding that does not affect the verdict. */
  readonly verdict: Verdict | null;
  readonly message: string;
  readonly facts: readonly string[];
  /** How the saved scenario fails, as in the report of `run`, or null if it was not explained. */
  readonly failure: FailurePage | null;
  /** The command that replays the finding, or null if its scenario was not saved. */
  readonly command: string | null;
  /** The run, or the reason why the page cannot play it. */
  readonly run: Order | string;
}
