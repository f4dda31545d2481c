import type { Model } from '../../models/model.ts';
import { Findings } from '../checks/findings.ts';
import { isUndecided } from '../facts/seed-facts.ts';
import type { RunResult } from '../run-result.ts';
import { ExaminedTotals } from './examined-totals.ts';
import { byName, type FactTally, FactTotals } from './fact-totals.ts';

/** What the checks have examined and found in some runs. Sweeps and hunts both count their runs with this class. */
export class CheckTotals {
  readonly findings = new Findings();
  readonly examined: ExaminedTotals;
  /** @internal */
  readonly seedFacts = new FactTotals();

  constructor(model: Model | undefined) {
    this.examined = new ExaminedTotals(model, this.seedFacts);
  }

  add(run: RunResult): void {
    this.findings.add(run);
    this.examined.add(run);
    this.seedFacts.add(run);
  }

  /** For each property, the seeds in which the check was inconclusive, and the reason given by the first such seed. */
  get undecided(): Map<string, FactTally> {
    return byName(this.seedFacts.where(isUndecided));
  }

  /** The distinct warnings of all runs. */
  get warnings(): readonly string[] | undefined {
    const { warnings } = this.seedFacts;
    return warnings.length === 0 ? undefined : warnings;
  }
}
