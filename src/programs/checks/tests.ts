// A seed passes only if its tests finished. Plugins say how far each program has got, and this file decides what follows.

import type { Episode } from '../../core/faults/episode.ts';
import type { FaultWatcher } from '../../core/faults/injector.ts';
import { faultOf } from '../../core/faults/traits.ts';
import { capabilitiesOf } from '../../core/plugin/capabilities-of.ts';
import type { FaultEpisode, ProgramEnd } from '../../core/runner/run-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { Listener } from '../../core/sim/listening/listener.ts';
import type { Observation } from '../../core/sim/listening/observation.ts';
import type { NodeId } from '../../core/sim/message.ts';
import type { Program } from '../../core/sim/process/programs.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import { assertions } from '../servers/events/assertions.ts';
import { GROUP_ROLE, isReported } from '../shared/observations/kinds.ts';

const MOST_FRAMES = 4;

/** Collects the nodes that report steps of a protocol. A mark is no such step, because tests reach marks too. */
export class ReportingNodes implements Listener {
  readonly nodes = new Set<NodeId>();

  onObservation(node: NodeId, observation: Observation): void {
    const { kind } = observation;
    if (kind === 'role' || kind === GROUP_ROLE || (isReported(observation) && kind !== 'mark')) this.nodes.add(node);
  }
}

/** Returns how each program ended the run. Servers that have not finished are left out. */
export function programEnds(
  { nodes, run, expect }: Scenario,
  simulation: Simulation,
  reporting: ReportingNodes,
): readonly ProgramEnd[] {
  const { programs, servers } = simulation;
  return servers.flatMap((id: NodeId): readonly ProgramEnd[] => {
    const names = { node: nodes[id]!.name, role: nodes[id]!.role ?? 'node' };
    const declared = run.tests && (run.tests.includes(names.role) ? 'test' : 'server');
    const [program] = simulation.programsOf(id);
    if (program === undefined) {
      const kind = declared ?? 'test';
      if (programs.exited.has(id)) return [{ ...names, kind, isFinished: true }];
      // Only the scenario can say that a program which is down had to finish.
      if (declared !== 'test') return [];
      if (programs.finishedMains.has(id)) return [{ ...names, kind, isFinished: true }];
      return [{ ...names, kind, isFinished: false, endedBy: simulation.hasQuit(id) ? 'exit' : 'fault' }];
    }
    const { kind: guess, isFinished, isLoaded } = program.progress();
    // A server that has just restarted does not listen yet, and `always: []` allows programs to wait for ever.
    const otherKind = programs.servers.has(id) ? 'server' : expect.isUnchecked ? 'unknown' : null;
    const kind = declared ?? (guess === 'test' && !isFinished ? (otherKind ?? guess) : guess);
    if (isFinished) return [{ ...names, kind, isFinished }];
    if (kind === 'server') return [];
    const end = { ...names, kind, isFinished, isLoaded, where: placeOf(program) };
    return [reporting.nodes.has(id) ? { ...end, hasReported: true } : end];
  });
}

/** A scenario may kill one of several equal workers, to see whether the others finish. */
export function isReplacedByPeer({ role, endedBy }: ProgramEnd, all: readonly ProgramEnd[]): boolean {
  return endedBy === 'fault' && all.some((other) => other.role === role && other.isFinished);
}

/** Without `run.tests`, a program may be a test until it accepts requests. */
export function mayBeTest({ nodes, run, protocol }: Scenario, simulation: Simulation, id: NodeId): boolean {
  if (run.tests) return run.tests.includes(nodes[id]?.role ?? 'node');
  const { hasTests, runsExecutables } = capabilitiesOf(protocol);
  if (!hasTests || simulation.programs.servers.has(id)) return false;
  // Only an executable can report its progress inside a handler, where a trigger fires.
  return !runsExecutables || simulation.programsOf(id)[0]?.progress().kind !== 'server';
}

/** Notes the faults that start when every test has ended. */
export class LateFaults implements FaultWatcher {
  private readonly late = new Set<number>();
  private readonly scenario: Scenario;
  private readonly simulation: () => Simulation;

  constructor(scenario: Scenario, simulation: () => Simulation) {
    this.scenario = scenario;
    this.simulation = simulation;
  }

  beforeFaultStart({ id, match }: Episode): void {
    // A trigger fires inside a handler, where a program cannot report its progress.
    if (match === null && haveTestsEnded(this.scenario, this.simulation())) this.late.add(id);
  }

  /** Marks the late faults of a run. A fault on a test's own node may start the test again, so it waives the others. */
  marked(faults: readonly FaultEpisode[], programs: readonly ProgramEnd[]): readonly FaultEpisode[] {
    const tests = programs.filter(({ kind }) => kind !== 'server').map(({ node }) => node);
    const mayRestart = faults.some(
      ({ nodes, verb }) => !faultOf({ verb }).cutsLinks && nodes.some((node) => tests.includes(node)),
    );
    if (tests.length === 0 || mayRestart) return faults;
    return faults.map((fault) => (this.late.has(fault.id) ? { ...fault, afterTests: true } : fault));
  }
}

function haveTestsEnded({ nodes, run }: Scenario, simulation: Simulation): boolean {
  const { servers, programs } = simulation;
  return servers.every((id) => {
    if (run.tests ? !run.tests.includes(nodes[id]!.role ?? 'node') : programs.servers.has(id)) return true;
    const progress = simulation.programsOf(id)[0]?.progress();
    if (progress === undefined) return programs.exited.has(id);
    return (!run.tests && progress.kind === 'server') || (progress.isFinished && progress.isDrained === true);
  });
}

/** Says where a program waits, such as `at client.js:5:8`. */
export function placeOf(program: Program): string {
  const [wait] = program.waits();
  if (wait === undefined) return 'for an event';
  const frames = wait.frames.slice(0, MOST_FRAMES).join(', called from ');
  return [wait.reason && `in ${wait.reason}`, frames && `at ${frames}`].filter(Boolean).join(' ');
}

export function hasFinished(simulation: Simulation, id: NodeId): boolean {
  return simulation.programsOf(id)[0]?.progress().isFinished ?? simulation.programs.exited.has(id);
}

/** A running program loses whatever it has buffered when the run ends. */
export function reportSilentSdks(simulation: Simulation): void {
  const silent = simulation.servers.find((node) => simulation.programsOf(node)[0]?.hasSilentSdk?.());
  if (silent === undefined) return;
  const message =
    `${simulation.nameOf(silent)} uses an Antithesis SDK, but has written no record, so none of its assertions was ` +
    'checked. If the SDK buffers its output, flush it after each assertion';
  simulation.facts.add({ kind: 'silent-sdk', property: assertions.name, message });
}
