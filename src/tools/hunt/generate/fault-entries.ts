import { faultNamed, verbOfSection } from '../../../core/faults/traits.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';

/** Whether an entry belongs in `faults`, as opposed to `nemesis`. */
export function isScripted(entry: Document): boolean {
  return entry.every === undefined && entry.chance === undefined && entry.times === undefined;
}

/** Whether a generated entry is within the protocol's fault model. */
export function isTolerated(entry: Document, { survives, cooperates }: ProtocolDefinition): boolean {
  const fault = faultOfEntry(entry);
  if (isOperatorCommand(entry) && !cooperates.includes(fault.verb)) return false;
  const noWorseThan = fault.lies === undefined ? fault.noWorseThan?.(entry) : null;
  return [fault.verb, noWorseThan].some((verb) => survives.includes(verb ?? ''));
}

/**
 * Whether an entry may disable more nodes than the protocol tolerates. A nemesis enforces that limit, but scripted
 * faults do not.
 */
export function mayExceedLimit(entry: Document, protocol: ProtocolDefinition): boolean {
  return isScripted(entry) && countsTowardsLimit(entry, protocol);
}

/**
 * Whether the nodes that an entry affects count as faulty. A Byzantine protocol limits only the number of misbehaving
 * nodes, so cut links do not count, unless the protocol needs reliable links.
 */
export function countsTowardsLimit(entry: Document, protocol: ProtocolDefinition): boolean {
  const { disables = false, cutsLinks = false, disablesLater } = faultOfEntry(entry);
  const counts = disables || disablesLater !== undefined || (cutsLinks && !isAsynchronousByzantine(protocol));
  return protocol.tolerates !== undefined && counts;
}

/** Like `countsTowardsLimit`, but also true for Byzantine behaviour. */
export function makesFaulty(entry: Document, protocol: ProtocolDefinition): boolean {
  return countsTowardsLimit(entry, protocol) || faultOfEntry(entry).lies !== undefined;
}

/** Whether a protocol tolerates both Byzantine behaviour and lost messages. */
export function isAsynchronousByzantine({ lies, survives }: ProtocolDefinition): boolean {
  return lies !== undefined && survives.includes(verbOfSection('network'));
}

/** Whether an entry is a request that the protocol carries out, such as a membership change. */
export function isOperatorCommand(entry: Document): boolean {
  const { needsProtocol, lies } = faultOfEntry(entry);
  return needsProtocol === true && lies === undefined;
}

/**
 * Aims the generated faults that might stop a test program at servers instead. A test that starts again would fail on
 * its own earlier writes. Its links may still fail.
 */
export function sparingTests(document: Document, base: BaseScenario, draws: Draws): Document {
  const { run, protocol } = base.scenario;
  const { tests = [] } = run;
  if (tests.length === 0) return document;
  const servers = base.clusterOf(document).filter(({ role, joins }) => !joins && !tests.includes(role ?? 'node'));
  // If every node is a test, the tests themselves are the system under test.
  if (servers.length === 0) return document;
  const names = servers.map(({ name }) => name);
  const harmless: readonly unknown[] = [...names, ...servers.map(({ role }) => role), protocol.leaderRole];
  const written: readonly unknown[] = [base.fixed.faults, base.fixed.nemesis].flat();
  const aimed = (entry: Document) => {
    if (written.includes(entry)) return entry;
    const { verb, disables, disablesLater } = faultOfEntry(entry);
    if (!disables && disablesLater === undefined) return entry;
    const targets = entry[verb] === 'sender' ? (entry.when as Document).node : entry[verb];
    if ([targets].flat().every((target) => target !== undefined && harmless.includes(target))) return entry;
    return { ...entry, [verb]: entry[verb] === 'all' ? names : draws.pick(names) };
  };
  const { faults, nemesis } = document;
  return {
    ...document,
    ...(Array.isArray(faults) && { faults: faults.map(aimed) }),
    ...(Array.isArray(nemesis) && { nemesis: nemesis.map(aimed) }),
  };
}

/** With `clients.from`, no Request or Reply is ever sent, so triggers wait for the reported operations instead. */
export function onReportedOperations(document: Document, base: BaseScenario): Document {
  const { nemesis } = document;
  if (base.scenario.clients.from === undefined || !Array.isArray(nemesis) || nemesis === base.fixed.nemesis)
    return document;
  const translated = (entry: Document): Document => {
    const { send, deliver, from, to, delay = '1us' } = (entry.when ?? {}) as Document;
    if (send !== 'Reply' && deliver !== 'Request') return entry;
    const { verb, subject } = faultOfEntry(entry);
    if (subject !== 'target') return entry;
    const isParty = entry[verb] === 'sender' || entry[verb] === 'receiver';
    const when = { observe: send === 'Reply' ? 'ok' : 'invoke', delay };
    return { ...entry, when, [verb]: isParty ? (from ?? to ?? 'any') : entry[verb] };
  };
  return { ...document, nemesis: nemesis.map(translated) };
}

export function faultOfEntry(entry: Document) {
  return Object.keys(entry).flatMap((key) => faultNamed(key) ?? [])[0]!;
}
