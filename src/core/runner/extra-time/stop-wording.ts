// The messages about something that never works again.

import { instant, span } from '../../base/text/quantities.ts';
import { asDuration } from '../../base/text/written-durations.ts';
import { beyondTolerance, notChecked } from '../../checkers/liveness/not-checked.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import { findLiveness } from '../../checkers/liveness/registry.ts';
import { losesAtRandom } from '../../scenario/loses-messages.ts';
import type { EventuallyExpectation, MayStop } from '../../scenario/scenario.ts';
import { afterText } from '../../scenario/sections/eventually.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Snapshot } from '../checks/check-log.ts';
import type { Check } from '../liveness/checks.ts';
import { isFailure, judge } from '../liveness/judge.ts';
import type { Answer } from '../liveness/ledger.ts';
import { timesOf } from '../liveness/ledger-totals.ts';
import { evidenceOf, type ObligationRecord, type Stop } from '../liveness/obligation.ts';
import { excessOf } from '../liveness/tolerance.ts';
import type { ExtraTime } from './extra-time.ts';
import { extentOf, includes, type OperationGroup } from './operations/groups.ts';

export interface StoppedGroup extends ObligationRecord {
  readonly group: OperationGroup;
  readonly stop: Stop;
  readonly lastSuccess: ClientOperation | undefined;
  readonly seen: Snapshot | undefined;
}

const MOST_NAMED = 3;

/** Names some groups. Several keys share one phrase, and so do several clients. */
export function namesOf(groups: readonly OperationGroup[]): string {
  if (groups.length === 1) return groups[0]!.name;
  const phrase = (start: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`${start} ${shortList([...new Set(names)].sort())}`];
  return shortList([
    ...groups.filter((group) => extentOf(group) !== 'key' && group.owner === undefined).map(({ name }) => name),
    ...phrase(
      'the operations of',
      groups.flatMap(({ owner }) => owner ?? []),
    ),
    ...phrase(
      'operations on',
      groups.flatMap(({ key, item }) => key ?? item ?? []),
    ),
  ]);
}

function shortList(names: readonly string[]): string {
  const shown =
    names.length > MOST_NAMED ? [...names.slice(0, MOST_NAMED), `${names.length - MOST_NAMED} more`] : names;
  return shown.length === 1 ? shown[0]! : `${shown.slice(0, -1).join(', ')} and ${shown.at(-1)}`;
}

/** Completes "the run was". */
export function continuedUntil({ scenario, simulation }: ExtraTime): string {
  return `given extra time until ${instant(simulation.now())}${losesAtRandom(scenario) ? ' without random loss' : ''}`;
}

/** Other seeds may be slower, so a suggested limit is longer than the measured time. */
const LIMIT_MARGIN = 1.5;
const SECOND_US = 1_000_000;

/** Says how long a late recovery took, and which limit would accept it. */
export function slowRecovery(
  { scenario }: ExtraTime,
  { property, after, withinUs: limitUs }: EventuallyExpectation,
  stall: string,
  tookUs: Microseconds,
): { readonly message: string; readonly tookUs: Microseconds } {
  const { value = true } = findLiveness(property, scenario.protocol)!;
  const withinUs = SECOND_US * Math.ceil((LIMIT_MARGIN * tookUs) / SECOND_US);
  const entry = `{ ${property}: ${value}, within: ${asDuration(withinUs)}, after: ${afterText(after)} }`;
  const needsSettle = !scenario.run.hasDefaultSettle && scenario.run.settleUs < withinUs;
  // A client's wait may begin later than the window.
  const took = property === progress.name ? 'The longest wait was' : 'It recovered within';
  const message =
    `${stall} ${took} ${span(tookUs, [{ atMost: limitUs / 1000 }])}, and the default limit is only an estimate. ` +
    `If that is fast enough, list this in 'expect.eventually'${needsSettle ? ", and remove 'run.settle'" : ''}: ${entry}. ` +
    'A shorter limit makes it a failure';
  return { message, tookUs };
}

/** Returns the note for a stop that is allowed, and null for any other. */
export function waiverOf(run: ExtraTime, record: ObligationRecord, part?: string): string | null {
  if (judge(record) !== 'may-stop') return null;
  const { isDeclared } = evidenceOf(record, 'stopped')!;
  const why = isDeclared ? "'expect.mayStop' allows the outage" : beyondTolerance(excessOf(run));
  return notChecked(record.obligation.property, why, part);
}

