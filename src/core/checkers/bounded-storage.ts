import { stringifyExact } from '../models/exact-json.ts';
import type { NodeId } from '../sim/message.ts';
import type { PropertyDefinition } from './property.ts';

/** Returns a property that limits the size of the keys and values that each external program stores. */
export function boundedStorage(maxBytes: number): PropertyDefinition {
  return {
    name: 'bounded-storage',
    about: `At the end of the run, each node stores at most ${maxBytes} bytes of JSON.`,
    source: 'Ongaro & Ousterhout 2014, section 7',
    create: ({ world, violate }) => {
      const stored = new Map(world.servers.map((node) => [node, new Map<string | number, unknown>()]));
      return {
        onMap(node: NodeId, _name: string, key: string | number, value: unknown) {
          stored.get(node)?.set(key, value);
        },
        onEnd() {
          for (const [node, values] of stored) {
            // The serializer omits deleted keys, whose value is undefined.
            const bytes = new TextEncoder().encode(stringifyExact(Object.fromEntries(values))).length;
            if (bytes > maxBytes)
              violate([node], `${world.nameOf(node)} stores ${bytes} bytes; the limit is ${maxBytes}.`);
          }
        },
      };
    },
  };
}
