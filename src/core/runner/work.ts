// Searches count simulated work instead of time, so that they give the same result on every machine. The unit is one
// event of a node class, which takes about two microseconds.

import { capabilitiesOf } from '../plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../protocol/definition.ts';
import type { Simulation } from '../sim/simulation.ts';
import type { RunResult } from './run-result.ts';

/** A promise job or a tick of an async program, with the program's own code that it runs. */
const JOB_WORK = 4;
const ITERATIONS_PER_UNIT = 16;

/** A run with this much work takes about a second, which is too long for hundreds of reruns. */
export const COSTLY_WORK = 500_000;
/** A run with less work than this is cheap enough for a hundred reruns. No run of executables is. */
const CHEAP_WORK = 150_000;

/** Returns the work that a simulation has done so far. */
export function workSoFar({ events, programs }: Simulation, protocol: ProtocolDefinition): number {
  const computed = programs.jobs * JOB_WORK + Math.floor(programs.iterations / ITERATIONS_PER_UNIT);
  const { start, event } = capabilitiesOf(protocol).work;
  return start + events * event + computed;
}

/** A result that was read from a report has only its number of events. */
export function workOf({ work, events }: Pick<RunResult, 'work' | 'events'>): number {
  return work ?? events;
}

export function isCostly(run: Pick<RunResult, 'work' | 'events'>): boolean {
  return workOf(run) >= COSTLY_WORK;
}

export function isCheap(run: Pick<RunResult, 'work' | 'events'>): boolean {
  return workOf(run) < CHEAP_WORK;
}
