import type { PropertyContext, PropertyDefinition } from '../../checkers/property.js';
import type { Listener } from '../../sim/listening/listener.js';
import { callbackNames } from '../../sim/listening/listener-index.js';

type Callback = (...args: unknown[]) => unknown;

/**
 * Wraps a property so that a callback which returns `false` instead of calling `violate` does not pass silently.
 *
 * The result alone proves nothing, because correct callbacks such as `bad && violate(…)` and `set.delete(node)` also
 * return `false`. The source text decides what a `false` that was really returned means: the property is undecided if it
 * has no way to call `violate`, and gets a warning if only this callback does not call it.
 */
export function watchingResults(
  property: PropertyDefinition,
  warn: (context: PropertyContext, message: string) => void,
): PropertyDefinition {
  const create = (context: PropertyContext): Listener => {
    const listener = property.create(context);
    // The caller reports an invalid listener.
    if (typeof listener !== 'object' || listener === null) return listener;
    const callbacks = listener as Record<string, Callback>;
    for (const method of callbackNames(listener)) {
      const callback = originals.get(callbacks[method]!) ?? callbacks[method]!;
      if (Symbol.toStringTag in callback || !mayBePredicate(String(callback))) continue;
      let isReported = false;
      const wrapper: Callback = (...args) => {
        if (callback.apply(listener, args) !== false || isReported) return;
        isReported = true;
        const problem = `${method} returned false, which is ignored. To report a violation, call violate(nodes, message)`;
        if (cannotViolate(String(property.create))) context.inconclusive(problem);
        else warn(context, `the property ${property.name}: ${problem}`);
      };
      originals.set(wrapper, callback);
      Reflect.set(listener, method, wrapper);
    }
    return listener;
  };
  return { ...property, create };
}

/** The callback behind each wrapper, because a property may return the same listener in every run. */
const originals = new WeakMap<Callback, Callback>();

function mayBePredicate(source: string): boolean {
  if (source.includes('violate')) return false;
  const result = /^(?:\w+|\([^)]*\))\s*=>\s*([^{\s].*)$/s.exec(source)?.[1];
  const results =
    result === undefined ? [...source.matchAll(/\breturn ([^;\n}]+)/g)].map(([, each]) => each!) : [result];
  return results.some((each) => !SIDE_EFFECT.test(each));
}

/** An expression that is evaluated for its effect: an assignment, a collection update, or a call guarded by `&&`. */
const SIDE_EFFECT =
  /[^=!<>]=[^=>]|\+\+|--|\.(delete|add|set|push|clear)\(|&&\s*[\w.]*(?<!\.(has|includes|every|some))\(/;

/** Returns true if `create` takes no context, or destructures the context and never uses `violate`. */
function cannotViolate(source: string): boolean {
  const [, parameters, body] = /^[^(=]*\(\s*(\{[^}]*\})?\s*\)(.*)$/s.exec(source) ?? [];
  return (
    body !== undefined &&
    !/violate|arguments|\[native code\]/.test(body) &&
    !/\.\.\.|violate\s*:/.test(parameters ?? '')
  );
}
