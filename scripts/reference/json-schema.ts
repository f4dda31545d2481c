import { sentence } from '../../src/core/base/text/display.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import type { Preset } from '../../src/core/protocol/presets/preset.ts';
import { DRILL_KINDS } from '../../src/core/scenario/drills/kinds.ts';
import { ALL_DRILLS } from '../../src/core/scenario/drills/variants.ts';
import { DURATION } from '../../src/core/scenario/fields/quantity.ts';
import { SCENARIO_FIELDS } from '../../src/core/scenario/fields/table.ts';
import type { Registry } from '../../src/core/scenario/registry.ts';
import { ASKED } from '../../src/core/scenario/sections/clients.ts';
import { MOST } from '../../src/core/scenario/sections/explore.ts';
import { TAG_PATTERN } from '../../src/core/scenario/sections/labels.ts';
import { presets } from '../../src/protocols/presets/index.ts';
import { orEmpty, withEmptyFields, withoutEmptyFields } from './empty-fields.ts';
import { expectSchemas, knownMetricsSchema, metricDefinitions } from './expect-schema.ts';
import { faultDefinitions, faultSchemas } from './fault-schema.ts';
import { type JsonSchema, quantityDefinitions, spreadSchema } from './leaf-schema.ts';
import { mapSchema, type SpecialSchemas } from './map-schema.ts';
import { programDefinitions, programSchemas } from './program-schema.ts';

const SERVER_LIST = { type: 'array', items: { type: 'string' }, minItems: 1 } as const;

/** Returns the JSON Schema for scenario files, which editors use for completion and documentation. */
export function scenarioSchema(registry: Registry): JsonSchema {
  const specials: SpecialSchemas = {
    ...plainSchemas(registry),
    ...faultSchemas(registry),
    ...expectSchemas(registry, null),
  };
  // A base file needs neither a name nor a protocol.
  const { required: _, ...fields } = mapSchema(SCENARIO_FIELDS, specials);
  return {
    $schema: 'http://json-schema.org/draft-07/schema#',
    title: 'splitbrain scenario',
    description: 'A scenario defines a protocol, its environment, the faults to inject and the properties to check.',
    ...withEmptyFields(fields, SCENARIO_FIELDS),
    allOf: [
      {
        if: having('scenario'),
        // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
        then: { anyOf: [{ required: ['protocol'], properties: { protocol: NAMED_PROTOCOL } }, having('extends')] },
      },
      { if: having('extends'), else: withoutEmptyFields(fields, SCENARIO_FIELDS) },
      ...registry.protocols.map((protocol) => protocolConditions(protocol, registry)),
      {
        if: {
          properties: { protocol: using({ enum: registry.protocols.map(({ name }) => name) }) },
          required: ['protocol'],
        },
        // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
        then: { properties: { expect: knownMetricsSchema(registry) } },
      },
    ],
    definitions: {
      ...quantityDefinitions(),
      ...faultDefinitions(registry),
      ...metricDefinitions(registry),
      ...programDefinitions(),
    },
  };
}

function plainSchemas({ protocols, workloads }: Registry): SpecialSchemas {
  const seedRange = {
    anyOf: [
      { type: 'string', pattern: '^[0-9]+ *\\.\\. *[0-9]+$' },
      { type: 'integer', minimum: 0 },
    ],
  };
  return {
    name: { type: 'string', pattern: '^[a-z0-9]+(-[a-z0-9]+)*$' },
    extends: { type: ['string', 'null'] },
    tags: { anyOf: [TAG, { type: 'array', items: TAG }, { type: 'null' }] },
    skip: { anyOf: [{ type: 'boolean' }, { type: ['string', 'null'] }] },
    protocol: {
      anyOf: [
        { enum: protocols.map(({ name }) => name) },
        FILE,
        ...protocols.map(protocolSchema),
        ...presets.flatMap((preset) =>
          protocols.filter(({ name }) => name === preset.protocol).map((protocol) => presetSchema(preset, protocol)),
        ),
        { type: 'object', properties: { use: FILE }, required: ['use'] },
        ...programSchemas(),
        // Options for an inherited protocol.
        { type: 'object', propertyNames: { not: { enum: [...KIND_FIELDS, 'speaks'] } } },
      ],
    },
    nodes: {
      anyOf: [
        { type: 'integer', minimum: 1, maximum: 1000 },
        { type: 'object', additionalProperties: { type: 'integer', minimum: 0 } },
      ],
    },
    regions: {
      type: 'object',
      additionalProperties: { anyOf: [{ type: 'string' }, { type: 'array', items: { type: 'string' }, minItems: 1 }] },
    },
    servers: {
      anyOf: [
        { enum: ASKED },
        SERVER_LIST,
        { type: 'object', properties: { any: SERVER_LIST }, required: ['any'], additionalProperties: false },
      ],
    },
    'node-options': { type: 'object', additionalProperties: { type: 'object' } },
    'region-latencies': {
      anyOf: [
        spreadSchema(DURATION),
        { type: 'object', additionalProperties: { type: 'object', additionalProperties: spreadSchema(DURATION) } },
      ],
    },
    seeds: { anyOf: [...seedRange.anyOf, { type: 'array', items: seedRange, minItems: 1 }] },
    role: { type: 'string' },
    roles: { type: ['array', 'string'], items: { type: 'string' } },
    'number-or-any': { anyOf: [FIRINGS, { const: 'any' }] },
    changes: { type: 'array', items: { type: 'object', minProperties: 1, maxProperties: 1 } },
    states: { type: 'object', additionalProperties: { type: 'object' } },
    steps: { type: ['array', 'string'], items: { type: 'string' } },
    goal: { type: ['object', 'string'], additionalProperties: { type: 'object' } },
    firings: { anyOf: [FIRINGS, { type: 'object', additionalProperties: FIRINGS }] },
    commands: { type: 'array', items: { type: 'array', items: { type: 'object', minProperties: 1 } } },
    workload: { anyOf: [{ enum: workloads.map(({ name }) => name) }, { type: 'string' }] },
    mix: {
      type: 'object',
      properties: Object.fromEntries(
        workloads.flatMap(({ model }) => Object.entries(model.operations)).map(weightSchema),
      ),
      additionalProperties: { type: 'number', minimum: 0 },
    },
    'link-ends': {
      anyOf: [{ const: 'any' }, { type: 'string' }, { type: 'array', items: { type: 'string' }, minItems: 1 }],
    },
    bug: { type: ['string', 'null'] },
    variants: { type: 'object', additionalProperties: { type: 'object' } },
    drills: { anyOf: [drillKind, { type: 'array', items: drillKind, minItems: 1 }] },
    matrix: { type: 'object', additionalProperties: { type: 'array', minItems: 1 } },
  };
}