/** Returns the sentences that follow the description of any other stop. They say how to waive it. */
export function explanationOf(
  run: ExtraTime,
  record: ObligationRecord,
  waivers: readonly Partial<MayStop>[],
): readonly string[] {
  const result = judge(record);
  if (result === 'may-stop') return [];
  if (result === 'same-in-control') return ['Some server never serves clients even without the faults'];
  const { property, source } = record.obligation;
  // Waiving everything turns the check off, which only a permanent fault can justify.
  const { tolerance, isWhole } = evidenceOf(record, 'stopped')!;
  const turnsCheckOff = tolerance === 'tolerated' && waivers.some(({ classes }) => classes?.includes('all'));
  if (source === 'implied' && !run.scenario.expect.areFixed) {
    // Another seed may leave another server behind.
    const isNarrow = !isWhole || (!turnsCheckOff && waivers.every(({ servers }) => servers === undefined));
    const narrowRemedy = isNarrow ? run.waivers.suggest(waivers) : null;
    return [isFailure(record) ? IF_ONLY_SLOW : howToDemand(property, run), narrowRemedy ?? howToAllow(property, run)];
  }
  const remedy = turnsCheckOff ? null : run.waivers.suggest(waivers);
  return remedy === null ? [] : [remedy];
}

/** No timer or option shows a wait that the code compares with its clock. */
export const IF_ONLY_SLOW = "If a recovery takes longer, set 'expect.leastWait'";

function howToDemand(name: string, { scenario, ledger }: ExtraTime): string {
  const { eventually } = scenario.expect;
  const { value = true } = findLiveness(name, scenario.protocol)!;
  const entry = `{ ${name}: ${value}, within: forever }`;
  // A list replaces the defaults, so it must repeat those that apply.
  const defaults = eventually.filter((_, index) => timesOf(ledger, index).length > 0);
  const change = eventually.some(({ position }) => position !== null)
    ? `add this to 'expect.eventually': ${entry}`
    : `write this under 'expect': eventually: [${[...defaults.map(({ property }) => property), entry].join(', ')}]`;
  return `To make this a failure, ${change}`;
}

function howToAllow(name: string, run: ExtraTime): string {
  const implied = run.checks.slice(run.scenario.expect.eventually.length);
  const others = implied
    .filter((check) => check.entry.property !== name && applies(run, check))
    .map(({ entry }) => entry.property);
  return `If this is intended, write this under 'expect': implied: [${others.join(', ')}]`;
}

/** Whether the nodes have done anything that an implied property examines. */
function applies({ observers: { liveness } }: ExtraTime, check: Check): boolean {
  // Only a state can be examined without ending the property's first window.
  if (!check.property.isState) return true;
  liveness.extra.beginAttempt(check, 0);
  return liveness.extra.endAttempt(check).kind !== 'idle';
}

/** Describes groups that have the same result. */
export function describeStopped(
  run: ExtraTime,
  stopped: readonly StoppedGroup[],
  waivers: readonly Partial<MayStop>[],
): Answer & ObligationRecord {
  const endOf = ({ lastSuccess }: StoppedGroup) => lastSuccess?.endedUs ?? -1;
  const last = stopped.reduce((one, other) => (endOf(other) > endOf(one) ? other : one));
  const { group, obligation, evidence, lastSuccess } = last;
  const nowUs = run.simulation.now();
  const later = run.observers.history.operations.filter(
    (each) => includes(run, group, each) && (each.endedUs ?? nowUs) > endOf(last),
  );
  // Without the next attempt, a success long before a fault would suggest that the operations stopped before it.
  const next = later.find(({ invokedUs }) => invokedUs >= endOf(last));
  const retry = next === undefined ? '' : ` and were next tried at ${instant(next.invokedUs)}`;
  const past = lastSuccess === undefined ? 'They never worked' : `They last worked at ${instant(endOf(last))}${retry}`;
  const names = namesOf(stopped.map((each) => each.group));
  const waiver = waiverOf(run, last, extentOf(group) === 'everything' ? undefined : names);
  const sentences = [
    `${names} ${SYMPTOM_WORDS[symptomOf(last)]}`,
    past,
    `The run was ${continuedUntil(run)}`,
    ...explanationOf(run, last, waivers),
  ];
  const first = later.find(({ outcome }) => last.stop.isRejected || outcome !== 'fail') ?? group.latest;
  const retried = later.find(({ invokedUs }) => invokedUs >= run.scenario.run.forUs) ?? first;
  // If nothing works, the report shows what the servers repeat instead of single operations.
  const cited = extentOf(group) === 'everything' ? [] : [...new Set([lastSuccess ?? first, first, retried])];
  const report = {
    message: waiver ?? sentences.join('. '),
    extent: extentOf(group),
    symptom: symptomOf(last),
    nodes: [retried.client],
    seen: last.seen,
    evidence: () => cited.map(({ client, endedUs, invokedUs }) => ({ node: client, atUs: endedUs ?? invokedUs })),
  };
  return { obligation, evidence, report };
}

const SYMPTOM_WORDS = {
  unconfirmed: 'may have stopped working, but the clients did not keep trying them',
  rejected: 'are all rejected',
  'no-result': 'get no result',
  stopped: 'stopped working',
} as const;

function symptomOf({ stop, lastSuccess }: StoppedGroup): keyof typeof SYMPTOM_WORDS {
  if (stop.isUnconfirmed) return 'unconfirmed';
  if (stop.isRejected) return 'rejected';
  return lastSuccess === undefined ? 'no-result' : 'stopped';
}
