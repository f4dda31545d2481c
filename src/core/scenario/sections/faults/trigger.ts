import type { Target, Trigger } from '../../../faults/fault.ts';
import { MESSAGE_EVENTS, PATH_EVENTS } from '../../../faults/trigger-watch.ts';
import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import { renames, rewriting } from '../../fixes/fix.ts';
import type { Problems } from '../../text/problem.ts';
import { asMap, listed, readSection, unknownName } from '../../text/section.ts';
import { described, type MapEntry, type MapTree, type Tree, textOf, valueAt } from '../../text/tree.ts';
import type { Topology } from '../topology.ts';
import { MATCH_FIELDS, TRIGGER_EVENTS, TRIGGER_FIELDS } from './fault-table.ts';
import { type EventParties, readTarget, type TargetContext } from './target.ts';

type EventName = keyof typeof TRIGGER_EVENTS;
const EVENTS = Object.keys(TRIGGER_EVENTS) as readonly EventName[];

/** The built-in kinds of observation. The name of a custom kind contains a colon. */
export const OBSERVATION_KINDS = [
  'role',
  'suspect',
  'trust',
  'vote',
  'commit',
  'apply',
  'restore',
  'invoke',
  'ok',
  'mark',
  'crash',
  'restart',
  'pause',
  'resume',
] as const;

/**
 * Reads a trigger such as `when: { send: RequestVote, from: candidate, nth: 2 }`. Reports an error and returns null if
 * it has no event.
 */
export function readTrigger(tree: Tree, entry: Omit<TargetContext, 'verb' | 'clients' | 'parties'>): Trigger | null {
  const context: TargetContext = { ...entry, verb: 'when', clients: true, parties: null };
  const { problems } = context;
  const [message = 'Request'] = Object.keys(context.topology?.protocol.receives ?? {});
  const map = asMap(tree, 'when', problems, `an event, as in 'when: { deliver: ${message} }'`);
  const event = map === null ? null : eventOf(map, problems);
  if (map === null || event === null) return null;
  const rest = { ...map, entries: map.entries.filter(({ key }) => key !== event.key) };
  const beside: readonly string[] = TRIGGER_EVENTS[event.key].beside;
  const { from, to, node, where, unsynced, uptime, nth, every, delay } = readSection(
    rest,
    fieldsBeside(beside),
    'when',
    problems,
  );
  const everyNth = every && rest.entries.find(({ key }) => key === 'nth');
  if (everyNth) problems.error(everyNth.keySpan, "'nth' and 'every' are mutually exclusive");
  const who = (party: Tree | null | undefined): Target | null => (party == null ? null : readParty(party, context));
  const subject = isOutcome(event, context) ? '' : readSubject(event.key, event.value, context);
  const isKey = namesKey(event.key, context) && !context.topology!.protocol.disk.includes(subject);
  return {
    event: event.key,
    subject,
    ...(isKey && { isKey }),
    from: who(from),
    to: who(to),
    node: who(node),
    ...(where && { where: readWhere(where, problems) }),
    ...(unsynced && { unsynced }),
    ...(uptime > 0 && { uptimeUs: uptime }),
    nth,
    every,
    delayUs: delay,
  };
}

/** A program does not declare cells or logs. It has one store, so a trigger may name any key of that store. */
function namesKey(event: EventName, { topology }: Pick<TargetContext, 'topology'>): boolean {
  return (
    (event === 'write' || event === 'durable') && topology !== null && !capabilitiesOf(topology.protocol).isDeclared
  );
}

function readWhere(tree: Tree, problems: Problems): Readonly<Record<string, unknown>> {
  const map = asMap(tree, 'where', problems, "fields of the message, as in 'where: { outcome: commit }'");
  const fields = (map?.entries ?? []).map(({ key, value }) => {
    if (value.kind === 'scalar') return [key, value.value];
    problems.error(value.span, `'where' cannot compare a field with ${described(value)}`, {
      expected: 'a string, a number, true or false',
    });
    return [key, null];
  });
  return Object.fromEntries(fields);
}

/** Textbooks name the messages Commit and Abort, which the commit protocols send as one type. Reports such a name. */
function isOutcome(event: MapEntry, { topology, problems }: TargetContext): boolean {
  const name = textOf(event.value) ?? '';
  const outcome = /^(?:global|do)?[-_]?(commit|abort)$/i.exec(name)?.[1]?.toLowerCase();
  const receives = topology?.protocol.transactions === undefined ? {} : topology.protocol.receives;
  if (outcome === undefined || !(event.key in MESSAGE_EVENTS) || !('Decision' in receives) || name in receives)
    return false;
  const fields = [`${event.key}: Decision`, `where: { outcome: ${outcome} }`];
  problems.error(event.value.span, `unknown message type '${name}'`, {
    fixes: [{ edits: [rewriting(event, fields)], words: `'${fields.join(', ')}'` }],
  });
  return true;
}

