import type { Window } from '../../checkers/liveness/monitor.ts';
import type { Violation } from '../../checkers/property.ts';
import type { CheckLog, RecordedViolation, ReportedFact } from '../checks/check-log.ts';
import { isSameFinding } from '../checks/findings.ts';
import { isFact, judge, type Result } from './judge.ts';
import { evidenceOf, type Obligation, type ObligationEvidence, type ObligationRecord } from './obligation.ts';

/** A record in the ledger. Only the ledger appends to it. */
export interface LedgerRecord extends ObligationRecord {
  readonly evidence: ObligationEvidence[];
}

/** A miss that the extra time may still answer. Otherwise, its violation fails the seed. */
export interface Overdue {
  readonly record: LedgerRecord;
  readonly violation: RecordedViolation;
  /** A safety property that awaits a repair has none. */
  readonly window: Window | undefined;
}

/** What the pursuit of a goal returns: evidence about a new obligation or an overdue one. It has no severity. */
export type Answer = ({ readonly obligation: Obligation } | { readonly overdue: Overdue }) & {
  readonly evidence: readonly ObligationEvidence[];
  /** What to report if the result is a fact. */
  readonly report?: Omit<ReportedFact, 'kind' | 'property'>;
};

/** Holds one record for each obligation of a run, and passes what `judge` makes of them to the run's log. */
export class Ledger {
  readonly records: LedgerRecord[] = [];
  /** The first miss of each entry, for as long as it is overdue. It stands for the entry's later misses too. */
  overdue: readonly Overdue[] = [];
  private readonly log: CheckLog;

  constructor(log: CheckLog) {
    this.log = log;
  }

  open(obligation: Obligation, ...evidence: readonly ObligationEvidence[]): LedgerRecord {
    const record = { obligation, evidence: [...evidence] };
    this.records.push(record);
    return record;
  }

  append(record: LedgerRecord, ...evidence: readonly ObligationEvidence[]): void {
    record.evidence.push(...evidence);
    this.overdue = this.overdue.filter((each) => judge(each.record) === 'overdue');
  }

  /** Keeps the violation of a record that has just become a failure, with the state of the servers at this moment. */
  reportMiss(record: LedgerRecord, violation: Violation, window?: Window): void {
    const isSame = (each: Overdue) =>
      each.record.obligation.index === record.obligation.index && isSameFinding(each.violation, violation);
    if (judge(record) === 'late') this.log.record(violation);
    else if (!this.overdue.some(isSame))
      this.overdue = [...this.overdue, { record, violation: this.log.withState(violation), window }];
  }

  /** The overdue checks whose miss proves nothing yet, because their limit is a default or has not passed. */
  get guesses(): readonly Overdue[] {
    return this.overdue.filter(({ record }) => evidenceOf(record, 'missed')!.isGuess);
  }

  /** Leaves those undecided, because the run gets no more time. That is no news if something else fails the seed. */
  closeGuesses(hasFailure: boolean): void {
    for (const overdue of this.guesses) {
      const message = `${overdue.violation.message} The run could not go on, so a later recovery is possible. To demand one within the run, write 'within' and a longer 'run.settle'`;
      this.enter({ overdue, evidence: [{ kind: 'unknown' }], ...(!hasFailure && { report: { message } }) });
    }
  }

  /** Appends the evidence of the extra time, and reports the result. */
  enter(answer: Answer): Result {
    const { evidence, report } = answer;
    const record = 'overdue' in answer ? answer.overdue.record : this.open(answer.obligation);
    this.append(record, ...evidence);
    const result = judge(record);
    if (report === undefined || !isFact(result)) return result;
    if (result === 'late' && 'overdue' in answer) this.confirm(answer.overdue, report.message);
    else this.log.report({ kind: result, property: record.obligation.property, ...report });
    return result;
  }

  /** The violation keeps the time and the state of its deadline. */
  private confirm({ violation }: Overdue, message: string): void {
    this.log.violations.push({ ...violation, message });
  }
}
