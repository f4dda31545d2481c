import * as v from 'valibot';
import { LATENCY, type LatencyRange } from '../../../core/metrics/availability/operation-latency.ts';
import { CAVEAT_KINDS } from '../../../core/metrics/caveats/caveat.ts';
import { NO_FAULT } from '../../../core/metrics/metric.ts';
import { decodeSubset } from '../../../core/metrics/statistics/subset-counts.ts';
import type { Diagnostic, RunResult } from '../../../core/runner/scenario-result.ts';
import { SUBJECTS, SYMPTOMS } from '../../../core/verdicts/fact-details.ts';
import type { RemarkKind } from '../../../core/verdicts/kinds.ts';
import { type FactKind, table } from '../../../core/verdicts/table.ts';
import { CAUSES, CHECK_KINDS } from '../../../core/verdicts/unchecked.ts';
import type { Comparison } from '../../../report/results/comparison.ts';
import { changesSchema, count, sourceSchema } from './read-document.ts';

// The fields of JSON reports, as `schema/report.json` describes them. A field that an earlier version did not write is
// optional.

const text = v.string();
const texts = v.array(text);
const counts = v.record(text, count);
const verdict = v.picklist(['pass', 'fail', 'inconclusive']);
const flag = v.optional(v.boolean(), false);
const finite = v.pipe(v.number(), v.finite('a finite number'));

/** A time, which is stored in milliseconds and parsed into microseconds. */
const time = v.pipe(
  finite,
  v.transform((milliseconds) => Math.round(milliseconds * 1000)),
);

/** An object schema whose parsed fields are then converted. */
function object<Entries extends v.ObjectEntries, Output>(
  entries: Entries,
  convert: (fields: v.InferOutput<v.ObjectSchema<Entries, undefined>>) => Output,
) {
  return v.pipe(v.object(entries), v.transform(convert));
}

const fault = object(
  {
    id: count,
    entry: text,
    verb: text,
    nodes: texts,
    startMs: time,
    endMs: v.nullable(time),
    waitedMs: time,
    retries: v.exactOptional(count),
    noEffect: v.exactOptional(v.literal(true)),
    afterTests: v.exactOptional(v.literal(true)),
  },
  ({ startMs, endMs, waitedMs, ...rest }) => ({ ...rest, startUs: startMs, endUs: endMs, waitedUs: waitedMs }),
);

const violation = object(
  {
    property: text,
    kind: v.picklist(['safety', 'liveness', 'error']),
    expected: flag,
    known: v.exactOptional(v.literal(true)),
    cause: v.exactOptional(text),
    atMs: time,
    nodes: texts,
    message: text,
  },
  ({ atMs, ...rest }) => ({ ...rest, atUs: atMs, status: {} }),
);

const period = object(
  { fromMs: time, untilMs: time, excludedMs: v.optional(time), client: v.exactOptional(text) },
  ({ fromMs, untilMs, excludedMs, ...rest }) => ({
    fromUs: fromMs,
    untilUs: untilMs,
    ...(excludedMs !== undefined && { excludedUs: excludedMs }),
    ...rest,
  }),
);

const sample = v.pipe(
  v.object({
    value: v.nullish(finite),
    valueMs: v.nullish(time),
    observedMs: v.optional(time),
    bestCase: v.optional(finite),
    bestCaseMs: v.optional(time),
    isCutShort: v.exactOptional(v.literal(true)),
    period: v.exactOptional(period),
    firstLost: v.exactOptional(text),
    fault: v.nullable(count),
  }),
  v.check(({ value, valueMs }) => value !== undefined || valueMs !== undefined, 'a sample with a value'),
  v.transform(({ value, valueMs, observedMs, bestCaseMs, bestCase = bestCaseMs, ...rest }) => ({
    value: valueMs ?? value ?? null,
    ...rest,
    ...(observedMs !== undefined && { observedUs: observedMs }),
    ...(bestCase !== undefined && { bestCase }),
  })),
);

const outage = object(
  { client: v.nullable(text), operation: v.optional(text), fromMs: time, lengthMs: time, goesOn: flag },
  ({ fromMs, lengthMs, ...rest }) => ({ ...rest, fromUs: fromMs, lengthUs: lengthMs }),
);

const caveat = object(
  {
    kind: v.picklist(CAVEAT_KINDS),
    otherFault: v.optional(count),
    fault: v.nullable(count),
    fromMs: time,
    lengthMs: time,
    partMs: v.optional(time),
    count: v.optional(count),
    outOf: v.optional(count),
    isEvident: flag,
  },
  ({ fromMs, lengthMs, partMs, ...rest }) => ({
    ...rest,
    fromUs: fromMs,
    lengthUs: lengthMs,
    ...(partMs !== undefined && { partUs: partMs }),
  }),
);

