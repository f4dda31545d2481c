import { severityOf } from '../../verdicts/table.js';
import { waiveStall } from '../checks/failures.js';
import type { Interruptible } from '../turns.js';
import { kindOfOutcome } from '../verdict/obligation.js';
import type { Answer } from './answer.js';
import { hasNewFinalReads, OF_FINAL_READS } from './convergence.js';
import type { ExtraTime } from './extra-time.js';

export interface Experiment {
  /** Lets time pass, and returns evidence. `verdict/obligation.ts` decides what that evidence means. */
  perform(run: ExtraTime): Interruptible<readonly Answer[]>;
  /** True if it completes what the scenario describes, so that its last reads are final even if they follow updates. */
  readonly completesScenario?: boolean;
}

/** Performs an experiment and reports its answers. If time has passed, it also checks the longer history. */
export function* conduct(run: ExtraTime, experiment: Experiment): Interruptible<void> {
  const fromUs = run.simulation.now();
  const answers = yield* experiment.perform(run);
  reportAnswers(run, answers);
  if (run.simulation.now() > fromUs) repeatFinalChecks(run, experiment);
}

function reportAnswers({ observers }: ExtraTime, answers: readonly Answer[]): void {
  const checker = observers.checker;
  for (const { obligation, outcome, overdue, ...evidence } of answers) {
    const kind = kindOfOutcome(obligation, outcome);
    if (overdue !== undefined) checker.close(overdue);
    if (kind === null) continue;
    if (kind === 'late') {
      checker.confirm(overdue!, evidence.message);
      // The other answers would describe the same stop again.
      return;
    }
    // A real program is not to blame for a stop if it needed something that is not simulated.
    const isWaived = severityOf(kind) === 'fail' && waiveStall(observers, { nodes: [], ...evidence });
    if (!isWaived) checker.report({ kind, property: obligation.property, ...evidence });
  }
}

function repeatFinalChecks(run: ExtraTime, { completesScenario }: Experiment): void {
  if (completesScenario || hasNewFinalReads(run)) {
    run.checkAgain({ except: [] });
    run.finalReadsUs = run.simulation.now();
  } else {
    // The earlier final reads cannot contain the experiment's updates, which would therefore seem to be lost.
    run.checkAgain({ except: OF_FINAL_READS });
  }
}
