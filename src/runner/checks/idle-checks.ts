import { editDistance, nearest } from '../../options/nearest.js';
import type { Scenario } from '../../scenario/scenario.js';
import { customCallbacks, listenerMethod } from '../../sim/listening/listener.js';
import { callbackNames } from '../../sim/listening/listener-index.js';

/** A property that held only because the events that it checks never occurred. */
export interface IdleProperty {
  readonly property: string;
  readonly why: string;
}

/**
 * Lists the generic properties of `expect.always` that had nothing to check.
 *
 * @param observed the kinds of observation that occurred
 */
export function idleProperties(scenario: Scenario, observed: ReadonlySet<string>): readonly IdleProperty[] {
  return scenario.expect.always.flatMap(({ property, isJudged }) => {
    const why = isJudged ? whyIdle(property, scenario, observed) : null;
    return why === null ? [] : [{ property, why }];
  });
}

function whyIdle(property: string, { protocol, clients }: Scenario, observed: ReadonlySet<string>): string | null {
  switch (property) {
    case 'election-safety':
      if (!observed.has('role')) return 'no node reported a role';
      return protocol.leaderRole === null ? "the protocol has no 'leaderRole'" : null;
    case 'state-machine-safety': {
      // In a scenario without clients, there may be no commands to apply, even if the protocol guarantees this
      // property.
      const isGuaranteed =
        protocol.properties.some(({ name }) => name === property) && !protocol.checkedIfReported?.includes(property);
      const isExcused = clients.count === 0 && isGuaranteed;
      return observed.has('apply') || isExcused ? null : 'no server reported that it applied a command';
    }
    case 'refused-commands':
      return observed.has('must-refuse') ? null : "no fault with 'expected: refused' fired";
    default:
      return null;
  }
}

/** Names that differ by at most this many characters are treated as a typo. */
const TYPO_DISTANCE = 2;

/**
 * Finds probable misspellings among the callbacks for custom observations. A callback is reported if it was never
 * called and nodes emitted a similarly named observation that no listener handles. An unused callback alone is not
 * reported, because its observation may be rare.
 * @param listeners all listeners of the run
 */
export function misspelledCallbacks(
  properties: readonly { readonly name: string; readonly listener: object }[],
  observed: ReadonlySet<string>,
  listeners: readonly object[],
): readonly string[] {
  const called = [...observed].filter((kind) => kind.includes(':')).map(listenerMethod);
  const unhandled = called.filter((method) => !listeners.some((listener) => method in listener));
  if (unhandled.length === 0) return [];
  return properties.flatMap(({ name, listener }) => {
    const custom = customCallbacks(callbackNames(listener));
    const uncalled = custom.filter((method) => !called.includes(method));
    return uncalled.flatMap((method) => {
      const meant = nearest(method, unhandled);
      if (meant === null || (uncalled.length < custom.length && editDistance(method, meant) > TYPO_DISTANCE)) return [];
      return [`the property ${name} has a method ${method} that was never called; probably ${meant} was meant`];
    });
  });
}
