// Laws of the merge, on random files. The oracle is a table of fields by dotted path, which knows no sections.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { defaultRegistry } from '../../../src/api/index.ts';
import { type LoadInput, loadScenarios } from '../../../src/core/scenario/load.ts';
import { documentOf } from '../../../src/core/scenario/text/document.ts';
import { sized } from '../../size.ts';

type Data = Record<string, unknown>;
type Field = readonly [path: string, value: unknown];

const OPTIONS = { seed: 1, numRuns: sized(150, 3000) };
const registry = defaultRegistry();

/** Two values for each field. Any selection of them is a valid scenario. */
const VALUES: Readonly<Record<string, readonly unknown[]>> = {
  'protocol.preVote': [true, false],
  'protocol.heartbeat': ['30ms', '40ms'],
  'network.latency': [{ constant: '5ms' }, { uniform: ['1ms', '2ms'] }],
  'network.loss': ['1%', '2%'],
  'network.links': [[{ from: 'n1', loss: '5%' }], [{ to: 'n2', duplicate: '1%' }]],
  'clients.count': [2, 4],
  'clients.mix': [{ read: 1 }, { write: 1 }],
  'clients.keys.count': [3, 5],
  'clients.keys.skew': [1, 2],
  'clients.retry.attempts': [5, 6],
  'clients.retry.breaker.pause': ['2s', '3s'],
  'run.for': ['5s', '6s'],
  'expect.always': [['election-safety'], ['log-matching']],
  'options.n1.heartbeat': ['20ms', '25ms'],
  'options.n1.preVote': [true, false],
  regions: [{ east: ['n1'] }, { west: ['n1', 'n2'] }],
};

function nested(fields: readonly Field[]): Data {
  const data: Data = {};
  for (const [path, value] of fields) {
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

const field = (path: string) => fc.constantFrom(...VALUES[path]!).map((value): Field => [path, value]);
const fields = fc.subarray(Object.keys(VALUES)).chain((paths) => fc.tuple(...paths.map(field)));

/** A file, and a change that sets some fields and removes some that the file has. */
const cases = fc.tuple(fields, fields).chain(([file, set]) => {
  const removable = file.filter(([path]) => set.every(([other]) => other !== path));
  return fc.subarray(removable).map((removed) => ({
    file,
    change: [...set, ...removed.map(([path]): Field => [path, null])],
  }));
});

const fileWith = (own: readonly Field[]) => nested([['scenario', 'a'], ['protocol.use', 'raft'], ...own]);
const inputOf = (data: Data): LoadInput => ({ file: 'a.yaml', text: JSON.stringify(data), registry });
const asFlags = (settings: readonly Field[]) =>
  settings.map(([path, value]) => ({ path, value: JSON.stringify(value) }));

/** Returns the fields of the table that a merged scenario has. */
function fieldsOf(input: LoadInput): Data {
  const document = documentOf(input);
  expect(document).not.toBeNull();
  const valueAt = (path: string) => path.split('.').reduce<unknown>((part, key) => (part as Data)?.[key], document);
  return Object.fromEntries(Object.keys(VALUES).map((path) => [path, valueAt(path)]));
}

function expected(...layers: (readonly Field[])[]): Data {
  const latest = Object.entries(Object.fromEntries(layers.flat()));
  return Object.fromEntries(latest.filter(([, value]) => value !== null));
}

it('extends, a variant, the matrix and --set change the fields that they name, and no others', async () => {
  const law = fc.property(cases, fc.boolean(), ({ file, change }, isDotted) => {
    const base = fileWith(file);
    const settings = isDotted ? change : Object.entries(nested(change));
    const sources: Record<string, LoadInput> = {
      extends: {
        ...inputOf({ scenario: 'a', extends: 'base.yaml', ...nested(change) }),
        files: { bases: [{ path: 'base.yaml', text: JSON.stringify(base) }], configs: [] },
      },
      variant: inputOf({ ...base, variants: { only: Object.fromEntries(settings) } }),
      matrix: inputOf({ ...base, matrix: Object.fromEntries(settings.map(([path, value]) => [path, [value]])) }),
      set: { ...inputOf(base), overrides: asFlags(settings) },
    };
    for (const [name, input] of Object.entries(sources)) expect(fieldsOf(input), name).toEqual(expected(file, change));
  });
  await fc.assert(law, OPTIONS);
});

it('the flags that a scenario records reproduce it, even if a path was given several times', async () => {
  const section = fc.constantFrom('network', 'clients', 'clients.retry', 'network.loss');
  const flags = fc.oneof(
    fields.map((some) => Object.entries(nested(some))),
    fields,
    section.map((path): Field[] => [[path, null]]),
  );
  const law = fc.property(fields, fc.array(flags, { minLength: 2, maxLength: 4 }), (file, groups) => {
    const input = { ...inputOf(fileWith(file)), overrides: asFlags(groups.flat()) };
    const [scenario] = loadScenarios(input).scenarios;
    const overrides = Object.entries(scenario!.flags).map(([path, value]) => ({ path, value }));
    expect(fieldsOf({ ...input, overrides })).toEqual(fieldsOf(input));
  });
  await fc.assert(law, OPTIONS);
});
