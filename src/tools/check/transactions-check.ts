import { nearest } from '../../core/base/text/nearest.ts';
import { version } from '../../core/base/version.ts';
import {
  type Anomaly,
  anomalyNamed,
  checkLevel,
  checkTransactions,
  DEFAULT_BUDGET,
  type Level,
  levels,
  type SessionLevel,
  sessionLevels,
  TransactionLog,
  type TransactionModel,
} from '../../core/checkers/transactions/index.ts';
import type { EventTaker, ParsedEvent } from '../../core/histories/parsed-event.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { CheckReport } from '../../report/index.ts';
import { compareReadings } from './ambiguity.ts';
import { warningsOf } from './misreading.ts';
import { unsuccessfulTransactions } from './no-success.ts';
import { budgetOf, type CheckOptions, choice } from './options.ts';
import type { OutcomeReading, Ties } from './readers/normalise/call-order.ts';
import type { HistoryFile } from './readers/normalise/normaliser.ts';
import { type CheckedTransactions, transactionsDocument, transactionsReport } from './report/transactions/index.ts';
import type { JudgedHistory } from './report/warnings.ts';
import { usesClientOrder } from './ties.ts';

/** Finds the isolation levels that a history violates, and checks whether the history satisfies the requested level. */
export class TransactionsCheck {
  private readonly model: TransactionModel;
  private readonly level: Level | SessionLevel;
  private readonly budget: number;
  private readonly nil: 'observed' | 'unknown';
  private readonly log: TransactionLog;

  /** @throws UsageError if an option does not apply to transactions */
  constructor(model: TransactionModel, options: CheckOptions) {
    refuseOthers(model, options);
    this.model = model;
    this.level = levelOf(options.level);
    this.budget = budgetOf(options, DEFAULT_BUDGET);
    this.nil = choice('--nil', options.nil, ['observed', 'unknown']) ?? 'observed';
    this.log = new TransactionLog(model, this.nil);
  }

  begin(_first: readonly ParsedEvent[], source: HistoryFile): EventTaker {
    return this.takerFor(this.log, source);
  }

  judge(file: string, source: HistoryFile): JudgedHistory {
    const { format, ignored, onlyClient } = source;
    const { model } = this;
    const { result, judgement, restsOnTies } = this.judgeReadings(source);
    const checked: CheckedTransactions = { file, format, model, ignored, result, judgement, remarks: [] };
    const aboutOf = ({ name: anomaly }: Anomaly) => anomalyNamed(anomaly).about;
    const { level: name, verdict, detail } = judgement;
    const line = verdict === 'pass' ? null : (result.anomalies[0]?.transactions[0]?.calledLine ?? null);
    const report: CheckReport = {
      ...{ file, model, verdicts: [{ name, verdict, detail, line }] },
      text: (how) => transactionsReport(checked, { ...how, levels, aboutOf }),
      document: () => transactionsDocument(checked, aboutOf, version),
    };
    // Only this level uses real time.
    const holdsByTimes = name !== 'strict-serializable';
    const reading = {
      hasPassed: verdict === 'pass',
      needsClientOrder: usesClientOrder(name),
      restsOnTies,
      holdsByTimes,
    };
    const gaps = reading.hasPassed ? unsuccessfulTransactions(this.log) : [];
    return { report, warnings: [...warningsOf(source, reading), ...gaps], onlyClient };
  }

  private judgeReadings(source: HistoryFile) {
    const first = this.judgeWithTies(source, 'first');
    const { result, disagreement } = compareReadings(
      source.ambiguousOutcomes,
      first,
      () => this.judgeWithTies(source, 'second'),
      ({ judgement, restsOnTies }) => (restsOnTies && !first.restsOnTies ? 'inconclusive' : judgement.verdict),
    );
    if (disagreement === null) return result;
    return { ...result, judgement: { ...result.judgement, verdict: 'inconclusive' as const, detail: disagreement } };
  }

  /** Transactions with equal times are concurrent, except at a level that uses the order of each client. */
  private judgeWithTies(source: HistoryFile, reading: OutcomeReading) {
    const tied = this.judgeLog(reading === 'first' ? this.log : this.replayed(source, 'concurrent', reading));
    const byClient = usesClientOrder(this.level) && source.fields.supplies('process');
    const usesOrder = byClient || this.level === 'strict-serializable';
    if (!source.hasTies || !usesOrder) return { ...tied, restsOnTies: false };
    const untied = this.judgeLog(this.replayed(source, 'consecutive', reading));
    const differs = tied.judgement.verdict === 'pass' && untied.judgement.verdict !== 'pass';
    return byClient && differs ? { ...untied, restsOnTies: false } : { ...tied, restsOnTies: differs };
  }

  private replayed(source: HistoryFile, ties: Ties, reading: OutcomeReading): TransactionLog {
    const log = new TransactionLog(this.model, this.nil);
    source.replay(this.takerFor(log, source), ties, reading);
    return log;
  }

  private judgeLog(log: TransactionLog) {
    const result = checkTransactions(log, { budget: this.budget });
    return { result, judgement: checkLevel(result, this.level) };
  }

  /**
   * Some tests label a transaction `read` or `write`. The label is redundant, because the transaction's steps carry the
   * same information.
   */
  private takerFor(log: TransactionLog, source: HistoryFile): EventTaker {
    log.nameOf = source.nameOf;
    return {
      take: (event, line) => {
        const { type, value } = event;
        if (type === 'ok' && value === undefined)
          source.warnings.addDoubt(
            'no-result',
            line,
            "This response has no field 'value', so no read of its transaction was checked. Add the steps with their results.",
          );
        const isTransaction = type !== 'invoke' || Array.isArray(value);
        log.append({ ...event, key: event.key ?? '', f: isTransaction ? 'txn' : event.f }, line);
      },
    };
  }
}

function levelOf(text: string | undefined): Level | SessionLevel {
  const known = [...levels, ...sessionLevels];
  if (text === undefined) return 'strict-serializable';
  const level = known.find((each) => each === text);
  if (level !== undefined) return level;
  const meant = nearest(text, known);
  throw new UsageError(
    `Unknown isolation level '${text}'.`,
    meant === null ? `Levels: ${known.join(', ')}.` : `Did you mean '${meant}'?`,
  );
}

/** Rejects options that apply only to non-transactional operations. */
function refuseOthers(model: TransactionModel, options: CheckOptions): void {
  const { condition, independent, fail, witness, initial, total, allowOverdraft } = options;
  const given = {
    ...{ '--condition': condition, '--independent': independent, '--fail': fail, '--witness': witness },
    ...{ '--initial': initial, '--total': total, '--allow-overdraft': allowOverdraft },
  };
  for (const [option, value] of Object.entries(given)) {
    if (value !== undefined && value !== false)
      throw new UsageError(`${option} applies only to single operations, not to ${model} transactions.`);
  }
}
