import { asDuration } from '../../../core/base/text/written-durations.ts';
import { faultNamed } from '../../../core/faults/traits.ts';
import type { Document } from '../../../core/scenario/index.ts';
import { workloads } from '../../../core/workloads/registry.ts';
import { keySettingsOf } from '../../../core/workloads/workload.ts';
import type { Failing } from '../../../report/results/shrinking.ts';
import { withLateEntriesAt, withNemesisBetween } from './nemesis-windows.ts';
import { durationOf } from './times.ts';

/** Generates smaller candidate scenarios, starting with the largest reduction. */
export type Pass = (failing: Failing) => Iterable<Document>;

export type Fields = Readonly<Record<string, unknown>>;

/** The settings of `network` that are faults. */
export const DISTURBANCES = ['loss', 'duplicate', 'corrupt'];

/** The shrinking passes. Passes that make later runs cheaper come first. */
export const passes: readonly Pass[] = [
  earlierEnd,
  fewerFaults,
  fewerNemesisEntries,
  fewerClients,
  fewerNodes,
  fewerOperations,
  calmerWorld,
  usualOptions,
  shorterFaults,
  rounderTimes,
];

/** The passes that are worth their runs if each run takes seconds. */
export const largePasses: readonly Pass[] = [fewerClients, calmerWorld];

export function faultsOf({ faults }: Document): readonly Fields[] {
  return Array.isArray(faults) ? faults : [];
}

/** Removes all faults of one type at once, starting with the most frequent type, such as hundreds of dropped messages. */
export function* fewerKindsOfFault({ document }: Failing): Generator<Document> {
  const faults = faultsOf(document);
  const verbOf = (fault: Fields) => Object.keys(fault).find((key) => faultNamed(key));
  const rests = [...new Set(faults.map(verbOf))].map((verb) => faults.filter((fault) => verbOf(fault) !== verb));
  for (const rest of rests.sort((a, b) => a.length - b.length)) yield { ...document, faults: rest };
}

/** Removes single faults, which other reductions may have made unnecessary. */
function* fewerFaults({ document }: Failing): Generator<Document> {
  const faults = faultsOf(document);
  for (const index of faults.keys()) yield { ...document, faults: faults.toSpliced(index, 1) };
}

/**
 * Replaces each trigger that has a delay by the time at which its fault fired. A trigger counts matching events from
 * the start of the run, so it fires at a different moment as soon as an earlier fault is removed. A trigger without a
 * delay is kept, because it fires inside a handler or on a message, and a time cannot identify that point.
 */
export function withoutTriggers({ document, result }: Failing): Document {
  const faults = faultsOf(document).map((fault, index) => {
    const [episode, again] = result.faults.filter(({ entry }) => entry === `faults[${index}]`);
    const { when, ...rest } = fault;
    const isNamed = episode !== undefined && !/sender|receiver/.test(JSON.stringify(rest));
    const isTimed = isNamed && again === undefined && (durationOf(fieldsOf(when).delay) ?? 0) > 0;
    return isTimed ? { at: asDuration(episode.startUs), ...rest } : fault;
  });
  return { ...document, faults };
}

/**
 * Keeps `size` consecutive faults, starting with the last ones, and moves them toward the start of the run. The fault-free
 * periods before and after them are proportional to their time span, because the protocol's timeouts are unknown.
 */
export function* excerpts({ document }: Failing, size: number): Generator<Document> {
  const faults = faultsOf(document);
  const run = fieldsOf(document.run);
  const [length, settle] = [durationOf(run.for), durationOf(run.settle)];
  if (length === null || settle === null || faults.length <= size) return;
  const stride = Math.ceil(size / 3);
  for (let end = faults.length; end > size - stride; end -= stride) {
    const kept = faults.slice(Math.max(0, end - size), end);
    const times = kept.flatMap(({ at }) => durationOf(at) ?? []);
    const [first, last] = times.length === 0 ? [0, length] : [Math.min(...times), Math.max(...times)];
    const margin = Math.max(last - first, length / 4);
    const shift = Math.max(0, Math.floor((first - margin / 2) / 1000) * 1000);
    const moved = kept.map((fault) => {
      const at = durationOf(fault.at);
      return at === null ? fault : { ...fault, at: asDuration(at - shift) };
    });
    yield ending({ ...document, faults: moved }, Math.ceil((last + margin - shift) / 100_000) * 100_000, settle);
  }
}

