import * as splitbrain from '../../src/api/index.ts';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import type { CarriedModules } from '../../src/report/page/opening.ts';

const addressOf = (code: string) => URL.createObjectURL(new Blob([code], { type: 'text/javascript' }));

/** Imports a user's protocol file as a module, resolving `splitbrain` to this copy of the library. */
export async function importProtocol(modules: CarriedModules): Promise<ProtocolDefinition> {
  Object.assign(globalThis, { splitbrain });
  const library = addressOf(`export const { ${Object.keys(splitbrain).join(', ')} } = globalThis.splitbrain;`);
  const addresses: string[] = [];
  for (const parts of modules) {
    const code = parts.map((part) => (typeof part === 'string' ? part : (addresses[part] ?? library)));
    addresses.push(addressOf(code.join('')));
  }
  const { default: definition } = await import(addresses.at(-1)!);
  return definition;
}
