import { plural, share } from '../../../core/base/text/quantities.ts';
import type { Model } from '../../../core/models/model.ts';
import { needsHistory } from '../../../core/runner/checks/check-traits.ts';
import { type Checked, haveAllPassed } from '../../../core/runner/diagnostics/checks/checked.ts';
import type { Finding, Rule, Tally } from '../../../core/runner/diagnostics/rule.ts';
import type { RunResult } from '../../../core/runner/scenario-result.ts';

/** A seed hardly serves its clients if a smaller fraction of its operations gets a response. */
const HARDLY = 0.2;

interface Found extends Finding<'never-served' | 'hardly-served'> {
  readonly seeds: number;
  readonly withClients: number;
}

/** A cluster that does not serve violates no safety property, so a hunt counts the seeds in which it did not. */
export const unservedClients: Rule<Found, Checked> = {
  start: ({ clients }) => new Service(clients.workload?.model),
  word({ kind, seeds, withClients }) {
    const where = `${seeds} of ${plural(withClients, 'seed')}`;
    const message =
      kind === 'never-served'
        ? `no update succeeded in ${where}`
        : `fewer than ${share(HARDLY)} of the operations got a response in ${where}`;
    return { message, remedy: "Run the scenario without faults to see why, or set a longer 'clients.timeout'" };
  },
};

class Service implements Tally<Found, Checked> {
  private readonly counts = { withClients: 0, never: 0, hardly: 0 };
  private readonly model: Model | undefined;

  constructor(model: Model | undefined) {
    this.model = model;
  }

  add({ operations: { ok, fail, info }, succeeded = {} }: RunResult): void {
    const invoked = ok + fail + info;
    if (invoked === 0) return;
    const updates = Object.entries(succeeded).filter(([f]) => this.model?.operations[f]?.readOnly === false);
    const hasServed = updates.length === 0 ? ok > 0 : updates.some(([, count]) => count > 0);
    this.counts.withClients += 1;
    if (!hasServed) this.counts.never += 1;
    if (!hasServed || ok + fail < HARDLY * invoked) this.counts.hardly += 1;
  }

  finish(checked: Checked): readonly Found[] {
    // If no operation has succeeded at all, `missingEvidence` says so.
    if (
      !haveAllPassed(checked) ||
      !needsHistory(checked.scenario) ||
      checked.evidence.examined.withoutSuccess() !== null
    )
      return [];
    const { withClients, never, hardly } = this.counts;
    if (never > withClients / 2) return [{ kind: 'never-served', seeds: never, withClients }];
    return hardly > withClients / 2 ? [{ kind: 'hardly-served', seeds: hardly, withClients }] : [];
  }
}
