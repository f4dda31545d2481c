import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { CALL_NAMES } from '../../../src/programs/native/abi/call-names.ts';
import * as constants from '../../../src/programs/native/abi/constants.ts';
import { be16, i32, i64, Struct, u32 } from '../../../src/programs/native/abi/struct.ts';
import * as structs from '../../../src/programs/native/abi/structs.ts';
import { CALLS } from '../../../src/programs/native/calls/table.ts';
import { E } from '../../../src/programs/native/errno.ts';
import { find, isSupported } from './scenarios.ts';

const claim = (expression: string) => `_Static_assert(${expression}, "${expression}");`;

function compilerErrors(lines: readonly string[], header = join(import.meta.dirname, 'abi.h')): string {
  const input = ['#include <stddef.h>', `#include "${header}"`, ...lines].join('\n');
  return spawnSync('gcc', ['-w', '-fsyntax-only', '-xc', '-'], { input, encoding: 'utf8' }).stderr;
}

function claimsAbout({ name, size, fields }: Pick<Struct, 'name' | 'size' | 'fields'>): string[] {
  const places = Object.entries(fields).map(([field, place]) =>
    claim(`offsetof(${name}, ${field}) == ${place.offset} && sizeof(((${name} *)0)->${field}) == ${place.size}`),
  );
  return [claim(`sizeof(${name}) == ${size}`), ...places];
}

describe.runIf(isSupported && find('gcc'))('the C headers', () => {
  it('have the same constants, errors and call numbers', () => {
    const lines = [
      ...Object.entries(constants).map(([name, value]) => claim(`(long)${name} == ${value}`)),
      ...Object.entries(E).map(([name, value]) => claim(`-${name} == ${value}`)),
      // Older headers lack the newest calls.
      ...CALL_NAMES.map((name, number) => `#ifdef __NR_${name}\n${claim(`__NR_${name} == ${number}`)}\n#endif`),
    ];
    expect(compilerErrors(lines)).toBe('');
  });

  it('have the same structures', () => {
    const { Sigaction, ...others } = structs;
    expect(compilerErrors(Object.values(others).flatMap(claimsAbout))).toBe('');
    expect(compilerErrors(claimsAbout(Sigaction), 'asm/signal.h')).toBe('');
  });

  it('contradict a wrong offset', () => {
    expect(compilerErrors(claimsAbout(new Struct('struct pollfd', 8, { fd: i32(4) })))).toContain('assertion failed');
  });
});

it('a structure encodes and decodes integers as a Buffer does', async () => {
  const struct = new Struct('example', 18, { long: i64(0), int: i32(8), unsigned: u32(12), port: be16(16) });
  const record = { long: fc.maxSafeInteger(), int: fc.integer(), unsigned: fc.nat(2 ** 32 - 1), port: fc.nat(65_535) };
  const property = fc.property(fc.record(record), (values) => {
    const bytes = Buffer.alloc(struct.size);
    bytes.writeBigInt64LE(BigInt(values.long), 0);
    bytes.writeInt32LE(values.int, 8);
    bytes.writeUInt32LE(values.unsigned, 12);
    bytes.writeUInt16BE(values.port, 16);
    expect([...struct.encode(values)]).toEqual([...bytes]);
    expect(struct.decode(bytes)).toEqual(values);
  });
  await fc.assert(property, { seed: 1 });
});

it('every declared call exists, and its handler takes each argument that is neither checked nor declared as unused', () => {
  const wrong = Object.entries(CALLS).filter(([name, { args, handler }]) => {
    const dropped = Object.values(args).slice(Math.max(0, handler.length - 1));
    return !CALL_NAMES.includes(name) || dropped.some(({ support, whyUnused }) => !support && !whyUnused);
  });
  expect(wrong.map(([name]) => name)).toEqual([]);
});
