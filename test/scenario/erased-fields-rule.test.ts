// The rule of the note on a replaced section, on random files. The oracle asks a real `extends` what it would have kept.

import fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultRegistry } from '../../src/api/index.js';
import { type LoadInput, loadScenarios, settledTree } from '../../src/scenario/load.js';
import { withBase } from '../../src/scenario/text/extends.js';
import { dataOf } from '../../src/scenario/text/tree.js';
import { sized } from '../size.js';

type Data = Record<string, unknown>;
type Setting = readonly [path: string, value: unknown];

const FILES = sized(300, 5000);
const registry = defaultRegistry();

/** Any selection of these fields is a valid scenario. */
const FIELDS: readonly Setting[] = Object.entries({
  'protocol.preVote': false,
  'protocol.heartbeat': '40ms',
  'network.latency': { constant: '5ms' },
  'network.loss': '2%',
  'network.links': [{ from: 'n1', loss: '5%' }],
  'clients.count': 2,
  'clients.timeout': '200ms',
  'clients.mix': { read: 1, write: 1 },
  'clients.keys.count': 4,
  'clients.keys.skew': 1,
  'clients.retry.attempts': 5,
  'clients.retry.backoff': '20ms',
  'clients.retry.breaker.failures': 3,
  'clients.retry.breaker.pause': '2s',
  'run.for': '5s',
  'run.seeds': 3,
  'expect.outageThreshold': '2s',
  'expect.always': ['election-safety'],
  'options.n1': { heartbeat: '30ms' },
  'options.n2': { heartbeat: '20ms' },
});
const SECTIONS = [
  'protocol',
  'network',
  'clients',
  'clients.keys',
  'clients.retry',
  'clients.retry.breaker',
  'run',
  'expect',
  'options',
];
const SHORTHANDS: readonly Setting[] = [
  ['protocol', 'raft'],
  ['clients', 3],
  ['clients', 0],
];

const isWithin = (path: string, outer: string) => `${path}.`.startsWith(`${outer}.`);
const valueIn = (data: unknown, path: string) =>
  path.split('.').reduce((part, key) => (part as Data | undefined)?.[key], data);

function nested(settings: readonly Setting[]): Data {
  const data: Data = {};
  for (const [path, value] of settings) {
    const keys = path.split('.');
    const last = keys.pop()!;
    let part = data;
    for (const key of keys) {
      part[key] ??= {};
      part = part[key] as Data;
    }
    part[last] = value;
  }
  return data;
}

const withProtocol = (fields: readonly Setting[]) => nested([['protocol.use', 'raft'], ...fields]);
const someFields = fc.subarray([...FIELDS]);
const section = fc
  .tuple(fc.constantFrom(...SECTIONS), someFields)
  .map(([path, fields]): Setting => [path, valueIn(withProtocol(fields), path) ?? {}]);
const setting = fc.oneof(
  { weight: 5, arbitrary: section },
  { weight: 2, arbitrary: fc.constantFrom(...FIELDS) },
  { weight: 1, arbitrary: fc.constantFrom(...SHORTHANDS) },
);
const settings = fc.array(setting, { maxLength: 2 });

/** The loader refuses a setting of the file that replaces an earlier one, and a flag removes the axes that it sets. */
function replacesNothing(earlier: readonly Setting[], later: readonly Setting[]): boolean {
  const paths = earlier.map(([path, value]) =>
    path === 'clients' && typeof value === 'number' ? 'clients.count' : path,
  );
  return paths.every((path) => later.every(([outer]) => !isWithin(path, outer)));
}
const isValidOrder = (all: readonly Setting[]) => all.every((each, at) => replacesNothing([each], all.slice(at + 1)));

const files = fc
  .record({
    base: someFields,
    own: someFields,
    variants: fc.array(settings, { minLength: 1, maxLength: 2 }),
    matrix: fc.array(setting, { maxLength: 1 }),
    flags: settings,
  })
  .filter(({ variants, matrix }) => variants.every((variant) => isValidOrder([...variant, ...matrix])))
  .filter(({ matrix, flags }) => replacesNothing(matrix, flags));

