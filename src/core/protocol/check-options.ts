import { nearest } from '../base/text/nearest.ts';
import type { Field } from '../options/fields.ts';
import { describe, isRecord, type Report } from './check-rules.ts';

/** The type of the default value, and an example of one, for each option type. */
const defaults: Readonly<Record<Field['kind'], { readonly type: string; readonly example: string }>> = {
  duration: { type: 'string', example: "'50ms'" },
  durations: { type: 'string', example: "'150..300ms'" },
  rate: { type: 'string', example: "'40/s'" },
  share: { type: 'string', example: "'1%'" },
  drift: { type: 'string', example: "'200ppm'" },
  factor: { type: 'string', example: "'10x'" },
  bandwidth: { type: 'string', example: "'1MB/s'" },
  size: { type: 'string', example: "'64MB'" },
  count: { type: 'number', example: '3' },
  number: { type: 'number', example: '0.5' },
  flag: { type: 'boolean', example: 'false' },
  choice: { type: 'string', example: 'one of its choices' },
};

/**
 * Checks a table of options. Default values are parsed later, by the scenario loader.
 *
 * @param servesClients true if the option name `model` is reserved for the workload's model
 */
export function checkOptions(options: unknown, servesClients: boolean, report: Report): void {
  const fields = options as Readonly<Record<string, unknown>>;
  for (const [name, field] of Object.entries(fields)) {
    if (name === 'model' && servesClients)
      report("'options.model' is reserved for the workload's model: rename the option");
    checkOption(`options.${name}`, field, report);
    if (isRecord(field) && field.onlyWith !== undefined)
      checkConditions(name, field.onlyWith, Object.keys(fields), report);
  }
}

function checkConditions(name: string, conditions: unknown, options: readonly string[], report: Report): void {
  const path = `options.${name}.onlyWith`;
  if (!isRecord(conditions) || !Object.values(conditions).every((values) => Array.isArray(values))) {
    report(`'${path}' is ${describe(conditions)}; expected lists of values, as in { mode: ['fast'] }`);
    return;
  }
  for (const other of Object.keys(conditions).filter((key) => !options.includes(key))) {
    const meant = nearest(other, options);
    report(`'${path}' refers to unknown option '${other}'${meant === null ? '' : `. Did you mean '${meant}'?`}`);
  }
}

function checkOption(path: string, field: unknown, report: Report): void {
  if (!isRecord(field)) {
    report(
      `'${path}' is ${describe(field)}; expected an object such as { kind: 'duration', about: 'a description', default: '50ms' }`,
    );
    return;
  }
  const { kind, about, of } = field;
  const kinds = Object.keys(defaults);
  if (typeof kind !== 'string' || !Object.hasOwn(defaults, kind)) {
    const meant = typeof kind === 'string' ? nearest(kind, kinds) : null;
    const advice = meant === null ? `; expected one of ${kinds.join(', ')}` : `. Did you mean '${meant}'?`;
    report(
      kind === undefined
        ? `'${path}.kind' is missing; expected one of ${kinds.join(', ')}`
        : `'${path}.kind' is ${describe(kind)}${advice}`,
    );
    return;
  }
  if (typeof about !== 'string')
    report(`'${path}.about' is missing; expected a one-sentence description of the option`);
  if (field.alias !== undefined && typeof field.alias !== 'string') {
    report(`'${path}.alias' is ${describe(field.alias)}; expected a former name of the option`);
  }
  if (kind === 'choice' && !(Array.isArray(of) && of.length > 0 && of.every((choice) => typeof choice === 'string'))) {
    report(`'${path}.of' is missing; expected a list of choices, such as ['log', 'lease']`);
  }
  checkDefault(path, field, kind as Field['kind'], report);
}

function checkDefault(
  path: string,
  field: Readonly<Record<string, unknown>>,
  kind: Field['kind'],
  report: Report,
): void {
  const given = field.default;
  const { type, example } = defaults[kind];
  const expected = `${example}, or null for no default`;
  if (given === undefined) report(`'${path}.default' is missing; expected ${expected}`);
  else if (given !== null && typeof given !== type)
    report(`'${path}.default' is ${describe(given)}; expected ${expected}`);
  else if (kind === 'choice' && given !== null && Array.isArray(field.of) && !field.of.includes(given)) {
    report(`'${path}.default' is ${describe(given)}; expected one of ${field.of.join(', ')}`);
  }
}
