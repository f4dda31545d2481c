// Selects the diagram of a stall: how it began, and what each server did last before it fell silent or began to repeat
// itself. Nothing here assumes that a message needs a reply or a retransmission.
import type { RunViolation, TraceRow } from '../../core/runner/scenario-result.ts';
import { clientTypeOf } from '../counterexample/message-fields.ts';
import type { Case } from '../counterexample/short/case.ts';
import { isTransport } from '../processes/segments.ts';
import { namedSteps } from './anchors.ts';
import { stillRepeats } from './cycle.ts';
import { isCustom } from './related/observations.ts';
import { lostDisks, neededAmong, openDisturbances, restartAfter } from './relevant-faults.ts';
import { type RelevantStep, sliceRowsAtMost } from './slice.ts';
import type { StallStart } from './stall-start.ts';
import {
  electionIn,
  involves,
  isClientAtWork,
  isDropBetweenServers,
  isFault,
  messageTypeOf,
  type Step,
  triggerOf,
} from './step.ts';

const STEPS_OF_STUCK_SERVER = 3;
/** The mistake may be that of a peer, which has stopped sending what the stuck server needs. */
const STEPS_OF_OTHER_SERVER = 2;
const SERVERS_AT_MOST = 6;
const DROPS_AT_MOST = 2;
/** This many steps of the needed faults take precedence over the servers' steps. */
const LATEST_FAULTS = 3;
/** A handler that keeps running during a stall is routine after this many calls. */
const CALLS_BEFORE_ROUTINE = 5;

/** Returns the servers that a violation names, or all of them if it names none. */
function stuckServersOf({ nodes, status }: RunViolation): readonly string[] {
  const named = nodes.filter((node) => node in status);
  return named.length > 0 ? named : Object.keys(status);
}

interface Scope {
  /** The steps that concern the violation's transactions, or else its servers. The rest is healthy traffic. */
  readonly concerned: readonly Step[];
  /** The servers by which the steps were selected, if any. */
  readonly stuck: ReadonlySet<unknown>;
}

export function scopeOfStall({ steps, topics }: Case, { nodes, status }: RunViolation): Scope {
  const ofTransactions = steps.filter(({ rows }) => rows.some(({ row }) => topics.isOfTransaction(row)));
  if (ofTransactions.length > 0) return { concerned: ofTransactions, stuck: new Set() };
  if (nodes.length === 0 || !nodes.every((node) => node in status)) return { concerned: steps, stuck: new Set() };
  const stuck = new Set(nodes);
  return { concerned: steps.filter(({ rows }) => rows.some(({ row }) => involves(row, stuck))), stuck };
}

/**
 * Returns the steps that explain a stall, the most important first.
 *
 * @param concerned the steps that `scopeOfStall` selects
 */
export function stallSlice(
  facts: Case,
  violation: RunViolation,
  start: StallStart,
  concerned: readonly Step[],
): readonly RelevantStep[] {
  const { steps, needed, words } = facts;
  const named = namedSteps(steps, violation, words.leaderRole);
  const faults = [...lostDisks(steps), ...neededAmong(steps, needed)].map(({ step }) => step).toReversed();
  const shownFaults = steps.filter((step) => isFault(step) && step.rows[0]!.weight === 'event');
  const faultsBefore = shownFaults.filter((step) => step.timeUs <= start.timeUs);
  const active = openDisturbances(steps, new Set([...Object.keys(violation.status), ...violation.nodes]));
  // A detector that is wrong has not stopped, so its last steps explain nothing.
  const isMistake = violation.awaitsNoMessage === true && named.size > 0;
  const [last = [], ...earlier] = isMistake
    ? [messagesAround(steps, named, violation)]
    : lastSteps(facts, violation, start, concerned);
  const chosen = [
    ...named,
    ...(named.size > 0 && start.row === undefined ? [] : firstSteps(steps, start)),
    ...active.slice(-LATEST_FAULTS).map(({ step }) => step),
    ...faults.slice(0, LATEST_FAULTS),
    ...last,
    ...(isMistake ? [] : dropsNear(start, concerned, violation)),
    ...faults.slice(0, LATEST_FAULTS).map((step) => restartAfter(step, steps)),
    ...earlier.flat(),
    steps.findLast((step) => electionIn(step, words.leaderRole) !== undefined),
    ...faults,
    ...(facts.needsNoOthers ? [] : faultsBefore.slice(-LATEST_FAULTS)),
    // A node's last observation precedes the fault that stops it.
    ...(start.row !== undefined && isCustom(start.row) ? [shownFaults[faultsBefore.length]] : []),
  ].filter((step) => step !== undefined);
  return [...new Set(chosen)].slice(0, sliceRowsAtMost).map((step) => {
    const focus = step.rows.map(({ row }) => row).filter((row) => facts.topics.isOfTransaction(row));
    return { step, focus, distance: 0, isNamed: named.has(step), isWhole: true };
  });
}

