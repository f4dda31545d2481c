import type { ProgramValue, Shapes } from '../../src/core/scenario/fields/shape.ts';
import { unstartedPrograms } from '../../src/programs/external/index.ts';
import {
  ASYNC_FIELDS,
  MAELSTROM_PROGRAM_FIELDS,
  ROLE_FIELDS,
  SERVER_FIELDS,
  SYSTEM_FIELDS,
  WIRE_PROTOCOLS,
} from '../../src/programs/scenario/fields.ts';
import type { JsonSchema } from './leaf-schema.ts';
import { mapSchema, type SpecialSchemas } from './map-schema.ts';

export const EXTERNAL_FIELDS: Shapes = { ...MAELSTROM_PROGRAM_FIELDS, ...unstartedPrograms().options };

const TEXT = { type: 'string' };
const SCALAR = { type: ['string', 'number', 'boolean'] };
const listOf = (items: JsonSchema) => ({ type: 'array', items });
const mapOf = (values: JsonSchema) => ({ type: 'object', additionalProperties: values });
const either = (...anyOf: JsonSchema[]) => ({ anyOf });
const COMMAND = either(SCALAR, { ...listOf(SCALAR), minItems: 1 });
const COPY = { type: 'object', properties: { from: TEXT }, required: ['from'], additionalProperties: false };

/** The schema of each kind of value, and its description in the reference. */
export const PROGRAM_VALUES: Readonly<Record<ProgramValue, { readonly schema: JsonSchema; readonly takes: string }>> = {
  'wire-protocol': { schema: { enum: WIRE_PROTOCOLS }, takes: '`sockets` or `maelstrom`' },
  command: { schema: COMMAND, takes: 'a command, as text or as a list of arguments' },
  'command-by-role': { schema: either(COMMAND, mapOf(COMMAND)), takes: 'a command, or one per role' },
  'command-or-roles': {
    schema: either(COMMAND, mapOf({ $ref: '#/definitions/program-role' })),
    takes: 'a command, or a map of roles',
  },
  path: { schema: TEXT, takes: 'a path' },
  paths: { schema: listOf(TEXT), takes: 'a list of paths' },
  'path-by-role': { schema: either(TEXT, mapOf(TEXT)), takes: 'a file, or one per role' },
  pattern: { schema: TEXT, takes: 'a JavaScript regular expression' },
  variables: { schema: mapOf(either(SCALAR, { type: 'null' })), takes: '`{ LOG_LEVEL: debug }`' },
  files: { schema: mapOf(either(SCALAR, COPY)), takes: '`{ /etc/a.conf: some text, data: { from: ./data } }`' },
  'exit-codes': { schema: listOf({ type: 'integer', minimum: 0, maximum: 255 }), takes: '`[1, 3]`' },
  verbs: { schema: listOf(TEXT), takes: '`[crash, partition]`' },
  data: { schema: { type: 'object' }, takes: 'a map' },
  replacements: {
    schema: mapOf(either({ type: ['string', 'null'] }, { const: false })),
    takes: 'a map from each module to a file, `null` or `false`',
  },
  serial: { schema: { const: 'serial' }, takes: '`serial`' },
  product: { schema: TEXT, takes: 'a name such as `etcd`' },
  config: { schema: { type: ['string', 'array', 'object'] }, takes: 'a path' },
};

export const PROGRAM_SCHEMAS: SpecialSchemas = {
  ...Object.fromEntries(Object.entries(PROGRAM_VALUES).map(([name, { schema }]) => [name, schema])),
  roles: either(TEXT, listOf(TEXT)),
};

/** A system accepts any further key, as a setting of its product. */
function systemSchema(fields: Shapes): JsonSchema {
  return { ...mapSchema({ ...SYSTEM_FIELDS, ...fields }, PROGRAM_SCHEMAS), additionalProperties: true };
}

/** Returns the forms of `protocol` that run programs. `run` and `speaks` are optional, because they may be inherited. */
export function programSchemas(): readonly JsonSchema[] {
  return [
    mapSchema(ASYNC_FIELDS, PROGRAM_SCHEMAS),
    mapSchema(SERVER_FIELDS, { ...PROGRAM_SCHEMAS, 'wire-protocol': { const: 'sockets' } }),
    mapSchema(EXTERNAL_FIELDS, { ...PROGRAM_SCHEMAS, 'wire-protocol': { const: 'maelstrom' } }),
    systemSchema(SERVER_FIELDS),
  ];
}

export function programDefinitions(): Readonly<Record<string, JsonSchema>> {
  return { 'program-role': either(COMMAND, mapSchema(ROLE_FIELDS, PROGRAM_SCHEMAS), systemSchema(ROLE_FIELDS)) };
}
