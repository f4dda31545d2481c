import type { Anomaly, ExplainedTransaction, Level } from '../../../../core/checkers/transactions/index.ts';
import type { Verdict } from '../../../../core/runner/scenario-result.ts';
import type { Painter } from '../../../../report/painter.ts';
import {
  flow,
  hang,
  left,
  plural,
  printable,
  stack,
  widest,
  widthOf,
  withCommas,
  wrap,
} from '../../../../report/terminal/text.ts';
import { paintOf } from '../../../../report/terminal/verdict.ts';
import { placeOf } from '../histories/diagram.ts';
import type { CheckedTransactions } from './checked-transactions.ts';
import { cyclePicture } from './cycle-picture.ts';

export interface TransactionsReportOptions {
  readonly painter: Painter;
  readonly columns: number;
  /** True if several histories are being checked. In that case, a history that passes is reported on a single line. */
  readonly isOneOfMany?: boolean;
  /** The verdict that the history has because of its warnings, if they decide it. */
  readonly overruledBy?: Verdict | undefined;
  /** All isolation levels, from weakest to strongest. */
  readonly levels: readonly Level[];
  readonly aboutOf: (anomaly: Anomaly) => string;
}

const words = { pass: '✔ PASS', fail: '✖ FAIL', inconclusive: '◌ INCONCLUSIVE' } as const;

/**
 * Formats the human-readable report of `check` for transactions: the verdict, the levels and an example of each
 * anomaly.
 */
export function transactionsReport(checked: CheckedTransactions, options: TransactionsReportOptions): string {
  const { anomalies, shortest } = checked.result;
  const { painter, columns, isOneOfMany, overruledBy } = options;
  if (isOneOfMany && checked.judgement.verdict === 'pass') return `${headline(checked, painter, overruledBy)}\n`;
  const blocks = [
    [headline(checked, painter, overruledBy)],
    verdictLines(checked, options),
    ...anomalies.flatMap((anomaly) => anomalyBlocks(anomaly, options)),
  ];
  if (!shortest) blocks.push(['The search budget ran out, so there may be shorter cycles than those shown.']);
  blocks.push(checked.remarks.flatMap((remark) => hang('  ', wrap(printable(remark), columns - 4))));
  return `${stack(blocks)}\n`;
}

function headline(
  { file, model, result, judgement, ignored }: CheckedTransactions,
  painter: Painter,
  overruledBy: Verdict | undefined,
): string {
  const { ok, fail, info, open, processes, keys } = result.counts;
  const verdict = overruledBy ?? judgement.verdict;
  const paint = paintOf(verdict, painter);
  const facts = [
    model,
    `${plural(ok + fail + info + open, 'transaction')} by ${plural(processes, 'process', 'processes')}`,
    plural(keys, 'key'),
    ...(fail > 0 ? [`${withCommas(fail)} failed`] : []),
    ...(info + open > 0 ? [`${plural(info + open, 'outcome')} unknown`] : []),
    ...(ignored > 0 ? [`${plural(ignored, 'non-client line')} ignored`] : []),
  ];
  return `${paint(painter.bold(words[verdict]))}  ${printable(file)}  ${painter.dim(facts.join(' · '))}`;
}

function verdictLines(checked: CheckedTransactions, options: TransactionsReportOptions): readonly string[] {
  const { judgement, result } = checked;
  const { painter, columns, levels } = options;
  const { verdict, level, detail } = judgement;
  const start = `${paintOf(verdict, painter)(words[verdict][0]!)} ${verdict === 'fail' ? painter.bad(level) : level}  `;
  const sentence = hang(start, wrap(printable(detail), columns - level.length - 4));
  if (verdict === 'inconclusive') return sentence;
  const each = levels.map((name) => {
    if (result.refuted.includes(name)) return painter.bad(`✖ ${name}`);
    return `${result.undecided.includes(name) ? '◌' : '✔'} ${name}`;
  });
  return [...sentence, '', ...flow(each, '  ', columns - 2).map((line) => `  ${line}`)];
}

function anomalyBlocks(anomaly: Anomaly, options: TransactionsReportOptions): readonly (readonly string[])[] {
  const { name, cycle, count, message, transactions } = anomaly;
  const { painter, columns } = options;
  const times = count > 1 ? `, ${withCommas(count)} times` : '';
  const start = `${painter.bad('✖')} ${painter.bad(name)}  `;
  const about = hang(start, wrap(`${options.aboutOf(anomaly)}${times}`, columns - name.length - 4));
  const explanation =
    cycle.length === 0
      ? wrap(printable(message), columns - 4)
      : cycle.flatMap(({ from, to, kind, why }) => {
          const edge = painter.bold(left(`${from} → ${to}`, widest(cycle.map((each) => `${each.from} → ${each.to}`))));
          const start = `${edge}  ${left(kind, widest(cycle.map((each) => each.kind)))}  `;
          return hang(start, wrap(printable(why), columns - widthOf(start) - 4));
        });
  return [
    about,
    indented(cycle.length === 0 ? [] : cyclePicture(cycle, painter, columns - 4)),
    indented(transactions.flatMap((each) => transactionLines(each, transactions, painter, columns - 4))),
    indented(explanation),
  ];
}

function transactionLines(
  transaction: ExplainedTransaction,
  all: readonly ExplainedTransaction[],
  painter: Painter,
  columns: number,
): readonly string[] {
  const name = left(transaction.name, widest(all.map((each) => each.name)));
  const process = left(printable(transaction.who), widest(all.map(({ who }) => printable(who))));
  const ended = transaction.outcome === 'ok' ? '' : transaction.outcome === 'fail' ? ', failed' : ', no response';
  const place = placeOf(transaction.calledLine, transaction.endedLine);
  const start = `${painter.bold(name)}  ${process}  `;
  const steps = flow(transaction.steps.split(' · ').map(printable), ' · ', columns - name.length - process.length - 6);
  const lines = steps.length === 0 ? ['nothing'] : steps;
  const last = `${lines.at(-1)!}${ended}  ${painter.dim(place)}`;
  return hang(start, [...lines.slice(0, -1), last]);
}

function indented(lines: readonly string[]): readonly string[] {
  return lines.map((line) => `    ${line}`);
}
