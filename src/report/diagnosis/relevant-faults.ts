import { stopsNodes } from '../../core/faults/traits.ts';
import type { FaultEpisode, Intercepted, TraceRow } from '../../core/runner/scenario-result.ts';
import { membersOf } from '../counterexample/narrate.ts';
import { replacesDisks } from '../counterexample/replaced-disks.ts';
import type { Senders } from './senders.ts';
import { type Step, triggerOf } from './step.ts';

/** A fault and its causal distance from the violation. A smaller distance means that the fault is more relevant. */
export interface Disturbance {
  readonly step: Step;
  readonly distance: number;
  /** The relevant trace rows, if the step has more than one row. */
  readonly focus?: readonly TraceRow[];
}

/**
 * The causal distance assigned to a crash that occurs between two relevant steps, or to a fault that separates the
 * nodes involved.
 */
const NEAR = 1.5;
/**
 * The causal distance assigned to a disk write that occurs shortly before a relevant crash. `JUST_US` is the maximum
 * time between the write and the crash.
 */
const KEPT = 2;
const JUST_US = 5_000;
/** The causal distance assigned to any other fault on a node that is involved in the violation. */
const FAR = 3.5;

const ALTERED_AT_MOST = 4;

const downs: ReadonlySet<string> = new Set(['crash', 'pause']);
const ups: ReadonlySet<string> = new Set(['restart', 'resume']);

/**
 * Returns the faults that are relevant to the chosen steps: crashes, pauses and restarts of their nodes, and
 * partitions, blocks, slow links and slow disks that affected those nodes.
 */
export function disturbancesAmong(steps: readonly Step[], chosen: ReadonlySet<Step>): readonly Disturbance[] {
  const first = Math.min(...[...chosen].map(({ index }) => index));
  const involved = new Set([...chosen].flatMap(({ node }) => (node === null ? [] : [node])));
  const later = steps.filter(({ index }) => index > first);
  return [...ofNodes(later, chosen, involved), ...ofTheWorld(steps, first, involved), ...ofMembers(steps, chosen)];
}

/**
 * Returns, for each node, the last crash before the node's first chosen step, and the restart that followed. No causal
 * chain leads to such a crash, but the node may have forgotten something, however long ago the crash was.
 *
 * @param named the nodes that the violation names, which count even if they have no chosen step
 */
export function earlierCrashes(
  steps: readonly Step[],
  chosen: ReadonlySet<Step>,
  named: readonly string[],
): readonly Disturbance[] {
  const involved = new Set([...named, ...[...chosen].flatMap(({ node }) => node ?? [])]);
  return [...involved].flatMap((node) => {
    const first = Math.min(...[...chosen].filter((step) => step.node === node).map(({ index }) => index));
    const own = steps.filter((step) => step.node === node && step.index <= first && isTurn(step));
    const restart = own.findLast((step) => triggerOf(step).kind === 'restart');
    const crash = own.findLast((step) => triggerOf(step).kind === 'crash' && step.index < (restart?.index ?? 0));
    if (crash === undefined || restart === undefined) return [];
    const distance = named.includes(node) ? NEAR : FAR;
    return [...(isOverAtOnce(crash, own) ? [] : [crash]), restart].map((step) => ({ step, distance }));
  });
}

/**
 * Returns the last steps that handled a message that a Byzantine node had altered. Only the nodes that appear in
 * `chosen` are considered.
 */
export function alteredAmong(
  steps: readonly Step[],
  chosen: ReadonlySet<Step>,
  senders: Senders,
): readonly Disturbance[] {
  const involved = new Set([...chosen].map(({ node }) => node));
  const altered = steps.filter((step) => {
    const trigger = triggerOf(step);
    return trigger.kind === 'deliver' && involved.has(step.node) && senders.sendOf(trigger)?.original !== undefined;
  });
  return altered.slice(-ALTERED_AT_MOST).map((step) => ({ step, distance: KEPT }));
}

/**
 * Returns, for each node, the step in which the node first wrote its final membership configuration. These steps matter
 * because membership determines quorums.
 */
