// A liveness property with `within: forever` has no deadline in the run, so the continuation waits for it.

import type { WindowOutcome } from '../../checkers/liveness/monitor.js';
import { oneLeader } from '../../checkers/liveness/one-leader.js';
import { progress } from '../../checkers/liveness/progress.js';
import { findLiveness } from '../../checkers/liveness/registry.js';
import { isBuiltIn } from '../../checkers/property.js';
import type { Scenario } from '../../scenario/scenario.js';
import { allLiveness, hasDeadline } from '../../scenario/sections/eventually.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import { instant } from '../../text/quantities.js';
import type { Interruptible } from '../turns.js';
import { isExcused, kindOfStop } from '../verdict/stops.js';
import type { Continuation } from './continuation.js';
import { budgetOf, pursue } from './goal.js';
import { extraTimeUs, type Question, questionAbout } from './question.js';
import { explanationOf } from './stop-wording.js';

export function* awaitConditions(run: Continuation): Interruptible<void> {
  for (const [index, entry] of allLiveness(run.scenario.expect).entries()) {
    if (hasDeadline(entry) || entry.property === progress.name || !run.isOpen) continue;
    yield* awaitCondition(run, index, questionAbout(entry.property, run.scenario)!);
  }
}

/** A hunt's settle phase lasts a few timeouts, which may be much longer than the protocol's definition shows. */
const SETTLE_PHASES = 10;

/**
 * Waits for a property other than `progress`.
 *
 * @param index its position in `allLiveness`
 */
function* awaitCondition(run: Continuation, index: number, question: Question): Interruptible<void> {
  const { property, isListed, isImplied, isUnconditional, controls } = question;
  const { scenario } = run;
  const { retriesUs } = budgetOf(scenario);
  const firstUs = firstWaitUs(scenario);
  let outcome = yield* outcomeAfter(run, index, firstUs);
  if (outcome.kind !== 'late' || !run.canContinue) return;
  const definition = findLiveness(property, scenario.protocol)!;
  const { needs, awaitsNoMessage } = definition;
  const isReported = needs !== undefined;
  // A detector is made for lasting faults.
  const isDetector = isReported && awaitsNoMessage === true;
  const stop = {
    isDeclared: isDeclared(run, outcome.nodes),
    tolerance: isDetector ? 'tolerated' : run.tolerance,
    hasDeadline: isUnconditional,
    worksWithoutFaults: yield* holdsWithoutFaults(run, index, controls),
    isDemanded: isListed || !isReported,
    implied: isImplied ? property : null,
  };
  const extraUs = extraTimeUs(question, stop, scenario);
  const mostUs = Math.max(retriesUs + extraUs, isUnconditional ? 0 : SETTLE_PHASES * scenario.run.settleUs);
  if (!isExcused(stop)) outcome = yield* outcomeAfter(run, index, Math.max(0, mostUs - firstUs), outcome);
  if (outcome.kind !== 'late' || !run.canContinue) return;
  // A warning has no violation that would show that the property was examined.
  if (isImplied) run.observers.liveness.outcomes[index]!.push(null);
  // A detector that is wrong has not stopped, and neither has a second leader, so `mayStop` is no remedy.
  // A user's property may blame a node for any reason.
  const hasStopped = isBuiltIn(definition) && !awaitsNoMessage && property !== oneLeader.name;
  const servers = outcome.nodes.map((node) => run.simulation.nameOf(node));
  const excuses = hasStopped && servers.length > 0 ? [{ servers }] : [];
  const explanation = explanationOf(run, stop, excuses);
  const message = `${outcome.message} The run was continued until ${instant(run.simulation.now())}. ${explanation}`;
  run.observers.judge.report({
    kind: kindOfStop(stop),
    property,
    message,
    nodes: outcome.nodes,
    topics: outcome.topics ?? {},
    ...(awaitsNoMessage && { awaitsNoMessage }),
  });
}