/** Returns the step in which the stall began. For a request, this is the step of the first server that does not redirect it. */
function firstSteps(steps: readonly Step[], { row: first, timeUs }: StallStart): readonly Step[] {
  const then = steps.filter((each) => each.timeUs === timeUs);
  if (first === undefined) return timeUs === 0 ? [] : then.slice(0, 1);
  const step = then.find(({ rows }) => rows.some(({ row }) => row === first));
  if (step === undefined) return [];
  if (first.kind !== 'invoke') return [step];
  const attempts = steps.slice(step.index).filter((each) => triggerOf(each).from === step.node);
  const receipt = attempts.find((each) => triggerOf(each).kind === 'deliver' && !isClientAtWork(each));
  return receipt === undefined ? [] : [receipt];
}

/** Returns the last step of each running server, then the step before it, and so on. Stuck servers come first. */
function lastSteps(
  facts: Case,
  violation: RunViolation,
  start: StallStart,
  concerned: readonly Step[],
): readonly Step[][] {
  const stuck = stuckServersOf(violation);
  const running = [...new Set([...stuck, ...Object.keys(violation.status)])].filter(
    (node) => violation.status[node] !== null,
  );
  const calmUs = Math.max(start.timeUs, facts.steps.findLast(isFault)?.timeUs ?? 0);
  const histories = running.slice(0, SERVERS_AT_MOST).map((node) => {
    const isOwn = (step: Step) => step.node === node && isHandler(step, facts);
    const own = (concerned.some(isOwn) ? concerned : facts.steps).filter(isOwn);
    const ofEachKind = [...Map.groupBy(own, kindOf).values()].flatMap((alike) => {
      const recent = alike.filter(({ timeUs }) => timeUs >= calmUs).map(({ rows }) => rows[0]!);
      if (!stillRepeats(recent, violation.atUs)) return alike.slice(-1);
      // The report lists what repeats. The diagram shows only how a new repetition between servers began.
      const isNew = alike[0]!.timeUs >= start.timeUs && clientTypeOf(triggerOf(alike[0]!).message) === null;
      return isNew ? alike.slice(0, 1) : [];
    });
    const routine = routineAmong(own, calmUs, violation.atUs);
    return ofEachKind
      .filter((step) => !routine.has(step))
      .toSorted((a, b) => b.index - a.index)
      .slice(0, stuck.includes(node) ? STEPS_OF_STUCK_SERVER : STEPS_OF_OTHER_SERVER);
  });
  return Array.from({ length: STEPS_OF_STUCK_SERVER }, (_, age) => histories.flatMap((own) => own[age] ?? []));
}

/** Returns the later calls of the handlers that keep running. A rare variation among them did not begin the stall. */
function routineAmong(steps: readonly Step[], fromUs: number, untilUs: number): ReadonlySet<Step> {
  const recent = steps.filter(({ timeUs }) => timeUs >= fromUs);
  const later = [...Map.groupBy(recent, (step) => nameOf(triggerOf(step))).values()].flatMap((calls) => {
    const triggers = calls.map(({ rows }) => rows[0]!);
    return stillRepeats(triggers, untilUs) ? calls.slice(CALLS_BEFORE_ROUTINE) : [];
  });
  return new Set(later.filter(({ rows }) => rows.every(({ row }) => row.kind !== 'role')));
}

/** Leaves out the steps of the network, the disk and a program's plugin, and a node's own messages that have no effect. */
function isHandler(step: Step, { words, senders }: Case): boolean {
  const trigger = triggerOf(step);
  if (trigger.kind === 'drop' || trigger.kind === 'crash') return false;
  if (trigger.from === step.node && trigger.kind === 'deliver' && step.rows.length === 1) return false;
  if (step.rows.some(({ weight }) => weight !== 'detail')) return true;
  if (trigger.kind === 'durable' && senders.sentBy(step).length === 0) return false;
  return !isTransport(trigger) && !words.notation?.hasPluginTimers;
}

/** Two steps are of one kind if they differ only in their peers and values. */
function kindOf(step: Step): string {
  // A sync releases a chance combination of messages.
  if (triggerOf(step).kind === 'durable') return 'durable';
  const names = step.rows.map(({ row }) => nameOf(row));
  return [...new Set(names)].join();
}

function nameOf(row: TraceRow): string {
  return `${row.kind} ${messageTypeOf(row) ?? row.timer ?? row.role ?? ''}`;
}

/** Returns the drops that are closest to the start, one for each type of message, unless the receiver stayed down. */
function dropsNear({ timeUs }: StallStart, steps: readonly Step[], { status }: RunViolation): readonly Step[] {
  const drops = steps
    .filter((step) => isDropBetweenServers(step) && status[step.node!] !== null)
    .toSorted((a, b) => Math.abs(a.timeUs - timeUs) - Math.abs(b.timeUs - timeUs));
  const byType = Map.groupBy(drops, (step) => messageTypeOf(triggerOf(step)));
  return [...byType.values()].slice(0, DROPS_AT_MOST).map(([closest]) => closest!);
}

/** Returns the messages from the violation's other nodes that came just before and just after each named step. */
function messagesAround(steps: readonly Step[], named: ReadonlySet<Step>, { nodes }: RunViolation): readonly Step[] {
  return [...named].flatMap(({ node, index }) => {
    const messages = steps.filter((step) => step.node === node && nodes.includes(String(triggerOf(step).from)));
    const around = [messages.findLast((step) => step.index < index), messages.find((step) => step.index > index)];
    return around.filter((step) => step !== undefined);
  });
}
