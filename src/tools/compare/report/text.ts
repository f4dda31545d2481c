import { asInvoked } from '../../../core/base/text/commands.ts';
import type { TextLayout } from '../../../report/reporters/command-report.ts';
import type { Comparison, ScenarioComparison } from '../../../report/results/comparison.ts';
import { tableLines } from '../../../report/terminal/table.ts';
import { hang, plural, printable, stack, wrap } from '../../../report/terminal/text.ts';
import { glyphOf, verdictLine } from '../../../report/terminal/verdict.ts';
import {
  ACCEPT,
  COLUMNS,
  cellsOf,
  changedOf,
  hasTable,
  labelOfCompared,
  legendOf,
  mainChangeOf,
  nameOf,
  relatedLines,
  scopeOf,
  summaryOf,
  undecidedOf,
  worstSeedOf,
} from './words.ts';

const MARKS = { fail: 'fail', inconclusive: 'inconclusive', warning: 'inconclusive', note: 'not-judged' } as const;

/** Formats a comparison for the terminal. The text ends with a newline. */
export function comparisonText(comparison: Comparison, layout: TextLayout): string {
  const { painter, columns, isPart } = layout;
  const { scenarios, verdict, accept } = comparison;
  const isQuiet = (each: ScenarioComparison) => !hasTable(each) && each.remarks.length === 0;
  const quiet = scenarios.filter(isQuiet).length;
  const text = stack([
    ...scenarios.flatMap((each) => (isQuiet(each) ? [] : [scenarioLines(each, layout)])),
    quiet === 0 || isPart ? [] : [`~ no significant change in ${plural(quiet, 'scenario')}`],
    scenarios.some((each) => hasTable(each)) ? wrap(legendOf(comparison), columns).map(painter.dim) : [],
    accept === undefined ? [] : [...wrap(ACCEPT, columns), `  ${printable(asInvoked(accept))}`],
    isPart ? [] : verdictLine(verdict, summaryOf(comparison), painter, columns),
  ]);
  return `${text}\n`;
}

export function scenarioLines(
  scenario: ScenarioComparison,
  { painter, columns, verbose }: TextLayout,
): readonly string[] {
  const paints = { unchanged: String, better: painter.good, worse: painter.warn, regression: painter.bad };
  const related = verbose ? [] : relatedLines(scenario).flatMap((line) => wrap(line, columns - 4));
  const shown = [...(verbose ? changedOf(scenario) : mainChangeOf(scenario)), ...undecidedOf(scenario)];
  const rows = shown.map((metric) => {
    const [before, after, change, interval, outcome] = cellsOf(metric);
    const paint = (cell: string) => cell && paints[metric.outcome](cell);
    return [nameOf(metric), before, after, paint(change), interval, paint(outcome)];
  });
  const table = hasTable(scenario)
    ? tableLines([['', ...COLUMNS, ''], ...rows], { gap: 2, align: ['left', 'right', 'right', 'right'] })
    : [];
  const remarks = scenario.remarks.flatMap(({ severity, message, replay }) => [
    ...hang(
      `${glyphOf(MARKS[severity], painter)} `,
      wrap(printable(severity === 'warning' ? `warning: ${message}` : message), columns - 4),
    ),
    ...(replay === null ? [] : [`  Reproduce: ${asInvoked(replay)}`]),
  ]);
  return [
    `${glyphOf(scenario.verdict, painter)} ${painter.bold(labelOfCompared(scenario))}  ${scopeOf(scenario)}`,
    ...[...table, ...related.map((line) => `  ${painter.dim(line)}`), ...remarks, ...worstSeedOf(scenario)].map(
      (line) => `  ${line}`,
    ),
  ];
}
