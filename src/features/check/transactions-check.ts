import type { EventTaker, HistoryReader, ParsedEvent } from '../../checkers/histories/index.js';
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
} from '../../checkers/transactions/index.js';
import { UsageError } from '../../options/usage-error.js';
import type { CheckReport } from '../../report/index.js';
import { nearest } from '../../text/nearest.js';
import { version } from '../../version.js';
import { budgetOf, type CheckOptions, choice } from './options.js';
import { type CheckedTransactions, transactionsDocument, transactionsReport } from './report/transactions/index.js';

/** Finds the isolation levels that a history violates, and checks whether the history satisfies the requested level. */
export class TransactionsCheck {
  private readonly model: TransactionModel;
  private readonly level: Level | SessionLevel;
  private readonly budget: number;
  private readonly log: TransactionLog;

  /** @throws UsageError if an option does not apply to transactions */
  constructor(model: TransactionModel, options: CheckOptions) {
    refuseOthers(model, options);
    this.model = model;
    this.level = levelOf(options.level);
    this.budget = budgetOf(options, DEFAULT_BUDGET);
    const nil = choice('--nil', options.nil, ['observed', 'unknown']);
    this.log = new TransactionLog(model, nil ?? 'observed');
  }

  /**
   * Some tests label a transaction `read` or `write`. The label is redundant, because the transaction's steps carry the
   * same information.
   */
  begin(_first: readonly ParsedEvent[], reader: HistoryReader): EventTaker {
    this.log.nameOf = reader.nameOf;
    const isTransaction = ({ type, value }: ParsedEvent) => type !== 'invoke' || Array.isArray(value);
    return {
      take: (event, line) =>
        this.log.append({ ...event, key: event.key ?? '', f: isTransaction(event) ? 'txn' : event.f }, line),
    };
  }

  judge(file: string, { format, ignored }: HistoryReader): CheckReport {
    const { model } = this;
    const result = checkTransactions(this.log, { budget: this.budget });
    const judgement = checkLevel(result, this.level);
    const checked: CheckedTransactions = { file, format, model, ignored, result, judgement, remarks: [] };
    const aboutOf = ({ name: anomaly }: Anomaly) => anomalyNamed(anomaly).about;
    const { level: name, verdict, detail } = judgement;
    const line = verdict === 'pass' ? null : (result.anomalies[0]?.transactions[0]?.calledLine ?? null);
    return {
      ...{ file, model, verdicts: [{ name, verdict, detail, line }] },
      text: (how) => transactionsReport(checked, { ...how, levels, aboutOf }),
      document: () => transactionsDocument(checked, aboutOf, version),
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
