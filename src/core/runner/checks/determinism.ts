import { instant } from '../../base/text/quantities.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { describeCurrentEvent } from '../../sim/events/describe-event.ts';
import { isEqual } from '../../sim/plain-data.ts';
import type { Simulation } from '../../sim/simulation.ts';
import { SteppedRun } from '../stepped-run.ts';
import { EVENTS_A_TURN, type Interruptible, withoutPause } from '../turns.ts';

/** The first difference between two runs of the same seed. */
export interface Divergence {
  /** The 1-based event number, as in reports. */
  readonly event: number;
  readonly timeUs: number;
  /** The event and its effect, in each run. */
  readonly first: string;
  readonly second: string;
}

/**
 * Runs a seed twice in lockstep and compares the hashes, including payloads, after each event. Returns null if the runs
 * are identical. Lockstep execution also detects state that the runs share by mistake. The payloads include every
 * observation, and therefore everything that `ValueDigest` covers.
 */
export function findDivergence(scenario: Scenario, seed: number): Divergence | null {
  return withoutPause(findDivergenceInTurns(scenario, seed));
}

/**
 * @param strict if true, also detects data that is modified after it is sent or written. Strict mode freezes that data
 * permanently, which can affect later runs in this thread. If a run fails in strict mode, the comparison is repeated in
 * normal mode.
 */
export function* findDivergenceInTurns(
  scenario: Scenario,
  seed: number,
  strict = true,
): Interruptible<Divergence | null> {
  const first = new SteppedRun(scenario, seed, { strict, hashPayloads: true });
  const second = new SteppedRun(scenario, seed, { strict, hashPayloads: true });
  try {
    const divergence = yield* compareInTurns(first, second);
    const mayHideMore = strict && divergence === null && first.hasFailed;
    return mayHideMore ? yield* findDivergenceInTurns(scenario, seed, false) : divergence;
  } finally {
    first.simulation.stop();
    second.simulation.stop();
  }
}

function* compareInTurns(first: SteppedRun, second: SteppedRun): Interruptible<Divergence | null> {
  first.start();
  second.start();
  for (let count = 1; ; count++) {
    if (count % EVENTS_A_TURN === 0) yield 'events';
    const divergence = compare(first.simulation, second.simulation);
    if (divergence !== null) return divergence;
    const firstGoesOn = first.advance();
    const secondGoesOn = second.advance();
    if (!firstGoesOn && !secondGoesOn) return compare(first.simulation, second.simulation);
    if (firstGoesOn !== secondGoesOn) return describe(first.simulation, second.simulation);
  }
}

function compare(a: Simulation, b: Simulation): Divergence | null {
  const same = a.hash.equals(b.hash) && a.payloads.equals(b.payloads) && a.now() === b.now();
  return same ? null : describe(a, b);
}

function describe(a: Simulation, b: Simulation): Divergence {
  const index = a.effects.findIndex((effect, at) => !isEqual(effect, b.effects[at]));
  const at = index === -1 ? a.effects.length : index;
  return {
    event: Math.min(a.events, b.events),
    timeUs: Math.min(a.now(), b.now()),
    first: describeStep(a, at),
    second: describeStep(b, at),
  };
}

/** Describes the current event and the effect that differs from the other run. */
function describeStep(simulation: Simulation, effect: number): string {
  const event = describeCurrentEvent(simulation);
  const differs = simulation.effects[effect];
  return `${instant(simulation.now())}: ${event}${differs === undefined ? '' : `, then ${JSON.stringify(differs)}`}`;
}
