// Gives scripts access to src/. The code is bundled on every run, so that they measure the current source.
import { mkdtempSync, rmSync } from 'node:fs';
import { isAbsolute, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { rolldown } from 'rolldown';

export const root = fileURLToPath(new URL('..', import.meta.url));

/** Bundles a module with its imports from this repository. Packages stay external. */
export async function bundleModule(input, file, plugins = []) {
  const external = (name, importer) => importer !== undefined && !name.startsWith('.') && !isAbsolute(name);
  const bundled = await rolldown({ input, external, plugins, platform: 'node', transform: { target: 'node26' } });
  await bundled.write({ file, codeSplitting: false });
}

/** Bundles a TypeScript snippet, calls `use` with the resulting module, and removes the temporary files. */
export async function withLibrary(source, use) {
  const directory = mkdtempSync(join(root, 'node_modules', '.script-'));
  try {
    const input = join(root, 'library.ts');
    const unwritten = {
      name: 'unwritten',
      resolveId: (id) => (id === input ? id : null),
      load: (id) => (id === input ? source : null),
    };
    const outfile = join(directory, 'library.mjs');
    await bundleModule(input, outfile, [unwritten]);
    return await use(await import(pathToFileURL(outfile).href));
  } finally {
    rmSync(directory, { recursive: true, force: true });
  }
}
