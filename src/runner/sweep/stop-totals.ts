import { progress } from '../../checkers/liveness/progress.js';
import type { MayStop, Scenario } from '../../scenario/scenario.js';
import { declaredNames, lineFor, unionOf } from '../liveness/waivers.js';
import type { RunResult } from '../run-result.js';
import type { Fact } from '../verdict/facts.js';
import { isStop } from '../verdict/seed-facts.js';
import type { ExaminedTotals } from './examined-totals.js';

/** Compares `expect.mayStop` with all runs of a sweep or a hunt. */
export class StopTotals {
  private needed: MayStop | null = null;
  /** True if the line that the report prints for one stop may leave others unexcused. */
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

  facts(scenario: Scenario, examined: ExaminedTotals): readonly Fact[] {
    const unmatched = declaredNames(scenario)
      .flatMap(({ property }) => examined.whyIdle(property, 'excuse') ?? [])
      .map((message): Fact => ({ kind: 'idle-own-check', message, remedy: 'Correct the name, or remove it' }));
    if (unmatched.length === 0 && this.hasAlwaysRecovered && excusesRetries(scenario)) {
      const message = "'expect.mayStop' is set, but every operation worked again in the seeds that ran";
      return [
        { kind: 'remark', message, remedy: 'If nothing is meant to stop, remove it, because it would hide a hang' },
      ];
    }
    if (!this.hasSeveralLines) return unmatched;
    const line = lineFor(this.needed!, scenario);
    const message = `to accept every permanent outage in the seeds that ran, write this under 'expect': ${line}`;
    return [...unmatched, { kind: 'remark', message }];
  }
}

/** Whether a scenario has `mayStop`, and its extra time would show the operations that need it. */
function excusesRetries({ expect, protocol, options }: Scenario): boolean {
  const checksProgress = expect.eventually.some(({ property }) => property === progress.name);
  return expect.mayStop !== undefined && checksProgress && !protocol.keepsRealTime?.(options);
}
