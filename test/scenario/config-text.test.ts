import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { configText } from '../../src/scenario/systems/config-text.js';
import { FORMATS } from '../../src/scenario/systems/definition.js';

describe.each(FORMATS)('a configuration file in the format %s', (format) => {
  const key = fc.constantFrom('a', 'ab', 'a-b', 'a_b', 'b1');
  const change = fc.tuple(key, fc.option(fc.stringMatching(/^[a-z0-9*][a-z0-9 ,:=#'*]{0,6}[a-z0-9]$/)));

  it('behaves like a map, also after it is written and read again', () => {
    fc.assert(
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
