import { deserialize, serialize } from 'node:v8';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { PropertyContext } from '../../../../src/core/checkers/property.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import type { NodeClass, ProtocolDefinition } from '../../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { copyOf } from '../../../../src/core/sim/copy.ts';
import { COPIES_BEFORE_GENERATING } from '../../../../src/core/sim/copy-plain.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { protocols } from '../../../../src/protocols/registry.ts';
import { sized } from '../../../size.ts';
import { Beating, beatingWith } from '../faulty-protocol.ts';
import { scenarioOf, scenariosOf } from '../scenario-of.ts';

interface Value {
  readonly list: number[];
  readonly inner: { readonly set: Set<number> | null; count: number };
}

const STEPS = ['change', 'send', 'unforced', 'cell', 'log', 'map', 'from cell', 'from log', 'from map'] as const;
type Step = (typeof STEPS)[number];

/**
 * A protocol whose nodes modify, send, store and reload one value in the given order.
 *
 * @param carry is applied to every value that crosses the network or the disk
 */
function protocolOf(steps: readonly Step[], hasSet: boolean, carry: <T>(value: T) => T): ProtocolDefinition {
  const fresh = (): Value => ({ list: [], inner: { set: hasSet ? new Set() : null, count: 0 } });
  class Member extends Node<{ readonly type: 'Value'; readonly value: Value }> {
    private value = fresh();
    private readonly cell = this.disk.cell('cell', carry(this.value));
    private readonly log = this.disk.log<Value>('log');
    private readonly map = this.disk.map<Value>('map');

    override onStart(): void {
      this.setTimer('Step', 10_000 + 1_000 * this.id);
    }

    onStepTimeout(): void {
      for (const step of steps) this.take(step);
      this.onStart();
    }

    onValue(_from: NodeId, { value }: { readonly value: Value }): void {
      this.value = carry(value);
      this.observe({ kind: 'value:received', text: JSON.stringify([value, [...(value.inner.set ?? [])]]) });
      this.take('change');
    }

    private take(step: Step): void {
      const { value, peers } = this;
      if (step === 'change') {
        value.list.push(this.id);
        value.inner.set?.add(value.inner.count++);
      } else if (step === 'send') for (const peer of peers) this.send(peer, { type: 'Value', value: carry(value) });
      else if (step === 'unforced') this.sendUnforced(peers[0]!, { type: 'Value', value: carry(value) });
      else if (step === 'cell') this.cell.value = carry(value);
      else if (step === 'log') this.log.append(carry(value));
      else if (step === 'map') this.map.set('key', carry(value));
      else if (step === 'from cell') this.value = carry(this.cell.value);
      else if (step === 'from log') this.value = carry(this.log.slice(1, 1)[0] ?? value);
      else this.value = carry(this.map.get('key') ?? value);
    }
  }
  const timers = { Step: true } as const;
  return defineProtocol<{ readonly type: 'Value'; readonly value: Value }, 'Step'>({
    name: 'test',
    about: 'A test.',
    node: Member,
    nodes: 3,
    receives: { Value: true },
    timers,
  });
}

const FAULTY = `run: { for: 80ms, settle: 0s }
faults: [{ at: 35ms, crash: n1, for: 5ms }]`;

it('gives a protocol the same run as one that serialises everything that it sends and stores', async () => {
  const steps = fc.array(fc.constantFrom(...STEPS), { minLength: 4, maxLength: 9 });
  const rule = fc.property(steps, fc.boolean(), fc.nat(1000), (program, hasSet, seed) => {
    const hashOf = (carry: <T>(value: T) => T, strict: boolean) => {
      const scenario = scenarioOf(
        `${FAULTY}\nnetwork: { duplicate: ${seed % 3}0% }`,
        protocolOf([...program, 'send'], hasSet, carry),
      );
      const { violations, payloadHash } = runSeed(scenario, seed, { hashPayloads: true, strict }).result;
      expect(violations).toEqual([]);
      return payloadHash;
    };
    const expected = hashOf((value) => deserialize(serialize(value)), false);
    expect(hashOf((value) => value, !hasSet && seed % 2 === 0)).toBe(expected);
  });
  await fc.assert(rule, { seed: 56, numRuns: sized(40, 600) });
});

