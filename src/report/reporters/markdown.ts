import type { ExpectationResult, ScenarioResult, Verdict } from '../../runner/result.js';
import { gatedVerdict } from '../../runner/verdict.js';
import type { Scenario } from '../../scenario/scenario.js';
import { displayLabel } from '../../text/names.js';
import { type FailureDetail, failureBlocks } from '../failure.js';
import { labelOf } from '../label.js';
import { plainPainter } from '../painter.js';
import { figure } from '../quantities.js';
import { skipText } from '../skipped.js';
import { totalsWithUnmatched } from '../terminal/summary.js';
import { plural, printable, stack } from '../terminal/text.js';
import { causeCell, diagnosticText, seedsCell, seedsOf } from '../terminal/verdict.js';
import type { CommandReport } from './command-report.js';
import type { CheckReport, ReportContext, Reporter } from './reporter.js';

export const markdown: Reporter = {
  name: 'markdown',
  about: 'A Markdown table of the scenarios, with a counterexample for each failure.',
  extension: 'md',
  isForPeople: true,
  needsCounterexamples: true,
  report: (results, { failureOf, skipped, unmatched, comparison }) => [
    markdownReport(results, { failureOf, skipped, unmatched, comparison }),
  ],
  histories: (reports) => reports.map(historyMarkdown).join('\n'),
  command: commandMarkdown,
};

export interface MarkdownOptions extends Pick<ReportContext, 'comparison' | 'unmatched'> {
  /** Returns the details of a scenario's first failing seed, or null if none were recorded. */
  readonly failureOf?: (result: ScenarioResult) => FailureDetail | null;
  /** The size limit in UTF-8 bytes. The least useful parts are omitted first, and a note reports the omission. */
  readonly mostBytes?: number;
  readonly skipped?: readonly Scenario[] | undefined;
}

/** The symbol and label for each verdict. */
export const glyphs: Readonly<Record<ExpectationResult['verdict'], string>> = {
  pass: '✔ pass',
  fail: '✖ fail',
  inconclusive: '◌ inconclusive',
  'not-judged': '– not checked',
};
/** The line width in code blocks. */
const codeColumns = 100;

/**
 * Returns the report as CommonMark with tables: one row per scenario, followed by failure details and a trailing
 * newline.
 */
export function markdownReport(results: readonly ScenarioResult[], options: MarkdownOptions = {}): string {
  const { failureOf, comparison, skipped = [], mostBytes = Number.POSITIVE_INFINITY } = options;
  const troubled = results.filter(needsDetails);
  const report = [
    headline(results, options),
    [table(results), ...skipped.map(skippedRow)].join('\n'),
    ...(comparison?.markdown ? [comparison.markdown()] : []),
    ...troubled.map((result) => details(result, failureOf)),
  ];
  const whole = `${report.join('\n\n')}\n`;
  return bytesOf(whole) <= mostBytes ? whole : shortened(results, options, mostBytes);
}

/** Returns a table of verdicts, followed by the terminal report unless every condition passed. */
function historyMarkdown(report: CheckReport): string {
  const { file, model, verdicts } = report;
  const rows = verdicts.map(
    ({ name, verdict, detail }) => `| ${glyphs[verdict]} | ${escaped(name)} | ${escaped(detail)} |`,
  );
  const found = ['| | condition | result |', '|---|---|---|', ...rows].join('\n');
  const holds = verdicts.every(({ verdict }) => verdict === 'pass');
  const terminalReport = holds ? [] : [fenced(report.text({ painter: plainPainter, columns: codeColumns }).trimEnd())];
  return `${[`## splitbrain check: ${code(file)} as a ${escaped(model)}`, found, ...terminalReport].join('\n\n')}\n`;
}

/** Formats a table of all checks. If the command did not pass, the terminal report follows the table. */
function commandMarkdown(report: CommandReport): string {
  const title = `## splitbrain ${report.command}: ${glyphs[report.verdict]}`;
  if (report.markdown !== undefined) return `${title}\n\n${report.markdown()}\n`;
  const rows = report.suites.flatMap((suite) =>
    suite.cases.map(({ name, verdict, message }) => {
      return `| ${[glyphs[verdict], ...[suite.name, name, message].map(escaped)].join(' | ')} |`;
    }),
  );
  const checks = ['| | scenario | check | result |', '|---|---|---|---|', ...rows].join('\n');
  const text = report.verdict === 'pass' ? '' : report.text({ painter: plainPainter, columns: codeColumns }).trimEnd();
  const parts = [title, checks];
  return `${[...parts, ...(text === '' ? [] : [fenced(text)])].join('\n\n')}\n`;
}

/**
 * Fits the report into a size limit. Failures take priority over inconclusive and passing results, and table rows take
 * priority over details.
 */
