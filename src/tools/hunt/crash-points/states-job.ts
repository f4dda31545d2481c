// Works out what many kills and power failures would leave behind, from one run in which none of them fires.

import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { Job } from '../../../operations/jobs/job.ts';
import { storageOf } from '../../../operations/jobs/programs/windows.ts';
import type { ScratchFiles } from '../../../programs/index.ts';
import { Activity } from './activity.ts';
import { type Origin, recordOrigin } from './origins.ts';
import type { CrashPoint } from './points.ts';
import { type Remains, StateKeys } from './state-keys.ts';

export interface StateQuestion {
  readonly point: Pick<CrashPoint, 'node' | 'index'>;
  readonly remains: Remains;
}

export interface StatesInput {
  readonly search: number;
  readonly origin: Origin;
  readonly questions: readonly StateQuestion[];
  readonly scratch: ScratchFiles;
}

/** Returns a key for each question, or null if it is unknown. See `StateKeys`. */
export const statesJob: Job<StatesInput, never, readonly (string | null)[]> = function* (subject, input) {
  const { search, origin, questions } = input;
  const watch = new StateWatch(input);
  yield* recordOrigin(subject, search, origin, (simulation, scenario) => watch.listeners(simulation, scenario));
  return questions.map((question) => watch.keys.get(question) ?? null);
};

class StateWatch {
  readonly keys = new Map<StateQuestion, string>();
  private readonly byOperation: ReadonlyMap<string, readonly StateQuestion[]>;
  private readonly input: StatesInput;
  /** The questions that were answered during the current event. */
  private recent = { event: -1, questions: [] as StateQuestion[] };

  constructor(input: StatesInput) {
    this.input = input;
    this.byOperation = Map.groupBy(input.questions, ({ point }) => `${point.node} ${point.index}`);
  }

  listeners(simulation: Simulation, scenario: Scenario): readonly Listener[] {
    const states = new StateKeys(simulation, this.input.origin, this.input.scratch);
    const activity = new Activity();
    activity.onOperation = (node, index) => {
      states.onOperation(node, index);
      for (const question of this.byOperation.get(`${simulation.nameOf(node)} ${index}`) ?? []) {
        const answer = () => this.answer(question, states.keyOf(node, question.remains), simulation.events);
        // A native program completes its system call before a fault starts.
        if (simulation.isPreemptible(node)) storageOf(simulation, node)!.afterCall.push(answer);
        else answer();
      }
    };
    const onSend = () => {
      // A message can leave some time after the call that sent it, so its order among these operations is unknown.
      if (this.recent.event === simulation.events) for (const each of this.recent.questions) this.keys.delete(each);
    };
    return [activity.listener(simulation, scenario), states.listener(), { onSend }];
  }

  private answer(question: StateQuestion, key: string, event: number): void {
    if (this.recent.event !== event) this.recent = { event, questions: [] };
    this.keys.set(question, key);
    this.recent.questions.push(question);
  }
}
