// Writes schema/scenario.json from the tables of fields. Run it after the library has been bundled.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'esbuild';

const root = fileURLToPath(new URL('..', import.meta.url));

export async function buildSchema() {
  const outfile = join(root, '.builds', 'json-schema.mjs');
  const entryPoints = [join(root, 'scripts/reference/json-schema.ts')];
  await build({ entryPoints, outfile, bundle: true, format: 'esm', packages: 'external' });
  const { scenarioSchema } = await import(pathToFileURL(outfile).href);
  // Loading the protocols from the library is faster than compiling them again.
  const { defaultRegistry } = await import('../dist/index.js');
  writeFileSync(join(root, 'schema/scenario.json'), `${JSON.stringify(scenarioSchema(defaultRegistry()), null, 2)}\n`);
}
