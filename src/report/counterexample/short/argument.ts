// The counterexample of the default report is the argument that a person would make. It begins with the events that the
// violation names, and adds what explains them, in the order of `explainingPoints`, until the screen is full.
// test/report/counterexample/limits.test.ts has a trace for each constant.

import { stopsNodes } from '../../../core/faults/traits.ts';
import type { FaultEpisode, TraceRow } from '../../../core/runner/scenario-result.ts';
import { usesSockets } from '../../diagnosis/exchanges.ts';
import { lostDisks, neededAmong, restartAfter } from '../../diagnosis/relevant-faults.ts';
import type { RelevantStep } from '../../diagnosis/slice.ts';
import type { SliceRow } from '../../diagnosis/slice-row.ts';
import { electionIn, isClientAtWork, isFault, type Step, triggerOf } from '../../diagnosis/step.ts';
import { ReceivedVotes } from '../received-votes.ts';
import { answererOf, type Case, type Point } from './case.ts';
import { answers, decidingMessages } from './deciding-messages.ts';
import { restartsBefore, writesBefore } from './lost-state.ts';
import { withoutRepeats } from './repeats.ts';
import { Teller } from './teller.ts';

/**
 * A diverging log can have dozens of relevant writes. With the header, the verdict and the commands, this many lines
 * fill a report of 45. Only the named events and missing restarts may exceed the limit.
 */
const LINES_AT_MOST = 20;

/**
 * If a coordinator never resends its decision, no step names the mistake. The reader has to find it among the messages
 * and writes, and so gets more of them. The same holds for every protocol that gives no reasons.
 */
const LINES_WITHOUT_REASONS = 32;

/**
 * A failure under a nemesis may need dozens of crashes, which would fill the screen. Only this many faults rank above
 * the elections and the deciding messages. The others get the lines that are left.
 */
const LATEST_FAULTS = 3;

/** The width of a row's text on a terminal of 80 columns, less the room that wrapping wastes. */
const TEXT_COLUMNS = 46;

/**
 * If Paxos chooses two values without any fault, the named events only repeat the violation. An argument with fewer
 * points than this is filled up with the nearest causes, such as the proposal of one of those values.
 */
const POINTS_AT_LEAST = { withReasons: 3, withoutReasons: 6 } as const;

/**
 * Causes beyond this distance explain a cause, and no longer the violation. If a proposer adopts the wrong value, the
 * promises that it has received matter, but not the crash that delayed an earlier ballot.
 */
const FARTHEST_CAUSE = 2;

/** Ten leaders may come and go between a write and its loss. The latest two show who took over from whom. */
const LATEST_ELECTIONS = 2;

/**
 * A node that breaks one rule often makes others break further ones. Breaches rank above everything else, so without a
 * limit they could displace the faults.
 */
const KINDS_OF_BREACH = 2;

export function argumentOf(facts: Case): readonly SliceRow[] {
  const teller = new Teller(facts);
  const named = namedPoints(facts);
  const namedSteps = new Set(named.map(({ step }) => step));
  const causes = facts.relevant.filter((point) => !isBesideThePoint(point, facts));
  const decisions = causes.filter((point) => isNearDecision(point, named, teller));
  const rows = new Map<Step, SliceRow>();
  let linesLeft = mostLinesFor(facts);
  const add = (point: Point): void => {
    if (rows.has(point.step)) return;
    const row = teller.tell(point, namedSteps.has(point.step));
    if (!namedSteps.has(point.step) && linesOf(row) > linesLeft) return;
    rows.set(point.step, row);
    linesLeft -= linesOf(row);
  };
  const points = facts.isStall ? facts.relevant : merged([...named, ...explainingPoints(facts, named), ...decisions]);
  for (const point of points) add(point);
  const fewest = fewestPointsFor(facts);
  for (const point of causes) if (rows.size < fewest && !isClientAtWork(point.step)) add(point);
  for (const step of missingRestarts([...rows.keys()], facts)) rows.set(step, teller.tell(pointAt(step), false));
  const told = [...rows].toSorted(([a], [b]) => a.index - b.index);
  return withoutRepeats(told.map(([step, row]) => ({ row, isNamed: namedSteps.has(step) })));
}

function mostLinesFor(facts: Case): number {
  return facts.isStall || isToldByState(facts) ? LINES_WITHOUT_REASONS : LINES_AT_MOST;
}

function fewestPointsFor({ reasons }: Case): number {
  return reasons.size > 0 ? POINTS_AT_LEAST.withReasons : POINTS_AT_LEAST.withoutReasons;
}

