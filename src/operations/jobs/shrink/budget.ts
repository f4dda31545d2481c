import type { RunResult } from '../../../core/runner/scenario-result.ts';
import { workOf } from '../../../core/runner/work.ts';

/** Automatic shrinking may cost as much as this many runs of the failing seed, unless the budget is renewed. */
const BUDGET_RUNS = 60;
/** A shorter run gets the budget of a run with this much work. */
const LEAST_RUN_WORK = 5000;
/** A stage ends once it has spent this fraction of the budget without a gain. */
const PATIENCE = 0.3;

/** The last stage gets at least this much work, which suffices for a few hundred runs of a shrunk scenario. */
const LEAST_LAST_STAGE_WORK = 200_000;

/** Limits the shrinking that a hunt or `--keep` starts, because the user is waiting for a verdict. */
export class WorkBudget {
  private readonly total: number;
  private spent: number;
  private spentAtGain = 0;
  private stageLimit: number;
  private patience: number;
  private isReleased = false;

  constructor(failing: RunResult) {
    this.total = BUDGET_RUNS * Math.max(LEAST_RUN_WORK, workOf(failing));
    this.stageLimit = this.total;
    this.patience = PATIENCE * this.total;
    // The failing seed has been recorded once, and the last candidate may take as long as that seed.
    this.spent = 2 * workOf(failing);
  }

  get isStageOver(): boolean {
    return !this.isReleased && this.spent >= Math.min(this.stageLimit, this.spentAtGain + this.patience);
  }

  /** Starts a stage that may spend this fraction of the remaining budget. */
  startStage(fraction: number): void {
    this.stageLimit = this.spent + fraction * (this.total - this.spent);
    this.noteGain();
  }

  /** Grants the whole budget again, for a search whose result is still too large to read. */
  renew(): void {
    this.spent = 0;
  }

  /** Starts the stage that confirms a result. It expects no gain, so a lack of gains does not end it. */
  startLastStage(): void {
    this.stageLimit = Math.max(this.total, this.spent + LEAST_LAST_STAGE_WORK);
    this.patience = Number.POSITIVE_INFINITY;
  }

  /** Lifts the limit, for a last step that needs only a few runs. */
  release(): void {
    this.isReleased = true;
  }

  charge(run: RunResult): void {
    this.spent += workOf(run);
  }

  noteGain(): void {
    this.spentAtGain = this.spent;
  }
}