/** Removes single entries of a nemesis that could not be converted to a fixed schedule. */
export function* fewerNemesisEntries({ document }: Failing): Generator<Document> {
  const { nemesis } = document;
  const entries = fieldsOf(nemesis).faults ?? nemesis;
  if (!Array.isArray(entries) || entries.length < 2) return;
  for (const index of entries.keys()) {
    const faults = entries.toSpliced(index, 1);
    yield { ...document, nemesis: entries === nemesis ? faults : { ...fieldsOf(nemesis), faults } };
  }
}

/**
 * Ends the run just after a safety violation, and removes the faults that did not fire before it. Returns null if
 * there is nothing to cut.
 */
export function cutAtViolation({ document, violation, result }: Failing): Document | null {
  const run = fieldsOf(document.run);
  const [length, settle] = [durationOf(run.for), durationOf(run.settle)];
  if (length === null || settle === null) return null;
  const soon = violation.kind === 'liveness' ? length + settle : Math.ceil((violation.atUs + 1) / 100_000) * 100_000;
  const fired = new Set(result.faults.filter(({ startUs }) => startUs < soon).map(({ entry }) => entry));
  const faults = faultsOf(document).filter((_, index) => fired.has(`faults[${index}]`));
  if (soon >= length + settle) return faults.length < faultsOf(document).length ? { ...document, faults } : null;
  return ending({ ...document, faults }, Math.min(length, soon), Math.max(0, soon - length));
}

/** Yields the run that ends after its violation: first without its later nemesis entries, and then with them. */
function* cutsAtViolation(failing: Failing): Generator<Document> {
  const cut = cutAtViolation(failing);
  if (cut === null) return;
  yield cut;
  const document = withLateEntriesAt(failing.document, durationOf(fieldsOf(cut.run).for)!);
  yield cutAtViolation({ ...failing, document })!;
}

/**
 * Removes what the run itself shows to be needless: everything after the violation, and the faults without an effect.
 * These candidates nearly always fail with the same seed.
 */
export function* knownReductions(failing: Failing): Generator<Document> {
  const { document, result } = failing;
  yield* cutsAtViolation(failing);
  const effective = new Set(result.faults.filter(({ noEffect }) => !noEffect).map(({ entry }) => entry));
  const faults = faultsOf(document).filter((_, index) => effective.has(`faults[${index}]`));
  if (faults.length < faultsOf(document).length) yield { ...document, faults };
}

/** Ends the run soon after the violation, and removes later faults. */
export function* earlierEnd(failing: Failing): Generator<Document> {
  const { document } = failing;
  const run = fieldsOf(document.run);
  const [length, settle] = [durationOf(run.for), durationOf(run.settle)];
  if (length === null || settle === null) return;
  yield* cutsAtViolation(failing);
  for (const part of [0.25, 0.5, 0.75, 0.9]) {
    const shorter = Math.ceil((length * part) / 100_000) * 100_000;
    if (shorter < length) yield ending(document, shorter, settle);
  }
  for (const part of [0, 0.25, 0.5, 0.75]) {
    const shorter = Math.ceil((settle * part) / 100_000) * 100_000;
    if (shorter < settle) yield ending(document, length, shorter);
  }
}

export function ending(document: Document, forUs: number, settleUs: number): Document {
  const faults = faultsOf(document).filter(({ at }) => (durationOf(at) ?? 0) < forUs);
  const run = { ...fieldsOf(document.run), for: asDuration(forUs), settle: asDuration(settleUs) };
  return withNemesisBetween({ ...document, run, faults }, 0, forUs);
}

function* fewerClients({ document }: Failing): Generator<Document> {
  const clients = fieldsOf(document.clients);
  const { count } = clients;
  if (typeof count !== 'number') return;
  for (const fewer of new Set([0, 1, Math.floor(count / 2), count - 1])) {
    if (fewer < 0 || fewer >= count) continue;
    const gone = new Set(Array.from({ length: count - fewer }, (_, index) => `c${fewer + 1 + index}`));
    yield { ...withoutNodes(document, gone), clients: fewer === 0 ? { count: 0 } : { ...clients, count: fewer } };
  }
}

/**
 * Whether a stall involves a fault that never heals. With fewer nodes or other options, even a correct protocol might
 * not tolerate that fault. The smaller scenario would then stall for a different reason.
 */
function dependsOnTolerance({ document, violation }: Failing): boolean {
  return violation.kind === 'liveness' && faultsOf(document).some((fault) => fault.for === 'forever');
}

