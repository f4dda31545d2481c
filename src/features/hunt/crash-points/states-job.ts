// Works out what many kills and power failures would leave behind, from one run in which none of them fires.
import type { Job } from '../../../jobs/job.js';
import { Fingerprints, type ScratchFiles } from '../../../os/fs/fingerprint.js';
import type { CrashState } from '../../../sim/disk/disk-health.js';
import type { Listener } from '../../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../../sim/message.js';
import type { Simulation } from '../../../sim/simulation.js';
import { groupBy } from '../../../workloads/history-recorder.js';
import { Activity, storageOf } from './activity.js';
import { type Origin, recordOrigin } from './origins.js';
import type { CrashPoint } from './points.js';

export interface StateQuestion {
  readonly point: Pick<CrashPoint, 'node' | 'index'>;
  readonly leaves: CrashState | 'killed';
}

export interface StatesInput {
  readonly search: string;
  readonly origin: Origin;
  readonly questions: readonly StateQuestion[];
  readonly scratch: ScratchFiles;
}

/** Returns a key for each question, or null if it is unknown. Equal keys mean equal files and equal acknowledgements. */
export const statesJob: Job<StatesInput, never, readonly (string | null)[]> = function* (subject, input) {
  const { search, origin, questions } = input;
  const watch = new StateWatch(input);
  yield* recordOrigin(subject, search, origin, (simulation, forUs) => watch.listener(simulation, forUs));
  return questions.map((question) => watch.keys.get(question) ?? null);
};

class StateWatch {
  readonly keys = new Map<StateQuestion, string>();
  private readonly byOperation: ReadonlyMap<string, readonly StateQuestion[]>;
  private readonly fingerprints: Fingerprints;
  /** For each node, a count that grows whenever others may have learnt something from it. */
  private readonly outputs = new Map<NodeId, number>();
  /** The questions that were answered during the current event. */
  private recent = { event: -1, questions: [] as StateQuestion[] };

  constructor({ questions, scratch }: StatesInput) {
    this.fingerprints = new Fingerprints(scratch);
    this.byOperation = groupBy(questions, ({ point }) => `${point.node} ${point.index}`);
  }

  listener(simulation: Simulation, untilUs: Microseconds): Listener {
    const activity = new Activity((node, index) => this.onOperation(simulation, node, index));
    const count = (node: NodeId) => void this.outputs.set(node, (this.outputs.get(node) ?? 0) + 1);
    // The storage counts the reports of a native program, because they are read only at the end of its turn.
    const countReport = (node: NodeId) => (simulation.isPreemptible(node) ? undefined : count(node));
    return {
      ...activity.listener(simulation, untilUs),
      onInvoke: countReport,
      onOk: countReport,
      onDeliver: count,
      onSend: (node) => {
        count(node);
        // A message can leave some time after the call that sent it, so its order among these operations is unknown.
        if (this.recent.event === simulation.events) for (const each of this.recent.questions) this.keys.delete(each);
      },
    };
  }

  private onOperation(simulation: Simulation, node: NodeId, index: number): void {
    const questions = this.byOperation.get(`${simulation.nameOf(node)} ${index}`);
    if (questions === undefined) return;
    const answer = () => this.answer(simulation, node, questions);
    // A native program completes its system call before a fault starts.
    if (simulation.isPreemptible(node)) storageOf(simulation, node)!.afterCall.push(answer);
    else answer();
  }

  private answer(simulation: Simulation, node: NodeId, questions: readonly StateQuestion[]): void {
    const storage = storageOf(simulation, node)!;
    if (this.recent.event !== simulation.events) this.recent = { event: simulation.events, questions: [] };
    for (const question of questions) {
      const { leaves } = question;
      const fingerprint = () => this.fingerprints.of(storage.root, leaves === 'killed');
      const files = leaves === 'killed' ? fingerprint() : storage.preview(leaves, fingerprint);
      this.keys.set(question, [node, this.outputs.get(node), storage.sinkWrites, files].join());
      this.recent.questions.push(question);
    }
  }
}
