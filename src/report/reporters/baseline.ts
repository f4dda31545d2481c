import { needsEverySample } from '../../core/metrics/revisions.ts';
import type { ScenarioResult } from '../../core/runner/scenario-result.ts';
import { dictatedFraction } from '../baseline/dictated-time.ts';
import { type ComparedRun, reportedRun, summaryIn } from '../baseline/reported-run.ts';
import { labelOf } from '../label.ts';
import type { ReportedRun } from '../results/reported-scenario.ts';
import { fields, json, scenarioChunks } from './json.ts';
import { headDocument, type JsonObject, runDocuments, scenarioDocument } from './json-report.ts';
import type { ReportContext, Reporter } from './reporter.ts';

/** A longer list takes more room than its summary. */
const MOST_SAMPLES = 8;
/** A comparison only asks whether a run has a single fault, and of which kind. */
const MOST_FAULTS = 2;

export const baseline: Reporter = {
  name: 'baseline',
  about: 'Only what a comparison needs, as JSON in a stable order. For `check`, it is the same as `json`.',
  extension: 'json',
  needsRuns: true,
  isStored: true,
  report: baselineChunks,
  histories: json.histories,
};

function* baselineChunks(
  results: readonly ScenarioResult[],
  { version, provenance }: ReportContext,
): Generator<string> {
  const keyOf = ({ scenario }: ScenarioResult) => `${labelOf(scenario)} ${scenario.file}`;
  const ordered = results.toSorted((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
  yield '{\n';
  yield* fields({ ...headDocument(version), isBaseline: true }, '  ');
  yield '  "scenarios": [';
  for (const [index, result] of ordered.entries()) {
    const runs = [...runDocuments(result)] as unknown as readonly ComparedRun[];
    const scenario = { ...definitionOf(result), ...provenance?.ofScenario(result), ...figuresOf(result, runs) };
    yield index === 0 ? '\n    ' : ',\n    ';
    yield* scenarioChunks(scenario, runs.map(outcomeOf));
  }
  yield '\n  ]\n}\n';
}

function definitionOf(result: ScenarioResult): object {
  const { name, file, variant, protocol, bug, overrides, flags, verdict, seeds, ...rest } = scenarioDocument(result);
  const { mainFunctions = {}, moreIsBetter, metricRevisions, toleratedOutageMs } = rest;
  const expectations = result.expectations.map(({ kind, name, verdict, examined }) => {
    // The counts change with every run, and a comparison only asks whether they were recorded.
    return { kind, name, verdict, ...(examined && { examined: {} }) };
  });
  const units = Object.entries(rest.metrics as Record<string, JsonObject>).map(([metric, { unit }]) => [
    metric,
    { unit },
  ]);
  const metrics = Object.fromEntries(units);
  return {
    name,
    file,
    variant,
    protocol,
    bug,
    overrides,
    flags,
    verdict,
    seeds,
    expectations,
    mainFunctions,
    metrics,
    moreIsBetter,
    metricRevisions,
    ...(toleratedOutageMs !== undefined && { toleratedOutageMs }),
  };
}

/** Each metric gets one line, with one entry for each seed. */
function figuresOf({ metrics }: ScenarioResult, documents: readonly ComparedRun[]): object {
  const runs = documents.map(reportedRun);
  const names = Object.keys(metrics).sort();
  const dictated = names.map((name) => [name, dictatedFraction(name, { runs })] as const);
  return {
    dictated: Object.fromEntries(dictated.filter(([, fraction]) => fraction > 0)),
    samples: Object.fromEntries(names.map((name) => [name, runs.map((run) => entryOf(run, name))])),
  };
}

function entryOf(run: ReportedRun, metric: string): number | object {
  const samples = run.samples[metric] ?? [];
  if (samples.length > MOST_SAMPLES && !needsEverySample(metric)) return summaryIn(run, metric);
  return samples.length === 1 ? (samples[0] ?? samples) : samples;
}

function outcomeOf({ seed, hash, payloadHash, violations, faults }: ComparedRun): object {
  return {
    seed,
    hash,
    ...(payloadHash && { payloadHash }),
    firstFaults: faults.slice(0, MOST_FAULTS).map(({ verb }) => verb),
    violations: violations.map(({ property, expected, known, cause }) => ({ property, expected, known, cause })),
  };
}
