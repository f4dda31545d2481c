import { defineProtocol, type Host, Node, type NodeId, type ProtocolDefinition } from '../../../src/api/index.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';

/** One number, held in some way. */
export interface Holder {
  get(): number;
  set(value: number): void;
}

/** Builds a holder class from the object that it keeps in a field, and accessors for that object. */
function holding<T>(create: () => T, read: (box: T) => number, write: (box: T, value: number) => void): () => Holder {
  class Boxed implements Holder {
    readonly box = create();
    get(): number {
      return read(this.box);
    }
    set(value: number): void {
      write(this.box, value);
    }
  }
  return () => new Boxed();
}

class Private implements Holder {
  #value = 0;
  get(): number {
    return this.#value;
  }
  set(value: number): void {
    this.#value = value;
  }
}

const SYMBOL = Symbol('value');
const weak = new WeakMap<object, number>();
let moduleVariable = 0;

const inField = <T extends { value: number }>(create: () => T) =>
  holding(
    create,
    ({ value }) => value,
    (box, value) => Object.assign(box, { value }),
  );

/** The ways in which a node or a property may hold state. */
export const holders = {
  field: inField(() => ({ value: 0 })),
  map: holding(
    () => new Map<string, number>(),
    (map) => map.get('x') ?? 0,
    (map, value) => map.set('x', value),
  ),
  'typed array': holding(
    () => new Int32Array(1),
    (array) => array[0]!,
    (array, value) => array.fill(value),
  ),
  'frozen object': holding(
    () => Object.freeze({ list: [0] }),
    ({ list }) => list[0]!,
    ({ list }, value) => list.fill(value),
  ),
  'frozen map': holding(
    () => Object.freeze(new Map([[0, 0]])),
    (map) => map.get(0)!,
    (map, value) => map.set(0, value),
  ),
  'private field': () => new Private(),
  closure: (): Holder => {
    let held = 0;
    return {
      get: () => held,
      set: (value) => {
        held = value;
      },
    };
  },
  'weak map': holding(
    () => new WeakMap<object, number>(),
    (map) => map.get(weak) ?? 0,
    (map, value) => map.set(weak, value),
  ),
  'weak map in the module': holding(
    () => ({}),
    (key) => weak.get(key) ?? 0,
    (key, value) => weak.set(key, value),
  ),
  date: holding(
    () => new Date(0),
    (date) => date.getTime(),
    (date, value) => date.setTime(value),
  ),
  'symbol key': holding(
    () => ({ [SYMBOL]: 0 }),
    (box) => box[SYMBOL],
    (box, value) => Object.assign(box, { [SYMBOL]: value }),
  ),
  'non-enumerable field': inField(() => Object.defineProperty({ value: 0 }, 'value', { enumerable: false })),
  'field of an array': inField(() => Object.assign([], { value: 0 })),
  'module variable': holding(
    () => {
      moduleVariable = 0;
      return null;
    },
    () => moduleVariable,
    (_, value) => {
      moduleVariable = value;
    },
  ),
} satisfies Readonly<Record<string, () => Holder>>;

export interface Design {
  readonly holder: keyof typeof holders;
  /** Where the order of the messages is recorded, and when it is checked. */
  readonly place: 'node' | 'property' | 'end of run';
  /** The order of arrival that violates the property, such as 213; null for a correct protocol. */
  readonly bug: number | null;
  /** Timers that fire without any effect. They make the state space too large to search completely by re-execution. */
  readonly noise?: number;
}

/** n2 sends the messages 1, 2 and 3 to n1. The property is violated if they arrive in the order `bug`. */
export function generated({ holder, place, bug, noise = 0 }: Design): ProtocolDefinition {
  const record = (order: Holder, digit: number) => order.set((order.get() * 10 + digit) % 1000);

  class Member extends Node<{ readonly type: 'Note'; readonly digit: number }> {
    private readonly order: Holder | null;
    constructor(host: Host) {
      super(host);
      this.order = place === 'node' && this.id === 0 ? holders[holder]() : null;
    }
    override onStart(): void {
      if (this.id === 0) return;
      for (const digit of [1, 2, 3]) this.send(0 as NodeId, { type: 'Note', digit });
      for (let index = 0; index < noise; index += 1) this.setTimer('Noise', 1000, index);
    }
    onNoiseTimeout(): void {}
    onNote(_from: NodeId, { digit }: { readonly digit: number }): void {
      if (this.order === null) {
        this.observe({ kind: 'note:received', digit });
        return;
      }
      record(this.order, digit);
      if (this.order.get() === bug) this.observe({ kind: 'note:broken' });
    }
  }

  class InOrder {
    private readonly context: PropertyContext;
    private readonly order = place === 'node' ? null : holders[holder]();
    constructor(context: PropertyContext) {
      this.context = context;
    }
    onNoteBroken(): void {
      this.context.violate([0 as NodeId], `The order was ${bug}.`);
    }
    onNoteReceived(_node: NodeId, { digit }: { readonly digit: number }): void {
      record(this.order!, digit);
      if (place === 'property' && this.order!.get() === bug) this.onNoteBroken();
    }
    onEnd(): void {
      if (place === 'end of run' && this.order!.get() === bug) this.onNoteBroken();
    }
  }

  return defineProtocol<{ readonly type: 'Note'; readonly digit: number }, 'Noise'>({
    name: 'generated',
    about: 'Three messages that may arrive in any order.',
    nodes: 2,
    node: Member,
    receives: { Note: true },
    timers: { Noise: true },
    properties: [
      {
        name: 'in-order',
        about: 'One order is forbidden.',
        source: 'this test',
        create: (context) => new InOrder(context),
      },
    ],
  });
}