/** The time in which a property should come to hold, in the run and in its controls. */
function firstWaitUs(scenario: Scenario): Microseconds {
  return Math.max(budgetOf(scenario).recoveryPeriodUs, scenario.expect.leastWaitUs ?? 0);
}

/** A property that blames no node, as when there is no leader, is excused if a whole class of operations may stop. */
function isDeclared({ excuses, scenario }: Continuation, nodes: readonly NodeId[]): boolean {
  if (nodes.length === 0) return (scenario.expect.mayStop?.classes.length ?? 0) > 0;
  return nodes.every((node) => excuses.coversNode('servers', node));
}

function* holdsWithoutFaults(run: Continuation, index: number, controls: number): Interruptible<boolean> {
  for (let offset = 0; offset < controls; offset += 1) {
    const control = yield* run.control(offset);
    if (control === null) return false;
    if ((yield* outcomeAfter(control, index, firstWaitUs(run.scenario))).kind === 'late') return false;
  }
  return true;
}

/** @param earlier the outcome of the previous wait, if there was one */
export function* outcomeAfter(
  run: Continuation,
  index: number,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  const { scenario, simulation, observers } = run;
  const { isState, mustLast } = findLiveness(allLiveness(scenario.expect)[index]!.property, scenario.protocol)!;
  const lastingUs = mustLast ? budgetOf(scenario).recoveryPeriodUs : 0;
  const outcome = isState
    ? yield* awaitState(run, index, mostUs, lastingUs)
    : yield* inGrowingWindows(run, index, mostUs, earlier);
  if (outcome.kind === 'met') observers.liveness.outcomes[index]!.push(simulation.now() - scenario.run.forUs);
  return outcome;
}

/** Waits for a state that begins within `mostUs`, and then lasts for `lastingUs`. */
function* awaitState(
  run: Continuation,
  index: number,
  mostUs: Microseconds,
  lastingUs: Microseconds,
): Interruptible<WindowOutcome> {
  const state = (): WindowOutcome => {
    const current = outcomeNow(run, index);
    if (current.kind !== 'met' || lastingUs === 0) return current;
    return run.observers.liveness.heldSince(index, run.simulation.now() - lastingUs);
  };
  yield* pursue(run, { isReached: () => state().kind !== 'late' }, mostUs + lastingUs);
  return state();
}

/**
 * Any monitor can judge a window, but nothing says how long that window must be. The first one is the settle phase, and
 * each further one is twice as long as the previous one.
 */
function* inGrowingWindows(
  run: Continuation,
  index: number,
  mostUs: Microseconds,
  earlier?: WindowOutcome,
): Interruptible<WindowOutcome> {
  const { simulation, observers } = run;
  const untilUs = simulation.now() + mostUs;
  let lengthUs = budgetOf(run.scenario).recoveryPeriodUs;
  let outcome = earlier ?? (yield* closeWindow(run, index));
  while (outcome.kind === 'late' && run.canContinue && simulation.now() < untilUs) {
    run.guarded(() => observers.liveness.beginAttempt(index, lengthUs));
    yield* run.continueFor(lengthUs);
    outcome = yield* closeWindow(run, index);
    lengthUs *= 2;
  }
  return outcome;
}

/** Gives a monitor the further time that it asks for, within the budget. */
function* closeWindow(run: Continuation, index: number): Interruptible<WindowOutcome> {
  const limitUs = run.simulation.now() + budgetOf(run.scenario).waitUs;
  let outcome = outcomeNow(run, index);
  while (outcome.kind === 'pending' && outcome.untilUs <= limitUs && run.canContinue) {
    yield* run.continueFor(outcome.untilUs - run.simulation.now());
    outcome = outcomeNow(run, index);
  }
  return outcome;
}

/** Ends the property's open window, or else an empty one. */
function outcomeNow(run: Continuation, index: number): WindowOutcome {
  const { liveness } = run.observers;
  let outcome: WindowOutcome = { kind: 'idle' };
  run.guarded(() => {
    liveness.beginAttempt(index, 0);
    outcome = liveness.endAttempt(index);
  });
  return outcome;
}
