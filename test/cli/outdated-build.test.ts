import { spawnSync } from 'node:child_process';
import { cpSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { directoryWith, root } from './binary.ts';

const { readSources } = createRequire(import.meta.url)('../../bin/built-sources.js');

/** Changes a checkout after its build, and starts its command. */
function startAfter(change: (source: string, checkout: string) => void, ...args: string[]): string {
  const checkout = directoryWith({
    'src/a.ts': 'built',
    'dist/precompiled.cjs': "exports.importBuilt = () => ({ main: () => console.log('ran') });",
  });
  cpSync(join(root, 'bin'), join(checkout, 'bin'), { recursive: true });
  readSources(checkout, ['src/a.ts'])();
  change(join(checkout, 'src/a.ts'), checkout);
  const command = [join(checkout, 'bin/splitbrain.js'), ...args];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { env: {} });
  return `${status} ${stdout}${stderr}`;
}

function edit(source: string): void {
  writeFileSync(source, 'edited');
  utimesSync(source, 1, 1);
}

describe('a checkout', () => {
  it.each([edit, (source: string) => rmSync(source)])('does not run after a source has changed (%#)', (change) => {
    expect(startAfter(change)).toMatch(/^70 .* because src\/a\.ts has changed\. .* npm run build\n$/);
  });

  it('does not print the version of an earlier build', () => {
    expect(startAfter(edit, '--version')).toMatch(/^70 /);
  });

  it('runs if only the time of a source has changed', () => {
    expect(startAfter((source) => utimesSync(source, 1, 1))).toBe('0 ran\n');
  });
});

it('an installed package, which has no list of sources, is not checked', () => {
  const install = (source: string, checkout: string) => {
    edit(source);
    rmSync(join(checkout, '.builds'), { recursive: true });
  };
  expect(startAfter(install)).toBe('0 ran\n');
});
