import { jsonText } from '../../core/base/text/display.ts';
import { metricsOf } from '../../core/metrics/registry.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import type { CommandReport } from './command-report.ts';
import { partsOf } from './gate.ts';
import { commandDocument, headDocument, runDocument, scenarioDocument, skippedDocument } from './json-report.ts';
import type { Reporter, ReportLines } from './reporter.ts';

/**
 * Streams the report as JSON Lines: a header with the version, one line per finished run, and one line per finished
 * scenario. The fields match the JSON report. A metric alias appears only in the scenario lines, because it can be
 * resolved only after all seeds have run.
 */
const lines: ReportLines = {
  head: (version) => line({ type: 'head', ...headDocument(version) }),
  run: ({ name, variant, protocol }, run) =>
    line({ type: 'run', scenario: name, variant, ...runDocument(run, unitsOf(protocol)) }),
  scenario: (result) => line({ type: 'scenario', ...scenarioDocument(result) }),
};

function unitsOf(protocol: Scenario['protocol']) {
  return Object.fromEntries(metricsOf(protocol).map((metric) => [metric.name, metric]));
}

export const ndjson = {
  name: 'ndjson',
  about:
    'JSON Lines, streamed during the sweep: a header, one line per run in seed order, and one line per finished scenario.',
  extension: 'ndjson',
  lines,
  report: (_, { skipped = [], unmatched = [], version, ...gate }) => [
    ...skipped.map((scenario) => line({ type: 'skipped', ...skippedDocument(scenario) })),
    ...unmatched.map((argument) => line({ type: 'unmatched', argument })),
    ...partsOf(gate).map((part) => commandLine(part, version)),
  ],
  histories: (reports) => reports.map((report) => line({ type: 'history', ...report.document() })).join(''),
  command: (report, { version }) => commandLine(report, version),
} satisfies Reporter;

function commandLine(report: CommandReport, version: string): string {
  return line({ type: report.command, ...commandDocument(report, version) });
}

function line(document: object): string {
  return `${jsonText(document)}\n`;
}
