import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { encodeNumber, Reader } from '../../../src/programs/wasm/binary.ts';
import { compileGo, UnsupportedModule } from '../../../src/programs/wasm/go-module.ts';

const HEADER = [0, 0x61, 0x73, 0x6d, 1, 0, 0, 0];
const text = (value: string) => [value.length, ...Buffer.from(value)];
const section = (id: number, ...content: number[]) => [id, ...encodeNumber(content.length), ...content];
const go = section(0, ...text('go:buildid'));
const imports = (module: string, name: string) => section(2, 1, ...text(module), ...text(name), 0, 0);
const names = (name: string) => section(0, ...text('name'), ...section(1, 1, 0, ...text(name)));

it('reads the integers that it writes', async () => {
  const property = fc.property(
    fc.nat(),
    (value) => new Reader(Uint8Array.from(encodeNumber(value))).number() === value,
  );
  await fc.assert(property, { seed: 1 });
  expect(encodeNumber(624485)).toEqual([0xe5, 0x8e, 0x26]);
});

describe('a module is refused', () => {
  it.each([
    ['is not a WebAssembly module', [...Buffer.from('\x7fELF')]],
    ['is not a WebAssembly module', []],
    ['is a WebAssembly component', [0, 0x61, 0x73, 0x6d, 0x0d, 0, 1, 0]],
    ['was not built by the standard Go compiler', [...HEADER, ...imports('wasi_snapshot_preview1', 'fd_write')]],
    ['was built with GOOS=js', [...HEADER, ...go, ...imports('gojs', 'runtime.wasmExit')]],
    ['imports env.fetch', [...HEADER, ...go, ...imports('env', 'fetch')]],
    ['has no function names', [...HEADER, ...go]],
    ['is a library', [...HEADER, ...go, ...names('_rt0_wasm_wasip1_lib')]],
    ['unsupported Go version: it has no function wasm_pc_f_loop', [...HEADER, ...go, ...names('main.main')]],
    ['is truncated or corrupted', [...HEADER, ...go, 10, 100, 1]],
  ])('if it %s', (message, bytes) => {
    expect(() => compileGo(Uint8Array.from(bytes))).toThrow(message);
  });

  it('with a message, whatever its bytes are', async () => {
    const part = fc.tuple(fc.constantFrom(2, 5, 6, 7, 10), fc.uint8Array({ maxLength: 12 }));
    const property = fc.property(fc.array(part, { maxLength: 4 }), (parts) => {
      const sections = parts.flatMap(([id, content]) => section(id, ...content));
      const bytes = Uint8Array.from([...HEADER, ...go, ...sections, ...names('wasm_pc_f_loop')]);
      expect(() => compileGo(bytes)).toThrow(UnsupportedModule);
    });
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });
});
