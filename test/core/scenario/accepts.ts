import { Ajv, type ValidateFunction } from 'ajv';

const compiled = new WeakMap<object, ValidateFunction>();

/**
 * Validates a value against a JSON Schema with an independent validator, which rejects invalid schemas and unknown
 * keywords and formats.
 */
export function accepts(schema: object, value: unknown): boolean {
  let validate = compiled.get(schema);
  if (validate === undefined) {
    // Descriptions are placed next to references, which strict types would reject. The other options are for speed.
    validate = new Ajv({ strict: true, strictTypes: false, inlineRefs: false, code: { optimize: false } }).compile(
      schema,
    );
    compiled.set(schema, validate);
  }
  return validate(value) === true;
}