const requestCount = object(
  { fault: v.nullable(count), answered: count, failed: count, timeMs: time },
  ({ timeMs, ...rest }) => ({ ...rest, timeUs: timeMs }),
);

const program = v.object({
  node: text,
  role: text,
  kind: v.picklist(['test', 'server', 'unknown']),
  isFinished: v.boolean(),
  isLoaded: v.optional(v.boolean()),
  where: v.optional(text),
  endedBy: v.optional(v.picklist(['fault', 'exit'])),
});

const values = v.record(text, v.array(v.nullable(finite)));

const shifted = object(
  { byMs: time, spanMs: time, samples: values, replay: v.exactOptional(text) },
  ({ byMs, spanMs, samples, replay }) => ({
    byUs: byMs,
    spanUs: spanMs,
    samples,
    ...(replay !== undefined && { replay }),
  }),
);

const subject = v.optional(v.picklist(SUBJECTS));

const idleCheck = v.object({ subject, property: text, why: text });

const undecidedCheck = v.pipe(
  v.object({
    kind: v.optional(v.picklist(Object.keys(table) as FactKind[])),
    ...idleCheck.entries,
    tookMs: v.optional(time),
  }),
  v.transform(({ tookMs, ...rest }) => ({ ...rest, ...(tookMs !== undefined && { tookUs: tookMs }) })),
);

const fact = v.object({
  kind: v.picklist(Object.keys(table) as RemarkKind[]),
  subject,
  symptom: v.exactOptional(v.picklist(SYMPTOMS)),
  property: text,
  message: text,
});

const mayStop = v.object({
  classes: v.array(text),
  operations: v.array(text),
  keys: v.array(text),
  clients: v.array(text),
  servers: v.array(text),
});

const latencyRange = v.object({ count, minMs: time, maxMs: time, meanMs: v.optional(time) });

function rangeOf({ count, minMs, maxMs, meanMs }: v.InferOutput<typeof latencyRange>): LatencyRange {
  return { count, minUs: minMs, maxUs: maxMs, ...(meanMs !== undefined && { meanUs: meanMs }) };
}

const runFields = v.object({
  seed: count,
  verdict: verdict,
  hash: text,
  digest: v.optional(text),
  payloadHash: v.nullish(text, null),
  events: count,
  virtualTimeMs: time,
  operations: v.object({ ok: count, fail: count, info: count }),
  faults: v.array(fault),
  violations: v.array(violation),
  inconclusive: v.array(undecidedCheck),
  idle: v.optional(v.array(idleCheck)),
  examined: v.optional(v.record(text, counts)),
  observed: v.optional(texts),
  programs: v.optional(v.array(program)),
  invoked: counts,
  succeeded: counts,
  metrics: v.record(text, v.array(sample)),
  omitted: v.optional(values),
  caveats: v.optional(v.array(caveat)),
  requests: v.optional(v.array(requestCount)),
  explanation: v.optional(
    v.object({
      obstacle: v.optional(text),
      setting: v.optional(v.string()),
      exceedsTolerance: v.optional(v.boolean()),
      lateDecisionUs: v.optional(v.number()),
      falseSuspicions: v.optional(v.array(text)),
    }),
  ),
  facts: v.optional(v.array(fact)),
  mayStop: v.optional(mayStop),
  shifted: v.optional(shifted),
  latency: v.nullable(v.object({ ...latencyRange.entries, parts: v.optional(v.record(text, latencyRange), {}) })),
  marks: texts,
  eventually: v.array(v.array(v.nullable(time))),
  impliedOutcomes: v.optional(v.array(v.array(v.nullable(time)))),
  interrupted: v.optional(v.array(v.object({ met: count, waived: count }))),
  unreached: v.optional(v.array(count)),
  answers: v.array(finite),
  outages: v.optional(v.array(outage), []),
  resumedMs: v.optional(time),
  leaders: v.optional(counts),
  warnings: v.optional(texts),
});

/** Node states are not stored, and latencies are stored per scenario. */
const run = v.pipe(
  runFields,
  v.transform(({ virtualTimeMs, latency, resumedMs, ...rest }): RunResult => {
    const resumed = resumedMs !== undefined && { resumedUs: resumedMs };
    const parts = Object.entries(latency?.parts ?? {}).map(([part, range]) => [`${LATENCY}.${part}`, rangeOf(range)]);
    const ranges = { latencyRange: latency && rangeOf(latency), partRanges: Object.fromEntries(parts) };
    return { ...rest, ...resumed, ...ranges, virtualTimeUs: virtualTimeMs, latencies: new Float64Array(0) };
  }),
);

const identity = v.nullish(v.object({ scenario: text, protocol: v.nullish(text, null) }), null);