function shortened(results: readonly ScenarioResult[], options: MarkdownOptions, mostBytes: number): string {
  const order: readonly Verdict[] = ['fail', 'inconclusive', 'pass'];
  const ranked = order.flatMap((verdict) => results.filter((result) => result.verdict === verdict));
  const troubled = ranked.filter(needsDetails);
  const leftOut = (rows: number, detailed: number) =>
    `_Omitted to fit the size limit: ${plural(rows, 'row')} of the table, details of ${plural(detailed, 'scenario')}._`;
  const { comparison } = options;
  const compared =
    comparison === undefined ? '' : `\n\nAgainst the baseline: ${glyphs[comparison.verdict]} (see the log).`;
  const head = headline(results, options) + compared;
  let room = mostBytes - bytesOf([head, table([]), leftOut(results.length, results.length)].join('\n\n')) - 3;
  if (room < 0) return '';
  const thatFit = <Part>(parts: readonly Part[], textOf: (part: Part) => string, most: number): readonly Part[] => {
    const start = room;
    return parts.filter((part) => {
      const size = bytesOf(textOf(part)) + 2;
      if (start - room + size > most || size > room) return false;
      room -= size;
      return true;
    });
  };
  // The summary table may use at most half of the space, so that there is room to show some failures in full.
  const rows = thatFit(ranked, tableRow, room / 2);
  const detailed = thatFit(
    troubled.map((result) => details(result, options.failureOf)),
    (text) => text,
    room,
  );
  const note = leftOut(results.length - rows.length, troubled.length - detailed.length);
  return `${[head, note, table(rows), ...detailed].join('\n\n')}\n`;
}

/** Returns the length of a string in UTF-8 bytes. */
function bytesOf(text: string): number {
  let bytes = 0;
  for (let at = 0; at < text.length; at++) {
    const unit = text.charCodeAt(at);
    // Each half of a surrogate pair accounts for two of the character's four UTF-8 bytes.
    bytes += unit < 0x80 ? 1 : unit < 0x800 || (unit >= 0xd800 && unit < 0xe000) ? 2 : 3;
  }
  return bytes;
}

function needsDetails({ verdict, diagnostics }: ScenarioResult): boolean {
  return verdict !== 'pass' || diagnostics.length > 0;
}

function skippedRow(scenario: Scenario): string {
  return `| – ${escaped(skipText(scenario))} | ${escaped(labelOf(scenario))} | | | |`;
}

function headline(
  results: readonly ScenarioResult[],
  { skipped = [], unmatched, comparison }: MarkdownOptions,
): string {
  const totals = totalsWithUnmatched(results, skipped.length, unmatched?.map(escaped));
  return `## splitbrain: ${glyphs[gatedVerdict(results, comparison, unmatched)]}\n\n${totals}`;
}

function table(results: readonly ScenarioResult[]): string {
  const head = ['| | scenario | seeds passed | recovery p99 | availability |', '|---|---|--:|--:|--:|'];
  return [...head, ...results.map(tableRow)].join('\n');
}

function tableRow(result: ScenarioResult): string {
  const { scenario, verdict, metrics } = result;
  const cell = (metric: string, stat: 'p99' | 'mean') =>
    metrics[metric] === undefined ? '' : figure(metrics[metric][stat], metrics[metric].unit);
  const name = scenario.bug === null ? labelOf(scenario) : `${labelOf(scenario)} (bug ${scenario.bug.name})`;
  const cells = [
    glyphs[verdict],
    escaped(name),
    [seedsCell(result), escaped(causeCell(result))].filter((part) => part !== '').join(', '),
    cell('recovery-time', 'p99'),
    cell('availability', 'mean'),
  ];
  return `| ${cells.join(' | ')} |`;
}

function details(result: ScenarioResult, failureOf: MarkdownOptions['failureOf']): string {
  const { scenario, expectations, verdict, diagnostics } = result;
  const unmet = expectations.filter((expectation) => !['pass', 'not-judged'].includes(expectation.verdict));
  const lines = [
    ...unmet.map(({ kind, name, verdict: each, detail, line }) => {
      const where = line === null ? '' : ` (line ${line})`;
      return `- ${glyphs[each]} **${kind} ${escaped(displayLabel(name))}**${where}: ${escaped(detail)}`;
    }),
    ...diagnostics
      .filter((each) => each.code !== 'seeds-not-run')
      .map((each) => `- ${each.severity === 'fail' ? '✖' : '◌'} ${escaped(diagnosticText(each))}`),
  ];
  const blocks =
    verdict === 'fail' ? failureBlocks(result, failureOf?.(result) ?? null, plainPainter, codeColumns) : [];
  return [
    `### ${glyphs[verdict]}: ${escaped(labelOf(scenario))}`,
    `${escaped(seedsOf(result))} · ${code(scenario.file)}`,
    ...(lines.length === 0 ? [] : [lines.join('\n')]),
    ...(blocks.length === 0 ? [] : [fenced(stack(blocks))]),
  ].join('\n\n');
}

/** Wraps text in a code fence that is longer than any run of backticks in it. */
export function fenced(text: string): string {
  const fence = '`'.repeat(Math.max(3, longestTicks(text) + 1));
  return `${fence}text\n${text}\n${fence}`;
}

/**
 * Formats untrusted text as inline code. Do not use this function in tables, because `|` ends a cell even inside code.
 */
function code(text: string): string {
  const shown = printable(text);
  const ticks = '`'.repeat(longestTicks(shown) + 1);
  // Text that starts or ends with a backtick needs padding, which Markdown strips when rendering.
  return /^`|`$/.test(shown) ? `${ticks} ${shown} ${ticks}` : `${ticks}${shown}${ticks}`;
}

function longestTicks(text: string): number {
  return Math.max(0, ...[...text.matchAll(/`+/g)].map(([ticks]) => ticks.length));
}

/** Escapes untrusted text so that it cannot add formatting, entities or formulas, or break a table. */
export function escaped(text: string): string {
  return printable(text).replace(/[\\`*_[\]<>|~$]|&(?=[#\w])/g, '\\$&');
}
