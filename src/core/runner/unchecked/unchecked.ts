// Finds what was not checked. It subtracts, so a check cannot vanish without an entry.
import { progress } from '../../checkers/liveness/progress.ts';
import { findLiveness } from '../../checkers/liveness/registry.ts';
import { areMet } from '../../checkers/property.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { Scenario, UsualCheck } from '../../scenario/scenario.ts';
import type { UncheckedProperty } from '../../verdicts/unchecked.ts';
import { isWrittenByUser } from '../checks/check-traits.ts';
import type { ExpectationResult } from '../expectation-result.ts';
import type { ScenarioResult } from '../scenario-result.ts';
import { idlePropertiesIn } from '../sweep/drill-checks.ts';
import { whichSeeds } from '../sweep/wording.ts';
import { type Why, whyOmitted, withoutLoad } from './reasons.ts';

type Totals = Pick<ScenarioResult, 'scenario' | 'expectations' | 'evidence'>;

/** The check has run, and another diagnostic gives the outcome. */
const FINDINGS = ['undeclared-stop', 'silent-sdk'] as const;
/** These causes concern the system under test, so they also help to understand a failed seed. */
const OF_SYSTEM: readonly UncheckedProperty['cause'][] = ['options', 'lost-role'];
const NOTHING_TO_EXAMINE = 'the runs had nothing to examine';
const LEFT_TO_OTHER_DRILLS = 'this drill does not exercise it';

/** Returns the checks that the scenario has or would usually have, and that got no verdict. */
export function uncheckedOf(totals: Totals): readonly UncheckedProperty[] {
  const { scenario, evidence } = totals;
  // The reader of a lab's report cannot change the checks.
  if (evidence.runs === 0 || scenario.expect.areFixed) return [];
  const entries = entriesOf(totals);
  return evidence.verdicts.fail.seeds === 0 ? entries : entries.filter(({ cause }) => OF_SYSTEM.includes(cause));
}

function entriesOf(totals: Totals): readonly UncheckedProperty[] {
  const { scenario, evidence } = totals;
  const expected = expectedChecks(scenario).filter((check) => !isExempt(check, scenario, evidence.examined.observed));
  return expected.flatMap((check) => {
    const results = totals.expectations.filter(({ name }) => name === check.name);
    if (check.part !== undefined) return isReversed(check, results) ? [] : entryFor(check, whyOmitted(check, scenario));
    const waiver = whyWaived(results, totals);
    if (waiver !== null) return entryFor(check, waiver);
    if (results.some((each) => hasVerdict(each, totals))) return missingParts(check, totals);
    if (results.length > 0) return entryFor(check, whyIdle(results[0]!, totals));
    return whyAbsent(check, totals).map((why) => entryFor(check, why));
  });
}

/** Whether the user has written the opposite of a replaced check, and so has dropped it on purpose. */
function isReversed(check: UsualCheck, results: readonly ExpectationResult[]): boolean {
  if (check.kind === 'violation') return results.some(({ line }) => line !== null);
  return results.some(({ kind }) => kind === 'violated');
}

/** A liveness property also passes if it demands nothing of any node or operation. */
function whyWaived(results: readonly ExpectationResult[], { evidence }: Totals): Why | null {
  const passed = results.find(({ kind, verdict }) => kind === 'eventually' && verdict === 'pass');
  if (passed === undefined) return null;
  const reason = evidence.examined.whyIdle(passed.name, 'comparison');
  if (reason === null) return null;
  const hasOwnNote = evidence.seedFacts.has({ kind: 'may-stop', property: passed.name });
  return { cause: 'idle', reason, ...(hasOwnNote && { hasOwnNote }) };
}

export function entryFor({ name, kind, part }: UsualCheck, why: Why): UncheckedProperty {
  return { name, kind, ...(part && { part }), ...why };
}

/** Returns the usual checks and the scenario's own properties, each once. */
export function expectedChecks({ expect }: Scenario): readonly UsualCheck[] {
  const all: readonly UsualCheck[] = [
    ...(expect.usual ?? []),
    ...expect.always.map(({ property }) => ({ name: property, kind: 'safety' as const })),
    ...expect.eventually.map(({ property }) => ({ name: property, kind: 'liveness' as const })),
  ];
  const isSame = (one: UsualCheck, other: UsualCheck) => one.name === other.name && one.part === other.part;
  return all.filter((check) => all.find((other) => isSame(check, other)) === check);
}

