import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { counter } from '../../../../src/core/models/counter.ts';
import type { Entry } from '../../../../src/protocols/replication/chain-replication/messages.ts';
import { decidedByMajority } from '../../../../src/protocols/replication/chain-replication/properties/decided-by-majority.ts';
import { heldByAll } from '../../../../src/protocols/replication/chain-replication/properties/held-by-all.ts';
import { oneChain } from '../../../../src/protocols/replication/chain-replication/properties/one-chain.ts';
import { readLeaseSafety } from '../../../../src/protocols/replication/chain-replication/properties/read-lease-safety.ts';
import { updatePropagation } from '../../../../src/protocols/replication/chain-replication/properties/update-propagation.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

/** Runs a property against the chain n1 n2 n3. */
class Chain extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld(), counter);
    for (const node of [0, 1, 2]) this.enters(node, 1, 0, 1, 2);
  }

  enters(node: number, number: number, ...chain: readonly number[]): this {
    for (const listener of this.listeners) {
      (listener as { onChainEntered?(node: number, entered: object): void }).onChainEntered?.(node, { number, chain });
    }
    return this;
  }

  /** Enters a configuration and writes it to disk, as a server does. */
  learns(node: number, number: number, ...chain: readonly number[]): this {
    this.world.diskOf(id(node)).cell<object>('configuration', {}).value = { number, chain };
    return this.enters(node, number, ...chain);
  }

  crashes(node: number): this {
    this.world.diskOf(id(node)).crash();
    return this.tell('onCrash', id(node), { lostWrites: 1 });
  }

  takesIn(node: number, ...updates: readonly number[]): this {
    const history = this.world.diskOf(id(node)).log<Entry>('history');
    for (const sequence of updates) {
      const request = {
        type: 'Request',
        session: 7,
        sequence,
        operation: { f: 'increment', key: '', value: null },
      } as const;
      const entry = { number: 1, client: id(3), request };
      history.append(entry);
      this.tell('onAppend', id(node), 'history', history.length, entry);
    }
    return this;
  }

  commits(node: number, index: number): this {
    return this.tell('onCommit', id(node), { index, epoch: 1 });
  }
}

describe('update-propagation', () => {
  it('is violated if the predecessor lacks an update or has a different history', () => {
    const run = new Chain(updatePropagation).takesIn(0, 1, 2, 3).takesIn(1, 1, 2).takesIn(2, 1);
    expect(run.messages).toEqual([]);
    expect(new Chain(updatePropagation).takesIn(0, 1).takesIn(2, 1).messages).toEqual([
      'n3 appended update 1 in the chain n1 n2 n3, but its predecessor n2 has only 0.',
    ]);
    expect(run.takesIn(1, 4).messages).toEqual([
      'n2 appended update 3 in the chain n1 n2 n3, but its predecessor n1 has a different history up to that update.',
    ]);
  });

  it('ignores a predecessor that has moved to a different configuration', () => {
    expect(new Chain(updatePropagation).enters(1, 2, 0, 1).takesIn(2, 1).messages).toEqual([]);
  });
});

describe('held-by-all', () => {
  it('is violated by a commit that is not on every disk in the chain', () => {
    const run = new Chain(heldByAll).takesIn(0, 1).takesIn(1, 1).takesIn(2, 1);
    run.world.sync(0);
    run.world.sync(2);
    expect(run.commits(2, 1).messages).toEqual([
      'n3 committed update 1 in the chain n1 n2 n3, but the update is not durable on n2.',
    ]);
  });

  it('holds if every disk has the update or the servers that lack it have left', () => {
    const run = new Chain(heldByAll).takesIn(0, 1).takesIn(2, 1).enters(1, 2, 0, 2);
    for (const node of [0, 2]) run.world.sync(node);
    expect(run.commits(2, 1).commits(0, 1).messages).toEqual([]);
  });
});

describe('held-by-all across reconfigurations', () => {
  const done = () => {
    const run = new Chain(heldByAll).takesIn(0, 1, 2).takesIn(1, 1, 2).takesIn(2, 1, 2);
    for (const node of [0, 1, 2]) run.world.sync(node);
    return run.commits(2, 2);
  };
  const drops = (run: Chain, node: number, length: number) => {
    run.world.diskOf(id(node)).log<Entry>('history').truncate(length);
    return run.tell('onTruncate', id(node), 'history', length);
  };

  it('is violated if a chain member, but not a spare, discards committed updates', () => {
    expect(drops(done(), 1, 1).messages).toEqual([
      'n2 discarded all updates after update 1, although 1 of them had committed.',
    ]);
    expect(drops(done().enters(1, 2, 0, 2), 1, 1).messages).toEqual([]);
  });

  it('is violated if the current head, but not a stale one, lacks committed updates', () => {
    const lacks = () => drops(done().enters(1, 2, 0, 2), 1, 1);
    expect(lacks().enters(1, 3, 1).messages).toEqual([
      'n2 became the head of the chain n2, but lacks some of the 2 committed updates.',
    ]);
    expect(lacks().enters(0, 4, 0, 2).enters(1, 3, 1).messages).toEqual([]);
  });
});

