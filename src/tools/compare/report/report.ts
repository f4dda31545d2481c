import { forStoring } from '../../../core/base/text/commands.ts';
import { changeLimit } from '../../../core/base/text/quantities.ts';
import type { CommandReport, ReportCase, ReportSuite } from '../../../report/reporters/command-report.ts';
import { byVerdict } from '../../../report/reporters/gate.ts';
import { escaped, fenced, folded } from '../../../report/reporters/markdown.ts';
import type { Comparison, MetricComparison, ScenarioComparison } from '../../../report/results/comparison.ts';
import { plural, printable } from '../../../report/terminal/text.ts';
import { isSuccessRate } from '../tolerance.ts';
import { comparisonPage } from './page.ts';
import { comparisonText, scenarioLines } from './text.ts';
import {
  ACCEPT,
  COLUMNS,
  cellsOf,
  changedOf,
  hasTable,
  labelOfCompared,
  legendOf,
  nameOf,
  reasonOf,
  relatedLines,
  scopeOf,
  undecidedOf,
  worstSeedLines,
  worstSeedOf,
} from './words.ts';

/** Converts a comparison to the format that reporters accept. */
export function comparisonReport(comparison: Comparison): CommandReport {
  const notable = comparison.scenarios.filter((scenario) => {
    const { worseSeeds = [], remarks } = scenario;
    const hasWarning = remarks.some(({ severity }) => severity === 'warning');
    return hasWarning || worseSeeds.length > 0 || undecidedOf(scenario).length > 0;
  });
  const compared = comparison.scenarios.filter(({ before, after }) => before !== null && after !== null);
  return {
    command: 'compare',
    covered: `Compared ${plural(compared.length, 'scenario')} with the baseline.`,
    verdict: comparison.verdict,
    suites: forStoring(() => comparison.scenarios.map(suiteOf)),
    hasFindings: notable.length > 0,
    afterPass: (layout) => notable.map((each) => scenarioLines(each, layout)),
    text: (layout) => comparisonText(comparison, layout),
    document: () => comparison,
    rows: comparison.scenarios.map((each) => {
      return { label: labelOfCompared(each), file: each.file, verdict: each.verdict, reason: reasonOf(each) };
    }),
    markdown: () => detailsMarkdown(comparison),
    page: () => comparisonPage(comparison),
  };
}

function suiteOf(scenario: ScenarioComparison): ReportSuite {
  const { file, remarks } = scenario;
  const cases: readonly ReportCase[] = remarks.map(({ severity, message, replay }) => ({
    name: severity === 'note' || severity === 'warning' ? severity : 'verdict',
    verdict: severity === 'note' || severity === 'warning' ? 'not-judged' : severity,
    message,
    text: replay === null ? '' : `Reproduce: ${replay}`,
  }));
  const passed = cases.every(({ verdict }) => verdict === 'not-judged')
    ? [{ name: 'verdict', verdict: 'pass', message: scopeOf(scenario), text: '' } as const]
    : [];
  return {
    name: `${labelOfCompared(scenario)} vs baseline`,
    file,
    cases: [...passed, ...cases, ...metricCases(scenario)],
  };
}

/** One change usually moves many metrics, so only the main regression is a failed case, which lists the others. */
function metricCases(scenario: ScenarioComparison): readonly ReportCase[] {
  const passed = scenario.metrics.filter(({ outcome }) => outcome !== 'regression').map(caseOf);
  const [main] = changedOf(scenario);
  if (main?.outcome !== 'regression') return passed;
  return [{ ...caseOf(main), text: [...worstSeedLines(main), ...relatedLines(scenario)].join('\n') }, ...passed];
}

function caseOf(metric: MetricComparison): ReportCase {
  const [before, after, change, interval] = cellsOf(metric);
  const tolerance = `tolerance ${changeLimit(metric.tolerance)}${isSuccessRate(metric) ? ' of the error rate' : ''}`;
  return {
    name: metric.name,
    verdict: metric.outcome === 'regression' ? 'fail' : 'pass',
    message: `${before} → ${after}, ${`${change} ${interval}`.trim()}, ${tolerance}`,
    text: worstSeedLines(metric).join('\n'),
  };
}

/** Scenarios that did not pass come first, because a long comment may be truncated. */
function detailsMarkdown(comparison: Comparison): string {
  const { scenarios, accept } = comparison;
  const shown = scenarios.filter((each) => hasTable(each) || each.remarks.length > 0).sort(byVerdict);
  return [
    ...(accept === undefined ? [] : [ACCEPT, fenced(printable(accept))]),
    ...shown.map((scenario) => scenarioMarkdown(scenario, legendOf(comparison))),
  ].join('\n\n');
}

function scenarioMarkdown(scenario: ScenarioComparison, legend: string): string {
  const { remarks } = scenario;
  const row = (cells: readonly string[]) => `| ${cells.map(escaped).join(' | ')} |`;
  const shown = [...changedOf(scenario), ...undecidedOf(scenario)];
  const table = [
    row(['metric', ...COLUMNS, '']),
    '|---|--:|--:|--:|---|---|',
    ...shown.map((metric) => row([nameOf(metric), ...cellsOf(metric)])),
  ];
  const commands = [
    ...remarks.flatMap(({ replay }) => (replay ? `Reproduce: ${replay}` : [])),
    ...worstSeedOf(scenario),
  ];
  const blocks = [
    remarks.map(({ message }) => `- ${escaped(message)}`).join('\n'),
    ...(hasTable(scenario) ? [table.join('\n'), escaped(legend)] : []),
    commands.length === 0 ? '' : fenced(commands.join('\n')),
  ].filter((block) => block !== '');
  const contents = hasTable(scenario) ? plural(shown.length, 'changed metric') : plural(remarks.length, 'note');
  return folded(`${labelOfCompared(scenario)} against the baseline: ${contents} (${scopeOf(scenario)})`, blocks);
}
