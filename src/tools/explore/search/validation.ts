import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { drawIndex, randomStream } from '../../../core/sim/random/random.ts';
import type { Observers } from '../properties/property-listeners.ts';
import { Replay } from '../replay/replay.ts';
import type { HandlerRunner } from '../state/handler-runner.ts';
import { type Action, CRASH, DELIVER, FINISH_SYNC, FIRE_TIMER, PAUSE, RESTART } from './action.ts';
import { type Budgets, UNLIMITED } from './budgets.ts';
import type { Finding, Search } from './search.ts';
import type { PathStep } from './system.ts';

const WALK_STEPS = 24;

/** A snapshot-based search to validate, and the scenario in which its paths are replayed. */
export interface Validated {
  readonly scenario: Scenario;
  readonly runner: HandlerRunner;
  readonly observers: Observers;
  readonly budgets: Budgets;
  readonly search: Search;
}

export interface SampledFinding {
  readonly finding: Finding;
  /**
   * True if the search should have found this violation. The value is false if the violation may lie at a depth that
   * the search has not reached.
   */
  readonly wasMissed: boolean;
}

/**
 * Replays sampled paths on fresh nodes and compares every step with what the search recorded.
 * If nodes have hidden state, the search wrongly merges different states, and the paths that it prunes as a result are
 * missing from the search tree. To cover those paths, each sample is extended with a random walk over the recorded
 * transitions, which passes through merged states and self-loops.
 * @returns a violation that the engine detected, preferably one that the search should have found
 * @throws Divergence
 */
export function validate(validated: Validated, paths: number): SampledFinding | null {
  let beyond: SampledFinding | null = null;
  const { scenario, runner, observers, search } = validated;
  const random = randomStream(String(search.states), 'validation');
  for (let sample = 0; sample < paths; sample += 1) {
    const prefix = search.pathTo(sample % 4 === 0 ? 0 : drawIndex(random, search.states)).steps;
    const path = new Walk(validated, prefix).extend(WALK_STEPS, random);
    const replay = new Replay(scenario, runner, runner.startDraws, path.length);
    replay.verifyStart(observers.start());
    for (let done = 0; done <= path.length; done += 1) {
      const [violation] = replay.player.violations;
      if (violation !== undefined) {
        const sampled = {
          finding: { ...violation, path: path.slice(0, done) },
          wasMissed: search.isComplete || done <= prefix.length,
        };
        if (sampled.wasMissed) return sampled;
        beyond ??= sampled;
      }
      if (violation !== undefined || done === path.length) break;
      replay.verify(path[done]!);
    }
  }
  return beyond;
}

/** A path through recorded transitions that stays within the budgets. */
class Walk {
  private readonly runner: HandlerRunner;
  private readonly budgets: Budgets;
  private readonly steps: PathStep[] = [];
  private readonly locals: number[];
  private readonly inFlight: number[];
  private spent = 0;

  constructor({ runner, budgets, observers }: Validated, prefix: readonly PathStep[]) {
    const { locals, sends } = observers.start();
    this.runner = runner;
    this.budgets = budgets;
    this.locals = [...locals];
    this.inFlight = [...sends];
    for (const step of prefix) this.take(step.isReply === true ? { ...step, isCopied: true } : step);
  }

  extend(count: number, random: () => number): readonly PathStep[] {
    for (let done = 0; done < count; done += 1) {
      const enabled = this.enabled();
      if (enabled.length === 0) break;
      const step = enabled[drawIndex(random, enabled.length)]!;
      const mayCopy = step.action.kind === DELIVER && this.budgets.allows(this.budgets.duplicates, this.spent);
      this.take({ ...step, isCopied: mayCopy && random() < 0.25 });
    }
    return this.steps;
  }

  private enabled(): readonly PathStep[] {
    const { runner, locals } = this;
    const { all } = runner.nodes;
    const actions = this.inFlight.map((id) => runner.actions[id]!).filter(({ node }) => all[locals[node]!]!.isUp);
    for (const local of locals) {
      const { node, isUp, isSyncing, timers } = all[local]!;
      actions.push(...timers);
      if (runner.simulation.servers.includes(node)) actions.push(...this.serverActions(node, isUp, isSyncing));
    }
    return actions
      .filter((action) => this.budgets.allows(this.budgetOf(action), this.spent))
      .flatMap((action) => runner.recorded(locals[action.node]!, action.id))
      .filter(({ failure }) => failure === null)
      .map((transition) => ({ action: transition.action, transition, isCopied: false }));
  }

  private serverActions(node: NodeId, isUp: boolean, isSyncing: boolean): readonly Action[] {
    const { runner } = this;
    if (!isUp) return [runner.action(RESTART, node)];
    const faults = [runner.action(CRASH, node, '', { isTorn: this.budgets.tornWrites }), runner.action(PAUSE, node)];
    return isSyncing ? [...faults, runner.action(FINISH_SYNC, node)] : faults;
  }

  private budgetOf(action: Action): number {
    const { budgets } = this;
    if (action.kind === CRASH || action.crashesAfter !== null) return budgets.crashes;
    if (action.kind === PAUSE) return budgets.pauses;
    return action.kind === FIRE_TIMER ? budgets.ofTimer(action) : UNLIMITED;
  }

  private take(step: PathStep): void {
    const { runner, budgets, locals, inFlight } = this;
    const { action, transition, isCopied, isRested } = step;
    this.steps.push(step);
    if (isRested === true)
      for (const node of runner.simulation.servers) locals[node] = runner.nodes.rested(locals[node]!);
    this.spent += budgets.costs[isCopied ? budgets.duplicates : this.budgetOf(action)] ?? 0;
    if (action.kind === DELIVER && !isCopied) {
      const at = inFlight.indexOf(
        runner.action(DELIVER, action.node, action.name, { ...action, crashesAfter: null }).id,
      );
      if (at >= 0) inFlight.splice(at, 1);
    }
    if (transition === null) return;
    locals[action.node] = transition.next.id;
    inFlight.push(...transition.sends);
  }
}