const uncheckedProperty = v.object({
  name: text,
  kind: v.picklist(CHECK_KINDS),
  part: v.exactOptional(text),
  cause: v.picklist(CAUSES),
  reason: text,
  hasOwnNote: v.exactOptional(v.literal(true)),
});

const diagnostic = v.object({
  code: v.pipe(
    text,
    v.transform((code) => code as Diagnostic['code']),
  ),
  severity: v.picklist(['fail', 'inconclusive', 'warning', 'note']),
  message: text,
  line: v.nullable(count),
  kind: text,
  subject: v.exactOptional(text),
  seed: v.exactOptional(count),
  symptom: v.exactOptional(v.picklist(SYMPTOMS)),
});

const interval = v.object({
  confidence: finite,
  low: v.nullable(finite),
  high: v.nullable(finite),
  effectiveSeeds: count,
  isDecisive: v.boolean(),
  seedsNeeded: v.nullable(count),
});

const expectation = v.object({
  kind: v.optional(v.picklist(['always', 'eventually', 'sometimes', 'never', 'violated', 'metric']), 'always'),
  name: text,
  verdict: v.picklist([...verdict.options, 'not-judged']),
  detail: v.optional(text, ''),
  firstSeed: v.nullish(count, null),
  line: v.nullish(count, null),
  examined: v.exactOptional(counts),
  interval: v.exactOptional(interval),
});

const place = { name: text, file: text, variant: v.nullable(text) };

/** The fields of a scenario, without its samples. */
const summary = {
  ...place,
  protocol: text,
  bug: v.nullable(text),
  overrides: v.record(text, text),
  flags: v.optional(v.record(text, text)),
  identity,
  kept: flag,
  verdict,
  seeds: v.object({ planned: v.optional(count) }),
  expectations: v.array(expectation),
  unchecked: v.optional(v.array(uncheckedProperty), []),
  diagnostics: v.optional(v.array(diagnostic), []),
  mainFunctions: v.optional(counts, {}),
  metrics: v.record(text, v.object({ unit: v.picklist(['ms', 'share', 'count', '1/s']) })),
  moreIsBetter: v.optional(texts, []),
  metricRevisions: v.optional(counts, {}),
  toleratedOutageMs: v.optional(finite),
};

const threshold = v.object({
  goal: v.picklist(['smallest', 'largest']),
  path: text,
  firstPassing: v.nullable(text),
  lastFailing: v.nullable(text),
  decidedBy: v.nullable(text),
  violatedAt: v.optional(text),
  isMonotonic: v.boolean(),
  confirmedBy: v.nullable(v.object({ first: count, last: count })),
  plotted: v.object({ name: text, unit: v.picklist(['ms', 'share', 'count', '1/s']) }),
  tried: v.array(
    v.object({
      value: text,
      verdict,
      cause: v.nullable(text),
      figure: v.nullable(finite),
      isCensored: v.optional(v.boolean()),
      lowerLimit: v.optional(finite),
      reason: v.optional(text),
      flags: v.optional(text),
    }),
  ),
});

const latencies = v.pipe(
  v.object({
    values: v.array(time),
    counts: v.array(finite),
    parts: v.optional(v.array(v.object({ part: text, entry: v.optional(text, NO_FAULT), counts: text })), []),
  }),
  v.transform(({ values, counts, parts }) => {
    const whole = { values: Float64Array.from(values), counts: Float64Array.from(counts) };
    const decoded = parts.map(({ part, entry, counts: encoded }) => {
      return { metric: `${LATENCY}.${part}`, entry, counted: decodeSubset(encoded, whole)! };
    });
    return { whole, parts: decoded };
  }),
  v.check(({ parts }) => parts.every(({ counted }) => counted !== null), "a distribution that contains its 'parts'"),
);

const scenario = object(
  {
    ...summary,
    threshold: v.optional(threshold),
    distributions: v.object({ [LATENCY]: latencies }),
    runs: v.array(run),
  },
  ({ distributions, ...rest }) => ({ ...rest, latencies: distributions[LATENCY] }),
);

export type StoredScenario = v.InferOutput<typeof scenario>;

const origin = { tool: v.object({ version: text }), build: v.nullish(text, null), runId: v.nullish(text, null) };

const comparison = v.pipe(
  v.looseObject({
    verdict,
    scenarios: v.array(v.looseObject({ ...place, verdict, remarks: v.array(v.any()), metrics: v.array(v.any()) })),
  }),
  v.transform((fields) => fields as unknown as Comparison),
);

const finding = v.object({
  property: text,
  cause: v.exactOptional(text),
  window: v.exactOptional(text),
  alsoViolates: v.exactOptional(v.array(text)),
  message: text,
  seed: count,
  needs: text,
  bug: v.nullable(text),
  text,
  isShrunk: v.boolean(),
  file: v.nullable(text),
  isKnown: v.boolean(),
  counterexample: v.nullable(text),
});

