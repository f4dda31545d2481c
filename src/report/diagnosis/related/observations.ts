import type { RunViolation, TraceRow } from '../../../core/runner/scenario-result.ts';
import { leavesOf } from '../../counterexample/message-fields.ts';
import type { Anchors } from '../anchors.ts';
import type { Disturbance } from '../relevant-faults.ts';
import { isDropBetweenServers, type Step, triggerOf } from '../step.ts';
import { Topics } from '../topics.ts';

const OBSERVATIONS_AT_MOST = 6;
const LOSSES_AT_MOST = 3;
const INTERLEAVED_AT_MOST = 3;
const OBSERVED = 0.5;
const LOST = 1.5;
const INTERLEAVED = 2;

/** The names of fields that identify something, such as `id`, `orderId`, `order_id` and `key`. */
const IDENTIFIER = /^(id|key)$|[a-z](Id|ID|_id|Key|_key)$/;

type Field = readonly [name: string, value: unknown];

/**
 * Returns what a property may have accumulated, if a protocol's own observation violated it and it cites no evidence:
 * the earlier observations with the same identifier, and the messages that were lost before the violation. If the
 * observation has no identifier, returns the latest one of its kind on each other node.
 */
export function accumulatedBefore(
  steps: readonly Step[],
  anchors: Anchors,
  violation: RunViolation,
): readonly Disturbance[] {
  if (violation.kind !== 'safety' || (violation.evidence ?? []).length > 0) return [];
  const last = steps.findLast((step) => step.timeUs === violation.atUs && anchors.has(step));
  const violating = last?.rows.findLast(({ row }) => isCustom(row))?.row;
  if (last === undefined || violating === undefined) return [];
  const earlier = steps.slice(0, last.index);
  const identifiers = identifiersOf(violating, new Topics(violation));
  const isSame = (fields: readonly Field[]) =>
    identifiers.some(([name, value]) => fields.some(([other, held]) => other === name && held === value));
  const observed = earlier.flatMap((step) => {
    const focus = step.rows
      .map(({ row }) => row)
      .filter((row) => (identifiers.length > 0 ? isCustom(row) && isSame(fieldsOf(row)) : row.kind === violating.kind));
    return focus.length === 0 ? [] : [{ step, focus, distance: OBSERVED }];
  });
  const ofOthers = new Map(
    observed.filter(({ step }) => step.node !== last.node).map((each) => [each.step.node, each]),
  );
  const named = earlier.filter((step) => triggerOf(step).kind === 'drop' && isSame(leavesOf(triggerOf(step).message)));
  const lost = (named.length > 0 ? named : earlier.filter(isDropBetweenServers)).slice(-LOSSES_AT_MOST);
  return [
    ...(identifiers.length > 0 ? observed : [...ofOthers.values()]).slice(-OBSERVATIONS_AT_MOST),
    ...lost.map((step) => ({ step, distance: LOST })),
    ...interleaved(steps, [...observed.map(({ step }) => step), last], isSame).map((step) => ({
      step,
      distance: INTERLEAVED,
    })),
  ];
}

/**
 * Returns each named node's last observation about the subject of a user's message, such as `order 7`. In a conflict,
 * these are the two sides, however many observations about other subjects have followed.
 */
export function sidesOf(steps: readonly Step[], violation: RunViolation, topics: Topics): readonly Step[] {
  if (violation.kind !== 'safety' || violation.topics !== undefined) return [];
  const isLabelled = ([name, value]: Field) => isScalar(value) && topics.labels(name, value);
  const observing = steps.filter(
    ({ timeUs, rows }) =>
      timeUs <= violation.atUs && rows.some(({ row }) => isCustom(row) && fieldsOf(row).some(isLabelled)),
  );
  const sides = violation.nodes.flatMap((node) => observing.findLast((step) => step.node === node) ?? []);
  return sides.slice(0, OBSERVATIONS_AT_MOST);
}

/**
 * Returns the other messages that a node received between its first message with the identifier and its observation,
 * because a race with one of them may be the cause. Returns none if there are so many that they are routine traffic.
 */
function interleaved(
  steps: readonly Step[],
  observing: readonly Step[],
  isSame: (fields: readonly Field[]) => boolean,
): readonly Step[] {
  const isRelated = ({ rows }: Step) => rows.some(({ row }) => isSame(leavesOf(row.message)));
  const lastOfNode = new Map(observing.map(({ node, index }) => [node, index]));
  const others = [...lastOfNode].flatMap(([node, index]) => {
    const own = steps.slice(0, index).filter((step) => step.node === node);
    const first = own.findIndex(isRelated);
    return first < 0 ? [] : own.slice(first).filter((step) => triggerOf(step).kind === 'deliver' && !isRelated(step));
  });
  return others.length <= INTERLEAVED_AT_MOST ? others : [];
}

/** The name of a protocol's own observation contains a colon, but so do those of log lines and of a test's faults. */
export function isCustom({ kind }: TraceRow): boolean {
  return kind.includes(':') && !['console:output', 'test:fault', 'test:recovery'].includes(kind);
}

function isScalar(value: unknown): value is string | number {
  return typeof value === 'string' || typeof value === 'number';
}

function fieldsOf({ timeUs: _time, kind: _kind, node: _node, ...fields }: TraceRow): readonly Field[] {
  return Object.entries(fields);
}

/** A field is an identifier if its name says so, or if the violation's message has its name and value, as in `order 7`. */
function identifiersOf(row: TraceRow, topics: Topics): readonly Field[] {
  return fieldsOf(row).filter(
    ([name, value]) => isScalar(value) && (IDENTIFIER.test(name) || topics.labels(name, value)),
  );
}
