import { dirname, resolve } from 'node:path';
import { suggestName } from '../../core/options/synonyms.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import { isProtocolFile } from '../../core/scenario/registry.ts';
import { CustomProtocolError } from '../../io/custom-protocol-error.ts';
import { definesPrograms } from '../../programs/index.ts';
import { loadPlugins } from '../../programs/node.ts';
import { protocols } from '../../protocols/registry.ts';
import { hideSecretsBeside } from '../store/secrets/find-secrets.ts';
import { loadCustomProtocol } from './custom-protocol.ts';

/**
 * Loads a protocol by name or by path.
 *
 * @param scenario the file to which a path is relative
 * @throws UsageError if it does not exist or cannot be loaded
 */
export async function loadProtocol(name: string, scenario = 'scenario.yaml'): Promise<ProtocolDefinition> {
  if (isProtocolFile(name)) return await load(name, scenario);
  const protocol = protocols.find((candidate) => candidate.name === name);
  if (protocol !== undefined) return protocol;
  const names = protocols.map((candidate) => candidate.name);
  const meant = suggestName(name, names);
  throw new UsageError(
    `Unknown protocol '${name}'.`,
    meant === null ? `Protocols: ${names.join(', ')}; or a file such as ./lock.js.` : `Did you mean '${meant}'?`,
  );
}

async function load(path: string, scenario: string): Promise<ProtocolDefinition> {
  hideSecretsBeside([scenario, resolve(dirname(scenario), path)]);
  try {
    const definition = await loadCustomProtocol(path, scenario);
    return definesPrograms(definition) ? (await loadPlugins()).withOwnPlugin(definition) : definition;
  } catch (error) {
    if (error instanceof CustomProtocolError) throw new UsageError(error.message);
    throw error;
  }
}
