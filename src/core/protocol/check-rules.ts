import { nearest } from '../base/text/nearest.ts';
import { genericProperties } from '../checkers/registry.ts';
import type { Unit } from '../metrics/statistics/statistics.ts';
import type { PictureDefinition } from './picture-definition.ts';

export type Report = (problem: string) => void;
/** Validates the field at `path`, such as `bugs[0].node`, and reports any problems. */
export type Rule = (value: unknown, path: string, report: Report) => void;

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Returns true for a constructor, and false for an arrow function or a method. */
export function isClass(value: unknown): value is new (...args: never) => object {
  return typeof value === 'function' && isRecord(value.prototype);
}

/** Whether a value can be called without `new`. Only the `class` syntax makes a function's prototype read-only. */
function isCallable(value: unknown): boolean {
  return typeof value === 'function' && Object.getOwnPropertyDescriptor(value, 'prototype')?.writable !== false;
}

/** Describes a value for an error message, such as `'raft'`, `5` or `a list`. */
export function describe(value: unknown): string {
  if (typeof value === 'string') return `'${value.length > 40 ? `${value.slice(0, 40)}…` : value}'`;
  if (typeof value === 'function') return isCallable(value) ? 'a function' : `the class ${value.name}`;
  if (Array.isArray(value)) return 'a list';
  if (isRecord(value)) return `an object (${value.constructor?.name ?? 'without a class'})`;
  return String(value);
}

/** Creates a rule from a description of the expected value and a predicate. */
function expecting(expected: string, test: (value: unknown) => boolean): Rule {
  return (value, path, report) => {
    if (value === undefined) report(`'${path}' is missing; expected ${expected}`);
    else if (!test(value)) report(`'${path}' is ${describe(value)}; expected ${expected}`);
  };
}

function optional(rule: Rule): Rule {
  return (value, path, report) => {
    if (value !== undefined) rule(value, path, report);
  };
}

/** Accepts either the name of a built-in definition or a custom definition that satisfies `rule`. */
function nameOr(rule: Rule): Rule {
  return (value, path, report) => (typeof value === 'string' ? text : rule)(value, path, report);
}

/**
 * Names of safety properties are resolved when the protocol is defined, because user code reads the properties from the
 * definition.
 */
function sharedOr(rule: Rule): Rule {
  return (value, path, report) => {
    if (typeof value !== 'string') rule(value, path, report);
    else if (!genericProperties.some(({ name }) => name === value)) {
      const known = genericProperties.map(({ name }) => name);
      const meant = nearest(value, known);
      const advice = meant === null ? `The built-in properties are ${known.join(', ')}` : `Did you mean '${meant}'?`;
      report(`'${path}': there is no built-in property '${value}'. ${advice}`);
    }
  };
}

function listOf(rule: Rule, expected: string): Rule {
  return (value, path, report) => {
    if (!Array.isArray(value)) expecting(expected, () => false)(value, path, report);
    else for (const [index, item] of value.entries()) rule(item, `${path}[${index}]`, report);
  };
}

function recordOf(test: (value: unknown) => boolean, expected: string): Rule {
  return expecting(expected, (value) => isRecord(value) && Object.values(value).every(test));
}

const kebab = /^[a-z0-9]+(-[a-z0-9]+)*$/;
const isText = (value: unknown) => typeof value === 'string' && value.trim() !== '';
export const isCount = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;

const name = expecting(
  'a name in kebab-case, such as my-lock',
  (value) => isText(value) && kebab.test(value as string),
);
const text = expecting('a string', isText);
const count = expecting('a positive integer', (value) => isCount(value) && value !== 0);
const flag = expecting('true or false', (value) => typeof value === 'boolean');
const callable = expecting('a function', isCallable);
const names = listOf(text, "a list of names, such as ['crash', 'pause']");
const isNodeClasses = (value: unknown) =>
  isRecord(value) && Object.keys(value).length > 0 && Object.values(value).every(isClass);
const node: Rule = (value, path, report) => {
  expecting(
    'a class that extends Node (the class itself, not `new`), or one class per role',
    (given) => isClass(given) || isNodeClasses(given),
  )(value, path, report);
  for (const each of classesOf(value)) {
    // Avoid `instanceof`, because the class may come from a different copy of the package.
    if (isNode(each)) continue;
    report(`'${path}': the class ${each.name} does not extend Node`);
  }
};

