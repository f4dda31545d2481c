// Writes schema/scenario.json from the tables of fields. Run it after the library has been bundled.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './root.js';

export async function buildSchema() {
  const { scenarioSchema } = await import('./reference/json-schema.ts');
  // Loading the protocols from the library is faster than compiling them again.
  const { defaultRegistry } = await import('../dist/index.js');
  writeFileSync(join(root, 'schema/scenario.json'), `${JSON.stringify(scenarioSchema(defaultRegistry()), null, 2)}\n`);
}