const stopFinding = v.object({
  ...v.pick(finding, ['property', 'message', 'seed', 'needs', 'text', 'isShrunk', 'file']).entries,
  kind: text,
  severity: diagnostic.entries.severity,
});

const search = v.object({
  name: text,
  target: text,
  variant: v.optional(text),
  verdict,
  isUnreliable: v.boolean(),
  seeds: v.object({ run: count, passed: count, failed: count, inconclusive: count, lost: count, earlier: count }),
  generatedScenarios: count,
  crashPoints: v.optional(
    v.record(
      text,
      v.object({
        points: count,
        tried: count,
        partlyTried: count,
        attempts: v.optional(count),
        done: v.optional(count),
      }),
    ),
  ),
  evidence: v.optional(
    v.object({
      virtualTimeMs: count,
      operations: v.object({ invoked: count, succeeded: count }),
      faults: counts,
      recoveries: v.optional(counts),
      checks: v.optional(counts),
      timeout: v.optional(v.object({ ms: v.number(), isAssumed: v.boolean() })),
    }),
  ),
  failures: v.record(text, count),
  causes: v.exactOptional(counts),
  windows: v.exactOptional(counts),
  findings: v.array(finding),
  stops: v.optional(v.array(stopFinding)),
  regressions: v.array(v.object({ file: text, verdict, bug: v.nullable(text), text })),
  diagnostics: v.array(diagnostic),
  unreachedMarks: v.array(text),
});

const hunt = v.object({
  ...search.entries,
  configurations: v.optional(v.array(search)),
  skipped: v.optional(v.array(v.object({ name: text, file: text, reason: text }))),
});

/** The report of a whole sweep. */
export const sweepReport = v.object({
  ...origin,
  isSelection: flag,
  scenarios: v.array(scenario),
  skipped: v.optional(v.array(v.object({ ...place, reason: v.nullable(text) })), []),
  unmatched: v.optional(texts, []),
  comparison: v.optional(comparison),
  hunt: v.optional(hunt),
});

/** The report of one shard of a sweep. */
export const shardReport = v.object({
  ...sweepReport.entries,
  shard: v.object({
    index: count,
    of: count,
    seeds: v.nullable(text),
    defaultSeeds: v.optional(text),
    strict: flag,
    denyWarnings: flag,
    changes: changesSchema,
    filter: v.nullish(v.object({ grep: v.nullable(text), tag: texts }), null),
    paths: texts,
    sources: v.array(sourceSchema),
    masked: v.optional(texts),
  }),
});

const comparedRun = {
  ...v.pick(runFields, ['seed', 'payloadHash']).entries,
  hash: v.optional(text),
  violations: v.array(v.object({ property: text, expected: flag, known: flag, cause: v.optional(text) })),
};

const meanLatency = v.object({ meanMs: v.optional(finite) });

/** The part of a sweep's report that a comparison needs. Times stay in milliseconds. */
export const comparedReport = v.object({
  tool: v.optional(v.object({ version: v.optional(text) })),
  scenarios: v.array(
    v.object({
      ...summary,
      runs: v.array(
        v.object({
          ...comparedRun,
          metrics: v.record(
            text,
            v.array(
              v.object({
                value: v.nullish(finite),
                valueMs: v.nullish(finite),
                fault: v.nullish(count),
                isCutShort: v.optional(v.boolean()),
              }),
            ),
          ),
          faults: v.optional(
            v.array(v.object({ id: count, verb: v.optional(text, ''), startMs: finite, endMs: v.nullable(finite) })),
            [],
          ),
          latency: v.nullish(v.object({ ...meanLatency.entries, parts: v.optional(v.record(text, meanLatency)) })),
        }),
      ),
    }),
  ),
});

const figure = v.nullable(finite);
const sampleSummary = v.object({ count, censored: count, mean: figure, min: figure, max: figure });

const baselineScenario = v.pipe(
  v.object({
    ...summary,
    dictated: v.record(text, finite),
    samples: v.record(text, v.array(v.union([finite, v.array(figure), sampleSummary]))),
    runs: v.array(v.object({ ...comparedRun, firstFaults: texts })),
  }),
  v.check(
    ({ metrics, samples, runs }) =>
      Object.keys({ ...metrics, ...samples }).every((name) => samples[name]?.length === runs.length),
    "a scenario whose 'samples' have one entry for each metric and run",
  ),
);

/** What the baseline reporter writes. */
export const baselineFile = v.object({ ...comparedReport.entries, scenarios: v.array(baselineScenario) });

/** The report of one shard of a hunt. */
export const huntShardReport = v.object({
  ...origin,
  shard: v.object({ index: count, of: count, flags: text }),
  identity,
  stopped: v.nullable(text),
  ...hunt.entries,
});
