import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Cell } from '../../../src/core/sim/disk/disk-types.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { DISCONNECT_TIMEOUT } from '../../../src/core/sim/network/connections.ts';
import type { Host, Process } from '../../../src/core/sim/node.ts';
import { constant, uniform } from '../../../src/core/sim/random/distributions.ts';
import { id, Stage } from './harness.ts';

/** A message that carries the sender's connection number and its own position on that connection. */
interface Count {
  readonly type: 'Count';
  readonly session: string;
  readonly n: number;
}

/** An event that the test observed: a received message or a broken connection. */
type Heard = { readonly to: NodeId; readonly from: NodeId } & (
  | { readonly broke: 'told' | 'by its own death' }
  | Omit<Count, 'type'>
);

/** Returns a node that sends a counter on each of its connections every two milliseconds. */
function counting(heard: Heard[]) {
  return class Counting implements Process {
    private readonly host: Host;
    private readonly life: Cell<number>;
    private readonly sent = new Map<NodeId, number>();
    private readonly had = new Map<NodeId, number>();

    constructor(host: Host) {
      this.host = host;
      this.life = host.disk.cell('life', 0);
    }

    onStart(): void {
      // This distinguishes the connections of this incarnation from those of earlier ones.
      this.life.value += 1;
      for (const from of this.host.nodes) heard.push({ to: this.host.id, from, broke: 'by its own death' });
      this.onATimeout();
    }

    onATimeout(): void {
      const { host, sent, had } = this;
      for (const peer of host.nodes) {
        if (peer === host.id) continue;
        const n = (sent.get(peer) ?? 0) + 1;
        sent.set(peer, n);
        const count: Count = { type: 'Count', session: `${this.life.value}.${had.get(peer) ?? 0}`, n };
        host.send(peer, count);
      }
      host.setTimer('A', 2000);
    }

    onCount(from: NodeId, { session, n }: Count): void {
      heard.push({ to: this.host.id, from, session, n });
    }

    onDisconnect(peer: NodeId): void {
      heard.push({ to: this.host.id, from: peer, broke: 'told' });
      this.sent.set(peer, 0);
      this.had.set(peer, (this.had.get(peer) ?? 0) + 1);
    }

    status() {
      return {};
    }
  };
}

/** Returns the delivery errors: gaps, duplicates, reordering and unannounced new connections. */
function faultsIn(heard: readonly Heard[]): readonly string[] {
  const faults: string[] = [];
  const latest = new Map<string, { session: string | null; n: number; seen: Set<string> }>();
  for (const one of heard) {
    const link = `${one.from} to ${one.to}`;
    const known = latest.get(link) ?? { session: null, n: 0, seen: new Set<string>() };
    latest.set(link, known);
    if ('broke' in one) {
      known.session = null;
    } else if (one.session === known.session) {
      if (one.n !== known.n + 1) faults.push(`${link}: ${one.n} after ${known.n}`);
      known.n = one.n;
    } else {
      if (known.session !== null) faults.push(`${link}: ${one.session} after ${known.session}, and nothing broke`);
      if (one.n !== 1 || known.seen.has(one.session)) faults.push(`${link}: ${one.session} begins with ${one.n}`);
      known.session = one.session;
      known.n = one.n;
      known.seen.add(one.session);
    }
  }
  return faults;
}

interface Trouble {
  readonly kind: 'crash' | 'pause' | 'block';
  readonly node: number;
  readonly at: number;
  readonly lasts: number;
}

function run(troubles: readonly Trouble[], connections: boolean, seed = '1'): { stage: Stage; heard: Heard[] } {
  const heard: Heard[] = [];
  const link = { latency: uniform(200, 5000), fifo: connections, loss: 0.003, duplicate: 0.01, corrupt: 0.002 };
  const stage = new Stage({ seed, servers: 3, connections, node: counting(heard), link });
  const { simulation } = stage;
  for (const { kind, node, at, lasts } of troubles) {
    const next = id((node + 1) % 3);
    const [begin, end] = {
      crash: [() => simulation.crash(id(node)), () => simulation.restart(id(node))],
      pause: [() => simulation.pause(id(node)), () => simulation.resume(id(node))],
      block: [() => simulation.block(id(node), next), () => simulation.unblock(id(node), next)],
    }[kind] as [() => void, () => void];
    stage.at(at, begin).at(at + lasts, end);
  }
  stage.run(2_000_000);
  return { stage, heard };
}

const troubles = fc.array(
  fc.record({
    kind: fc.constantFrom<Trouble['kind']>('crash', 'pause', 'block'),
    node: fc.integer({ min: 0, max: 2 }),
    at: fc.integer({ min: 0, max: 1_500_000 }),
    lasts: fc.integer({ min: 0, max: 400_000 }),
  }),
  { maxLength: 6 },
);

describe('a connection', () => {
  it('delivers everything once and in order, or breaks and reports it, under any faults', async () => {
    let messages = 0;
    let breaks = 0;
    await fc.assert(
      fc.property(troubles, fc.integer(), (given, seed) => {
        const { heard } = run(given, true, String(seed));
        expect(faultsIn(heard)).toEqual([]);
        messages += heard.length;
        breaks += heard.filter((one) => 'broke' in one && one.broke === 'told').length;
      }),
      { numRuns: 40, seed: 42, endOnFailure: true },
    );
    expect(messages).toBeGreaterThan(20_000);
    expect(breaks).toBeGreaterThan(200);
  });

  it('works for a restarted node, even if it broke again while that node was down', () => {
    const heard: Heard[] = [];
    const link = { latency: constant(1000), fifo: true };
    const stage = new Stage({ servers: 2, connections: true, node: counting(heard), link });
    const { simulation } = stage;
    const restartUs = 10_000 + 1.25 * DISCONNECT_TIMEOUT;
    stage.at(10_000, () => simulation.crash(id(0))).at(restartUs, () => simulation.restart(id(0)));
    stage.run(restartUs + 10_000);
    expect(heard).toContainEqual({ to: 1, from: 0, session: '2.0', n: 1 });
  });

  it('differs from plain links, which lose, duplicate and reorder messages', () => {
    expect(faultsIn(run([], false).heard).length).toBeGreaterThan(100);
  });

  it('notifies both live endpoints after the timeout', () => {
    const heard: Heard[] = [];
    const stage = new Stage({ servers: 3, connections: true, node: counting(heard), link: { fifo: true } });
    stage.at(10_000, () => stage.simulation.crash(id(2))).run(DISCONNECT_TIMEOUT + 20_000);
    expect(heard.filter((one) => 'broke' in one && one.broke === 'told')).toEqual([
      { to: 0, from: 2, broke: 'told' },
      { to: 1, from: 2, broke: 'told' },
    ]);
  });

  it('is not broken by a corrupted message from the previous connection', () => {
    const heard: Heard[] = [];
    const stage = new Stage({ connections: true, node: counting(heard), link: { fifo: true } });
    const { simulation } = stage;
    const damage = { corrupt: 1, delay: constant(400_000) };
    stage.at(10_000, () => simulation.degrade(id(0), id(1), damage));
    stage.at(13_000, () => simulation.restoreLink(id(0), id(1), damage));
    stage.at(15_000, () => simulation.block(id(0), id(1)));
    stage.at(18_000, () => simulation.unblock(id(0), id(1)));
    stage.run(1_000_000);
    expect(stage.log.some((line) => line.endsWith('connection-lost'))).toBe(true);
    expect(heard.filter((one) => 'broke' in one && one.broke === 'told')).toHaveLength(2);
  });
});