function isNearDecision(point: RelevantStep, named: readonly Point[], teller: Teller): boolean {
  return point.distance <= FARTHEST_CAUSE && teller.isDecision(point) && !isRoutineVote(point, named);
}

/** A lane that ends with a crash must not reappear without a row for the restart. */
function missingRestarts(shown: readonly Step[], { steps }: Case): readonly Step[] {
  const last = Math.max(...shown.map(({ index }) => index));
  const restarts = shown.flatMap((step) => restartAfter(step, steps) ?? []);
  return restarts.filter((step) => step.index < last && !shown.includes(step));
}

function namedPoints(facts: Case): readonly Point[] {
  const { relevant, value } = facts;
  const conflict = [value?.acknowledged, value?.superseded, value?.misread].flatMap((step) =>
    step ? pointAt(step) : [],
  );
  return isToldByValue(facts)
    ? conflict
    : [...conflict, ...relevant.filter((each) => each.isNamed && !isMissedMessage(each))];
}

/** A wrong result is told as the write and the read that conflict. The checker's other evidence only confirms them. */
function isToldByValue({ value }: Case): boolean {
  return value?.acknowledged != null && value.misread !== null;
}

/** A violation may name a node at a time at which the node does nothing, and a message to it is dropped. */
function isMissedMessage({ isNamed, step }: RelevantStep): boolean {
  return isNamed && triggerOf(step).kind === 'drop';
}

/** Returns the points that explain the named ones, the most important first. */
function explainingPoints(facts: Case, named: readonly Point[]): readonly Point[] {
  const { steps, needed, value } = facts;
  const leaders = elections(facts, named);
  if (isToldByState(facts)) return pointsOfState(facts, named, leaders);
  return [
    ...breaches(facts),
    ...[...neededAmong(steps, needed).toReversed(), ...lostDisks(steps)].map(({ step }) => pointAt(step)),
    ...(value?.turns ?? []).map(({ step }) => pointAt(step)),
    ...lostMessages(facts),
    ...leaders,
    ...answers(facts, named),
    ...steps.filter((step) => needed.some((fault) => isRestartAfter(fault, step))).map(pointAt),
    ...(facts.reasons.size > 0 ? [] : decidingMessages(facts, [...named, ...leaders])),
  ];
}

/** Whether the nodes give no reasons, and their messages and writes are values that a row can show. */
function isToldByState({ reasons, steps }: Case): boolean {
  return reasons.size === 0 && !usesSockets(steps);
}

/** Like `explainingPoints`, but follows the state on which the nodes acted back to its messages, restarts and writes. */
function pointsOfState(facts: Case, named: readonly Point[], leaders: readonly Point[]): readonly Point[] {
  const { steps, needed, value } = facts;
  const faults = [...lostDisks(steps), ...neededAmong(steps, needed).toReversed()].map(({ step }) => pointAt(step));
  const messages = decidingMessages(facts, [...named, ...leaders]);
  return [
    ...restartsBefore(facts, [...named, ...messages]),
    ...faults.slice(0, LATEST_FAULTS),
    ...(value?.turns ?? []).map(({ step }) => pointAt(step)),
    ...lostMessages(facts),
    ...leaders,
    ...answers(facts, named),
    ...messages,
    ...writesBefore(facts, named),
    ...faults.flatMap(({ step }) => [step, restartAfter(step, steps) ?? step]).map(pointAt),
  ];
}

function pointAt(step: Step): Point {
  return { step, focus: [] };
}

/** Returns the latest decisions that contradict a published rule, one of each kind. */
function breaches({ steps, reasons, topics }: Case): readonly Point[] {
  const latest = new Map<string, Point>();
  const uncounted = uncountedVotes(steps);
  for (const step of steps) {
    for (const { row } of step.rows) {
      const reason = reasons.get(row);
      if (reason?.importance !== 'breach') continue;
      // One step may break a rule for many slots, and the violation is about one of them.
      const known = latest.get(reason.kind);
      if (known !== undefined && uncounted.has(row)) continue;
      const isCloser = known?.step !== step || topics.cover(row);
      if (isCloser) latest.set(reason.kind, { step, focus: [row] });
    }
  }
  return [...latest.values()].toSorted((a, b) => b.step.index - a.step.index).slice(0, KINDS_OF_BREACH);
}

