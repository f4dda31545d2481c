import { Run } from '../runner/run.js';
import type { Microseconds } from '../sim/message.js';
import type { Wait } from '../sim/process/programs.js';
import type { Job } from './job.js';

/** The state of the programs at one moment of a run. */
export interface Inspection {
  /** This is earlier than the requested time if the run ended before it. */
  readonly atUs: Microseconds;
  /** `waits` is null if no program runs on the node. */
  readonly nodes: readonly { readonly name: string; readonly waits: readonly Wait[] | null }[];
}

export interface InspectInput {
  readonly seed: number;
  readonly strict: boolean;
  /** Null stands for the end of the run. */
  readonly untilUs: Microseconds | null;
}

/** Runs one seed up to a time, and reports where its programs wait. */
export const inspectJob: Job<InspectInput, never, Inspection> = function* ({ scenario }, { seed, strict, untilUs }) {
  const run = new Run(scenario, seed, { strict, withoutMetrics: true });
  const { simulation } = run;
  try {
    const atUs = yield* run.executeUntil(untilUs ?? Number.POSITIVE_INFINITY);
    const nodes = simulation.servers.map((id) => {
      const programs = simulation.programsOf(id);
      return {
        name: simulation.nameOf(id),
        waits: programs.length === 0 ? null : programs.flatMap((each) => each.waits()),
      };
    });
    return { atUs, nodes };
  } finally {
    simulation.stop();
  }
};