const drillKind: JsonSchema = { enum: [ALL_DRILLS, ...Object.keys(DRILL_KINDS)] };

function having(field: string): JsonSchema {
  return { type: 'object', properties: { [field]: {} }, required: [field] };
}

/** The fields of `protocol` that select a kind of node. */
const KIND_FIELDS = ['use', 'preset', 'system', 'main', 'run'];

const NAMED_PROTOCOL = { anyOf: [{ type: 'string' }, ...KIND_FIELDS.map(having)] };

const TAG = { anyOf: [{ type: 'string', pattern: TAG_PATTERN }, { type: 'number' }] };

const FIRINGS = { type: 'integer', minimum: 0, maximum: MOST };

const FILE = { type: 'string', pattern: '^\\.{0,2}/|\\.[cm]?[jt]s$' };

function weightSchema([name, { about }]: [string, { readonly about: string }]): [string, JsonSchema] {
  return [name, { description: sentence(about), type: 'number', minimum: 0 }];
}

function protocolSchema({ name, about, options }: ProtocolDefinition): JsonSchema {
  const { properties } = mapSchema(options, {});
  return {
    type: 'object',
    description: sentence(about),
    properties: { use: { const: name }, ...(properties as JsonSchema) },
    required: ['use'],
    additionalProperties: false,
  };
}

function presetSchema(
  { name, about, settings, irrelevant, notModelled }: Preset,
  protocol: ProtocolDefinition,
): JsonSchema {
  const { properties } = mapSchema({ ...protocol.options, ...settings }, {});
  const config = { type: ['string', 'object'], description: "The path of the product's configuration file." };
  return {
    type: 'object',
    description: sentence(about),
    properties: { preset: { const: name }, use: { const: protocol.name }, config, ...(properties as JsonSchema) },
    patternProperties: { [irrelevant.source]: {}, [notModelled.source]: {} },
    required: ['preset'],
    additionalProperties: false,
  };
}

/** An empty `enum` is invalid and makes editors reject the whole schema, so use `false` instead. */
function oneOf(names: readonly string[]): JsonSchema | false {
  return names.length === 0 ? false : { enum: names };
}

/** Matches both the short and the long form of `protocol:`. */
function using(name: JsonSchema): JsonSchema {
  return { anyOf: [name, { type: 'object', properties: { use: name }, required: ['use'] }] };
}

/** Restricts bugs, roles, workloads, properties and marks to those of the selected protocol. */
function protocolConditions(protocol: ProtocolDefinition, registry: Registry): JsonSchema {
  const { roles = {}, bugs, workloads } = protocol;
  const specials = expectSchemas(registry, protocol);
  const { fields } = SCENARIO_FIELDS.expect;
  const expect = orEmpty(withEmptyFields(mapSchema(fields, specials), fields));
  const names = Object.keys(roles);
  const count = { type: 'integer' };
  const nodes = orEmpty(
    names.length === 0 ? count : { anyOf: [count, { type: 'object', propertyNames: oneOf(names) }] },
  );
  const workload = oneOf(workloads);
  const clients = { properties: { workload: workload && orEmpty(workload) } };
  return {
    if: { properties: { protocol: using({ const: protocol.name }) }, required: ['protocol'] },
    // biome-ignore lint/suspicious/noThenProperty: a keyword of JSON Schema
    then: {
      properties: { bug: { enum: ['none', null, ...bugs.map(({ name }) => name)] }, nodes, clients, expect },
    },
  };
}
