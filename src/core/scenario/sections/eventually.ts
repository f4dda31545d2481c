import { asSeconds } from '../../base/text/written-durations.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import { type LivenessProperty, usualWithinUs } from '../../checkers/liveness/property.ts';
import { findLiveness, livenessOf } from '../../checkers/liveness/registry.ts';
import { isBuiltIn } from '../../checkers/property.ts';
import type { FaultEntry } from '../../faults/fault.ts';
import { readLeaf } from '../fields/leaf.ts';
import { splitting } from '../fixes/split.ts';
import { livenessChecks } from '../liveness-checks.ts';
import { isRoleLost } from '../lost-role.ts';
import { findFault } from '../registry.ts';
import type { EventuallyExpectation, Scenario } from '../scenario.ts';
import { positionOf } from '../text/problem.ts';
import { asList, unknownName } from '../text/section.ts';
import { described, type MapEntry, type MapTree, type Span, type Tree, textOf, valueAt } from '../text/tree.ts';
import type { Reading, Topology } from './topology.ts';

type Run = Scenario['run'];
type Window = Pick<EventuallyExpectation, 'withinUs' | 'after' | 'hasWrittenLimit' | 'omitsAfter'>;
const WITHIN = { kind: 'duration', about: '', default: null, positive: true } as const;
const SETTLE: EventuallyExpectation['after'] = { kind: 'settle' };

/** False for `within: forever`, which only the extra time of a run decides. */
export function hasDeadline({ withinUs }: EventuallyExpectation): boolean {
  return Number.isFinite(withinUs);
}

/** A default limit is only an estimate, so missing it fails no seed. */
export function hasDefaultLimit(entry: EventuallyExpectation): boolean {
  return hasDeadline(entry) && entry.hasWrittenLimit !== true;
}

/** Writes the value of `after` as a scenario does. */
export function afterText(after: EventuallyExpectation['after']): string {
  if (after.kind !== 'fault') return after.kind;
  return after.edge === 'end' ? `${after.verb}.end` : after.verb;
}

/** Returns the liveness expectations that a run checks: the declared ones, followed by the implied ones. */
export function allLiveness({ eventually, implied }: Scenario['expect']): readonly EventuallyExpectation[] {
  return implied === undefined ? eventually : [...eventually, ...implied];
}

/** Returns the names of the liveness properties that are available for this protocol. */
export function livenessNames(topology: Topology | null): readonly string[] {
  return livenessOf(topology?.protocol ?? {}).map(({ name }) => name);
}

/** The other parts of a scenario that affect its liveness expectations. */
export interface RunConditions {
  readonly run: Run;
  readonly faults: readonly FaultEntry[];
  /**
   * True if the scenario is a negative control, meaning that it expects a violation. Such a scenario has no default
   * expectations.
   */
  readonly isControl: boolean;
}

/** Reads `expect.eventually`, which defaults to the protocol's liveness properties. */
export function readEventually(
  tree: Tree | null,
  topology: Topology | null,
  { run, faults, isControl }: RunConditions,
  reading: Reading,
): readonly EventuallyExpectation[] {
  if (tree === null) return topology === null || isControl ? [] : usualExpectations(topology, run, faults);
  const items = asList(tree, 'eventually', reading.problems);
  return items.flatMap((item) => readItem(item, topology, run, reading) ?? []);
}

/**
 * Returns the default liveness expectations. A run without a settle phase has no such expectations. A property is
 * omitted if it needs clients and the scenario has none, or if it depends on nodes that are permanently down.
 */
function usualExpectations(
  topology: Topology,
  run: Run,
  faults: readonly FaultEntry[],
): readonly EventuallyExpectation[] {
  if (run.settleUs === 0) return [];
  const { promised, reported } = livenessChecks(topology);
  const names = [...promised.filter((name) => lostRoleOf(name, topology, faults) === null), ...reported];
  return names.map((name) => usualExpectation(name, topology, null));
}