/**
 * A default property is exempt if it declares a feature that the scenario does not use.
 *
 * @param observed the kinds of observation that the nodes have reported
 */
export function isExempt(
  { name, kind, needs, omittedBy }: UsualCheck,
  scenario: Scenario,
  observed: readonly string[],
): boolean {
  const { protocol, expect } = scenario;
  const own = [...expect.always, ...expect.eventually].filter(({ property }) => property === name);
  if (omittedBy?.cause === 'replaced' || own.some(({ position }) => position !== null)) return false;
  if (expect.unused?.includes(name)) return true;
  const isOptional = protocol.checkedIfReported?.includes(name) === true;
  // Only a check that runs can tell whether the program reports to it.
  if (needs === undefined) return isOptional && own.length > 0;
  const isAskedFor = kind === 'safety' && !isOptional;
  // A log pattern asks for the property, even if no line matches it.
  if (isAskedFor && capabilitiesOf(protocol).readsLogs) return false;
  return !areMet(needs, observed);
}

function hasVerdict({ kind, name, verdict }: ExpectationResult, { evidence }: Totals): boolean {
  // Any other kind of expectation lacks a verdict only if it is left to other seeds, and its own line says so.
  if (verdict !== 'not-judged' || (kind !== 'always' && kind !== 'eventually')) return true;
  return evidence.findings.known.has(name) || FINDINGS.some((kind) => evidence.seedFacts.has({ kind, property: name }));
}

/** A liveness property may have a verdict on some deadlines, although nothing has checked the end of the run. */
function missingParts(check: UsualCheck, { scenario, evidence }: Totals): readonly UncheckedProperty[] {
  const { name, kind, omittedBy } = check;
  const cancelled = evidence.seedFacts.of({ kind: 'idle-in-seed', subject: 'lasting', property: name });
  if (cancelled !== undefined) {
    const reason = `in ${whichSeeds(cancelled)}, ${cancelled.why}`;
    return [{ name, kind, part: 'after its deadline', cause: 'later-fault', reason }];
  }
  const { mustLast } = findLiveness(name, scenario.protocol) ?? {};
  if (kind !== 'liveness' || omittedBy?.cause !== 'list' || mustLast || check.isImplied) return [];
  const own = scenario.expect.eventually.filter(({ property }) => property === name);
  if (own.some(({ after }) => after.kind === 'settle' || after.kind === 'anytime')) return [];
  const reason = "'expect.eventually' replaces its default deadline";
  return [{ name, kind, part: 'after settle', cause: 'list', reason }];
}

function whyAbsent(check: UsualCheck, { scenario, evidence }: Totals): readonly Why[] {
  const isImplied = scenario.expect.implied?.some(({ property }) => property === check.name) === true;
  // A property that nobody has declared never has more than this check.
  if (isImplied && check.isImplied) return [];
  if (isImplied && FINDINGS.some((kind) => evidence.seedFacts.has({ kind, property: check.name }))) return [];
  const runs = [...scenario.expect.always, ...scenario.expect.eventually].some(
    ({ property }) => property === check.name,
  );
  if (runs) return [{ cause: 'idle', reason: evidence.examined.whyIdle(check.name) ?? NOTHING_TO_EXAMINE }];
  // An implied property is watched, so the runs show whether listing it would have made a difference. They do not
  // for `progress`, whose deadline can fail although a stop is waived.
  const reason = check.name === progress.name ? null : evidence.examined.whyIdle(check.name, 'comparison');
  return [reason === null ? whyOmitted(check, scenario) : { cause: 'idle', reason }];
}

function whyIdle({ name, detail, line }: ExpectationResult, { scenario, evidence }: Totals): Why {
  if (idlePropertiesIn(scenario, evidence).includes(name)) return { cause: 'idle', reason: LEFT_TO_OTHER_DRILLS };
  const idle = { cause: 'idle', reason: detail } as const;
  const notes = evidence.seedFacts.where(({ kind }) => kind === 'may-stop' || kind === 'not-covered');
  const hasWarning = line === null && isWrittenByUser(name, scenario);
  if (hasWarning || notes.some(({ property }) => property === name)) return { ...idle, hasOwnNote: true };
  // Without load, many properties are idle, and a line for each would hide the cause.
  const noLoad = withoutLoad(scenario);
  if (noLoad === null) return idle;
  return evidence.examined.isOfHistory(name) ? noLoad : { cause: 'idle', reason: NOTHING_TO_EXAMINE };
}
