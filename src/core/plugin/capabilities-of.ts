import { type Capabilities, NODE_CLASSES } from './capabilities.ts';

/**
 * The key under which a loaded definition carries its plugin. Object spread copies it, and it cannot collide with a field
 * of a user's definition. It is registered because a scenario may be loaded and run by different copies of splitbrain.
 */
const PLUGIN = Symbol.for('splitbrain.plugin');

interface WithPlugin {
  readonly [PLUGIN]?: Capabilities;
}

/**
 * Returns the plugin of a protocol's nodes. Without a plugin, they are node classes. `loaderOf` and `pluginOf` return the
 * same object, with the methods that the higher layers call.
 */
export function capabilitiesOf(protocol: object): Capabilities {
  return (protocol as WithPlugin)[PLUGIN] ?? NODE_CLASSES;
}

export function hasPlugin(protocol: object): boolean {
  return capabilitiesOf(protocol) !== NODE_CLASSES;
}

export function withPlugin<Definition extends object>(definition: Definition, plugin: Capabilities): Definition {
  return { ...definition, [PLUGIN]: plugin };
}
