import { progress } from '../../../checkers/liveness/progress.ts';
import type { MayStop, Scenario } from '../../../scenario/scenario.ts';
import { isStop } from '../../facts/seed-facts.ts';
import { declaredNames, lineFor, unionOf } from '../../liveness/waivers.ts';
import type { RunResult } from '../../run-result.ts';
import type { CheckTotals } from '../../sweep/check-totals.ts';
import type { Finding, Rule, Tally } from '../rule.ts';

interface Input {
  readonly scenario: Scenario;
  readonly evidence: CheckTotals;
}

type Found =
  | (Finding<'idle-own-check'> & { readonly whyUnmatched: string })
  | Finding<'may-stop-unused'>
  | (Finding<'may-stop-needed'> & { readonly needed: MayStop });

/** Compares `expect.mayStop` with what has stopped in all runs. */
export const mayStopLines: Rule<Found, Input> = {
  kinds: {
    'may-stop-unused': {
      says: ['every operation worked again'],
      when: 'The scenario sets `mayStop`, but nothing stops in any seed.',
      severity: 'note',
    },
    'may-stop-needed': {
      says: ['to accept every permanent outage'],
      when: 'Different things stop for good. The line gives one `mayStop` that covers them all.',
      severity: 'note',
      isDetail: true,
    },
  },
  start: () => new Stops(),
  word(finding, { scenario }) {
    switch (finding.kind) {
      case 'idle-own-check':
        return { message: finding.whyUnmatched, remedy: 'Correct the name, or remove it' };
      case 'may-stop-unused':
        return {
          message: "'expect.mayStop' is set, but every operation worked again in the seeds that ran",
          remedy: 'If nothing is meant to stop, remove it, because it would hide a hang',
        };
      case 'may-stop-needed':
        return {
          message: `to accept every permanent outage in the seeds that ran, write this under 'expect': ${lineFor(finding.needed, scenario)}`,
        };
    }
  },
};

class Stops implements Tally<Found, Input> {
  private needed: MayStop | null = null;
  /** True if the line that the report prints for one stop may not cover the others. */
  private hasSeveralLines = false;
  /** Whether every run has passed without a stop. Null until a run with clients has been added. */
  private hasAlwaysRecovered: boolean | null = null;

  add({ mayStop, verdict, violations, operations, facts = [] }: RunResult): void {
    // A deadline that `mayStop` has waived needs it too, although the outage has ended.
    const isWaived = facts.some(({ kind, property }) => kind === 'may-stop' && property === progress.name);
    if (verdict !== 'pass' || violations.length > 0 || isWaived || facts.some(isStop)) this.hasAlwaysRecovered = false;
    else if (operations.ok > 0) this.hasAlwaysRecovered ??= true;
    if (mayStop === undefined) return;
    const before = this.needed ?? mayStop;
    // Each silent server is reported separately.
    this.hasSeveralLines ||= mayStop.servers.length > 1 || JSON.stringify(mayStop) !== JSON.stringify(before);
    this.needed = unionOf([before, mayStop]);
  }

  finish({ scenario, evidence }: Input): readonly Found[] {
    const unmatched = declaredNames(scenario)
      .flatMap(({ property }) => evidence.examined.whyIdle(property, 'excuse') ?? [])
      .map((whyUnmatched): Found => ({ kind: 'idle-own-check', whyUnmatched }));
    if (unmatched.length === 0 && this.hasAlwaysRecovered && waivesRetries(scenario))
      return [{ kind: 'may-stop-unused' }];
    return this.hasSeveralLines ? [...unmatched, { kind: 'may-stop-needed', needed: this.needed! }] : unmatched;
  }
}

/** Whether a scenario has `mayStop`, and its extra time would show the operations that need it. */
function waivesRetries({ expect, protocol, options }: Scenario): boolean {
  const checksProgress = expect.eventually.some(({ property }) => property === progress.name);
  return expect.mayStop !== undefined && checksProgress && !protocol.keepsRealTime?.(options);
}
