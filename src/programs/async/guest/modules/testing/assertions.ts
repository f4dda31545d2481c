// Adapts Chai, to which Vitest has added its matchers, to a simulation. No test of Vitest is running there.
import { system } from '../support.ts';
import { runningTest } from './running-test.ts';

type Action = (...args: unknown[]) => unknown;

interface Chai {
  readonly Assertion: { readonly prototype: object };
  readonly expect: object;
}

/** Vitest keeps the asymmetric matchers that `extend` has added here, such as `toBeOneOf`. */
const EXTENDED_MATCHERS = Symbol.for('asymmetric-matchers-object');
const SNAPSHOT_MATCHER = /Snapshot$/;

export function adaptChai(chai: Chai): Chai {
  const { prototype } = chai.Assertion;
  Object.assign(chai.expect, Reflect.get(globalThis, EXTENDED_MATCHERS));
  for (const name of Object.getOwnPropertyNames(prototype).filter((each) => SNAPSHOT_MATCHER.test(each)))
    Object.defineProperty(prototype, name, { value: system.missing(`The matcher ${name}`, null) });
  for (const name of ['resolves', 'rejects']) {
    const { get } = Object.getOwnPropertyDescriptor(prototype, name)!;
    Object.defineProperty(prototype, name, {
      get() {
        if (runningTest === null) return watched(get!.call(this));
        this.withTest(runningTest);
        return get!.call(this);
      },
    });
  }
  return chai;
}

/** Makes the run wait for an assertion outside a simulation's body. If that is false, its rejection fails the run. */
function watched(assertion: object): object {
  return new Proxy(assertion, {
    get(_, key) {
      const member: unknown = Reflect.get(assertion, key);
      // A modifier such as `not` returns the assertion itself.
      if (typeof member !== 'function') return member === assertion ? watched(assertion) : member;
      return function match(...args: unknown[]) {
        const result = (member as Action)(...args);
        if (result instanceof Promise) system.watchPromise(result, match);
        return result;
      };
    },
  });
}
