import { type HostCapabilities, NODE_CLASSES } from './capabilities.js';

/**
 * The key under which a loaded definition carries its host. Object spread copies it, and it cannot collide with a field
 * of a user's definition. It is registered because a scenario may be loaded and run by different copies of splitbrain.
 */
const HOST = Symbol.for('splitbrain.host');

interface Hosted {
  readonly [HOST]?: HostCapabilities;
}

/**
 * Returns the host of a protocol's nodes. Without a plugin, they are node classes. `loaderOf` and `pluginOf` return the
 * same object, with the methods that the higher layers call.
 */
export function hostOf(protocol: object): HostCapabilities {
  return (protocol as Hosted)[HOST] ?? NODE_CLASSES;
}

export function hasHost(protocol: object): boolean {
  return hostOf(protocol) !== NODE_CLASSES;
}

export function withHost<Definition extends object>(definition: Definition, host: HostCapabilities): Definition {
  return { ...definition, [HOST]: host };
}
