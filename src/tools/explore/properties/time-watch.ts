import type { PropertyContext, PropertyDefinition } from '../../../core/checkers/property.ts';
import { constant } from '../../../core/models/object-states.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { World } from '../../../core/sim/world.ts';

/**
 * Wraps custom properties to detect whether they depend on anything that the order of events does not determine: time,
 * message counts, pauses or blocked links. Many properties call `now()` only to store the result as evidence. The
 * wrapped `now()` therefore returns an object that reports a dependency only when it is used as a number.
 */
export function watchingTime(scenario: Scenario, onUse: (property: string, method: string) => void): Scenario {
  const builtIn = scenario.explore?.builtIn?.properties ?? [];
  const properties = scenario.protocol.properties.map((property): PropertyDefinition => {
    if (builtIn.includes(property.name)) return property;
    const create = (context: PropertyContext) => {
      const world = watched(context.world, (method) => onUse(property.name, method));
      return property.create(constant(Object.create(context, { world: { value: world } }), 'context'));
    };
    return { ...property, create };
  });
  return { ...scenario, protocol: { ...scenario.protocol, properties } };
}

function watched(world: World, onUse: (method: string) => void): World {
  const now = () => {
    const time = world.now();
    const toPrimitive = () => {
      onUse('now');
      return time;
    };
    return constant({ [Symbol.toPrimitive]: toPrimitive }, 'time');
  };
  const proxy = new Proxy(world, {
    get(target, key) {
      if (key === 'now') return now;
      if (key === 'sent' || key === 'silentFor' || key === 'isPaused' || key === 'isBlocked') onUse(key);
      const value: unknown = Reflect.get(target, key, target);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
  return constant(proxy, 'world');
}