function ofMembers(steps: readonly Step[], chosen: ReadonlySet<Step>): readonly Disturbance[] {
  const lasts = new Map([...chosen].toSorted((a, b) => a.index - b.index).map((step) => [step.node, step] as const));
  const writers = steps.filter((step) => membersIn(step) !== null);
  const found = [...lasts.values()].flatMap((last) => {
    const inForce = writers.findLast(({ node, index }) => node === last.node && index <= last.index);
    const first = writers.find((step) => inForce !== undefined && membersIn(step) === membersIn(inForce));
    return first === undefined ? [] : [first];
  });
  return [...new Set(found)].map((step) => ({ step, distance: NEAR, focus: changesOfMembers(step) }));
}

function changesOfMembers({ rows }: Step): readonly TraceRow[] {
  return rows.map(({ row }) => row).filter((row) => row.kind === 'append' && membersOf(row.entry) !== null);
}

/** Returns a step's last membership change as a string, or null if it has none. */
function membersIn(step: Step): string | null {
  const change = changesOfMembers(step).at(-1);
  return change === undefined ? null : JSON.stringify([change.index, change.entry]);
}

/**
 * Returns the crashes, pauses and recoveries of nodes. The most relevant of these events are the last ones before a
 * node takes its next step.
 */
function ofNodes(
  later: readonly Step[],
  chosen: ReadonlySet<Step>,
  involved: ReadonlySet<string>,
): readonly Disturbance[] {
  return [...involved].flatMap((node) => {
    const acts = [...chosen].filter((step) => step.node === node).map(({ index }) => index);
    const own = later.filter((step) => step.node === node && isTurn(step));
    const near = acts.flatMap((act) => {
      const before = own.filter(({ index }) => index > Math.min(...acts) && index < act);
      const last = (kinds: ReadonlySet<string>) => before.findLast((step) => kinds.has(triggerOf(step).kind));
      return [last(downs), last(ups)];
    });
    const found = own.filter((step) => !isOverAtOnce(step, own));
    return [
      ...found.map((step) => ({ step, distance: near.includes(step) ? NEAR : FAR })),
      ...near.flatMap((step) => (step === undefined ? [] : keptThrough(step, later))),
    ];
  });
}

/**
 * Returns true for a crash that lost no data and was followed by an immediate restart. For such a crash, only the
 * restart is shown.
 */
function isOverAtOnce({ node, index, timeUs, rows }: Step, others: readonly Step[]): boolean {
  const { kind, lostWrites } = rows[0]!.row;
  if (kind !== 'crash' || Number(lostWrites ?? 0) > 0) return false;
  const next = others.filter((step) => step.node === node && step.timeUs === timeUs && step.index > index);
  return next.some((step) => triggerOf(step).kind === 'restart');
}

/**
 * Returns a write to a disk cell, such as an epoch or a promise, that occurred just before a crash. A slightly earlier
 * crash would have lost that write.
 */
function keptThrough(crash: Step, later: readonly Step[]): readonly Disturbance[] {
  if (triggerOf(crash).kind !== 'crash') return [];
  const isWrite = ({ row }: Step['rows'][number]) => row.kind === 'cell';
  const step = later.findLast(({ node, index, timeUs, rows }) => {
    return node === crash.node && index < crash.index && crash.timeUs - timeUs <= JUST_US && rows.some(isWrite);
  });
  if (step === undefined) return [];
  // If the step has an event that implies the write, such as a vote, show only the event.
  const speaks = step.rows.some(({ weight }) => weight === 'event');
  return [{ step, distance: KEPT, focus: speaks ? [] : step.rows.filter(isWrite).map(({ row }) => row) }];
}

function isTurn(step: Step): boolean {
  return downs.has(triggerOf(step).kind) || ups.has(triggerOf(step).kind);
}

/**
 * Returns the faults that were active at or after the first step and that affect a relevant node or a link between two
 * relevant nodes.
 */
function ofTheWorld(steps: readonly Step[], first: number, involved: ReadonlySet<string>): readonly Disturbance[] {
  const open = new Map<unknown, Step>();
  const found: Disturbance[] = [];
  for (const step of steps) {
    const row = triggerOf(step);
    if (row.kind !== 'fault' || stopsNodes(row) || !hits(row, involved)) continue;
    if (row.phase === 'start') open.set(row.fault, step);
    else if (step.index < first) open.delete(row.fault);
    // The end of an instantaneous fault is not worth showing.
    else if (open.get(row.fault)?.timeUs !== step.timeUs) found.push({ step, distance: FAR });
  }
  return [...found, ...open.values().map((step) => ({ step, distance: NEAR }))];
}