function* fewerNodes(failing: Failing): Generator<Document> {
  if (dependsOnTolerance(failing)) return;
  const { document } = failing;
  const { nodes } = document;
  if (typeof nodes === 'number') {
    const first = firstNodeOf(document);
    for (let fewer = 1; fewer < nodes; fewer += 1) {
      const gone = new Set(Array.from({ length: nodes - fewer }, (_, index) => `n${fewer + first + index}`));
      yield { ...withoutNodes(document, gone), nodes: fewer };
    }
    return;
  }
  for (const [role, count] of Object.entries(fieldsOf(nodes))) {
    if (typeof count !== 'number' || count <= 1) continue;
    yield { ...withoutNodes(document, new Set([`${role}${count}`])), nodes: { ...fieldsOf(nodes), [role]: count - 1 } };
  }
}

/** Removes nodes or clients from the faults and links that name them. */
function withoutNodes(document: Document, gone: ReadonlySet<string>): Document {
  const network = fieldsOf(document.network);
  const links = Array.isArray(network.links) && { network: { ...network, links: remaining(network.links, gone) } };
  return { ...document, ...links, faults: remaining(faultsOf(document), gone) };
}

/** Drops the entries that have no target left. */
function remaining(faults: readonly Fields[], gone: ReadonlySet<string>): readonly Fields[] {
  return faults.flatMap((fault) => {
    const entries = Object.entries(fault).map(([key, value]) => {
      return [key, faultNamed(key)?.subject === 'groups' ? prunedGroups(value, gone) : pruned(value, gone)] as const;
    });
    return entries.some(([, value]) => value === NOBODY) ? [] : [Object.fromEntries(entries)];
  });
}

const NOBODY = Symbol('nobody');

/** A partition group is still written as a list even if only one node is left in it. */
function prunedGroups(groups: unknown, gone: ReadonlySet<string>): unknown {
  if (!Array.isArray(groups)) return groups;
  const left = groups
    .map((group) => [group].flat().filter((node) => !gone.has(node)))
    .filter((group) => group.length > 0);
  return left.length < 2 ? NOBODY : left;
}

function pruned(value: unknown, gone: ReadonlySet<string>): unknown {
  if (typeof value === 'string') return gone.has(value) ? NOBODY : value;
  if (Array.isArray(value)) {
    const left = value.map((item) => pruned(item, gone)).filter((item) => item !== NOBODY);
    return left.length === 0 ? NOBODY : left.length === 1 && typeof left[0] === 'string' ? left[0] : left;
  }
  if (typeof value !== 'object' || value === null) return value;
  const entries = Object.entries(value).map(([key, item]) => [key, pruned(item, gone)] as const);
  return entries.some(([, item]) => item === NOBODY) ? NOBODY : Object.fromEntries(entries);
}

function* fewerOperations({ document }: Failing): Generator<Document> {
  const clients = fieldsOf(document.clients);
  if (clients.count === 0) return;
  const changed = (changes: Fields): Document => ({ ...document, clients: { ...clients, ...changes } });
  const lacksKeys = workloads.some((each) => each.name === clients.workload && keySettingsOf(each).length === 0);
  if (lacksKeys && clients.keys !== undefined) yield { ...document, clients: without(clients, 'keys') };
  if (typeof clients.keys === 'number' && clients.keys > 1) yield changed({ keys: 1 });
  const [, rate] = /^(\d+)\/s$/.exec(String(clients.rate)) ?? [];
  for (const fewer of new Set([1, 2, 5, 10, 20, Math.ceil(Number(rate) / 2)]))
    if (fewer < Number(rate)) yield changed({ rate: `${fewer}/s` });
  const mix = Object.keys(fieldsOf(clients.mix));
  for (const operation of mix) if (mix.length > 1) yield changed({ mix: without(fieldsOf(clients.mix), operation) });
  for (const key of ['phases', 'retry', 'think', 'timeout']) {
    if (clients[key] !== undefined) yield { ...document, clients: without(clients, key) };
  }
}

/** Returns the same cluster and clients without any fault or message loss. */
export function undisturbed(document: Document): Document {
  return ['faults', 'nemesis', 'network', 'disk', 'clocks'].reduce(without, document);
}

