import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { ScratchFiles } from '../../../programs/index.ts';
import type { Activity } from './activity.ts';
import type { Attempt } from './plan.ts';
import { type Remains, StateKeys } from './state-keys.ts';

/** Previews the restart that directly follows a disk error, for a program that exits without a response. */
export class ExitWatch {
  /** Null if only a run can show what that restart leaves. */
  key: string | null = null;
  private readonly attempt: Attempt;
  private readonly scratch: ScratchFiles;
  private readonly remains: Remains;

  constructor(attempt: Attempt, scratch: ScratchFiles, remains: Remains) {
    this.attempt = attempt;
    this.scratch = scratch;
    this.remains = remains;
  }

  listeners(simulation: Simulation, activity: Activity): readonly Listener[] {
    const { origin, point } = this.attempt;
    const keys = new StateKeys(simulation, origin, this.scratch);
    const isTarget = (node: NodeId) => simulation.nameOf(node) === point.node;
    let outputsAtError: string | null = null;
    activity.onOperation = (node, index) => {
      keys.onOperation(node, index);
      if (index === point.index && isTarget(node)) outputsAtError = keys.outputsOf(node);
    };
    const onCrash: Listener['onCrash'] = (node, { exited }) => {
      if (outputsAtError === null || !isTarget(node)) return;
      const { reachedUs, record } = activity.operations.get(point.node)!.at(-1)!;
      // The restart must not interrupt a program that tidies its files before it exits.
      const isIdleByThen = reachedUs <= point.answeredUs && record.op !== 'sync';
      if (exited && isIdleByThen && keys.outputsOf(node) === outputsAtError) this.key = keys.keyOf(node, this.remains);
      outputsAtError = null;
    };
    return [keys.listener(), { onCrash }];
  }
}
