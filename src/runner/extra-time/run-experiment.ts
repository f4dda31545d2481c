import { waiveStall } from '../checks/failures.js';
import { isFailure } from '../liveness/judge.js';
import type { Answer } from '../liveness/ledger.js';
import type { Interruptible } from '../turns.js';
import { hasNewFinalReads, OF_FINAL_READS } from './convergence.js';
import type { Experiment } from './experiment.js';
import type { ExtraTime } from './extra-time.js';

/** Performs an experiment and enters its answers in the ledger. If time has passed, it also checks the longer history. */
export function* runExperiment(run: ExtraTime, experiment: Experiment): Interruptible<void> {
  const fromUs = run.simulation.now();
  for (const answer of yield* experiment.perform(run)) {
    // After a missed deadline, the other answers would describe the same stop again.
    if (run.ledger.enter(withGap(run, answer)) === 'late') break;
  }
  if (run.simulation.now() > fromUs) repeatFinalChecks(run, experiment);
}

/** A real program is not to blame for a stop if it needed something that is not simulated. */
function withGap({ observers }: ExtraTime, answer: Answer): Answer {
  if ('overdue' in answer || !isFailure(answer)) return answer;
  const hasGap = waiveStall(observers, { nodes: [], ...answer.report! });
  return hasGap ? { ...answer, evidence: [...answer.evidence, { kind: 'not-simulated' }] } : answer;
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