describe('one-chain', () => {
  it('is violated by two chains with the same number, and by a server that reverts', () => {
    const run = new Chain(oneChain).enters(0, 2, 0, 1).enters(1, 2, 0, 1);
    expect(run.messages).toEqual([]);
    expect(run.enters(2, 2, 0, 2).messages).toEqual([
      'in configuration 2, n1 has the chain n1 n2, but n3 has the chain n1 n3.',
    ]);
    expect(run.enters(0, 1, 0, 1, 2).messages[1]).toBe('n1 reverted from configuration 2 to 1.');
  });

  it('lets a crashed server revert to its durable configuration, but no further', () => {
    const run = new Chain(oneChain).learns(0, 2, 0, 1);
    run.world.sync(0);
    run.learns(0, 3, 0).crashes(0).enters(0, 2, 0, 1);
    expect(run.messages).toEqual([]);
    expect(run.crashes(0).enters(0, 1, 0, 1, 2).messages).toEqual(['n1 reverted from configuration 2 to 1.']);
  });
});

describe('decided-by-majority', () => {
  class Masters extends FakeWorld {
    override plays(): boolean {
      return true;
    }
  }
  const ballot = (round: number) => ({ round, node: id(0) });
  const promisedBy = (...masters: readonly number[]) => {
    const run = new Trial(decidedByMajority, new Masters(), counter);
    for (const master of masters) {
      run.world.diskOf(id(master)).cell('promised', ballot(0)).value = ballot(2);
      run.world.sync(master);
      run.tell('onCell', id(master), 'promised', ballot(2));
    }
    return run;
  };
  const accept = { type: 'Accept', ballot: ballot(2), configuration: { number: 2, chain: [] } };

  it('is violated by a ballot without a majority, and by a master that breaks its promise', () => {
    expect(promisedBy(0, 1).tell('onSend', id(0), id(1), accept).messages).toEqual([]);
    expect(promisedBy(0).tell('onSend', id(0), id(1), accept).messages).toEqual([
      'n1 sent Accept for ballot (2, n1), but only 1 of 3 masters had promised it (2 required).',
    ]);
    expect(promisedBy(1).tell('onCell', id(1), 'promised', ballot(1)).messages).toEqual([
      'n2 took part in ballot (1, n1) after promising ballot (2, n1).',
    ]);
  });

  it('is violated by a proposal that conflicts with a decided configuration', () => {
    const chain = (number: number, ...servers: readonly number[]) => ({ number, chain: servers.map(id) });
    const asksFor = (configuration: object) => {
      const run = promisedBy(0, 1);
      for (const master of [0, 1]) {
        run.world.diskOf(id(master)).cell('accepted', {}).value = { ballot: ballot(1), configuration };
        run.world.sync(master);
      }
      run.tell('onSend', id(0), id(1), { type: 'Decided', ballot: ballot(1), configuration: chain(3, 0, 1) } as never);
      return run.tell('onSend', id(0), id(1), { ...accept, configuration } as never).messages;
    };
    expect([...asksFor(chain(3, 0, 1)), ...asksFor(chain(4, 0))]).toEqual([]);
    const message = (number: number) =>
      `n1 proposed a conflicting configuration ${number} after configuration 3 was decided.`;
    expect([...asksFor(chain(2, 0, 1, 2)), ...asksFor(chain(3, 1))]).toEqual([message(2), message(3)]);
  });
});

describe('read-lease-safety', () => {
  const SERVER = id(1);
  const MASTERS = [id(2), id(3), id(4)];
  class Cluster extends FakeWorld {
    override plays(node = SERVER, role = ''): boolean {
      return (role === 'master') === MASTERS.includes(node);
    }
  }
  /** The first master removes a server `passedUs` after some masters received its ping. */
  const decidedAfter = (passedUs: number, { servesSince = 5 as number | null, heardBy = 2, again = false } = {}) => {
    const options = { deadAfter: 100_000, clockBound: 0.25 };
    const run = new Trial(readLeaseSafety, new Cluster({ servers: 5 }), counter, options);
    const configuration = { number: 2, chain: [id(0)] };
    const told = { type: 'Membership', configuration, servesSince: null } as never;
    if (again) run.tell('onSend', MASTERS[1]!, id(0), told);
    for (const master of MASTERS.slice(-heardBy)) {
      run.tell('onDeliver', SERVER, master, { type: 'Ping', sentUs: 5 } as never);
      run.tell('onSend', master, SERVER, {
        type: 'Membership',
        configuration: { number: 1, chain: [id(0), SERVER] },
        servesSince,
      } as never);
    }
    run.world.time += passedUs;
    return run.tell('onSend', MASTERS[0]!, id(0), told).messages;
  };

  it('holds if a chain is announced again after the server has rejoined', () => {
    expect(decidedAfter(79_000, { again: true })).toEqual([]);
  });

  it('is violated by removing a server that holds a read lease', () => {
    expect(decidedAfter(79_000)).toEqual([
      'n3 announced a chain without n2, but n2 still holds leases from 2 of 3 masters. A lease lasts 100 ms, and the latest was granted 79 ms ago.',
    ]);
    expect(decidedAfter(80_000)).toEqual([]);
  });

  it('holds if no majority has granted a lease', () => {
    expect(decidedAfter(0, { servesSince: null })).toEqual([]);
    expect(decidedAfter(0, { heardBy: 1 })).toEqual([]);
  });
});
