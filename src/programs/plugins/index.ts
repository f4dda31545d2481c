import type { ProtocolDefinition } from '../../core/protocol/definition.ts';
import type { Plugin } from '../../core/runner/plugin.ts';
import { withSelectedPlugin } from '../../core/scenario/plugin-loader.ts';
import type { Registry } from '../../core/scenario/registry.ts';
import { asyncPlugin } from './async.ts';
import { externalPlugin } from './external.ts';
import { serverPlugin } from './server.ts';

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
