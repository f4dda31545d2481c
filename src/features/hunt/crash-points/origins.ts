// Repeats the runs that showed the points, and keeps their tapes in the worker. No result depends on what is kept.
import type { Subject } from '../../../jobs/subject.js';
import { Run } from '../../../runner/run.js';
import type { Interruptible } from '../../../runner/turns.js';
import type { Document } from '../../../scenario/index.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Microseconds } from '../../../sim/message.js';
import type { Simulation } from '../../../sim/simulation.js';
import type { World } from '../../../sim/world.js';
import { PointScenarios } from './scenarios.js';
import { MOST_TAPE_BYTES, RunTapes } from './tapes.js';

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
let kept = { search: '', tapes: new Map<number, RunTapes>() };

/** @param search identifies the search, because the programs may change between two searches of one scenario */
export function* tapesOf(subject: Subject, search: string, origin: Origin): Interruptible<RunTapes> {
  const known = kept.search === search ? kept.tapes.get(origin.number) : undefined;
  return known === undefined ? yield* recordOrigin(subject, search, origin) : keep(search, origin, known);
}

export function* recordOrigin(
  subject: Subject,
  search: string,
  origin: Origin,
  listenersOf: (simulation: Simulation, forUs: Microseconds) => readonly Listener[] = () => [],
): Interruptible<RunTapes> {
  const scenarios = PointScenarios.of(subject);
  const scenario = scenarios.load(origin.document);
  const observer = (world: World) => listenersOf(world as Simulation, scenario.run.forUs);
  const run = new Run(scenario, scenarios.seed, { withoutMetrics: true, observer });
  const tapes = new RunTapes();
  tapes.record(run.simulation);
  try {
    yield* run.executeUntil(origin.untilUs + 1);
  } finally {
    run.simulation.stop();
  }
  return keep(search, origin, tapes);
}

function keep(search: string, origin: Origin, latest: RunTapes): RunTapes {
  if (kept.search !== search) kept = { search, tapes: new Map() };
  const { tapes } = kept;
  tapes.delete(origin.number);
  tapes.set(origin.number, latest);
  while ([...tapes.values()].reduce((sum, { bytes }) => sum + bytes, 0) > MOST_KEPT_BYTES)
    tapes.delete(tapes.keys().next().value!);
  return latest;
}
