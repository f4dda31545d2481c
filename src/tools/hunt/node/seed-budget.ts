import type { RunResult } from '../../../core/runner/scenario-result.ts';
import { workOf } from '../../../core/runner/work.ts';
import { SEEDS_PER_SCENARIO } from '../generate/result.ts';

/** Generating, setting up and judging a run takes as long as this many of its events. */
const WORK_PER_SEED = 600;

/** Ends a hunt after an amount of work, so that it runs the same seeds on every machine. */
export class SeedBudget {
  private readonly leastSeeds: number;
  private leftWork: number;
  private seeds = 0;

  constructor(leastSeeds: number, work: number) {
    this.leastSeeds = leastSeeds;
    this.leftWork = work;
  }

  /** A generated scenario gets all its seeds. */
  get isSpent(): boolean {
    return this.leftWork <= 0 && this.seeds >= this.leastSeeds && this.seeds % SEEDS_PER_SCENARIO === 0;
  }

  charge(run: Pick<RunResult, 'work' | 'events'>): void {
    this.seeds += 1;
    this.leftWork -= workOf(run) + WORK_PER_SEED;
  }
}