/** Returns the classes in `node`, which is either a single class or one class per role. */
export function classesOf(value: unknown): readonly (new (...args: never) => object)[] {
  return [value, ...(isRecord(value) ? Object.values(value) : [])].filter(isClass);
}

function isNode({ prototype }: { readonly prototype: object }): boolean {
  return 'onStart' in prototype && 'status' in prototype;
}

/** Creates a rule that checks each field of an object and reports likely misspellings. */
function objectOf(shape: Readonly<Record<string, Rule>>, expected: string): Rule {
  return (value, path, report) => {
    if (!isRecord(value)) {
      expecting(expected, () => false)(value, path, report);
      return;
    }
    const misspelled = new Set<string>();
    for (const key of Object.keys(value)) {
      if (Object.hasOwn(shape, key)) continue;
      const meant = nearest(key, Object.keys(shape));
      if (meant === null) continue;
      misspelled.add(meant);
      report(`unknown field '${path}.${key}'. Did you mean '${meant}'?`);
    }
    for (const [key, rule] of Object.entries(shape)) {
      if (!misspelled.has(key)) rule(value[key], `${path}.${key}`, report);
    }
  };
}

const create = expecting('a function that creates a listener: (context) => new MyProperty(context)', isCallable);
const property = objectOf({ name, about: text, source: text, create }, 'a property: { name, about, source, create }');
/**
 * Custom liveness monitors use an older definition format, so only the fields that every simulation needs are
 * validated.
 */
const isMonitor = (value: unknown) => isRecord(value) && isText(value.about) && isCallable(value.create);
const livenessProperty = objectOf(
  {
    name,
    about: text,
    source: text,
    create,
    value: optional(text),
    usualWithinUs: optional(count),
    whyIdle: optional(text),
    needsClients: optional(flag),
    awaitsNoMessage: optional(flag),
    whyNotJudged: optional(callable),
    waitsFor: optional(callable),
  },
  'a liveness property: { name, about, source, create }',
);
const isWeights = (value: unknown) =>
  isRecord(value) && Object.values(value).every((weight) => typeof weight === 'number' && weight >= 0);
const workload = objectOf(
  {
    name,
    about: text,
    draw: callable,
    learn: optional(callable),
    properties: names,
    mix: expecting('the weight of each operation, such as { read: 3, write: 1 }', isWeights),
    model: objectOf(
      {
        name: text,
        about: text,
        perKey: flag,
        apply: callable,
        initial: expecting('the initial state', () => true),
        operations: recordOf(
          (value) => isRecord(value) && typeof value.readOnly === 'boolean',
          'a description of each operation, such as { read: { about: "…", readOnly: true } }',
        ),
      },
      'a sequential model: { name, about, initial, operations, perKey, apply }',
    ),
  },
  'a workload: { name, about, model, mix, properties, draw }',
);
const bug = objectOf(
  {
    name,
    about: text,
    source: text,
    caughtBy: text,
    node,
    shownBy: optional(text),
    huntedWith: optional(recordOf(isRecord, 'sections of a scenario')),
  },
  'a planted bug: { name, about, source, caughtBy, node }',
);

const units: readonly string[] = ['ms', 'share', 'count', '1/s'] satisfies readonly Unit[];
const revision = expecting('a positive integer', (value) => Number.isInteger(value) && (value as number) > 0);
const metric = objectOf(
  {
    unit: expecting(`one of ${units.join(', ')}`, (value) => units.includes(value as string)),
    about: text,
    per: optional(text),
    revision: (value, path, report) => value === undefined || revision(value, path, report),
    moreIsBetter: (value, path, report) => value === undefined || flag(value, path, report),
    words: (value, path, report) => value === undefined || names(value, path, report),
  },
  "a metric description: { unit: 'count', about: '…' }",
);
/** A metric name may have a suffix after a dot. The suffix must not be the name of a statistic, such as `mean`. */
const metricName = /^[a-z0-9]+(-[a-z0-9]+)*(\.(?!(min|mean|max|p50|p90|p99)$)[a-z0-9]+(-[a-z0-9]+)*)?$/;
const metricsExample =
  "defineMetrics({ 'my-metric': { unit: 'count', about: '…' } }, (context) => new MyMeter(context))";
