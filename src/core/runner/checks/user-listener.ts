import { type Listener, unknownCallbacks } from '../../sim/listening/listener.ts';
import { callbackNames } from '../../sim/listening/listener-index.ts';

type Callback = ((...args: unknown[]) => unknown) & { readonly [Symbol.toStringTag]?: string };

/**
 * Rejects listener callbacks that cannot work. Without this check, a property with such a callback would always hold,
 * and a metric would always be 0.
 *
 * @throws Error if the listener is a promise, or has an `on…` method that is never called or does not run synchronously
 */
export function checkListenerMethods(listener: object): void {
  if (listener instanceof Promise) throw new Error('it is created asynchronously. Return the listener, not a promise');
  const methods = callbackNames(listener);
  for (const method of methods) {
    // Only async functions and generators have this tag.
    if ((listener as Readonly<Record<string, Callback>>)[method]![Symbol.toStringTag] === undefined) continue;
    throw new Error(
      `its method ${method} is async or a generator, but a callback must finish before it returns. Make it synchronous`,
    );
  }
  for (const [method, meant] of unknownCallbacks(methods)) {
    throw new Error(`its method ${method} is not a known callback${meant === null ? '' : `. Did you mean ${meant}?`}`);
  }
}

/**
 * Describes a callback's return value if the user may have meant it as a verdict, such as `false` or a message. Returns
 * null for any other value, which is assumed to be the incidental result of a side effect.
 */
function asVerdict(result: unknown): string | null {
  if (result === false) return 'false';
  if (typeof result === 'string') return 'a string';
  if (result instanceof Promise) return 'a promise';
  return typeof (result as Partial<Error> | undefined)?.message === 'string' ? 'an object with a message' : null;
}

/** Calls the callbacks of a user's property, and notes what they return. */
export class UserListener {
  /** Receives the events in place of the property's own listener. */
  readonly listener: Listener;
  /** True if `onEnd` has read the state of a node. */
  readsFinalState = false;
  /** A description of the verdict that each callback returned, if it returned one. */
  private readonly verdicts = new Map<string, string>();
  private readonly returnedOther = new Set<string>();

  /** @param inspections returns how often the state of a node has been read */
  constructor(own: object, inspections: () => number) {
    const wrapped = callbackNames(own).map((method) => {
      const callback = (own as Readonly<Record<string, Callback>>)[method]!;
      const call = (...args: unknown[]) => {
        const verdict = asVerdict(callback.apply(own, args));
        if (verdict === null) this.returnedOther.add(method);
        else this.verdicts.set(method, verdict);
      };
      const end = () => {
        const before = inspections();
        call();
        this.readsFinalState ||= inspections() > before;
      };
      return [method, method === 'onEnd' ? end : call];
    });
    this.listener = Object.fromEntries(wrapped);
  }

  /**
   * Describes a verdict that a callback returned instead of calling `violate`, or returns null if there was none.
   * `isConstant` is true if those callbacks never returned any other kind of value. A constant result may be harmless:
   * `bad && violate(…)` always returns false in a correct run.
   */
  get ignoredVerdict(): { readonly problem: string; readonly isConstant: boolean } | null {
    const varying = this.verdicts.entries().find(([method]) => this.returnedOther.has(method));
    const [method, verdict] = varying ?? [...this.verdicts][0] ?? [];
    if (method === undefined) return null;
    const remedy = 'Call violate(nodes, message) to report a violation, and return nothing';
    return { problem: `${method} returned ${verdict}. ${remedy}`, isConstant: varying === undefined };
  }
}
