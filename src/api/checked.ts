import { refuseUnknownOptions } from '../core/options/known-options.ts';
import { describe, isRecord } from '../core/protocol/check-rules.ts';

/** A run-time type check for an argument. */
export interface Kind {
  readonly expected: string;
  readonly test: (value: unknown) => boolean;
  /** The known keys, if the argument is the last one and holds options. */
  readonly keys?: readonly string[];
}

/**
 * Wraps a library function so that it rejects arguments of the wrong type. This protects JavaScript callers, because
 * some functions would silently return a wrong result if their arguments were swapped.
 *
 * @param kinds the check for each parameter, in order
 */
export function checked<Call extends (...args: never[]) => unknown>(
  name: string,
  call: Call,
  kinds: Readonly<Record<string, Kind>>,
): Call {
  const parameters = Object.entries(kinds);
  const { keys } = parameters.at(-1)![1];
  const checking = (...args: never[]) => {
    for (let index = 0; index < parameters.length; index += 1) {
      const [parameter, kind] = parameters[index]!;
      if (!kind.test(args[index])) refuse(name, parameter, args[index], kinds);
    }
    if (keys !== undefined) refuseUnknownOptions(name, args[parameters.length - 1], keys);
    return call(...args);
  };
  return checking as Call;
}

function refuse(name: string, parameter: string, value: unknown, kinds: Readonly<Record<string, Kind>>): never {
  const call = `${name}(${Object.keys(kinds).join(', ')})`;
  const other = Object.keys(kinds).find((key) => value !== undefined && kinds[key]!.test(value));
  const hint = other === undefined ? '' : `. This value would be valid as '${other}'; check the order of the arguments`;
  throw new TypeError(`${call}: '${parameter}' is ${describe(value)}; expected ${kinds[parameter]!.expected}${hint}`);
}

function kind(expected: string, test: (value: unknown) => boolean): Kind {
  return { expected, test };
}

function withFields(expected: string, ...fields: readonly string[]): Kind {
  return kind(expected, (value) => isRecord(value) && fields.every((field) => value[field] !== undefined));
}

const isNumber = (value: unknown) => typeof value === 'number' && !Number.isNaN(value);

/** The argument types that library functions accept. */
export const kinds = {
  text: kind('a string', (value) => typeof value === 'string'),
  number: kind('a number', isNumber),
  numbers: kind('a list of numbers', (value) => Array.isArray(value) && value.every(isNumber)),
  list: kind('a list', Array.isArray),
  record: kind('an object', isRecord),
  callable: kind('a function', (value) => typeof value === 'function'),
  recordOrNone: kind(
    'a protocol definition or undefined',
    (value) => value === undefined || value === null || isRecord(value),
  ),
  /** Numeric strings are accepted, so that a program can pass a command-line argument unchanged. */
  seed: kind('a seed: a whole number', (value) => {
    return Number.isSafeInteger(value) || (typeof value === 'string' && /^-?\d+$/.test(value));
  }),
  history: kind(
    "a history: a list of events, such as { process: 0, type: 'invoke', f: 'read', key: 'x', … }",
    (value) => {
      const { length, at } = (value ?? {}) as { readonly length?: unknown; readonly at?: unknown };
      return typeof value === 'object' && typeof length === 'number' && typeof at === 'function';
    },
  ),
  model: withFields("a model, such as modelNamed('register')", 'apply'),
  state: withFields('a replica state, as returned by emptyState()', 'objects', 'sessions'),
  request: withFields('a client Request', 'session', 'sequence'),
  scenario: withFields('a scenario, as returned by loadScenarios', 'protocol', 'nodes', 'run'),
  problem: withFields('a problem, as returned by loadScenarios', 'message', 'severity'),
  input: withFields("{ file: 'a.yaml', text: '…', registry: defaultRegistry() }", 'file', 'text', 'registry'),
  results: kind(
    'a list of results, as returned by Sweep.finish()',
    (value) => Array.isArray(value) && value.every(isRecord),
  ),
  layout: withFields('{ painter: plainPainter, columns: 80 }', 'painter'),
  version: withFields('{ version }', 'version'),
  chalk: kind('an instance of chalk', (value) => typeof (value as { bold?: unknown } | undefined)?.bold === 'function'),
  transactions: withFields("a transaction history, such as new TransactionLog('list-append')", 'model', 'append'),
  distribution: withFields('a distribution, such as uniform(1, 5)', 'min', 'max', 'quantile'),
  withNumbers: (...fields: readonly string[]): Kind =>
    kind(
      `{ ${fields.join(', ')} }, each a number`,
      (value) => isRecord(value) && fields.every((field) => isNumber(value[field])),
    ),
  optional: ({ expected, test }: Kind): Kind =>
    kind(`${expected}, or undefined`, (value) => value === undefined || test(value)),
} as const;