it('isolates the messages that cut links, healing triggers and duplicates affect', async () => {
  const faults = `run: { for: 80ms, settle: 0s }
network: { duplicate: 30% }
disk: { sync: 6ms }
faults:
  - { at: 5ms, isolate: n1, for: 18ms }
  - { at: 45ms, isolate: n2, for: 30ms }`;
  const healing = `${faults}\n  - { when: { send: Value, from: n2, nth: 9 }, heal: all }`;
  const steps = fc.array(fc.constantFrom(...STEPS), { maxLength: 3 });
  const rule = fc.property(steps, fc.constantFrom(faults, healing), fc.nat(1000), (program, text, seed) => {
    const receivedWith = (carry: <T>(value: T) => T) => {
      const received: unknown[] = [];
      // Hashing the payloads would turn off the shortcuts under test.
      const observer = () => ({ onObservation: (_: NodeId, each: unknown) => void received.push(each) });
      runSeed(scenarioOf(text, protocolOf([...program, 'send', 'change'], false, carry)), seed, { observer });
      return received;
    };
    expect(receivedWith((value) => value)).toEqual(receivedWith((value) => deserialize(serialize(value))));
  });
  await fc.assert(rule, { seed: 56, numRuns: sized(20, 600) });
});

it.each(protocols.map((protocol) => [protocol.name, protocol] as const))(
  'runs %s the same with and without copies',
  (name, protocol) => {
    const subclassOf = (base: NodeClass): NodeClass => class extends base {};
    const { node } = protocol;
    const subclasses =
      typeof node === 'function'
        ? subclassOf(node)
        : Object.fromEntries(Object.entries(node).map(([role, base]) => [role, subclassOf(base)]));
    const run = `run: { for: ${sized('400ms', '5s')}, settle: ${sized('0s', '5s')} }`;
    const faults = 'faults: [{ at: 200ms, crash: any, for: 100ms }]';
    const [scenario] = scenariosOf(
      `scenario: test\nprotocol: ${name}\n${run}\n${faults}\nexpect: { always: all, eventually: [] }`,
    );
    const copying = { ...scenario!, protocol: { ...protocol, node: subclasses } };
    const options = { hashPayloads: true };
    expect(runSeed(copying, 1, options).result).toEqual(runSeed(scenario!, 1, options).result);
  },
);

it('gives a property a status that the node cannot change afterwards', () => {
  class Growing extends Beating {
    private readonly seen: number[] = [];
    private readonly cell = this.disk.cell('cell', 0);

    override onBeat(): void {
      this.seen.push(this.beats);
    }

    override status() {
      return { seen: this.seen, cell: this.cell };
    }
  }
  const kept: unknown[] = [];
  const create = ({ world }: PropertyContext) => ({
    onTimeout: (node: NodeId) => void kept.push(world.statusOf(node)),
  });
  const protocol = beatingWith(Growing, [{ name: 'keeps', about: 'A test.', source: 'test', create }]);
  runSeed(scenarioOf('run: { for: 250ms, settle: 0s, start: 0 }', protocol), 1);
  expect([kept[0], kept.at(-1)]).toMatchObject([{ seen: [] }, { seen: [1, 1] }]);
});

it('explains that a copy has no private fields', () => {
  class Counter {
    readonly label = 'counter';
    #count = 0;
    increment(): void {
      this.#count += 1;
    }
  }
  class Storing extends Beating {
    override onStart(): void {
      const cell = this.disk.cell<Counter | null>('counter', null);
      cell.value = new Counter();
      cell.value.increment();
    }
  }
  const { violations } = runSeed(scenarioOf('run: { for: 250ms, settle: 0s }', beatingWith(Storing)), 1).result;
  expect(violations[0]!.message.split('\n')[0]).toContain('copies have no #private fields');
});