/** Infers the sender and receiver of a trigger event. Only clients send requests and receive replies. */
export function partiesOf(when: Tree | null): EventParties | null {
  if (when === null) return null;
  const message = when.kind === 'map' ? (valueAt(when, 'send') ?? valueAt(when, 'deliver')) : null;
  const type = textOf(message ?? (when.kind === 'map' ? valueAt(when, 'sent') : null));
  return {
    message: message !== null,
    sender: type === 'Request' ? 'client' : 'node',
    receiver: type === 'Reply' ? 'client' : 'node',
  };
}

/** An event has one sender and one receiver, so selectors that choose several nodes are invalid. */
function readParty(tree: Tree, context: TargetContext): Target {
  const target = readTarget(tree, { ...context, clients: true });
  if (target.kind === 'minority' || target.kind === 'majority' || (target.kind === 'any' && target.count > 1)) {
    const expected = 'a node, a client, a role, any, { any: 1, of: follower }, or a list of these';
    context.problems.error(tree.span, 'this selector chooses several nodes, but an event filter matches one node', {
      expected,
    });
  }
  return target;
}

/** Returns the trigger fields that are valid for this event. */
function fieldsBeside(beside: readonly string[]): typeof TRIGGER_FIELDS {
  const fields = Object.entries(TRIGGER_FIELDS).filter(
    ([name]) => Object.hasOwn(MATCH_FIELDS, name) || beside.includes(name),
  );
  return Object.fromEntries(fields) as unknown as typeof TRIGGER_FIELDS;
}

function eventOf(map: MapTree, problems: Problems): (MapEntry & { readonly key: EventName }) | null {
  const events = map.entries.filter((entry): entry is MapEntry & { key: EventName } =>
    (EVENTS as readonly string[]).includes(entry.key),
  );
  if (events[1] !== undefined) {
    problems.error(events[1].keySpan, `two events in one 'when': ${events[0]?.key} and ${events[1].key}`);
  }
  if (events[0] === undefined) {
    const unknown = map.entries.filter(({ key }) => !Object.hasOwn(TRIGGER_FIELDS, key));
    const fixes = unknown.flatMap(({ key, keySpan }) => renames(keySpan, key, EVENTS));
    problems.error(map.span, "this 'when' has no event", { expected: listed(EVENTS), fixes });
  }
  return events[0] ?? null;
}

function readSubject(event: EventName, tree: Tree, { topology, problems }: TargetContext): string {
  if (tree.kind !== 'scalar' || typeof tree.value !== 'string') {
    problems.error(tree.span, `${described(tree)} is not a name that '${event}' can match`);
    return '';
  }
  if (PATH_EVENTS.includes(event)) {
    if (topology !== null && capabilitiesOf(topology.protocol).files === 'never')
      problems.error(
        tree.span,
        `only programs have files that '${event}' can match. For a cell, log or map, use 'write'`,
      );
    return tree.text;
  }
  if (namesKey(event, { topology })) return tree.text;
  const known = topology === null ? null : subjectsOf(event, topology);
  const own = capabilitiesOf(topology?.protocol ?? {}).runsExecutables
    ? event !== 'observe' || topology!.protocol.observes?.includes(tree.text)
    : event === 'observe' && tree.text.includes(':');
  if (known !== null && !own && !isUndeclared(event, topology!) && !known.names.includes(tree.text)) {
    unknownName(known.kind, tree.text, tree.span, known.names, problems);
  }
  return tree.text;
}

/**
 * Returns true if the names that this event can match cannot be validated. Programs do not declare their message
 * types, and they do not have to declare their coverage marks.
 */
function isUndeclared(event: EventName, { protocol }: Topology): boolean {
  const isOpen = event in MESSAGE_EVENTS || (event === 'mark' && Object.keys(protocol.marks).length === 0);
  return !capabilitiesOf(protocol).isDeclared && isOpen;
}

export function subjectsOf(
  event: EventName,
  { protocol }: Pick<Topology, 'protocol'>,
): { readonly kind: string; readonly names: readonly string[] } {
  if (event in MESSAGE_EVENTS) {
    return { kind: 'message type', names: [...new Set([...Object.keys(protocol.receives), 'Request', 'Reply'])] };
  }
  if (event === 'observe') {
    return { kind: 'observation', names: [...new Set([...OBSERVATION_KINDS, ...protocol.heldRoles])] };
  }
  if (event === 'mark') return { kind: 'mark', names: Object.keys(protocol.marks) };
  return { kind: 'cell, log or map', names: protocol.disk };
}
