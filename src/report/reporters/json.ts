import { jsonText } from '../../core/base/text/display.ts';
import { asStored } from '../../core/models/json.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { gateVerdict } from '../../core/verdicts/verdicts.ts';
import { worstOf } from './histories.ts';
import {
  commandDocument,
  headDocument,
  type JsonObject,
  type JsonReportOptions,
  runDocuments,
  scenarioDocument,
  schemaVersion,
  skippedField,
  unmatchedField,
} from './json-report.ts';
import type { CheckReport, Reporter } from './reporter.ts';

export const json: Reporter = {
  name: 'json',
  about: 'The complete results as JSON.',
  extension: 'json',
  needsRuns: true,
  isStored: true,
  report: (results, context) => jsonReportChunks(results, context),
  histories: (reports) => `${jsonText(historiesDocument(reports), 2)}\n`,
  command: (report, { version }) => `${jsonText(asStored(commandDocument(report, version)), 2)}\n`,
};

/**
 * Builds the JSON document for one or more histories. A single history becomes the top-level document, and multiple
 * histories are wrapped in a list.
 */
function historiesDocument(reports: readonly CheckReport[]): JsonObject {
  const documents = reports.map((report) => report.document());
  if (documents.length === 1) return documents[0]!;
  const { tool = null } = documents[0] ?? {};
  return { schemaVersion, tool, verdict: worstOf(reports), histories: documents };
}

/** Returns the JSON report as a string with a trailing newline. */
export function jsonReport(results: readonly ScenarioResult[], options: JsonReportOptions): string {
  return [...jsonReportChunks(results, options)].join('');
}

/**
 * Yields the JSON report in chunks, so that a large sweep is never held in memory as one string or array. Each run,
 * expectation and metric is on its own line, which suits `diff`, `grep` and version control.
 */
export function* jsonReportChunks(
  results: readonly ScenarioResult[],
  { version, shard = null, skipped, unmatched, provenance, comparison, hunt }: JsonReportOptions,
): Generator<string, void, undefined> {
  const head = { ...headDocument(version), ...provenance?.ofReport, ...(shard && { shard }) };
  yield '{\n';
  const verdict = gateVerdict(results, { comparison, hunt, unmatched });
  yield* fields({ ...head, verdict, ...skippedField(skipped), ...unmatchedField(unmatched) }, '  ');
  if (comparison !== undefined) yield `  "comparison": ${jsonText(comparison.document())},\n`;
  if (hunt !== undefined) yield `  "hunt": ${jsonText(hunt.document())},\n`;
  yield '  "scenarios": [';
  let separator = '\n';
  for (const result of results) {
    yield `${separator}    `;
    yield* scenarioChunks({ ...scenarioDocument(result), ...provenance?.ofScenario(result) }, runDocuments(result));
    separator = ',\n';
  }
  yield separator === '\n' ? ']\n}\n' : '\n  ]\n}\n';
}

/** The JSON keys whose values are written with one element per line. */
const listed: readonly string[] = ['expectations', 'diagnostics', 'metrics', 'findings', 'samples'];

export function* scenarioChunks(scenario: object, runs: Iterable<object>): Generator<string> {
  yield '{\n';
  yield* fields(scenario, '      ');
  yield '      "runs": [';
  let separator = '\n';
  for (const run of runs) {
    yield `${separator}        ${jsonText(run)}`;
    separator = ',\n';
  }
  yield separator === '\n' ? ']\n    }' : '\n      ]\n    }';
}

/** Yields one line per key, each with a trailing comma. */
export function* fields(object: object, indent: string): Generator<string> {
  for (const [key, value] of Object.entries(object)) {
    const opened = listed.includes(key) && typeof value === 'object' && value !== null;
    yield `${indent}${jsonText(key)}: ${opened ? members(value, indent) : jsonText(value)},\n`;
  }
}

/** Formats a list or map with one member per line. */
function members(value: object, indent: string): string {
  const isList = Array.isArray(value);
  const lines = Object.entries(value).map(
    ([key, member]) => `${indent}  ${isList ? '' : `${jsonText(key)}: `}${jsonText(member)}`,
  );
  const [open, close] = isList ? ['[', ']'] : ['{', '}'];
  return lines.length === 0 ? open + close : `${open}\n${lines.join(',\n')}\n${indent}${close}`;
}
