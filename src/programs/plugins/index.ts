import type { ProtocolDefinition } from '../../core/protocol/definition.js';
import type { Plugin } from '../../core/runner/plugin.js';
import { withSelectedPlugin } from '../../core/scenario/plugin-loader.js';
import type { Registry } from '../../core/scenario/registry.js';
import { asyncPlugin } from './async.js';
import { externalPlugin } from './external.js';
import { serverPlugin } from './server.js';

/** The first plugin that accepts a section `protocol` or a definition gets it. */
const plugins: readonly Plugin[] = [asyncPlugin, serverPlugin, externalPlugin];

/** Lets a registry load the scenarios of real programs. */
export function withPlugins(registry: Registry): Registry {
  return { ...registry, plugins };
}

/** Gives a definition its plugin, for use outside a loaded scenario. */
export function withOwnPlugin(definition: ProtocolDefinition): ProtocolDefinition {
  return withSelectedPlugin(definition, plugins);
}