/**
 * Returns the steps in which the given faults fired. If a fault produced steps on the affected nodes, those steps are
 * returned instead.
 */
export function neededAmong(steps: readonly Step[], faults: readonly FaultEpisode[]): readonly Disturbance[] {
  return faults.flatMap(({ verb, nodes, startUs }) => {
    const then = steps.filter(({ timeUs }) => timeUs === startUs);
    const turns = then.filter((step) => step.node !== null && nodes.includes(step.node) && isTurn(step));
    const shown = [...new Set(turns.flatMap((step) => [...endBefore(step, steps), step]))];
    const starts = then.filter((step) => isStart(triggerOf(step), verb, nodes));
    const isShownByNodes = [{ verb }, ...starts.map(triggerOf)].every(stopsNodes);
    const replacements = starts.filter((step) => replacesDisks(triggerOf(step)));
    const found = isShownByNodes ? [...replacements, ...shown.filter((step) => !isOverAtOnce(step, shown))] : starts;
    return found.map((step) => ({ step, distance: 0 }));
  });
}

/**
 * Returns the step in which each node last lost its disk. Few protocols tolerate such a loss, and the node that forgot
 * may take no part in the violation, so the step is relevant however long ago it was.
 */
export function lostDisks(steps: readonly Step[]): readonly Disturbance[] {
  const losses = steps.filter((step) => replacesDisks(triggerOf(step)));
  const latest = new Map(losses.map((step) => [String(triggerOf(step).nodes), step]));
  return [...latest.values()].slice(-ALTERED_AT_MOST).map((step) => ({ step, distance: 0 }));
}

/** Returns the restart that follows a crash. A restart is its own result, and other steps have none. */
export function restartAfter(step: Step, steps: readonly Step[]): Step | undefined {
  if (!['crash', 'restart'].includes(triggerOf(step).kind)) return undefined;
  return steps.find(
    (each) => each.index >= step.index && each.node === step.node && triggerOf(each).kind === 'restart',
  );
}

/** For a restart, returns the step in which the previous process ended. */
function endBefore(step: Step, steps: readonly Step[]): readonly Step[] {
  if (triggerOf(step).kind !== 'restart') return [];
  const ends = steps.filter((each) => each.node === step.node && triggerOf(each).kind === 'crash');
  return ends.filter(({ index }) => index < step.index).slice(-1);
}

function isStart(row: TraceRow, verb: string, nodes: readonly string[]): boolean {
  const isOf = row.kind === 'fault' && row.phase === 'start' && row.verb === verb;
  return isOf && (row.nodes as readonly string[]).join(' ') === nodes.join(' ');
}

/** Returns the faults that are still active after the last step and that affect the given nodes. */
export function openDisturbances(steps: readonly Step[], involved: ReadonlySet<string>): readonly Disturbance[] {
  const open = new Map<unknown, Step>();
  for (const step of steps) {
    const row = triggerOf(step);
    const isFault = row.kind === 'fault' && !stopsNodes(row) && hits(row, involved);
    if (isFault && row.phase === 'start') open.set(row.fault, step);
    else if (isFault) open.delete(row.fault);
    else if (step.node === null || !involved.has(step.node)) continue;
    else if (downs.has(row.kind)) open.set(step.node, step);
    else if (ups.has(row.kind)) open.delete(step.node);
  }
  return [...open.values()].map((step) => ({ step, distance: 0 }));
}

function hits({ nodes, cut, intercepted }: TraceRow, involved: ReadonlySet<string>): boolean {
  const message = intercepted as Intercepted | undefined;
  if (message !== undefined) return involved.has(message.from) || involved.has(message.to);
  const pairs = Array.isArray(cut) ? (cut as readonly (readonly string[])[]) : [];
  if (pairs.length > 0) return pairs.some(([from, to]) => involved.has(from!) && involved.has(to!));
  return Array.isArray(nodes) && (nodes.length === 0 || nodes.some((node) => involved.has(node)));
}
