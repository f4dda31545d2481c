import { displayLabel } from '../../core/base/text/names.ts';
import type { ExpectationResult, ScenarioResult } from '../../core/runner/scenario-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { gateVerdict } from '../../core/verdicts/verdicts.ts';
import { type DrillRow, drillReportOf, hasDrills } from '../drills/table.ts';
import { type FailureDetail, failureBlocks } from '../failure.ts';
import { labelOf } from '../label.ts';
import { type MainColumn, mainColumnsOf, perOf } from '../main-figures.ts';
import { plainPainter } from '../painter.ts';
import { skipText } from '../skipped.ts';
import { familiesOf, familyFacts } from '../terminal/grid.ts';
import { scaledTimeNotes } from '../terminal/scaled-times.ts';
import { totalsWithUnmatched } from '../terminal/summary.ts';
import { plural, printable, stack } from '../terminal/text.ts';
import { causeCell, diagnosticText, painted, seedsCell, seedsOf } from '../terminal/verdict.ts';
import type { Family } from '../variants/comparison.ts';
import type { CommandReport, GateRow } from './command-report.ts';
import { byVerdict, type Gate, gateRows, gateTotals, heldLine, partsOf } from './gate.ts';
import { casesOf } from './histories.ts';
import type { CheckReport, Reporter } from './reporter.ts';

export const markdown: Reporter = {
  name: 'markdown',
  about: 'A Markdown table of the scenarios, with a counterexample for each failure.',
  extension: 'md',
  isForPeople: true,
  needsCounterexamples: true,
  report: (results, context) => [markdownReport(results, context)],
  histories: (reports) => reports.map(historyMarkdown).join('\n'),
  command: commandMarkdown,
};

