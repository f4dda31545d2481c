import { execFileSync, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { isInPath } from '../../../src/io/search-path.ts';
import { buildGoPackage, digestOf } from '../../../src/programs/wasm/node/go-build.ts';
import { directoryWith, temporaryDirectory } from '../../cli/binary.ts';
import { damages } from '../../laws/caches/entries.ts';

describe.runIf(isInPath('go', process.env))('the cache of Go builds', () => {
  const emptyProgram = () => directoryWith({ 'go.mod': 'module a\n', 'a.go': 'package main\nfunc main() {}\n' });
  const build = (directory: string) => buildGoPackage({ directory, name: '.' }, 'unmodified');

  // Go's own cache would otherwise follow XDG_CACHE_HOME, and each test would compile the runtime.
  beforeEach(() => void vi.stubEnv('GOCACHE', execFileSync('go', ['env', 'GOCACHE'], { encoding: 'utf8' }).trim()));
  afterEach(() => void vi.unstubAllEnvs());

  it('builds a damaged binary again', () => {
    vi.stubEnv('XDG_CACHE_HOME', temporaryDirectory());
    const directory = emptyProgram();
    const path = build(directory);
    const expected = digestOf(readFileSync(path));
    for (const [name, damage] of Object.entries(damages)) {
      damage(path);
      expect(digestOf(readFileSync(build(directory))), name).toBe(expected);
    }
  });

  it.each([
    ['', 'safe'],
    ['-ldflags=-X=main.mode=fast', 'fast'],
    ["-tags=a '--ldflags=all=-s -X main.mode=fast'", 'fast'],
  ])('follows the linker flags in GOFLAGS=%s, and keeps the function names', (flags, mode) => {
    vi.stubEnv('GOFLAGS', flags);
    const source = 'package main\nvar mode = "safe"\nfunc main() { println("<" + mode) }\n';
    const path = build(directoryWith({ 'go.mod': 'module a\n', 'a.go': source }));
    const program = `const wasi = new (require('wasi').WASI)({ version: 'preview1' });
      const module = new WebAssembly.Module(require('fs').readFileSync(process.argv[1]));
      require('assert').equal(WebAssembly.Module.customSections(module, 'name').length, 1);
      wasi.start(new WebAssembly.Instance(module, wasi.getImportObject()));`;
    expect(spawnSync(process.execPath, ['-e', program, path], { encoding: 'utf8' }).stderr).toContain(`<${mode}`);
  });

  it('can be named by a relative path', () => {
    const cache = temporaryDirectory();
    vi.stubEnv('XDG_CACHE_HOME', relative('.', cache));
    expect(build(emptyProgram()).slice(0, cache.length)).toBe(cache);
  });
});
