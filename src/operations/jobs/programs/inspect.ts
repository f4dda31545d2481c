import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { Inspection, NodeStacks } from '../../../report/results/inspection.ts';
import type { Job } from '../job.ts';
import { coresOf, FileWatch, type WriteEntries } from './exports.ts';

export interface InspectInput {
  readonly seed: number;
  readonly strict: boolean;
  /** Null stands for the end of the run. */
  readonly untilUs: Microseconds | null;
  /** Default: all nodes. */
  readonly nodes?: readonly string[] | undefined;
  readonly stacks?: boolean | undefined;
  /** The absolute paths of the directories for the nodes' files and for core files. */
  readonly exportTo?: string | undefined;
  readonly coresTo?: string | undefined;
}

/** Runs one seed up to a time, and looks inside its programs. The run does not continue afterwards. */
export function inspectJob(write: WriteEntries): Job<InspectInput, never, Inspection> {
  return function* ({ scenario }, { seed, strict, untilUs, exportTo, coresTo, ...wanted }) {
    const watch = new FileWatch();
    const observer = exportTo === undefined ? undefined : () => watch.listener;
    const run = new SteppedRun(scenario, seed, { strict, withoutMetrics: true, observer });
    const { simulation } = run;
    const nodes = simulation.servers.filter((id) => wanted.nodes?.includes(simulation.nameOf(id)) ?? true);
    try {
      if (exportTo !== undefined) watch.attach(simulation);
      const atUs = yield* run.executeUntil(untilUs ?? Number.POSITIVE_INFINITY);
      const stacks = wanted.stacks ? yield* stacksOf(simulation, nodes) : [];
      const { cores, entries } = coresOf(simulation, coresTo === undefined ? [] : nodes);
      let problem = coresTo === undefined ? null : yield* write(coresTo, 'core', entries);
      const files = watch.collect(simulation, exportTo === undefined ? [] : nodes);
      if (exportTo !== undefined) problem ??= yield* write(exportTo, 'export', files.entries);
      return { atUs, stacks, cores, exported: files.exported, problem };
    } finally {
      simulation.stop();
    }
  };
}

/** Whether a scenario has programs that can say where they wait. */
export function hasStacks({ protocol }: Scenario): boolean {
  return capabilitiesOf(protocol).hasTests;
}

/** Runs one seed up to a time, and returns where its programs wait. */
export function* stacksAt(scenario: Scenario, seed: number, strict: boolean, atUs: number): Interruptible<NodeStacks> {
  const run = new SteppedRun(scenario, seed, { strict, withoutMetrics: true });
  try {
    yield* run.executeUntil(atUs);
    return yield* stacksOf(run.simulation, run.simulation.servers);
  } finally {
    run.simulation.stop();
  }
}

function* stacksOf(simulation: Simulation, nodes: Simulation['servers']): Interruptible<NodeStacks> {
  const stacks: NodeStacks[number][] = [];
  for (const id of nodes) {
    yield 'events';
    const programs = simulation.programsOf(id);
    const waits = programs.length === 0 ? null : programs.flatMap((each) => each.waits());
    stacks.push({ name: simulation.nameOf(id), waits });
  }
  return stacks;
}
