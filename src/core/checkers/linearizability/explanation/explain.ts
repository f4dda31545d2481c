import { whoIs } from '../../../base/text/process-names.ts';
import { keepingContents } from '../../../models/json.ts';
import type { Model } from '../../../models/model.ts';
import { isBuiltIn } from '../../../models/origin.ts';
import { type History, momentOf } from '../../../workloads/history.ts';
import type { Kinds } from '../kinds.ts';
import { NOTHING, type ObjectHistory } from '../object-history.ts';
import type { LinearizabilityOptions, LinearizabilityViolation } from '../result.ts';
import type { Transitions } from '../transitions.ts';
import type { FailedSearch } from './locate.ts';
import { describeCall, describeReturn, describeStates, MOST_STATES, type Say, sayAll } from './wording.ts';

/**
 * Describes the earliest return that cannot be linearized on a failing object.
 *
 * @param why a clause that explains why the response is wrong, or null to list the possible states instead
 */
export function explain(
  history: History,
  model: Model,
  kinds: Kinds,
  portfolio: FailedSearch,
  why: string | null,
  { nameOf = (process) => whoIs(history, process) }: LinearizabilityOptions,
): LinearizabilityViolation {
  const object = portfolio.history;
  const { entry, states, mayBeMore } = portfolio.blocked;
  const operation = ~object.entries[entry]!;
  const event = object.completion[operation]!;
  const asked = history.at(object.source[operation]!)!;
  const returned = history.at(event)!;
  const possible = states.map((state) => portfolio.transitions.stateOf(state));
  const name = object.key === '' ? `the ${model.name}` : object.key;
  const { expectation } = kinds.list[object.kind[operation]!]!;
  const writer = onlyWriter(portfolio, operation);
  const wrote = writer === null || writer === NOTHING ? [] : [history.at(object.source[writer]!)!.value];
  const say = sayAll([asked.value, returned.value, ...wrote, ...possible.slice(0, MOST_STATES)]);
  const claim = `${nameOf(asked.process)}'s ${describeReturn(asked, returned, expectation, say)} ${momentOf(history, event)}`;
  return {
    event,
    process: asked.process,
    f: asked.f,
    key: asked.key,
    asked: asked.value,
    value: returned.value,
    timeUs: returned.timeUs,
    invokedUs: asked.timeUs,
    states: isBuiltIn(model) ? possible : JSON.parse(JSON.stringify(possible, keepingContents)),
    moreStates: mayBeMore,
    leftBy: writer === null || writer === NOTHING ? null : object.completion[writer]!,
    open: openAt(object, operation, entry),
    message:
      why === null
        ? `${claim}, but ${name} ${describeStates(possible, mayBeMore, say)}${sinceWhen(history, object, writer, nameOf, say)}`
        : `${claim}, ${why}`,
  };
}

/**
 * Returns the write that produced the only possible state. This is the last write that returned before the call, or
 * NOTHING for the initial state. Returns null if several states are possible, or if a concurrent or later operation
 * could also have produced the state.
 */
function onlyWriter(
  { history: object, transitions, blocked: { entry, states, mayBeMore } }: FailedSearch,
  operation: number,
): number | null {
  if (states.length !== 1 || mayBeMore) return null;
  const state = states[0]!;
  const writer = lastWriter(object, transitions, object.callAt[operation]!, state);
  const since = writer === NOTHING ? -1 : object.callAt[writer]!;
  for (let other = 0; other < object.operations && object.callAt[other]! < entry; other++) {
    if (other === writer || other === operation || object.returnAt[other]! < since) continue;
    if (transitions.canLeadTo(object.kind[other]!, state)) return null;
  }
  return writer !== NOTHING || state === transitions.initial ? writer : null;
}

function sinceWhen(
  history: History,
  object: ObjectHistory,
  writer: number | null,
  nameOf: (process: number) => string,
  say: Say,
): string {
  if (writer === null) return '';
  if (writer === NOTHING) return ', its initial value';
  const asked = history.at(object.source[writer]!)!;
  const end = object.completion[writer]!;
  return `, after ${nameOf(asked.process)}'s ${describeCall(asked, say)} returned ${momentOf(history, end)}`;
}

/**
 * Returns the last write that returned before the given history position and could have produced the state. Returns
 * NOTHING if there is no such write.
 */
function lastWriter(object: ObjectHistory, transitions: Transitions, before: number, state: number): number {
  for (let entry = before - 1; entry >= 0; entry--) {
    const writer = ~object.entries[entry]!;
    if (writer >= 0 && transitions.canLeadTo(object.kind[writer]!, state)) return writer;
  }
  return NOTHING;
}

/** Returns the `invoke` event indexes of the other operations that were in flight when this operation returned. */
function openAt(object: ObjectHistory, operation: number, entry: number): number[] {
  const open: number[] = [];
  for (let other = 0; other < object.operations; other++) {
    if (other === operation || object.callAt[other]! > entry || object.returnAt[other]! < entry) continue;
    open.push(object.source[other]!);
  }
  return open;
}
