import { sentence } from '../../src/core/base/text/display.ts';
import { aliasesOf } from '../../src/core/options/aliases.ts';
import type { Shape, Shapes, SpecialName } from '../../src/core/scenario/fields/shape.ts';
import { isLeaf } from '../../src/core/scenario/text/section.ts';
import { type JsonSchema, leafSchema } from './leaf-schema.ts';

export type SpecialSchemas = Readonly<Partial<Record<SpecialName, JsonSchema>>>;

/**
 * Returns the schema for a map with these fields. `specials` provides the schemas for the fields that have a dedicated
 * parser.
 */
export function mapSchema(fields: Shapes, specials: SpecialSchemas): JsonSchema {
  const required = Object.entries(fields).filter(([, shape]) => shape.kind === 'special' && shape.required === true);
  const named = Object.entries(fields).map(([name, shape]) => [name, shapeSchema(shape, specials)]);
  const aliases = aliasesOf(fields).map(([name, alias]) => [
    alias,
    { ...shapeSchema(fields[name]!, specials), description: `An alias of ${name}.` },
  ]);
  return {
    type: 'object',
    properties: Object.fromEntries([...named, ...aliases]),
    ...(required.length === 0 ? {} : { required: required.map(([name]) => name) }),
    additionalProperties: false,
  };
}

function shapeSchema(shape: Shape, specials: SpecialSchemas): JsonSchema {
  if (isLeaf(shape)) return leafSchema(shape);
  const described = {
    description: sentence(shape.about),
    ...(shape.default === null ? {} : { default: shape.default }),
  };
  if (shape.kind === 'special') return { description: described.description, ...(specials[shape.special] ?? {}) };
  const map = mapSchema(shape.fields, specials);
  if (shape.kind === 'list') return { description: described.description, type: 'array', items: map };
  if (shape.shorthand === undefined) return { ...described, ...map };
  const short = shapeSchema(shape.fields[shape.shorthand]!, specials);
  return { ...described, anyOf: [map, short] };
}
