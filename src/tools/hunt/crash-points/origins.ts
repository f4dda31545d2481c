// Repeats the runs that showed the points, and keeps their tapes in the worker. No result depends on what is kept.

import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { PointScenarios } from './scenarios.ts';
import { MOST_TAPE_BYTES, RunTapes } from './tapes.ts';

const MOST_KEPT_BYTES = 2 * MOST_TAPE_BYTES;

/** The run that showed some points. */
export interface Origin {
  /** Differs between the origins of a search. */
  readonly number: number;
  readonly document: Document;
  /** For the points of a recovery: the point whose fault has led to it, with the number of that point's origin. */
  readonly firstFault: { readonly origin: number; readonly node: string; readonly index: number } | null;
  /** The time of its last point. */
  readonly untilUs: Microseconds;
}

/** The least recently used tapes come first. */
const kept = new WeakMap<Subject, { readonly search: number; readonly tapes: Map<number, RunTapes> }>();

function keptFor(subject: Subject, search: number): Map<number, RunTapes> {
  if (kept.get(subject)?.search !== search) kept.set(subject, { search, tapes: new Map() });
  return kept.get(subject)!.tapes;
}

/** @param search identifies the search, because the programs may change between two searches of one scenario */
export function* tapesOf(subject: Subject, search: number, origin: Origin): Interruptible<RunTapes> {
  const tapes = keptFor(subject, search);
  const known = tapes.get(origin.number);
  return known === undefined ? yield* recordOrigin(subject, search, origin) : keep(tapes, origin, known);
}

export function* recordOrigin(
  subject: Subject,
  search: number,
  origin: Origin,
  listenersOf: (simulation: Simulation, scenario: Scenario) => readonly Listener[] = () => [],
): Interruptible<RunTapes> {
  const scenarios = PointScenarios.of(subject);
  const scenario = scenarios.load(origin.document);
  const observer = (world: World) => listenersOf(world as Simulation, scenario);
  const run = new SteppedRun(scenario, scenarios.seed, { withoutMetrics: true, observer });
  const tapes = new RunTapes();
  tapes.record(run.simulation);
  try {
    yield* run.executeUntil(origin.untilUs + 1);
  } finally {
    run.simulation.stop();
  }
  return keep(keptFor(subject, search), origin, tapes);
}

function keep(tapes: Map<number, RunTapes>, origin: Origin, latest: RunTapes): RunTapes {
  tapes.delete(origin.number);
  tapes.set(origin.number, latest);
  while (tapes.values().reduce((sum, { bytes }) => sum + bytes, 0) > MOST_KEPT_BYTES)
    tapes.delete(tapes.keys().next().value!);
  return latest;
}
