// In a file with `extends`, an empty field keeps the inherited value. In any other file, most fields need a value.

import type { Shapes } from '../../src/core/scenario/fields/shape.ts';
import type { JsonSchema } from './leaf-schema.ts';

type Properties = Readonly<Record<string, JsonSchema>>;

const EMPTY = { type: 'null' };
const ANY_VALUE = ['object', 'array', 'string', 'number', 'boolean'];

/** Returns the schema of a map in which each field, and each field of its sections, may be empty. */
export function withEmptyFields(map: JsonSchema, fields: Shapes): JsonSchema {
  if (Array.isArray(map.anyOf)) return { ...map, anyOf: map.anyOf.map((each) => withEmptyFields(each, fields)) };
  if (map.properties === undefined) return map;
  const properties = Object.entries(map.properties as Properties).map(([name, schema]) => {
    const shape = fields[name];
    return [name, orEmpty(shape?.kind === 'section' ? withEmptyFields(schema, shape.fields) : schema)];
  });
  return { ...map, properties: Object.fromEntries(properties) };
}

/** Returns a schema that rejects the empty fields that `withEmptyFields` adds to this map. */
export function withoutEmptyFields(map: JsonSchema, fields: Shapes): JsonSchema {
  const [full = map] = (map.anyOf ?? []) as readonly JsonSchema[];
  const needValues = Object.entries(full.properties as Properties).filter(([, schema]) => !acceptsEmpty(schema));
  const properties = needValues.map(([name, schema]) => {
    const shape = fields[name];
    return [name, { type: ANY_VALUE, ...(shape?.kind === 'section' && withoutEmptyFields(schema, shape.fields)) }];
  });
  return { properties: Object.fromEntries(properties) };
}

/** Extends the existing keyword where it can, because editors word their errors less clearly for an `anyOf`. */
export function orEmpty(schema: JsonSchema): JsonSchema {
  if (acceptsEmpty(schema)) return schema;
  const { $ref, ...rest } = schema;
  if ($ref !== undefined) return { ...rest, anyOf: [{ $ref }, EMPTY] };
  if (Array.isArray(schema.anyOf)) return { ...schema, anyOf: [...schema.anyOf, EMPTY] };
  if (Array.isArray(schema.enum)) return { ...schema, enum: [...schema.enum, null] };
  return schema.type === undefined ? schema : { ...schema, type: [schema.type, EMPTY.type].flat() };
}

function acceptsEmpty({ type, anyOf = [], enum: values = [] }: JsonSchema): boolean {
  const alternatives = anyOf as readonly JsonSchema[];
  return [type].flat().includes(EMPTY.type) || (values as unknown[]).includes(null) || alternatives.some(acceptsEmpty);
}
