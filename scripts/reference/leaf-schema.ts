import { sentence } from '../../src/core/base/text/display.ts';
import { DISTRIBUTION_MAPS } from '../../src/core/scenario/fields/distribution-map.ts';
import { type Leaf, quantityOf } from '../../src/core/scenario/fields/leaf.ts';
import { DURATION, QUANTITIES, type Quantity } from '../../src/core/scenario/fields/quantity.ts';

/** A JSON Schema as plain data. Draft 7 has the widest editor support. */
export type JsonSchema = { readonly [keyword: string]: unknown };

/** Returns the schema of one simple field, including the description and default value that editors display. */
export function leafSchema(leaf: Leaf): JsonSchema {
  const preset = leaf.default === null ? {} : { default: leaf.default };
  return { description: sentence(leaf.about), ...preset, ...valueSchema(leaf) };
}

function valueSchema(leaf: Leaf): JsonSchema {
  const quantity = quantityOf(leaf);
  if (leaf.kind === 'durations' || leaf.kind === 'drifts') return spreadSchema(quantity ?? DURATION);
  if (leaf.kind === 'share') return reference(`${quantity!.id}-range`);
  if (leaf.kind === 'factor' && leaf.orDuration) return { anyOf: [quantity!, DURATION].map(quantitySchema) };
  if (quantity !== null) return quantitySchema(quantity);
  if (leaf.kind === 'flag') return { type: 'boolean' };
  if (leaf.kind === 'choice')
    return { enum: [...leaf.of, ...[false, true].filter((flag) => leaf.of.includes(String(flag)))] };
  if (leaf.kind === 'text') return { type: ['string', 'number', 'boolean'] };
  const minimum = 'atLeast' in leaf ? (leaf.atLeast ?? 0) : 0;
  const type = leaf.kind === 'count' ? 'integer' : 'number';
  return { type, minimum, ...('atMost' in leaf ? { maximum: leaf.atMost } : {}) };
}

/** Returns the shared definitions of each quantity as a single value, a range and a distribution. */
export function quantityDefinitions(): JsonSchema {
  return Object.fromEntries(
    QUANTITIES.flatMap((quantity) => [
      [quantity.id, single(quantity)],
      [`${quantity.id}-range`, { anyOf: [range(quantity), { const: 0 }] }],
      [`${quantity.id}-distribution`, spread(quantity)],
    ]),
  );
}

export function reference(name: string): JsonSchema {
  return { $ref: `#/definitions/${name}` };
}

/** Matches a value with a unit, such as `20ms`, or a bare 0. */
export function quantitySchema({ id }: Quantity): JsonSchema {
  return reference(id);
}

/** Matches a value, a range or a distribution. */
export function spreadSchema({ id }: Quantity): JsonSchema {
  return reference(`${id}-distribution`);
}

function single(quantity: Quantity): JsonSchema {
  const pattern = `^ *${number(quantity)} *(${units(quantity)}) *$`;
  return { anyOf: [{ type: 'string', pattern, examples: [quantity.example] }, { const: 0 }] };
}

/**
 * Matches `150..300ms` or a single value. The final unit is optional only for 0. The pattern avoids lookbehind, which
 * some validators do not support.
 */
function range(quantity: Quantity): JsonSchema {
  const unit = `(${units(quantity)})`;
  const last = `(${number(quantity)} *${unit}|${sign(quantity)}0+(\\.0+)?)`;
  const pattern = `^ *(${number(quantity)} *${unit}? *\\.\\. *)?${last} *$`;
  return { type: 'string', pattern, examples: [quantity.example] };
}

function spread(quantity: Quantity): JsonSchema {
  const one = quantitySchema(quantity);
  const maps = Object.entries(DISTRIBUTION_MAPS).map(([name, { about, parameters }]) => ({
    type: 'object',
    description: sentence(about),
    properties: {
      [name]: name === 'constant' ? one : name === 'uniform' ? pair(one) : parametersSchema(parameters, one),
    },
    required: [name],
    additionalProperties: false,
  }));
  return { anyOf: [range(quantity), { const: 0 }, ...maps] };
}

function pair(item: JsonSchema): JsonSchema {
  return { type: 'array', items: item, minItems: 2, maxItems: 2 };
}

function parametersSchema(parameters: readonly string[], one: JsonSchema): JsonSchema {
  return {
    type: 'object',
    properties: Object.fromEntries(parameters.map((parameter) => [parameter, one])),
    required: parameters.filter((parameter) => parameter !== 'min'),
    additionalProperties: false,
  };
}

function number(quantity: Quantity): string {
  return `${sign(quantity)}[0-9]+(\\.[0-9]+)?`;
}

function sign({ signed }: Quantity): string {
  return signed ? '[+-]?' : '\\+?';
}

function units(quantity: Quantity): string {
  return Object.keys(quantity.units).join('|');
}
