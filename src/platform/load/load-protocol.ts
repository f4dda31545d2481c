import { dirname, resolve } from 'node:path';
import { CustomProtocolError } from '../../environment/custom-protocol-error.js';
import { suggestName } from '../../options/synonyms.js';
import { UsageError } from '../../options/usage-error.js';
import { definesPrograms } from '../../programs/index.js';
import { loadPlugins } from '../../programs/node.js';
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import { protocols } from '../../protocols/registry.js';
import { isProtocolFile } from '../../scenario/registry.js';
import { hideSecretsBeside } from '../secrets/find-secrets.js';
import { loadCustomProtocol } from './custom-protocol.js';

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
