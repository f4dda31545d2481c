import { sentence } from '../../src/core/base/text/display.ts';
import type { LivenessProperty } from '../../src/core/checkers/liveness/property.ts';
import { livenessOf } from '../../src/core/checkers/liveness/registry.ts';
import { worldMarks } from '../../src/core/faults/world-marks.ts';
import { LATENCY } from '../../src/core/metrics/availability/operation-latency.ts';
import { type Metric, metricsIn } from '../../src/core/metrics/metric.ts';
import { PERCENTILE_PATTERN } from '../../src/core/metrics/statistics/statistics.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { DURATION, RATE, SHARE } from '../../src/core/scenario/fields/quantity.ts';
import { findWorkload, type Registry } from '../../src/core/scenario/registry.ts';
import { STATISTIC_PATTERN, STATISTICS } from '../../src/core/scenario/sections/metric-bounds.ts';
import { MARK_SCOPES } from '../../src/core/scenario/sections/never.ts';
import { type JsonSchema, leafSchema, quantitySchema, reference } from './leaf-schema.ts';
import type { SpecialSchemas } from './map-schema.ts';

/** Returns the schemas for `expect`. Names are restricted to those of the protocol, if one is given. */
export function expectSchemas(registry: Registry, protocol: ProtocolDefinition | null): SpecialSchemas {
  const safety = protocol === null ? null : safetyOf(protocol, registry);
  const liveness = livenessOf(protocol ?? {});
  const violable =
    safety === null ? null : { ...safety, ...Object.fromEntries(liveness.map(({ name }) => [name, ''])) };
  const withAll =
    safety === null ? null : { all: 'all properties that the protocol and its workload guarantee', ...safety };
  return {
    properties: namesSchema(violable),
    'properties-or-all': { anyOf: [{ const: 'all' }, namesSchema(withAll)] },
    findings: namesSchema(null),
    'may-stop': mayStopSchema(),
    marks: namesSchema(protocol === null ? null : { ...protocol.marks, ...worldMarks }),
    'forbidden-marks': neverSchema(protocol === null ? null : { ...protocol.marks, ...worldMarks }),
    eventually: { type: 'array', items: eventuallySchema(liveness, registry, protocol === null) },
    ...(protocol === null ? { metrics: metricsSchema(metricsKnownTo(registry)) } : {}),
  };
}

function safetyOf({ properties, workloads }: ProtocolDefinition, registry: Registry): Readonly<Record<string, string>> {
  const own = properties.map(({ name, about }) => [name, about] as const);
  const history = workloads.flatMap((name) => findWorkload(registry, name)?.properties ?? []);
  const generic = [...registry.properties, ...history].map((name) => [name, ''] as const);
  return { ...Object.fromEntries(generic), ...Object.fromEntries(own) };
}

/** Returns the schema for a list of names, each with a description. */
function namesSchema(names: Readonly<Record<string, string>> | null): JsonSchema {
  if (names === null) return { type: 'array', items: { type: 'string' } };
  const items = Object.entries(names).map(([name, about]) =>
    about === '' ? { const: name } : { const: name, description: sentence(about) },
  );
  return { type: 'array', uniqueItems: true, ...(items.length === 0 ? { maxItems: 0 } : { items: { anyOf: items } }) };
}

function neverSchema(marks: Readonly<Record<string, string>> | null): JsonSchema {
  const list = namesSchema(marks);
  const scoped = {
    type: 'object',
    properties: { mark: { type: 'string' }, in: { enum: [...MARK_SCOPES] } },
    required: ['mark', 'in'],
    additionalProperties: false,
  };
  return { ...list, items: { anyOf: [list.items, scoped] } };
}

function mayStopSchema(): JsonSchema {
  const oneOrMore = (item: JsonSchema): JsonSchema => ({ anyOf: [item, { type: 'array', items: item }] });
  const names = oneOrMore({ anyOf: [{ type: 'string' }, { type: 'number' }] });
  const lists = {
    type: 'object',
    properties: { classes: names, operations: names, keys: names, clients: names, servers: names },
    additionalProperties: false,
  };
  return oneOrMore({ anyOf: [{ enum: ['all', 'reads', 'updates'] }, { type: 'string' }, lists] });
}

function eventuallySchema(liveness: readonly LivenessProperty[], { faults }: Registry, open: boolean): JsonSchema {
  const properties = liveness.map(
    ({ name, value = true, about }) => [name, { const: value, description: sentence(about) }] as const,
  );
  const edges = faults.flatMap(({ verb }) => [verb, `${verb}.start`, `${verb}.end`]);
  const map = {
    type: 'object',
    properties: {
      ...Object.fromEntries(properties),
      within: {
        description: 'Time bound.',
        anyOf: [leafSchema({ kind: 'duration', about: 'time bound', default: '2s' }), { const: 'forever' }],
      },
      after: {
        description: 'The event from which the time bound is measured.',
        enum: ['settle', 'start', 'anytime', ...edges],
        default: 'settle',
      },
    },
    additionalProperties: open ? { const: true } : false,
  };
  return { anyOf: [map, open ? { type: 'string' } : { enum: liveness.map(({ name }) => name) }] };
}

function metricsSchema(metrics: readonly Metric[]): JsonSchema {
  const entries = metrics.flatMap(({ name }) =>
    ['', ...STATISTICS.map((statistic) => `.${statistic}`)].map((suffix) => [
      `${name}${suffix}`,
      reference(`metric-${name}`),
    ]),
  );
  // A protocol file may define its own metrics.
  const own = { type: 'object', properties: { atMost: {}, atLeast: {}, confidence: {} }, additionalProperties: false };
  const percentiles = metrics.map(({ name }) => [
    `^${name}\\.(?!(${STATISTICS.join('|')})$)${PERCENTILE_PATTERN}$`,
    reference(`metric-${name}`),
  ]);
  return {
    type: 'object',
    properties: Object.fromEntries(entries),
    patternProperties: Object.fromEntries(percentiles),
    additionalProperties: own,
  };
}

/** Restricts `expect.metrics` to the known metric names. The restriction applies only to built-in protocols. */
export function knownMetricsSchema(registry: Registry): JsonSchema {
  const names = metricsKnownTo(registry).map(({ name }) => name);
  // The parts of the latency are named after a scenario's operations and regions.
  const pattern = `^(${names.join('|')}|${LATENCY}\\.[\\w-]+)(\\.${STATISTIC_PATTERN})?$`;
  return { properties: { metrics: { propertyNames: { pattern } } } };
}

/** Returns the schema of the bounds for each metric. A metric without bounds is reported but not checked. */
export function metricDefinitions(registry: Registry): JsonSchema {
  return Object.fromEntries(metricsKnownTo(registry).map((metric) => [`metric-${metric.name}`, boundsSchema(metric)]));
}

/** Returns the common metrics and the protocol-specific ones. */
function metricsKnownTo({ metrics, protocols }: Registry): readonly Metric[] {
  return [...metrics, ...metricsIn(protocols.flatMap((protocol) => protocol.metrics ?? []))];
}

function boundsSchema({ unit, about }: Metric): JsonSchema {
  const quantity = { ms: DURATION, share: SHARE, '1/s': RATE, count: null }[unit];
  const bound = quantity === null ? { type: 'number', minimum: 0 } : quantitySchema(quantity);
  return {
    type: 'object',
    description: sentence(about),
    properties: { atMost: bound, atLeast: bound, confidence: quantitySchema(SHARE) },
    additionalProperties: false,
  };
}