function inputOf(own: Data, base: Data, flags: readonly Setting[] = []): LoadInput {
  const text = JSON.stringify({ scenario: 'a', extends: 'base.yaml', ...own });
  const overrides = flags.map(([path, value]) => ({ path, value: JSON.stringify(value) }));
  return { file: 'a.yaml', text: withBase(text, 'base.yaml', JSON.stringify(base)), registry, overrides };
}

const settled = (input: LoadInput) => dataOf(settledTree(input)!) as Data;
const lacks = (data: Data, path: string) => valueIn(data, path) === undefined;

/** These settings are meant to lose fields. */
function isDeliberate([path, value]: Setting, run: Data): boolean {
  const isWithoutClients = path === 'clients' && valueIn(run, 'clients.count') === 0;
  return JSON.stringify(value) === '{}' || path === 'options' || isWithoutClients;
}

/** Returns the fields that the run lacks because of a setting, and that a file with `extends` in its place has. */
function keptByExtends(file: Data, applied: readonly Setting[], run: Data) {
  return applied.flatMap((each, at) => {
    if (isDeliberate(each, run)) return [];
    const before = settled(inputOf({}, file, applied.slice(0, at)));
    const after = settled(inputOf({}, before, [each]));
    const extended = settled(inputOf(nested([each]), before));
    const lost = [...SECTIONS, ...FIELDS.map(([path]) => path)].filter(
      (path) => !lacks(extended, path) && lacks(after, path) && lacks(run, path),
    );
    // A lost check has a note of its own.
    const fields = lost.filter((path) => path !== 'expect.always');
    const deliberate = applied.slice(at + 1).filter((later) => isDeliberate(later, run));
    return fields.map((path) => ({ path, isUnwanted: deliberate.some(([outer]) => isWithin(path, outer)) }));
  });
}

function namedIn(message: string): readonly string[] {
  const [, path, names] = /^replacing the whole of '(\S+)' removes (.*)/.exec(message) ?? [];
  return [...(names ?? '').matchAll(/'([\w.]+)(?:: [^']*)?'/g)].map(([, name]) => `${path}.${name}`);
}

it('a note names the fields that a setting removes with their section, and that extends would have kept', () => {
  const seen = { noted: 0, silent: 0 };
  const rule = fc.property(files, ({ base, own, variants, matrix, flags }) => {
    const varied = {
      variants: Object.fromEntries(variants.map((each, at) => [`v${at}`, Object.fromEntries(each)])),
      matrix: Object.fromEntries(matrix.map(([path, value]) => [path, [value]])),
    };
    const input = inputOf({ ...nested(own), ...varied }, withProtocol(base), flags);
    const { scenarios, problems } = loadScenarios(input);
    expect(problems).toEqual([]);
    const file = settled(inputOf(nested(own), withProtocol(base)));

    for (const [at, { variant, warnings = [] }] of scenarios.entries()) {
      const run = settled({ ...input, variant });
      const named = warnings.flatMap(({ message }) => namedIn(message));
      const lost = keptByExtends(file, [...variants[at]!, ...matrix, ...flags], run);
      const wanted = lost.filter(({ isUnwanted }) => !isUnwanted);
      expect({
        namedButPresent: named.filter((name) => !lacks(run, name)),
        namedButNotLost: named.filter((name) => !lost.some(({ path }) => path === name)),
        lostInSilence: wanted.filter(({ path }) => !named.some((name) => isWithin(path, name))),
      }).toEqual({ namedButPresent: [], namedButNotLost: [], lostInSilence: [] });
      seen[named.length > 0 ? 'noted' : 'silent'] += 1;
    }
  });
  fc.assert(rule, { seed: 1, numRuns: FILES });
  expect(Math.min(seen.noted, seen.silent)).toBeGreaterThan(FILES / 4);
});
