import type { Comparison, MetricComparison, ScenarioComparison } from '../../jobs/compare/result.js';
import type { CommandReport, ReportCase, ReportSuite } from '../reporters/command-report.js';
import { escaped, fenced, glyphs } from '../reporters/markdown.js';
import { plural } from '../terminal/text.js';
import { comparisonPage } from './page.js';
import { comparisonText } from './text.js';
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
  worstSeedLines,
  worstSeedOf,
} from './words.js';

/** Converts a comparison to the format that reporters accept. */
export function comparisonReport(comparison: Comparison): CommandReport {
  return {
    command: 'compare',
    verdict: comparison.verdict,
    suites: comparison.scenarios.map(suiteOf),
    hasFindings: comparison.scenarios.some(({ worseSeeds = [] }) => worseSeeds.length > 0),
    text: ({ painter, columns }) => comparisonText(comparison, painter, columns),
    document: () => comparison,
    markdown: () => comparisonMarkdown(comparison),
    page: () => comparisonPage(comparison),
  };
}

function suiteOf(scenario: ScenarioComparison): ReportSuite {
  const { file, remarks, metrics } = scenario;
  const cases: readonly ReportCase[] = remarks.map(({ severity, message, replay }) => ({
    name: severity === 'note' ? 'note' : 'verdict',
    verdict: severity === 'note' ? 'not-judged' : severity,
    message,
    text: replay === null ? '' : `Reproduce: ${replay}`,
  }));
  const passed = cases.every(({ verdict }) => verdict === 'not-judged')
    ? [{ name: 'verdict', verdict: 'pass', message: scopeOf(scenario), text: '' } as const]
    : [];
  return {
    name: `${labelOfCompared(scenario)} vs baseline`,
    file,
    cases: [...passed, ...cases, ...metrics.map(caseOf)],
  };
}

function caseOf(metric: MetricComparison): ReportCase {
  const [before, after, change, interval] = cellsOf(metric);
  const tolerance = `tolerance ${Number((metric.tolerance * 100).toPrecision(6))}%`;
  return {
    name: metric.name,
    verdict: metric.outcome === 'regression' ? 'fail' : 'pass',
    message: `${before} → ${after}, ${`${change} ${interval}`.trim()}, ${tolerance}`,
    text: worstSeedLines(metric).join('\n'),
  };
}

/**
 * Formats a comparison as Markdown. Scenarios that did not pass come first, because a long comment may be truncated.
 */
function comparisonMarkdown(comparison: Comparison): string {
  const ranks = { fail: 0, inconclusive: 1, pass: 2 };
  const shown = comparison.scenarios
    .filter((each) => hasTable(each) || each.remarks.length > 0)
    .sort((a, b) => ranks[a.verdict] - ranks[b.verdict]);
  const quiet = comparison.scenarios.length - shown.length;
  return [
    `${summaryOf(comparison)}.`,
    ...shown.flatMap((scenario) => scenarioMarkdown(scenario)),
    ...(quiet === 0 ? [] : [`No significant change in ${plural(quiet, 'scenario')}.`]),
    ...(shown.some((each) => hasTable(each)) ? [escaped(legendOf(comparison))] : []),
  ].join('\n\n');
}

function scenarioMarkdown(scenario: ScenarioComparison): readonly string[] {
  const { verdict, remarks } = scenario;
  const row = (cells: readonly string[]) => `| ${cells.map(escaped).join(' | ')} |`;
  const table = [
    row(['metric', ...COLUMNS, '']),
    '|---|--:|--:|--:|---|---|',
    ...changedOf(scenario).map((metric) => row([nameOf(metric), ...cellsOf(metric)])),
  ];
  const commands = [
    ...remarks.flatMap(({ replay }) => (replay ? `Reproduce: ${replay}` : [])),
    ...worstSeedOf(scenario),
  ];
  return [
    `${glyphs[verdict]}: **${escaped(labelOfCompared(scenario))}** (${scopeOf(scenario)})`,
    remarks.map(({ message }) => `- ${escaped(message)}`).join('\n'),
    hasTable(scenario) ? table.join('\n') : '',
    commands.length === 0 ? '' : fenced(commands.join('\n')),
  ].filter((block) => block !== '');
}
