import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isMap, isScalar, isSeq, parse, parseDocument } from 'yaml';
import { configText } from '../../../src/programs/systems/config-text.ts';
import { FORMATS } from '../../../src/programs/systems/definition.ts';
import { flagsAsYaml } from '../../../src/programs/systems/node/flags-as-yaml.ts';

describe.each(FORMATS)('a configuration file in the format %s', (format) => {
  const key = fc.constantFrom('a', 'ab', 'a-b', 'a_b', 'b1');
  const change = fc.tuple(key, fc.option(fc.stringMatching(/^[a-z0-9*][a-z0-9 ,:=#'*]{0,6}[a-z0-9]$/)));

  it('behaves like a map, also after it is written and read again', async () => {
    await fc.assert(
      fc.property(fc.array(change), key, (changes, asked) => {
        const [text, model] = [configText(format, ''), new Map<string, string | null>()];
        for (const [name, value] of changes) {
          if (value === null) text.remove(name);
          else text.set(name, value);
          model.set(name, value);
        }
        expect(configText(format, text.toString()).get(asked)).toBe(model.get(asked) ?? undefined);
      }),
      { seed: 1 },
    );
  });
});

it.each([
  ['words', '# appendfsync no\r\nappendfsync no\r\nAppendFsync "always"\r\n', 'appendfsync', 'always'],
  ['quoted', "fsync = on\nfsync='off'  # faster\n", 'fsync', 'off'],
  ['quoted', "fsync'off'\n", 'fsync', 'off'],
  ['properties', 'tickTime=\\\r\n  5\\\r\n  00\\', 'tickTime', '500'],
  ['properties', '! C:\\\ndataDir=C:\\\\\ntickTime=500\n', 'tickTime', '500'],
  ['properties', 'tickTime : 500\n', 'tickTime', '500'],
  ['yaml', 'base: &base { ttl: 20 }\nbootstrap: { dcs: { <<: *base } }\n', 'bootstrap.dcs.ttl', 20],
] as const)('reads the value that applies in the format %s', (format, text, key, value) => {
  expect(configText(format, text).get(key)).toBe(value);
});

it('removes all lines of a continued property', () => {
  const text = configText('properties', 'server.1=a:2888:\\\n  3888\ntickTime=500\n');
  text.remove('server.*');
  expect(text.toString()).toBe('tickTime=500\n');
});

describe('a YAML file', () => {
  const scalar = fc.oneof(
    fc.constantFrom(
      ...['0755', '0o17', '1e3', '1E+3', '0x10', '0b11', '1.0', '1.', '-0', '+1', '1_000', '1:30', '.inf', '.NaN'],
      ...['on', 'Off', 'y', 'NO', 'True', '~', 'null', '2001-01-01', '9007199254740993', 'a b', 'größe'],
      ...["'on'", '"0755"', "'it''s'", '"\\x41\\t"', "''", '!!str 010', '!!float 1'],
    ),
    fc.stringMatching(/^[0-9][0-9a-fx._]{0,22}$/),
  );
  const key = fc.constantFrom('a', 'b', 'c.d', 'on', '010', '"e f"', '__proto__');
  type Value = string | readonly Value[] | Map<string, Value>;
  const { map } = fc.letrec<{ value: Value; map: Map<string, Value> }>((tie) => ({
    value: fc.oneof({ maxDepth: 3 }, scalar, fc.array(tie('value'), { maxLength: 3 }), tie('map')),
    map: fc.array(fc.tuple(key, tie('value')), { maxLength: 4 }).map((entries) => new Map(entries)),
  }));

  function flow(value: Value): string {
    if (typeof value === 'string') return value;
    if (!(value instanceof Map)) return `[${value.map(flow).join(', ')}]`;
    return `{ ${[...value].map(([name, each]) => `${name}: ${flow(each)}`).join(', ')} }`;
  }

  /** Reads the source of each key and scalar, which is all that any parser has to go on. */
  function sourcesIn(text: string): Value {
    const valueAt = (node: unknown): Value => {
      if (isSeq(node)) return node.items.map(valueAt);
      if (isMap(node)) return new Map(node.items.map((pair) => [valueAt(pair.key) as string, valueAt(pair.value)]));
      if (!isScalar(node)) throw new Error(`an alias is left in ${text}`);
      return (node.tag?.replace(/.*:(.*)/, '!!$1 ') ?? '') + text.slice(node.range![0], node.range![1]);
    };
    const document = parseDocument(text, { schema: 'failsafe' });
    expect(document.errors).toEqual([]);
    return valueAt(document.contents);
  }

  it('keeps the source of every key and value that is not changed, also behind aliases and merges', async () => {
    await fc.assert(
      fc.property(map, map, (base, own) => {
        const lines = [...own].map(([name, value]) => `  ${name}: ${flow(value)} # note\n`).join('');
        const text = configText('yaml', `base: &base ${flow(base)}\ncopy: *base\nown:\n${lines}  <<: *base\n`);
        text.set('copy.port', 1);
        text.remove('base.a');
        const expected = new Map([
          ['base', new Map([...base].filter(([name]) => name !== 'a'))],
          ['copy', new Map([...base, ['port', '1']])],
          ['own', new Map([...base, ...own])],
        ]);
        expect(sourcesIn(text.toString())).toEqual(expected);
      }),
      { seed: 1 },
    );
  });

  it.each([
    'a:\nb: { c, d: }\n',
    'a:\n    - |+\n      one\n       two\n\n    - >-\n      010\nb: |',
    "a: one\n  two\n\n  three\nb: 'x\n  y'\n",
    '%YAML 1.1\n---\na: 1\na: 2\n...\n',
    'x: &x { a: 1 }\nz: &z { a: 2, b: 2 }\nw: { <<: [*x, *z] }\n',
    '{"a":{"b":[1,"\\u00e4"]}}',
  ])('keeps the meaning of %j', (text) => {
    const options = { version: '1.1', uniqueKeys: false } as const;
    expect(parse(configText('yaml', text).toString(), options)).toEqual(parse(text, options));
  });

  it.each([
    ['ETCD_PRE_VOTE=1', '"pre-vote": true'],
    ['etcd --pre-vote=F', '"pre-vote": false'],
    ['ETCD_OTHER="TRUE"', '"other": true'],
    ['ETCD_SNAPSHOT_COUNT=1', '"snapshot-count": 1'],
    ['ETCD_QUOTA=9007199254740993', '"quota": 9007199254740993'],
    ['ETCD_QUOTA=0x10', '"quota": 0x10'],
    ['ETCD_TOKEN=on', '"token": "on"'],
    ['ETCD_RETENTION=1h', '"retention": "1h"'],
    ['ETCD_GRPC_TIME=1m0.5s', '"grpc-time": 60500000000'],
  ])('is made from %s', (text, line) => {
    expect(flagsAsYaml('own', text, { flags: { booleans: ['pre-vote'], durations: ['grpc-*'] } })).toBe(`${line}\n`);
  });
});

it('leaves an empty variable unset for a system', () => {
  const text = 'ETCD_CONFIG_FILE=""\nETCD_PRE_VOTE=\nETCD_MAX_WALS=5';
  const definition = { includes: ['config-file'], flags: { booleans: ['pre-vote'] } };
  expect(flagsAsYaml('own', text, definition)).toBe('"max-wals": 5\n');
});

it('refuses a start script for a system, but takes its flags alone', () => {
  const definition = {
    settings: { 'election-timeout': { about: 'The timeout.', default: 1000 } },
    recognisedBy: 'election-timeout',
  };
  const flags = '--election-timeout 5000';
  expect(() => flagsAsYaml('start', `HOST=a\netcd ${flags}`, definition)).toThrow('looks like a start script');
  expect(flagsAsYaml('start', flags, definition)).toBe('"election-timeout": 5000\n');
});