/** Reads `expect.implied`, which defaults to the undeclared properties that follow from what the nodes do. */
export function readImplied(
  given: { readonly implied: Tree | null; readonly eventually: Tree | null },
  declared: readonly EventuallyExpectation[],
  topology: Topology | null,
  { run, faults, isControl }: RunConditions,
  reading: Reading,
): readonly EventuallyExpectation[] {
  if (topology === null) return [];
  const listed = declared.map(({ property }) => property);
  const isTurnedOff = isControl || run.settleUs === 0 || (given.eventually !== null && listed.length === 0);
  const { promised, implied, derived } = livenessChecks(topology, listed);
  // A user's property may make sense only in the windows for which it is listed.
  const general = listed.filter((name) => isBuiltIn(findLiveness(name, topology.protocol) ?? {}));
  // A list replaces the deadlines of the protocol's own properties, but does not turn them off.
  const usual = isTurnedOff ? [] : [...new Set([...promised, ...implied, ...derived, ...general])];
  const wanted =
    given.implied === null
      ? usual.filter((name) => lostRoleOf(name, topology, faults) === null)
      : readPropertyNames(given.implied, topology, reading);
  const names = wanted.filter((name) => !declared.some((entry) => entry.property === name && seesEnd(entry, topology)));
  return names.map((property) => ({ property, withinUs: Number.POSITIVE_INFINITY, after: SETTLE, position: null }));
}

/** Whether an entry is also checked once the faults have ended. If it is not, its property stays implied. */
function seesEnd({ property: name, after }: EventuallyExpectation, { protocol }: Topology): boolean {
  const property = findLiveness(name, protocol);
  return after.kind === 'settle' || name === progress.name || property === null || property.mustLast === true;
}

function readPropertyNames(tree: Tree, topology: Topology, reading: Reading): readonly string[] {
  const names = asList(tree, 'implied', reading.problems).flatMap((item) => {
    const name = textOf(item);
    if (name !== null) checkProperty(name, item.span, topology, reading);
    else
      reading.problems.error(item.span, `${described(item)} is not a property`, { expected: 'a name such as leader' });
    return name ?? [];
  });
  return [...new Set(names)];
}

/** Returns the role on which a property depends, if all its nodes are permanently down. */
export function lostRoleOf(property: string, topology: Topology, faults: readonly FaultEntry[]): string | null {
  const role = findLiveness(property, topology.protocol)?.waitsFor?.(topology.protocol) ?? null;
  return role !== null && isRoleLost(topology, role, faults) ? role : null;
}

/** The value with which an entry enables a property, such as `one` for `leader`. */
export function entryValueOf(property: string, protocol: Parameters<typeof findLiveness>[1]): string {
  return findLiveness(property, protocol)?.value ?? 'true';
}

/** Returns the entries that have a written limit, the shortest first. Properties listed in `violated` are excluded. */
export function demandedOf({ eventually, violated }: Scenario['expect']): readonly EventuallyExpectation[] {
  const demanded = eventually.filter(({ property }) => violated.every((other) => other.property !== property));
  return demanded.filter(({ hasWrittenLimit }) => hasWrittenLimit).sort((one, other) => one.withinUs - other.withinUs);
}

/**
 * Returns an expectation with the default time limit, measured from the start of the settle phase. `span` is its
 * position in the file, if any.
 */
export function usualExpectation(name: string, topology: Topology | null, span: Span | null): EventuallyExpectation {
  const window = usualWindow(findLiveness(name, topology?.protocol ?? {}), SETTLE, topology);
  return { property: name, ...window, position: span === null ? null : positionOf(span) };
}

/** Returns the window of an expectation that has no `within`. */
function usualWindow(property: LivenessProperty | null, after: Window['after'], topology: Topology | null): Window {
  // Nothing says how fast a user's program should be.
  if (after.kind === 'settle' && property?.needs !== undefined) return { withinUs: Number.POSITIVE_INFINITY, after };
  const { slowestAllowanceUs = 0, clientTimeoutUs = 0 } = topology ?? {};
  const serversUs = Math.max(usualWithinUs(property), slowestAllowanceUs);
  if (property?.usualWithinUs !== undefined) return { withinUs: serversUs, after, hasWrittenLimit: true };
  return { withinUs: serversUs + (property?.needsClients ? clientTimeoutUs : 0), after };
}

