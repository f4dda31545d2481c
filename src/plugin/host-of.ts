import type { ProtocolDefinition } from '../protocols/kit/definition.js';
import { NODE_CLASSES } from './capabilities.js';
import type { HostPlugin } from './host-plugin.js';

/**
 * The key under which a loaded definition carries its host. Object spread copies it, and it cannot collide with a field
 * of a user's definition. It is registered because a scenario may be loaded and run by different copies of splitbrain.
 */
const HOST = Symbol.for('splitbrain.host');

interface Hosted {
  readonly [HOST]?: HostPlugin;
}

/** Returns the host of a protocol's nodes. Without a plugin, they are node classes. */
export function hostOf(protocol: object): HostPlugin {
  return (protocol as Hosted)[HOST] ?? NODE_CLASSES;
}

export function withHost<Definition extends object>(definition: Definition, host: HostPlugin): Definition {
  return { ...definition, [HOST]: host };
}

/** Gives a definition the host that it asks for. Returns the same object if it has a host already, or asks for none. */
export function withSelectedHost(
  definition: ProtocolDefinition,
  plugins: readonly HostPlugin[] = [],
): ProtocolDefinition {
  if (hostOf(definition) !== NODE_CLASSES) return definition;
  const host = plugins.find((plugin) => plugin.isSelectedBy?.(definition));
  return host === undefined ? definition : withHost(definition, host);
}
