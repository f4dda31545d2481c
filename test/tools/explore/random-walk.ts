import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import type { Status } from '../../../src/core/sim/world.ts';
import { exploredScenario } from '../../../src/tools/explore/explored-scenario.ts';
import { playSchedule } from '../../../src/tools/explore/replay/play.ts';
import { scheduledSteps } from '../../../src/tools/explore/replay/schedule.ts';
import { CRASH, FINISH_SYNC, RESTART } from '../../../src/tools/explore/search/action.ts';
import type { PathStep } from '../../../src/tools/explore/search/system.ts';
import { HandlerRunner } from '../../../src/tools/explore/state/handler-runner.ts';
import type { Transition } from '../../../src/tools/explore/state/local-state.ts';

/** The final statuses of a random walk, from snapshots and from a replay in the kernel. */
export interface Walk {
  readonly steps: number;
  readonly explored: readonly (Status | null)[];
  readonly played: readonly (Status | null)[];
}

export function randomWalk(scenario: Scenario, seed: number, length: number): Walk {
  const explored = exploredScenario(scenario, scenario.explore!);
  const runner = new HandlerRunner(explored);
  const draw = randomStream(String(seed), 'walk');
  const { servers, clients } = runner.simulation;
  const started = [...servers, ...clients].map((node) => runner.boot(node));
  const locals = started.map(({ local }) => local.id);
  const inFlight = started.flatMap(({ result }) => result.sends);
  const path: PathStep[] = [];
  while (path.length < length) {
    const choices: { readonly transition: Transition; readonly at: number }[] = [];
    const add = (node: number, action: number, at = -1) => {
      for (const transition of runner.after(locals[node]!, action)) choices.push({ transition, at });
    };
    for (const [at, id] of inFlight.entries()) {
      const { node } = runner.actions[id]!;
      if (runner.nodes.all[locals[node]!]!.isUp) add(node, id, at);
    }
    for (const [node, number] of locals.entries()) {
      const { isUp, isSyncing, timers } = runner.nodes.all[number]!;
      if (!isUp) add(node, runner.action(RESTART, servers[node]!).id);
      else if (isSyncing) add(node, runner.action(FINISH_SYNC, servers[node]!).id);
      for (const { id } of timers) if (draw() < 0.25) add(node, id);
      if (isUp && node < servers.length && draw() < 0.02) add(node, runner.action(CRASH, servers[node]!).id);
    }
    const choice = choices[Math.floor(draw() * choices.length)];
    if (choice === undefined) continue;
    const { transition, at } = choice;
    if (transition.failure !== null) throw new Error(transition.failure);
    if (at >= 0) inFlight.splice(at, 1);
    inFlight.push(...transition.sends);
    locals[transition.action.node] = transition.next.id;
    path.push({ action: transition.action, transition, isCopied: false });
  }
  const nameOf = (node: (typeof servers)[number]) => runner.simulation.nameOf(node);
  const { statuses } = playSchedule(explored, { clocks: 'stepped', steps: scheduledSteps(path, nameOf) });
  return {
    steps: path.length,
    explored: locals.map((number) => runner.statusOf(runner.nodes.all[number]!)),
    played: statuses,
  };
}