/** Reduces message loss, and resets the network, disk and clock settings to their defaults. */
function* calmerWorld({ document }: Failing): Generator<Document> {
  for (const field of ['nemesis', 'network', 'disk', 'clocks'])
    if (document[field] !== undefined) yield without(document, field);
  const network = fieldsOf(document.network);
  for (const key of Object.keys(network)) yield { ...document, network: without(network, key) };
  for (const key of DISTURBANCES) {
    const [, percent] = /^(\d+(?:\.\d+)?)%$/.exec(String(network[key])) ?? [];
    const half = Math.round(Number(percent) * 5) / 10;
    if (half >= 0.5) yield { ...document, network: { ...network, [key]: `${half}%` } };
  }
}

/** The reductions that spare a reader the most: one node fewer, or a network without one of its disturbances. */
export function* simplerSetting(failing: Failing): Generator<Document> {
  const { document } = failing;
  const network = fieldsOf(document.network);
  for (const key of DISTURBANCES) if (network[key] !== undefined) yield { ...document, network: without(network, key) };
  yield* [...fewerNodes({ ...failing, document: sparingLastNode(document) })].slice(-1);
}

/** Moves the faults of the last node to a node that has none, so that they remain if the cluster loses that node. */
function sparingLastNode(document: Document): Document {
  const { nodes } = document;
  if (typeof nodes !== 'number') return document;
  const names = Array.from({ length: nodes }, (_, index) => `"n${firstNodeOf(document) + index}"`);
  const faults = JSON.stringify(faultsOf(document));
  const spare = names.find((name) => !faults.includes(name));
  return spare === undefined ? document : { ...document, faults: JSON.parse(faults.replaceAll(names.at(-1)!, spare)) };
}

function firstNodeOf({ protocol }: Document): number {
  return fieldsOf(protocol).firstNode === 'n0' ? 0 : 1;
}

function* usualOptions(failing: Failing): Generator<Document> {
  if (dependsOnTolerance(failing)) return;
  const { document } = failing;
  const protocol = fieldsOf(document.protocol);
  // If an async program has no definition file, its options have no defaults.
  if (protocol.use === undefined && protocol.main !== undefined) return;
  // With `speaks: sockets`, keep all fields, because they configure the server. If one were removed, the server might
  // violate the same property for an unrelated reason.
  if (
    protocol.speaks === 'sockets' ||
    protocol.system !== undefined ||
    (protocol.run instanceof Object && !Array.isArray(protocol.run))
  )
    return;
  for (const key of Object.keys(protocol))
    if (key !== 'use' && key !== 'preset') yield { ...document, protocol: without(protocol, key) };
}

function* shorterFaults({ document }: Failing): Generator<Document> {
  for (const [index, fault] of faultsOf(document).entries()) {
    const { for: lasts, ...others } = fault;
    const length = durationOf(lasts);
    for (const part of [16, 4, 2]) {
      const shorter = length === null ? 0 : Math.floor(length / part / 1000) * 1000;
      if (shorter > 0) yield withFault(document, index, { ...fault, for: asDuration(shorter) });
    }
    const modifiers = Object.keys(others).slice(2);
    for (const key of modifiers) yield withFault(document, index, without(fault, key));
  }
}

/** Rounds times to make them easier to read. */
export function* rounderTimes({ document }: Failing): Generator<Document> {
  const endUs = durationOf(fieldsOf(document.run).for) ?? Number.POSITIVE_INFINITY;
  for (const step of [1_000_000, 100_000, 10_000, 1_000]) {
    for (const [index, fault] of faultsOf(document).entries()) {
      for (const key of ['at', 'for']) {
        const time = durationOf(fault[key]);
        const rounded = time === null ? 0 : Math.round(time / step) * step;
        // A fault that starts when the settle phase begins would end immediately.
        if (key === 'at' && rounded >= endUs) continue;
        // `shorterFaults` would halve this length again, and the two passes would alternate forever.
        if (key === 'for' && time !== null && rounded >= 2 * time) continue;
        // Times are only ever rounded to a coarser unit, which guarantees that shrinking terminates.
        if (time !== null && rounded > 0 && rounded !== time && time % step !== 0) {
          yield withFault(document, index, { ...fault, [key]: asDuration(rounded) });
        }
      }
    }
  }
}

function withFault(document: Document, index: number, fault: Fields): Document {
  return { ...document, faults: faultsOf(document).with(index, fault) };
}

function without(fields: Fields, key: string): Fields {
  return Object.fromEntries(Object.entries(fields).filter(([name]) => name !== key));
}

export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : {};
}
