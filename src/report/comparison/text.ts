import type { Comparison, ScenarioComparison } from '../../jobs/compare/result.js';
import type { Painter } from '../painter.js';
import { tableLines } from '../terminal/table.js';
import { hang, plural, printable, stack, wrap } from '../terminal/text.js';
import { glyphOf, verdictLine } from '../terminal/verdict.js';
import {
  COLUMNS,
  cellsOf,
  changedOf,
  hasTable,
  labelOfCompared,
  legendOf,
  nameOf,
  scopeOf,
  summaryOf,
  worstSeedOf,
} from './words.js';

/** Formats a comparison for the terminal. The text ends with a newline. */
export function comparisonText(comparison: Comparison, painter: Painter, columns: number): string {
  const { scenarios, verdict } = comparison;
  const isQuiet = (each: ScenarioComparison) => !hasTable(each) && each.remarks.length === 0;
  const quiet = scenarios.filter(isQuiet).length;
  const text = stack([
    ...scenarios.flatMap((each) => (isQuiet(each) ? [] : [scenarioLines(each, painter, columns)])),
    quiet === 0 ? [] : [`~ no significant change in ${plural(quiet, 'scenario')}`],
    scenarios.some((each) => hasTable(each)) ? wrap(legendOf(comparison), columns).map(painter.dim) : [],
    verdictLine(verdict, summaryOf(comparison), painter, columns),
  ]);
  return `${text}\n`;
}

function scenarioLines(scenario: ScenarioComparison, painter: Painter, columns: number) {
  const paints = { unchanged: String, better: painter.good, worse: painter.warn, regression: painter.bad };
  const rows = changedOf(scenario).map((metric) => {
    const [before, after, change, interval, outcome] = cellsOf(metric);
    const paint = (cell: string) => cell && paints[metric.outcome](cell);
    return [nameOf(metric), before, after, paint(change), interval, paint(outcome)];
  });
  const table = hasTable(scenario)
    ? tableLines([['', ...COLUMNS, ''], ...rows], { gap: 2, align: ['left', 'right', 'right', 'right'] })
    : [];
  const remarks = scenario.remarks.flatMap(({ severity, message, replay }) => [
    ...hang(
      `${glyphOf(severity === 'note' ? 'not-judged' : severity, painter)} `,
      wrap(printable(message), columns - 4),
    ),
    ...(replay === null ? [] : [`  Reproduce: ${replay}`]),
  ]);
  return [
    `${glyphOf(scenario.verdict, painter)} ${painter.bold(labelOfCompared(scenario))}  ${scopeOf(scenario)}`,
    ...[...table, ...remarks, ...worstSeedOf(scenario)].map((line) => `  ${line}`),
  ];
}