export interface MarkdownOptions extends Gate {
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
export const codeColumns = 100;

/**
 * Returns the report as CommonMark with tables: one row per scenario, followed by failure details and a trailing
 * newline.
 */
export function markdownReport(results: readonly ScenarioResult[], options: MarkdownOptions = {}): string {
  const { mostBytes = Number.POSITIVE_INFINITY } = options;
  const troubled = results.filter(needsDetails);
  const drills = familiesOf(results).families.filter(hasDrills);
  const others = results.filter((result) => !drills.some((family) => family.includes(result)));
  // The table of a gate has the reason for each verdict.
  const { head, rows, skipped } = tableOf(partsOf(options).length > 0 ? results : others, options);
  const lines = [...rows.map(({ text }) => text), ...skipped];
  const report = [
    headline(results, options),
    ...(lines.length === 0 && drills.length > 0 ? [] : [[...head, ...lines].join('\n')]),
    ...drills.flatMap(drillBlocks),
    ...scaledTimeNotes(results).map(escaped),
    ...foldedFigures(others, options),
    ...partDetails(options),
    ...troubled.map((result) => details(result, options)),
  ];
  const whole = `${report.join('\n\n')}\n`;
  return bytesOf(whole) <= mostBytes ? whole : shortened(results, options, mostBytes);
}

/** Returns a table of verdicts, followed by the terminal report unless every condition passed. */
function historyMarkdown(report: CheckReport): string {
  const { file, model } = report;
  const verdicts = casesOf(report);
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
  if (report.rows !== undefined) {
    const table = [...GATE_HEAD, ...report.rows.toSorted(byVerdict).map(gateRow)].join('\n');
    return `${[title, table, report.markdown?.() || []].flat().join('\n\n')}\n`;
  }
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
  const table = tableOf(results, options);
  const troubled = results.toSorted(byVerdict).filter(needsDetails);
  const allDetails = [...partDetails(options), ...troubled.map((result) => details(result, options))];
  const leftOut = (rows: number, detailed: number) =>
    `_Omitted to fit the size limit: ${plural(rows, 'row')} of the table, details of ${plural(detailed, 'scenario')}._`;
  const head = headline(results, options);
  let room =
    mostBytes - bytesOf([head, table.head.join('\n'), leftOut(table.rows.length, table.rows.length)].join('\n\n')) - 3;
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
  const rows = thatFit(table.rows.toSorted(byVerdict), ({ text }) => text, room / 2);
  const detailed = thatFit(allDetails, (text) => text, room);
  const note = leftOut(table.rows.length - rows.length, allDetails.length - detailed.length);
  return `${[head, note, [...table.head, ...rows.map(({ text }) => text)].join('\n'), ...detailed].join('\n\n')}\n`;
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

function headline(results: readonly ScenarioResult[], options: MarkdownOptions): string {
  const { skipped = [], unmatched } = options;
  const totals =
    partsOf(options).length > 0
      ? escaped(gateTotals(gateRows(results, options), options))
      : totalsWithUnmatched(results, skipped.length, unmatched?.map(escaped));
  const title = `## splitbrain: ${glyphs[gateVerdict(results, options)]}`;
  return [title, totals, ...heldLine(results, options).map(escaped)].join('\n\n');
}

/** With a baseline or a hunt, the table gives the reason for each verdict instead of figures. */
function tableOf(results: readonly ScenarioResult[], options: MarkdownOptions) {
  const skipped = (options.skipped ?? []).map((each) => `| – ${escaped(skipText(each))} | ${escaped(labelOf(each))} |`);
  if (partsOf(options).length > 0) {
    const rows = gateRows(results, options).map((row) => ({ verdict: row.verdict, text: gateRow(row) }));
    return { head: GATE_HEAD, rows, skipped: skipped.map((start) => `${start} |`) };
  }
  const figures = mainColumnsOf(results);
  const titles = ['scenario', 'seeds', ...figures.map(({ name, figure }) => escaped(name + perOf(figure)))];
  return {
    head: [`| | ${titles.join(' | ')} |`, `|---|---|--:|${'--:|'.repeat(figures.length)}`],
    rows: results.map((result) => ({ verdict: result.verdict, text: tableRow(result, figures) })),
    skipped: skipped.map((start) => `${start} |${' |'.repeat(figures.length)}`),
  };
}

function drillBlocks(family: Family): readonly string[] {
  const { columns, tables, notes, conclusion } = drillReportOf(family);
  const titles = ['drill', 'outcome', ...columns.map(({ title, statistic }) => `${title} (${statistic})`)];
  const head = [`| | ${titles.map(escaped).join(' | ')} |`, `|---|---|---|${'--:|'.repeat(columns.length)}`];
  const rowOf = ({ verdict, name, outcome, why, cells }: DrillRow) => {
    const texts = [
      name,
      why === null ? outcome : `${outcome}: ${why}`,
      ...cells.map((cell) => painted(cell, plainPainter)),
    ];
    return `| ${glyphs[verdict]} | ${texts.map(escaped).join(' | ')} |`;
  };
  return [
    ...tables.flatMap(({ title, rows, weakPoints }) => [
      `### Drills: ${escaped([family[0]!.scenario.name, title ?? []].flat().join(', '))}`,
      [...head, ...rows.map(rowOf)].join('\n'),
      ...(weakPoints === null ? [] : [`**${escaped(weakPoints)}**`]),
    ]),
    ...[familyFacts(family), ...notes, conclusion ?? []].flat().map(escaped),
  ];
}

const GATE_HEAD = ['| | scenario | result |', '|---|---|---|'];

function gateRow({ verdict, label, reason }: GateRow): string {
  return `| ${glyphs[verdict]} | ${escaped(label)} | ${escaped(reason)} |`;
}

function partDetails(gate: Gate): readonly string[] {
  return partsOf(gate).flatMap((part) => part.markdown?.() || []);
}

/** The table of a gate has no figures, so they follow it. A report that must be shortened omits them. */
function foldedFigures(results: readonly ScenarioResult[], gate: Gate): readonly string[] {
  const figures = partsOf(gate).length > 0 ? mainColumnsOf(results) : [];
  if (figures.length === 0) return [];
  const rowOf = (cells: readonly string[]) => `| ${cells.map(escaped).join(' | ')} |`;
  const table = [
    rowOf(['scenario', ...figures.map(({ name, figure }) => name + perOf(figure))]),
    `|---|${'--:|'.repeat(figures.length)}`,
    ...results.map((result) => rowOf([labelOf(result.scenario), ...figures.map(({ cell }) => cell(result))])),
  ];
  return [folded('Main figures', [table.join('\n')])];
}

/** Hides Markdown behind a line that the reader can expand. */
export function folded(summary: string, blocks: readonly string[]): string {
  // Markdown's escapes do not apply inside an HTML element.
  const text = printable(summary).replace(/[&<>]/g, (character) => `&#${character.charCodeAt(0)};`);
  return [`<details><summary>${text}</summary>`, ...blocks, '</details>'].join('\n\n');
}

function tableRow(result: ScenarioResult, figures: readonly MainColumn[]): string {
  const { scenario, verdict } = result;
  const name = scenario.bug === null ? labelOf(scenario) : `${labelOf(scenario)} (bug ${scenario.bug.name})`;
  const cells = [
    glyphs[verdict],
    escaped(name),
    [seedsCell(result), escaped(causeCell(result))].filter((part) => part !== '').join(', '),
    ...figures.map(({ cell }) => escaped(cell(result))),
  ];
  return `| ${cells.join(' | ')} |`;
}

function details(result: ScenarioResult, options: MarkdownOptions): string {
  const { failureOf } = options;
  const isGated = partsOf(options).length > 0;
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
    `### ${verdict === 'pass' && isGated ? 'Notes' : glyphs[verdict]}: ${escaped(labelOf(scenario))}`,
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
  return Math.max(0, ...text.matchAll(/`+/g).map(([ticks]) => ticks.length));
}

/** Escapes untrusted text so that it cannot add formatting, entities or formulas, or break a table. */
export function escaped(text: string): string {
  return printable(text).replace(/[\\`*_[\]<>|~$]|&(?=[#\w])/g, '\\$&');
}