/** Returns the votes for a new leader that it had not received when it was elected, and which so explain nothing. */
function uncountedVotes(steps: readonly Step[]): ReadonlySet<TraceRow> {
  const received = new ReceivedVotes();
  const elected = new Map<string, readonly unknown[]>();
  const votes: TraceRow[] = [];
  for (const step of steps) {
    for (const { row, listsVoters } of step.rows) {
      received.follow(row);
      if (row.kind === 'vote') votes.push(row);
      if (listsVoters) elected.set(`${row.epoch} ${row.node}`, received.votersFor(row.node, row.epoch));
    }
  }
  return new Set(
    votes.filter(({ node, epoch, candidate }) => elected.get(`${epoch} ${candidate}`)?.includes(node) === false),
  );
}

/** Returns the last lost message about the violation's transaction that each named node should have received. */
function lostMessages({ steps, nodes, topics }: Case): readonly Point[] {
  const losses = steps.flatMap((step) =>
    step.rows.flatMap(({ row }) =>
      row.kind === 'drop' && row.reason === 'loss' && topics.isOfTransaction(row) ? { step, row } : [],
    ),
  );
  return nodes
    .flatMap((node) => losses.findLast(({ row }) => row.to === node) ?? [])
    .map(({ step, row }) => ({ step, focus: [row] }));
}

/** Returns the elections of the leaders that act in the named events, and the latest ones between those events. */
function elections({ steps, senders, words, nodes }: Case, named: readonly Point[]): readonly Point[] {
  const all = steps.flatMap((step) => {
    const election = electionIn(step, words.leaderRole);
    return election === undefined ? [] : [{ step, focus: [election] }];
  });
  const indexes = named.map(({ step }) => step.index);
  const between = all.filter(({ step }) => step.index > Math.min(...indexes) && step.index <= Math.max(...indexes));
  const ofActors = named.flatMap(({ step }) => {
    const actor = answererOf(step, senders) ?? step;
    const before = all.filter((each) => each.step.index <= actor.index);
    // The latest leader acts on a follower through its messages.
    return before.findLast((each) => each.step.node === actor.node) ?? before.at(-1) ?? [];
  });
  const ofAccused = nodes.flatMap((node) => all.findLast(({ step }) => step.node === node) ?? []);
  return [...ofActors.toReversed(), ...ofAccused, ...between.slice(-LATEST_ELECTIONS).toReversed()];
}

function isRestartAfter({ nodes, endUs }: FaultEpisode, step: Step): boolean {
  return triggerOf(step).kind === 'restart' && step.timeUs === endUs && nodes.includes(step.node!);
}

/** Whether a step of the causal slice is a fault without which the run fails too, or does not bear on the argument. */
function isBesideThePoint(point: RelevantStep, facts: Case): boolean {
  const { step } = point;
  const { needed, needsNoOthers, topics } = facts;
  const trigger = triggerOf(step);
  if (!isFault(step))
    return (
      isToldByValue(facts) || isMissedMessage(point) || topics.isOfOtherTransactions(step.rows.map(({ row }) => row))
    );
  // A node may also stop by itself.
  if (trigger.exited === true) return false;
  // A late message says when it was sent, so a fault on a message needs a row only if the failure depends on it.
  if (!needsNoOthers && trigger.intercepted === undefined) return false;
  return !needed.some(({ verb, nodes, startUs, endUs }) => {
    const isThen = step.timeUs >= startUs && step.timeUs <= (endUs ?? step.timeUs);
    return (
      isThen && (trigger.kind === 'fault' ? trigger.verb === verb && !stopsNodes(trigger) : nodes.includes(step.node!))
    );
  });
}

/** The row of an election lists its voters, so a vote has a row only if the violation is about that election. */
function isRoutineVote({ step }: Point, named: readonly Point[]): boolean {
  const votes = step.rows.map(({ row }) => row).filter(({ kind }) => kind === 'vote');
  const isOfNamedElection = ({ epoch, candidate, node }: TraceRow) =>
    candidate !== node && named.some(({ focus }) => focus.some((row) => row.kind === 'role' && row.epoch === epoch));
  return votes.length > 0 && !votes.some(isOfNamedElection);
}

/** Joins the points of one step, at the position of the first. */
function merged(points: readonly Point[]): readonly Point[] {
  const byStep = new Map<Step, Point>();
  for (const { step, focus, message, isWhole } of points) {
    const known = byStep.get(step);
    byStep.set(step, {
      step,
      focus: [...(known?.focus ?? []), ...focus],
      message: known?.message ?? message,
      isWhole: known?.isWhole ?? isWhole,
    });
  }
  return [...byStep.values()];
}

function linesOf({ node, text }: SliceRow): number {
  return Math.ceil(`${node ?? ''} ${text}`.length / TEXT_COLUMNS);
}