function readItem(tree: Tree, topology: Topology | null, run: Run, reading: Reading): EventuallyExpectation | null {
  const { problems } = reading;
  if (tree.kind === 'scalar' && typeof tree.value === 'string') {
    checkProperty(tree.text, tree.span, topology, reading);
    return usualExpectation(tree.text, topology, tree.span);
  }
  if (tree.kind !== 'map') {
    const expected = 'an entry such as { progress: true, within: 1s, after: settle }';
    problems.error(tree.span, `${described(tree)} is not an expectation`, { expected });
    return null;
  }
  const [entry, second] = tree.entries.filter(({ key }) => key !== 'within' && key !== 'after');
  if (entry === undefined) {
    problems.error(tree.span, 'this expectation does not name a property', {
      expected: livenessNames(topology).join(', '),
    });
    return null;
  }
  if (second !== undefined) {
    const fixes = [splitting(tree, [entry], [second])];
    problems.error(second.keySpan, `two expectations in one entry: '${entry.key}' and '${second.key}'`, { fixes });
  }
  const property = findLiveness(entry.key, topology?.protocol ?? {});
  checkProperty(entry.key, entry.keySpan, topology, reading);
  checkValue(property, entry, reading);
  return {
    property: entry.key,
    ...readWindow(tree, property, topology, run, reading),
    position: positionOf(tree.span),
  };
}

function checkProperty(name: string, span: Span, topology: Topology | null, { problems }: Reading): void {
  if (topology === null) return;
  const property = findLiveness(name, topology.protocol);
  const whyNot = property?.whyNotJudged?.(topology.protocol) ?? null;
  if (property === null) unknownName('liveness property', name, span, livenessNames(topology), problems);
  else if (property.needsClients && !topology.hasHistory)
    problems.error(span, `'${name}' needs clients, and there are none`);
  else if (whyNot !== null) problems.error(span, whyNot);
}

function checkValue(property: LivenessProperty | null, { key, value }: MapEntry, { problems }: Reading): void {
  const wanted = property?.value ?? 'true';
  if (value.kind === 'scalar' && value.text === wanted) return;
  problems.error(value.span, `${described(value)} is not a valid value for '${key}'`, {
    expected: `${key}: ${wanted}`,
  });
}

function readWindow(
  map: MapTree,
  property: LivenessProperty | null,
  topology: Topology | null,
  run: Run,
  reading: Reading,
): Window {
  const { problems } = reading;
  const [withinTree, afterTree] = [valueAt(map, 'within'), valueAt(map, 'after')];
  const after = afterTree === null ? SETTLE : readAfter(afterTree, reading);
  if (textOf(withinTree) === 'forever') {
    if (after.kind !== 'settle')
      problems.error(afterTree!.span, "without a deadline, 'after' has no effect", { suggestion: 'Remove it.' });
    return { withinUs: Number.POSITIVE_INFINITY, after: SETTLE };
  }
  const within = withinTree === null ? null : readLeaf(withinTree, WITHIN, problems);
  if (typeof within !== 'number') return usualWindow(property, after, topology);
  if (after.kind === 'settle' && withinTree !== null && within > run.settleUs) {
    const settle = asSeconds(run.settleUs);
    problems.warning(withinTree.span, `this bound is longer than the settle phase, which lasts ${settle}`, {
      suggestion: "Shorten it, or raise 'run.settle'.",
    });
  }
  return { withinUs: within, after, hasWrittenLimit: true, ...(afterTree === null && { omitsAfter: true }) };
}

function readAfter(tree: Tree, { problems, registry }: Reading): EventuallyExpectation['after'] {
  const text = tree.kind === 'scalar' && typeof tree.value === 'string' ? tree.text : null;
  if (text === null) {
    problems.error(tree.span, `${described(tree)} is not a valid value for 'after'`, {
      expected: 'settle, start, anytime, crash, or crash.end',
    });
    return SETTLE;
  }
  if (text === 'settle' || text === 'start' || text === 'anytime') return { kind: text };
  const [verb = '', edge = 'start', ...rest] = text.split('.');
  if (findFault(registry, verb) === null) {
    unknownName(
      'fault',
      verb,
      tree.span,
      ['settle', 'start', 'anytime', ...registry.faults.map((fault) => fault.verb)],
      problems,
    );
    return SETTLE;
  }
  if ((edge === 'start' || edge === 'end') && rest.length === 0) return { kind: 'fault', verb, edge };
  problems.error(tree.span, `'${text}' is not a valid value for 'after'`, { expected: `${verb} or ${verb}.end` });
  return SETTLE;
}
