// Breaks a built-in protocol for good, by making its nodes ignore some events.
import type { Request } from '../../../../src/core/models/client.ts';
import type { NodeClass } from '../../../../src/core/protocol/definition.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';

import { callbackNames } from '../../../../src/core/sim/listening/listener-index.ts';

const FIRST_INCARNATION = 1;

export type Failure =
  | { readonly kind: 'key'; readonly key: string }
  | { readonly kind: 'type'; readonly f: string }
  | { readonly kind: 'node'; readonly node: number }
  | { readonly kind: 'everything'; readonly after: number; readonly only?: number | undefined };

/** The failure begins when a node restarts, so it never occurs in a run without crashes. */
export function withFailure(scenario: Scenario, failure: Failure): Scenario {
  const { node } = scenario.protocol;
  const broken =
    typeof node === 'function'
      ? brokenClass(node, failure)
      : Object.fromEntries(Object.entries(node).map(([role, each]) => [role, brokenClass(each, failure)]));
  return { ...scenario, protocol: { ...scenario.protocol, node: broken } };
}

type Handlers = Record<string, (...values: unknown[]) => void>;

function brokenClass(base: NodeClass, failure: Failure): NodeClass {
  const Base = base as unknown as new () => { id: number; host: { incarnation: number } };
  const servesClients = 'onRequest' in base.prototype;
  class Broken extends Base {
    handled = 0;

    ignores(handler: string, message?: Partial<Request>): boolean {
      if (this.host.incarnation === FIRST_INCARNATION) return false;
      if (failure.kind === 'node') return this.id === failure.node;
      if (failure.kind === 'key') return handler === 'onRequest' && message!.operation!.key === failure.key;
      if (failure.kind === 'type') return handler === 'onRequest' && message!.operation!.f === failure.f;
      if (handler === 'onRequest' || !servesClients) this.handled += 1;
      return this.handled > failure.after && this.id === (failure.only ?? this.id);
    }
  }
  const original = base.prototype as Handlers;
  for (const name of callbackNames(Object.create(base.prototype)).filter((each) => each !== 'onStart')) {
    (Broken.prototype as unknown as Handlers)[name] = function (this: Broken, from, message) {
      if (!this.ignores(name, message as Request)) original[name]!.call(this, from, message);
    };
  }
  return Broken as unknown as NodeClass;
}
