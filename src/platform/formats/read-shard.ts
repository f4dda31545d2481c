import * as v from 'valibot';
import { LATENCY } from '../../metrics/availability/operation-latency.js';
import type { MetricRevisions } from '../../metrics/metric.js';
import { UsageError } from '../../options/usage-error.js';
import type { Diagnostic, RunResult } from '../../runner/result.js';
import type { Identity } from './identity.js';
import type { AnyShard } from './match-shards.js';
import { changesSchema, count, parseDocument, readJson, sourceSchema } from './read-document.js';
import type { ShardDocument } from './shard-document.js';
import { migrate, type Stored, storedFormats } from './stored-format.js';

/** The parts of a shard's JSON report that `merge` needs. */
export interface ShardReport extends AnyShard {
  readonly shard: ShardDocument;
  readonly scenarios: readonly ShardScenario[];
}

export interface ShardScenario {
  readonly name: string;
  readonly file: string;
  readonly variant: string | null;
  readonly identity: Identity | null;
  /** The latencies of all operations in microseconds, and how often each occurred. */
  readonly latencies: { readonly values: Float64Array; readonly counts: Float64Array };
  readonly metricRevisions: MetricRevisions;
  readonly runs: readonly RunResult[];
  /** The diagnostics that cannot be recomputed from the runs, such as lost seeds. */
  readonly reported: readonly Diagnostic[];
}

const HINT = 'merge reads the files written by `splitbrain run --shard i/n --reporter json=FILE`.';

/** @throws UsageError if the file is missing, is not the report of a shard, or has a newer schema */
export function readShard(file: string): ShardReport {
  const document = readReport(file);
  if (typeof document.command === 'string')
    throw new UsageError(`${file} is a report of ${document.command}, not of a sweep.`, HINT);
  if (document.shard == null) throw new UsageError(`${file} is the report of a whole sweep, not of a shard.`, HINT);
  const { tool, ...rest } = parseDocument(report, document, file, HINT);
  return { file, version: tool.version, ...rest };
}

/**
 * Reads any JSON report. The caller checks its fields.
 *
 * @throws UsageError if the file is missing, is not a report, or has a newer schema
 */
export function readReport(file: string, hint = HINT): Stored {
  const stored = readJson(file, 'It is empty: did that shard end early?');
  if (!v.is(v.object({ tool: v.object({ name: v.literal('splitbrain') }) }), stored)) {
    throw new UsageError(`${file} is not a splitbrain report.`, hint);
  }
  return migrate(stored, storedFormats.report, file);
}

const text = v.string();
const texts = v.array(text);
const counts = v.record(text, count);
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
    noEffect: v.exactOptional(v.literal(true)),
  },
  ({ startMs, endMs, waitedMs, ...rest }) => ({ ...rest, startUs: startMs, endUs: endMs, waitedUs: waitedMs }),
);

const violation = object(
  {
    property: text,
    kind: v.picklist(['safety', 'liveness', 'error']),
    expected: flag,
    atMs: time,
    nodes: texts,
    message: text,
  },
  ({ atMs, ...rest }) => ({ ...rest, atUs: atMs, status: {} }),
);

const sample = v.pipe(
  v.object({ value: v.nullish(finite), valueMs: v.nullish(time), fault: v.nullable(count) }),
  v.check(({ value, valueMs }) => value !== undefined || valueMs !== undefined, 'a sample with a value'),
  v.transform(({ value, valueMs, fault }) => ({ value: valueMs ?? value ?? null, fault })),
);

const outage = object(
  { client: v.nullable(text), fromMs: time, lengthMs: time, goesOn: flag },
  ({ fromMs, lengthMs, ...rest }) => ({ ...rest, fromUs: fromMs, lengthUs: lengthMs }),
);

/** Parses a run from its JSON form. Node states are not stored, and latencies are stored per scenario. */
const run = object(
  {
    seed: count,
    verdict: v.picklist(['pass', 'fail', 'inconclusive']),
    hash: text,
    payloadHash: v.nullish(text, null),
    events: count,
    virtualTimeMs: time,
    operations: v.object({ ok: count, fail: count, info: count }),
    faults: v.array(fault),
    violations: v.array(violation),
    inconclusive: v.array(v.object({ property: text, why: text })),
    idle: v.optional(v.array(v.object({ property: text, why: text }))),
    examined: v.optional(v.record(text, counts)),
    invoked: v.optional(counts),
    succeeded: v.optional(counts),
    metrics: v.record(text, v.array(sample)),
    latency: v.nullable(
      object({ minMs: time, maxMs: time, meanMs: v.optional(time) }, ({ minMs, maxMs, meanMs }) => ({
        minUs: minMs,
        maxUs: maxMs,
        ...(meanMs !== undefined && { meanUs: meanMs }),
      })),
    ),
    marks: texts,
    eventually: v.array(v.array(v.nullable(time))),
    answers: v.array(finite),
    outages: v.optional(v.array(outage), []),
    warnings: v.optional(texts),
  },
  ({ virtualTimeMs, latency, ...rest }): RunResult => ({
    ...rest,
    virtualTimeUs: virtualTimeMs,
    latencies: new Float64Array(0),
    latencyRange: latency,
  }),
);

export const identitySchema = v.nullish(v.object({ scenario: text, protocol: v.nullable(text) }), null);

/** The fields that the shards of sweeps and of hunts have in common. */
export const originEntries = {
  tool: v.object({ version: text }),
  build: v.nullish(text, null),
  runId: v.nullish(text, null),
};

export const diagnosticSchema = v.object({
  code: text,
  severity: v.picklist(['fail', 'inconclusive', 'warning', 'note']),
  message: text,
  line: v.nullable(count),
});

export const scenarioSchema = object(
  {
    name: text,
    file: text,
    variant: v.nullable(text),
    identity: identitySchema,
    metricRevisions: v.optional(v.record(text, count), {}),
    distributions: v.object({ [LATENCY]: v.object({ values: v.array(time), counts: v.array(finite) }) }),
    runs: v.array(run),
    diagnostics: v.optional(v.array(diagnosticSchema), []),
  },
  ({ distributions: { [LATENCY]: latency }, diagnostics, ...rest }): ShardScenario => ({
    ...rest,
    latencies: { values: Float64Array.from(latency.values), counts: Float64Array.from(latency.counts) },
    reported: diagnostics.flatMap(({ code, ...fields }) =>
      code === 'lost-seeds' || code === 'nondeterminism' ? [{ code, ...fields }] : [],
    ),
  }),
);

const report = v.object({
  ...originEntries,
  shard: v.object({
    index: count,
    of: count,
    seeds: v.nullable(text),
    strict: flag,
    denyWarnings: v.optional(flag, false),
    changes: changesSchema,
    filter: v.nullish(v.object({ grep: v.nullable(text), tag: texts }), null),
    sources: v.array(sourceSchema),
  }),
  scenarios: v.array(scenarioSchema),
});
