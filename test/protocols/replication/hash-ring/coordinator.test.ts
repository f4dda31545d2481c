import { describe, expect, it } from 'vitest';
import { register } from '../../../../src/core/models/register.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Coordinator } from '../../../../src/protocols/replication/hash-ring/coordinator.ts';
import { type Layout, NO_LAYOUT, type Range } from '../../../../src/protocols/replication/hash-ring/messages.ts';
import { type HashRingOptions, hashRingOptions } from '../../../../src/protocols/replication/hash-ring/options.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS: Partial<HashRingOptions> = {
  placement: 'ring',
  virtualNodes: 4,
  replicas: 3,
  ranges: 16,
  copyTime: 0,
  pingInterval: 20_000,
  deadAfter: 100_000,
  retryTimeout: 50_000,
  model: register,
};

const id = (node: number) => node as NodeId;
const COORDINATOR = id(9);

/** Drives a coordinator whose range owners become ready immediately. */
class Cluster {
  readonly host: FakeHost;
  readonly coordinator: Coordinator;
  /** Every layout that the coordinator has written. */
  readonly seen: Layout[] = [];

  constructor(...members: readonly number[]) {
    const nodes = [...members.map(id), id(7), COORDINATOR];
    const roles = { replica: nodes.slice(0, -1), coordinator: [COORDINATOR] };
    const initial = nodes.filter((node) => node !== 7);
    this.host = new FakeHost({
      id: COORDINATOR,
      nodes,
      members: initial,
      declared: hashRingOptions,
      options: OPTIONS,
      roles,
    });
    this.coordinator = new Coordinator(this.host);
    this.coordinator.onStart();
  }

  get layout(): Layout {
    return this.host.disk.cell('layout', NO_LAYOUT).value;
  }

  get owners(): readonly NodeId[] {
    return this.layout.ranges.map(({ holders }) => holders[0]!);
  }

  /** Advances time while only the given nodes send pings and become ready. */
  pass(ms: number, ...heard: readonly number[]): this {
    for (let passed = 20; passed <= ms; passed += 20) {
      this.host.time += 20_000;
      for (const node of heard) {
        this.coordinator.onPing(id(node), { type: 'Ping', number: this.layout.number, sentUs: this.host.time });
      }
      this.coordinator.onCheckTimeout();
      this.seen.push(this.layout);
      this.layout.ranges.forEach((range, index) => {
        if (heard.includes(range.holders[0]!)) this.ready(index, range, heard);
      });
    }
    return this;
  }

  private ready(range: number, { epoch, holders }: Range, heard: readonly number[]): void {
    const isWhole = holders.every((holder) => heard.includes(holder));
    this.coordinator.onReady(holders[0]!, { type: 'Ready', range, epoch, isWhole, number: 1 });
  }
}

describe('a coordinator', () => {
  it('makes a new node a replica before it becomes the owner, and moves nothing else', () => {
    const run = new Cluster(0, 1, 2, 3).pass(100, 0, 1, 2, 3, 7);
    const before = run.owners;
    run.coordinator.onReconfigure(id(0), { type: 'Reconfigure', change: 'add', node: id(7) });
    run.pass(200, 0, 1, 2, 3, 7);
    const moved = run.owners.flatMap((owner, range) => (owner === before[range] ? [] : [range]));
    expect(moved.length).toBeGreaterThan(0);
    for (const range of moved) {
      expect(run.owners[range]).toBe(7);
      const first = run.seen.findIndex(({ ranges }) => ranges[range]!.holders[0] === 7);
      expect(run.seen[first - 1]!.ranges[range]!.holders).toContain(7);
    }
  });

  it('removes a leaving node once no range needs it', () => {
    const run = new Cluster(0, 1, 2, 3).pass(100, 0, 1, 2, 3);
    run.coordinator.onReconfigure(id(0), { type: 'Reconfigure', change: 'remove', node: id(1) });
    expect(run.layout.members).toContain(1);
    run.pass(200, 0, 1, 2, 3);
    expect(run.layout.members).toEqual([0, 2, 3]);
    expect(run.layout.ranges.flatMap(({ holders }) => holders)).not.toContain(1);
  });

  it("reassigns a suspected node's ranges to existing replicas, and keeps the same sources until the handover completes", () => {
    const run = new Cluster(0, 1, 2, 3).pass(100, 0, 1, 2, 3);
    const before = run.layout.ranges;
    run.pass(80, 0, 2, 3);
    expect(run.layout.ranges).toBe(before);
    run.pass(20); // The failure has been detected, but no owner is ready yet.
    run.layout.ranges.forEach((range, index) => {
      if (!before[index]!.holders.includes(id(1))) return;
      expect(before[index]!.holders).toContain(range.holders[0]);
      expect(range.holders).not.toContain(1);
      expect(range.from).toEqual(before[index]!.holders);
    });
  });

  it('uses suspected nodes if too few remain, until an operator removes them', () => {
    const run = new Cluster(0, 1, 2).pass(100, 0, 1, 2).pass(200, 0, 1);
    for (const { holders } of run.layout.ranges) expect(holders).toHaveLength(3);
    run.coordinator.onReconfigure(id(0), { type: 'Reconfigure', change: 'remove', node: id(2) });
    run.pass(200, 0, 1);
    expect(run.layout.members).toEqual([0, 1]);
    for (const { holders } of run.layout.ranges) expect([...holders].sort()).toEqual([0, 1]);
  });
});