describe('copyOf', () => {
  const refusing = { cannotCopy: (what: string) => expect.fail(what) };

  function objectsIn(value: unknown, found = new Set<object>()): Set<object> {
    if (typeof value !== 'object' || value === null || found.has(value)) return found;
    found.add(value);
    const parts = value instanceof Map ? [...value].flat() : value instanceof Set ? [...value] : Object.values(value);
    for (const part of parts) objectsIn(part, found);
    return found;
  }

  it('returns an equal value that shares no object with the original', async () => {
    const kinds = { withMap: true, withSet: true, withDate: true, withTypedArray: true, withBigInt: true };
    const rule = fc.property(fc.anything({ ...kinds, withNullPrototype: true, withSparseArray: true }), (value) => {
      const copy = copyOf(value, refusing);
      expect(copy).toStrictEqual(value);
      const originals = objectsIn(value);
      expect([...objectsIn(copy)].filter((part) => originals.has(part))).toEqual([]);
    });
    await fc.assert(rule, { seed: 56, numRuns: sized(200, 5000) });
  });

  /** Sends, stores and reads a value until its shapes have generated functions, and returns the last copies. */
  function frequentCopies(value: unknown): readonly unknown[] {
    const copies = () => [copyOf(value, refusing), copyOf(copyOf(value, refusing, 'write'), refusing, 'read')];
    for (let round = 0; round < COPIES_BEFORE_GENERATING; round += 1) copies();
    return copies();
  }

  it('copies a frequent shape like a rare one, whatever its field names are', async () => {
    const key = fc.constantFrom('type', '0', '', '__proto__', '"];\n', '\\', 'held');
    const rule = fc.property(fc.object({ key, maxKeys: 3, maxDepth: 2, withSet: true }), (value) => {
      const originals = objectsIn(value);
      for (const copy of frequentCopies(value)) {
        expect(copy).toStrictEqual(value);
        expect(JSON.stringify(copy)).toBe(JSON.stringify(value));
        expect([...objectsIn(copy)].filter((part) => originals.has(part))).toEqual([]);
      }
    });
    await fc.assert(rule, { seed: 56, numRuns: sized(60, 1000) });
  });

  it('keeps the classes and symbols of objects that resemble a frequent shape, and adds no inherited field', () => {
    class Vote {
      type = 'Vote';
    }
    const tagged = { type: 'Vote', [Symbol('tag')]: 1 };
    frequentCopies({ type: 'Vote' });
    expect(frequentCopies(new Vote())).toStrictEqual([new Vote(), new Vote()]);
    expect(frequentCopies(Object.create({ type: 'Vote' }))).toStrictEqual([{}, {}]);
    expect(frequentCopies(tagged)).toStrictEqual([tagged, tagged]);
  });

  it('keeps classes and circular references', () => {
    class Ring {
      next = this;
      bytes = Buffer.from('ab');
    }
    const ring = new Ring();
    const plain: Record<string, unknown> = {};
    plain['self'] = plain;
    const copy = copyOf({ plain, ring }, refusing);
    ring.bytes.fill(0);
    expect([copy.ring instanceof Ring, copy.ring.next === copy.ring, String(copy.ring.bytes)]).toEqual([
      true,
      true,
      'ab',
    ]);
    expect([copy.plain === plain, copy.plain['self'] === copy.plain]).toEqual([false, true]);
  });

  it('reports what it cannot copy', () => {
    const reported: string[] = [];
    copyOf([() => {}, new WeakMap()], { cannotCopy: (what) => reported.push(what) });
    expect(reported).toEqual(['a function', 'an instance of WeakMap without public fields']);
  });
});
