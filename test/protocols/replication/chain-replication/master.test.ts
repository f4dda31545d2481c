import { describe, expect, it } from 'vitest';
import { counter } from '../../../../src/core/models/counter.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import { Master } from '../../../../src/protocols/replication/chain-replication/master.ts';
import type { ChainMessage, Configuration } from '../../../../src/protocols/replication/chain-replication/messages.ts';
import { chainOptions } from '../../../../src/protocols/replication/chain-replication/options.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS = {
  reads: 'tail',
  pingInterval: 20_000,
  deadAfter: 100_000,
  clockBound: 0.01,
  batch: 64,
  model: counter,
} satisfies Partial<Record<keyof typeof chainOptions | 'model', unknown>>;

const id = (node: number) => node as NodeId;
const SERVERS = [0, 1, 2].map(id);
const SELF = 3;

/** Drives the first master directly, with servers n1, n2 and n3. */
class MasterByHand {
  readonly host: FakeHost;
  readonly master: Master;

  constructor(masters = 1) {
    const all = Array.from({ length: masters }, (_, index) => id(SELF + index));
    const roles = { replica: SERVERS, master: all };
    this.host = new FakeHost({
      id: id(SELF),
      nodes: [...SERVERS, ...all],
      declared: chainOptions,
      options: OPTIONS,
      disk: new NodeDisk(true),
      roles,
    });
    this.master = new Master(this.host);
    this.master.onStart();
  }

  receive(from: number, message: ChainMessage): this {
    const handlers = this.master as unknown as Record<string, (from: NodeId, message: Message) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  ping(from: number, isCaughtUp = true): this {
    this.host.time += 1;
    return this.receive(from, { type: 'Ping', number: this.configuration.number, isCaughtUp, sentUs: this.host.time });
  }

  /** Advances time while only the given servers send pings. */
  pass(ms: number, ...heard: readonly number[]): this {
    for (let passed = 20; passed <= ms; passed += 20) {
      this.host.time += 20_000;
      for (const server of heard) this.ping(server);
      this.master.onCheckTimeout();
    }
    return this;
  }

  get configuration(): Configuration {
    const { configuration, chain, isComplete } = this.master.status() as never as Configuration & {
      configuration: number;
    };
    return { number: configuration, chain, isComplete };
  }

  /** Returns the start of the last read lease granted to a server. */
  servesSince(server: number): number | null {
    const { message } = this.host.sent.findLast(({ to, message: { type } }) => to === server && type === 'Membership')!;
    return (message as Message & { servesSince: number | null }).servesSince;
  }
}

describe('a master', () => {
  it('removes a server after deadAfter of silence, and not sooner', () => {
    const run = new MasterByHand().pass(80, 0, 2);
    expect(run.configuration.chain).toEqual([0, 1, 2]);
    expect(run.pass(20, 0, 2).configuration).toEqual({ number: 2, chain: [0, 2], isComplete: true });
  });

  it('appends a server that has caught up, then waits until it has the full history', () => {
    const run = new MasterByHand().pass(100, 0, 2).ping(1, false);
    expect(run.configuration.chain).toEqual([0, 2]);
    expect(run.ping(1).configuration).toEqual({ number: 3, chain: [0, 2, 1], isComplete: false });
    expect(run.ping(1, false).configuration.isComplete).toBe(false);
    expect(run.ping(1).configuration).toEqual({ number: 3, chain: [0, 2, 1], isComplete: true });
  });

  it('never leaves an incomplete server as the only member', () => {
    const run = new MasterByHand().pass(100, 0, 2).ping(1).ping(1, false);
    for (let step = 0; step < 10; step += 1) {
      run.host.time += 20_000;
      run.ping(1, false).master.onCheckTimeout();
    }
    expect(run.configuration.chain).toEqual([0, 2, 1]);
  });

  it('grants no lease to a removed server', () => {
    const run = new MasterByHand().pass(100, 0, 2);
    expect(run.ping(0).servesSince(0)).toBe(run.host.time);
    run.host.time += 1;
    run.receive(1, { type: 'Ping', number: 1, isCaughtUp: true, sentUs: run.host.time });
    expect(run.servesSince(1)).toBeNull();
  });
});

describe('one of three masters', () => {
  const ballot = { round: 1, node: id(SELF) };

  it('changes nothing before a majority agrees', () => {
    const run = new MasterByHand(3).pass(100, 0, 2);
    expect(run.configuration.number).toBe(1);
    const before = { ballot: { round: 0, node: id(0) }, configuration: run.configuration };
    run.receive(SELF + 1, { type: 'Prepared', ballot, accepted: before, silent: [id(2), id(1)] });
    expect(run.configuration.number).toBe(1);
    expect(run.receive(SELF + 1, { type: 'Accepted', ballot }).configuration.chain).toEqual([0, 2]);
  });

  it('does not remove a server that another master still hears from', () => {
    const run = new MasterByHand(3).pass(100, 0, 2);
    run.host.sent.length = 0;
    const accepted = { ballot: { round: 0, node: id(0) }, configuration: run.configuration };
    run.receive(SELF + 1, { type: 'Prepared', ballot, accepted, silent: [] });
    expect(run.host.sent).toEqual([]);
  });

  it('withholds its vote to remove a lease holder, and stops renewing the lease', () => {
    const run = new MasterByHand(3).pass(40, 0, 1, 2);
    const configuration = { number: 2, chain: [id(0), id(2)], isComplete: true };
    const ask = (round: number) => {
      run.host.sent.length = 0;
      run.receive(SELF + 1, { type: 'Accept', ballot: { round, node: id(SELF + 1) }, configuration });
      return run.host.sent.map(({ message }) => message.type);
    };
    expect(ask(7)).toEqual([]);
    expect(run.pass(80, 0, 1, 2).servesSince(1)).toBeNull();
    expect(ask(8)).toEqual([]);
    run.pass(20, 0, 1, 2);
    expect(ask(9)).toEqual(['Accepted']);
  });
});
