import type { Scenario } from '../../scenario/scenario.ts';
import { scenarioVerdict, worstVerdict } from '../../verdicts/verdicts.ts';
import { deniedWarnings, diagnosticOf, type Fact, IN_REASON } from '../facts/facts.ts';
import type { ScenarioResult } from '../scenario-result.ts';
import { seedCount } from '../sweep/wording.ts';
import { CUT_SHORT, isUnfinished, type Threshold, UNTESTED } from './threshold.ts';
import { hasCriterion } from './violations.ts';

/** Adds the result of a search to the sweep of its answer. Its facts reach every kind of report. */
export function withThreshold(
  result: ScenarioResult,
  threshold: Threshold | undefined,
  denyWarnings: boolean,
): ScenarioResult {
  if (threshold === undefined) return result;
  const ofSearch = factsOf(threshold, result.scenario).map((fact) => diagnosticOf(fact));
  // An unfinished search has no sweep to describe.
  const ofSweep = isUnfinished(threshold) ? [] : result.diagnostics;
  const diagnostics = [...(denyWarnings ? deniedWarnings(ofSearch) : ofSearch), ...ofSweep];
  const verdict = worstVerdict([result.verdict, scenarioVerdict({ ...result, diagnostics })]);
  return { ...result, verdict, threshold, diagnostics };
}

/** The first fact is the answer, or says why there is none. */
function factsOf(threshold: Threshold, scenario: Scenario): readonly Fact[] {
  const { goal, path, firstPassing, confirmedBy, decidedBy, isMonotonic, tried, violatedAt } = threshold;
  if (violatedAt !== undefined) {
    const message = `the search has no answer, because the check of ${decidedBy} fails with ${path} = ${violatedAt}`;
    return [{ kind: 'search-answer', message }];
  }
  if (isUnfinished(threshold)) {
    const message = `the search for the ${goal} ${path} did not finish`;
    return [{ kind: 'seeds-not-run', message, remedy: 'Give it more time, or narrow its range' }];
  }
  if (confirmedBy === null && decidedBy === CUT_SHORT) {
    const message = `the settle phase cuts the fault short with every value of ${path} that was tried`;
    return [{ kind: 'bound-in-doubt', message, remedy: "Raise 'run.for', or omit it" }];
  }
  if (confirmedBy === null && decidedBy === UNTESTED) {
    const message = `no value of ${path} passes with every bound tested; see the warning`;
    return [{ kind: 'bound-in-doubt', message, remedy: IN_REASON }];
  }
  if (confirmedBy === null)
    return [{ kind: 'search-answer', message: `none of the ${tried.length} values of ${path} that were tried passes` }];
  const { first, last } = confirmedBy;
  const confirmation =
    `the ${goal} ${path} that passes is ${firstPassing}, confirmed by ${seedCount(last - first + 1)} that the search ` +
    `did not use (${first}..${last}). More seeds may show a rarer failure`;
  const facts: Fact[] = [{ kind: 'search-answer', message: confirmation }];
  if (!isMonotonic) {
    const beyond = goal === 'smallest' ? 'larger' : 'smaller';
    const message = `the results are not monotonic: some ${beyond} values of ${path} fail, and a better one may lie between those tried`;
    facts.push({ kind: 'not-monotonic', message });
  }
  if (!hasCriterion(scenario)) {
    const message = 'this search has no bound, so a value passes even if the system barely works';
    facts.push({ kind: 'probable-mistake', message, remedy: "Add a bound to 'expect.metrics'" });
  }
  return facts;
}
