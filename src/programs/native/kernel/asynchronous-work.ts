/** The work that the kernel does for a process after the call that requested it has returned. */

import { drawOne } from '../../../core/sim/random/random.ts';
import type { FileNode } from '../files/nodes.ts';
import type { Kernel } from './kernel.ts';
import { NEVER, type Timer } from './scheduler.ts';

/** A step takes between one of these times and twice that time. */
const STEP_NS = [5, 10, 20, 40, 80].map((us) => 1000 * us);
/** A few steps take much longer, as on a busy device, so that a short sleep cannot replace a wait. */
const SLOW_STEP = { chance: 0.02, factor: 50 };

export class AsynchronousWork {
  /** The pending steps, each with the file whose data it transfers. */
  private readonly steps = new Map<Timer, FileNode | null>();

  /** Runs a step after a delay that the seed decides. */
  later({ scheduler, clock, parts: { random } }: Kernel, step: () => void, file: FileNode | null): void {
    const factor = random() < SLOW_STEP.chance ? SLOW_STEP.factor : 1;
    const delayNs = Math.round(factor * drawOne(random, STEP_NS) * (1 + random()));
    const fire = () => {
      this.steps.delete(timer);
      step();
    };
    const timer: Timer = { deadline: 0, interval: 0, fire };
    this.steps.set(timer, file);
    scheduler.setTimer(timer, clock.ns + delayNs, 0);
  }

  /**
   * Runs the remaining steps, including those that they add.
   *
   * @param only if given, only the steps that transfer the data of this file run
   */
  finish({ scheduler }: Kernel, only?: FileNode): void {
    for (const [timer, file] of this.steps) {
      if (only !== undefined && file !== only) continue;
      scheduler.setTimer(timer, NEVER, 0);
      timer.fire(1);
    }
  }
}