const metrics: Rule = (value, path, report) => {
  if (!isRecord(value) || !isRecord(value.metrics)) {
    expecting(`the result of defineMetrics: ${metricsExample}`, () => false)(value, path, report);
    return;
  }
  for (const [each, definition] of Object.entries(value.metrics)) {
    if (!metricName.test(each)) report(`'${path}': ${describe(each)} is not a kebab-case name, such as my-metric`);
    metric(definition, `${path}.${each}`, report);
  }
  if (!isCallable(value.create)) {
    report(`'${path}' has no function that creates a listener: ${metricsExample}`);
  }
};

const layouts: readonly unknown[] = ['circle', 'columns', 'chain', 'ring'] satisfies PictureDefinition['layout'][];
const logPicture = objectOf(
  {
    name: optional(text),
    anyName: optional(flag),
    legend: optional(text),
    entry: optional(callable),
    committed: optional(callable),
  },
  'null or a description of a log: { name, legend, entry, committed }',
);
const picture = objectOf(
  {
    layout: optional(expecting(`one of ${layouts.join(', ')}`, (value) => layouts.includes(value))),
    timers: optional(listOf(text, "a list of timer names, such as ['Election']")),
    epochName: optional(text),
    formatEpoch: optional(callable),
    formatValue: optional(callable),
    formatText: optional(callable),
    node: optional(callable),
    message: optional(callable),
    log: (value, path, report) => optional(logPicture)(value ?? undefined, path, report),
    cluster: optional(callable),
    observation: optional(callable),
    narrators: optional(callable),
    explainers: optional(callable),
  },
  'a description of how to draw the protocol: { layout, node, message, log, cluster }',
);

/** The validation rules for the fields of a definition. */
export const rules = {
  ballots: objectOf(
    { role: text, messages: names },
    "a description of its ballots: { role: 'candidate', messages: ['Prepare', 'Accept'] }",
  ),
  elections: objectOf(
    {
      candidate: text,
      announcement: objectOf({ type: text, term: text }, "{ type: 'Heartbeat', term: 'term' }"),
      handover: optional(text),
    },
    "a description of its elections: { candidate: 'candidate', announcement: { type: 'Heartbeat', term: 'term' } }",
  ),
  transactions: objectOf(
    { messages: names, acknowledgements: names },
    'a description of its commit protocol: { messages, acknowledgements }',
  ),
  picture,
  name,
  text,
  flag,
  callable,
  classes: recordOf(isClass, 'classes by name, such as { clock: ClockService }'),
  callables: recordOf(isCallable, 'functions by name, such as { equivocate: (message, to, liar) => message }'),
  names,
  node,
  textOrNull: expecting('a string or null', (value) => value === null || isText(value)),
  count,
  firings: recordOf(isCount, 'the number of times each timer fires, such as { Election: 2 }'),
  counts: recordOf(isCount, 'the number of nodes with each role, such as { server: 1, client: 3 }'),
  links: expecting("'connections' or undefined", (value) => value === 'connections'),
  someNames: expecting(
    "a non-empty list of names, such as ['follower', 'leader']",
    (value) => Array.isArray(value) && value.length > 0 && value.every(isText),
  ),
  record: expecting('an object', isRecord),
  trueByName: recordOf(
    (value) => value === true,
    'an object that maps names to true, such as { Ping: true }, or {} for none',
  ),
  textByName: recordOf(isText, "a description of each name, such as { retried: 'a request was retried' }"),
  monitors: recordOf(
    isMonitor,
    "monitors by name, such as { 'all-agree': { about: 'all agree', create: (world) => new MyMonitor(world) } }",
  ),
  properties: listOf(sharedOr(property), 'a list of names and properties'),
  liveness: listOf(nameOr(livenessProperty), 'a list of names and liveness properties'),
  workloads: listOf(nameOr(workload), 'a list of names and workloads'),
  ownWorkloads: listOf(workload, 'a list of workloads'),
  metrics: listOf(metrics, `a list: [${metricsExample}]`),
  bugs: listOf(bug, 'a list of planted bugs'),
  optional,
} as const;
