import { describe, expect, it } from 'vitest';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import type { Held, QuorumMessage } from '../../../../src/protocols/replication/quorum-replication/messages.ts';
import { quorumOptions } from '../../../../src/protocols/replication/quorum-replication/options.ts';
import { Replica } from '../../../../src/protocols/replication/quorum-replication/replica.ts';
import type { Entry } from '../../../../src/protocols/replication/quorum-replication/versions.ts';
import { id } from '../../../core/checkers/fake-world.ts';
import { FakeHost } from '../../fake-host.ts';

const CLIENT = id(9);
const OPTIONS = { replicas: 3, read: 2, write: 2, writeBack: true, sloppy: false, retryTimeout: 50_000 };
const NODES = [0, 1, 2].map(id);

const entry = (number: number, session: number, sequence = 1): Entry => {
  return { number, session, sequence, value: `${session}.${sequence}` };
};

/** Drives n1 directly with requests and responses. */
class ByHand {
  readonly host: FakeHost;
  readonly node: Replica;

  constructor(options: Partial<typeof OPTIONS> = {}, nodes: readonly NodeId[] = NODES) {
    this.host = new FakeHost({ id: id(0), nodes, declared: quorumOptions, options: { ...OPTIONS, ...options } });
    this.node = new Replica(this.host);
    this.node.onStart();
  }

  ask(f: 'read' | 'write', sequence = 1): this {
    const operation = { f, key: 'x', value: f === 'write' ? `7.${sequence}` : null };
    this.node.onRequest(CLIENT, { type: 'Request', session: 7, sequence, operation });
    return this;
  }

  hear(from: number, message: QuorumMessage): this {
    const handlers = this.node as unknown as Record<string, (from: NodeId, message: Message) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  /** Delivers a replica's response to the latest query. */
  holds(from: number, held: Entry | null, claim: Partial<NonNullable<Held['claim']>> | null = null): this {
    const known = { sequence: 1, coordinator: id(0), operation: this.operation, number: null, ...claim };
    return this.hear(from, { type: 'Held', operation: this.operation, entry: held, claim: known, session: 7 });
  }

  stored(from: number): this {
    return this.hear(from, { type: 'Stored', operation: this.operation });
  }

  private get operation(): number {
    const asked = this.host.sent.findLast(({ message }) => message.type === 'Query');
    return (asked!.message as Extract<QuorumMessage, { type: 'Query' }>).operation;
  }

  /** Returns the messages of one type sent since the last call. */
  sent<M extends Message>(type: M['type']): M[] {
    return this.host.sent.filter(({ message }) => message.type === type).map(({ message }) => message as M);
  }

  get result(): unknown {
    return this.sent<Message & { readonly result: unknown }>('Reply').at(-1)?.result;
  }
}

describe('a read', () => {
  it('completes in one phase if a write quorum has the newest version', () => {
    const node = new ByHand().ask('read').holds(1, entry(3, 1));
    expect(node.result).toBeUndefined();
    expect(node.holds(2, entry(3, 1)).result).toEqual({ outcome: 'ok', value: '1.1' });
    expect(node.sent('Store')).toEqual([]);
  });

  it('writes the newest version back to a write quorum before returning it', () => {
    const node = new ByHand().ask('read').holds(1, entry(3, 1)).holds(2, entry(3, 2));
    expect(node.sent('Store')).toHaveLength(3);
    expect(node.stored(1).result).toBeUndefined();
    expect(node.stored(2).result).toEqual({ outcome: 'ok', value: '2.1' });
  });

  it('counts a duplicated response once', () => {
    const node = new ByHand().ask('read').holds(1, entry(3, 1)).holds(1, entry(3, 1));
    expect(node.result).toBeUndefined();
  });
});

describe('a write', () => {
  it('chooses a number above all that it finds, and breaks ties by session', () => {
    const node = new ByHand().ask('write').holds(1, entry(3, 1)).holds(2, entry(5, 2));
    expect(node.sent('Store')[0]).toMatchObject({ entry: { number: 6, session: 7, sequence: 1 } });
  });

  it('completes with the version that another coordinator chose', () => {
    const node = new ByHand().ask('write').holds(1, entry(9, 1), { coordinator: id(2), operation: 5, number: 4 });
    expect(node.sent('Store')[0]).toMatchObject({ entry: { number: 4, session: 7 } });
  });

  it('defers to the coordinator with a majority of claims, and reports an unknown outcome if it stalls', () => {
    const other = { coordinator: id(2), operation: 5 };
    const node = new ByHand().ask('write');
    const number = node.sent<Extract<QuorumMessage, { type: 'Query' }>>('Query')[0]!.operation;
    for (let look = 0; look < 4; look += 1) {
      expect(node.result).toBeUndefined();
      node.holds(1, null, other).holds(2, null, other);
      node.node.onPatienceTimeout(number);
    }
    expect(node.sent('Store')).toEqual([]);
    expect(node.result).toEqual({ outcome: 'unknown' });
  });
});

describe('a replica', () => {
  const store = (held: Entry, inPlaceOf: NodeId | null = null): QuorumMessage => {
    return { type: 'Store', operation: 1, key: 'x', entry: held, inPlaceOf };
  };
  const answer = (node: ByHand) => {
    return node.hear(1, { type: 'Query', operation: 2, key: 'x', write: null }).sent<Held>('Held').at(-1)!.entry;
  };

  it('keeps the newer version regardless of arrival order', () => {
    const node = new ByHand()
      .hear(1, store(entry(3, 2)))
      .hear(1, store(entry(3, 1)))
      .hear(1, store(entry(2, 5)));
    expect(answer(node)).toEqual(entry(3, 2));
  });

  it('retries a hinted handoff until it is acknowledged', () => {
    const node = new ByHand({ sloppy: true }).hear(1, store(entry(3, 2), id(2)));
    expect(answer(node)).toEqual(entry(3, 2));
    node.node.onHandOffTimeout();
    const [handed] = node.sent<Extract<QuorumMessage, { type: 'HandOff' }>>('HandOff');
    expect(handed).toMatchObject({ key: 'x', entry: entry(3, 2) });
    // A newer write arrives in the meantime, which the intended replica lacks.
    node.hear(1, store(entry(4, 2), id(2)));
    node.hear(2, { type: 'HandedOff', hint: handed!.hint, entry: handed!.entry });
    expect(answer(node)).toEqual(entry(4, 2));
    node.hear(2, { type: 'HandedOff', hint: handed!.hint, entry: entry(4, 2) });
    expect(answer(node)).toBeNull();
  });
});
