import { describe, expect, it } from 'vitest';
import { AllTheSame, Converged } from '../../../src/core/checkers/liveness/converged.ts';
import { OneLeader } from '../../../src/core/checkers/liveness/one-leader.ts';
import { ReplicatedLogs } from '../../../src/core/sim/replicated-logs.ts';
import { FakeWorld, id } from './fake-world.ts';

const window = (fromUs: number, toUs: number, number = 0) => ({ id: number, fromUs, toUs });

describe('one leader', () => {
  function setting() {
    const world = new FakeWorld();
    const monitor = new OneLeader(world, 'leader');
    const role = (time: number, node: number, name: string) => {
      world.time = time;
      world.roles.set(id(node), { role: name, epoch: time });
      monitor.onRole(id(node), { role: name, epoch: time });
    };
    return { world, monitor, role };
  }

  it('is met from the time at which exactly one leader is running', () => {
    const { monitor, role } = setting();
    role(100, 0, 'leader');
    role(1300, 1, 'leader');
    role(1700, 0, 'follower');
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 700 });
  });

  it('takes no time if there was one leader throughout', () => {
    const { monitor, role } = setting();
    role(100, 0, 'leader');
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('is late if there are two leaders or none', () => {
    const { world, monitor, role } = setting();
    expect(monitor.end(window(1000, 3000))).toMatchObject({ kind: 'late', nodes: [], message: 'no node is leader.' });
    role(100, 0, 'leader');
    role(200, 2, 'leader');
    const both = monitor.end(window(1000, 3000));
    expect(both).toMatchObject({ kind: 'late', message: 'n1 (100) and n3 (200) are leader at once.' });
    world.down.add(id(0)).add(id(2));
    monitor.onCrash();
    expect(monitor.end(window(1000, 3000)).kind).toBe('late');
  });

  it('ignores paused nodes', () => {
    const { world, monitor, role } = setting();
    role(100, 0, 'leader');
    role(200, 1, 'leader');
    world.time = 1500;
    world.paused.add(id(0));
    monitor.onPause();
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 500 });
  });
});

describe('convergence', () => {
  function setting() {
    const world = new FakeWorld();
    const logs = new ReplicatedLogs(world, 'log');
    const append = (node: number, ...entries: readonly string[]) => {
      for (const entry of entries) world.diskOf(id(node)).log('log').append(entry);
      world.sync(node);
      logs.onDurable(id(node));
    };
    return { world, logs, monitor: new Converged(world, logs), append };
  }

  it('is met when all replicas durably store what was committed at the start of the window', () => {
    const { world, logs, monitor, append } = setting();
    append(0, 'a', 'b');
    append(1, 'a', 'b');
    logs.onCommit(id(0), { index: 2, epoch: 1 });
    world.time = 1000;
    monitor.begin(window(1000, 3000));
    append(0, 'c');
    logs.onCommit(id(0), { index: 3, epoch: 1 });
    world.time = 1600;
    append(2, 'a', 'b');
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 600 });
  });

  it('blames compaction for an empty log only if the leader has compacted', () => {
    const { world, logs, append } = setting();
    append(0, 'a', 'b');
    logs.onCommit(id(0), { index: 2, epoch: 1 });
    expect(logs.needsSnapshot(id(1))).toBe(false);
    world.diskOf(id(0)).log('log').compact(2);
    expect(logs.needsSnapshot(id(1))).toBe(true);
  });

  it('does not wait for a node that is removed during the window', () => {
    const { world, logs, monitor, append } = setting();
    for (const node of [0, 1]) append(node, 'a');
    logs.onCommit(id(0), { index: 1, epoch: 1 });
    monitor.begin(window(1000, 3000));
    expect(monitor.end(window(1000, 3000)).kind).toBe('late');
    world.members = [id(0), id(1)];
    logs.onConfiguration();
    expect(monitor.end(window(1000, 3000)).kind).toBe('met');
  });

  it('is met immediately if they already do', () => {
    const { world, logs, monitor, append } = setting();
    for (const node of [0, 1, 2]) append(node, 'a');
    logs.onCommit(id(0), { index: 1, epoch: 1 });
    world.time = 1000;
    monitor.begin(window(1000, 3000));
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('is late if a replica has a different entry or has not synced it', () => {
    const { world, logs, monitor, append } = setting();
    append(0, 'a');
    append(1, 'stale');
    world.diskOf(id(2)).log('log').append('a');
    logs.onCommit(id(0), { index: 1, epoch: 1 });
    monitor.begin(window(1000, 3000));
    expect(monitor.end(window(1000, 3000))).toMatchObject({
      kind: 'late',
      nodes: [1, 2],
      message: 'n2, n3 did not durably store the log up to entry 1, which is committed.',
    });
  });

  it('ignores replicas that are down', () => {
    const { world, logs, monitor, append } = setting();
    append(0, 'a');
    append(1, 'a');
    world.down.add(id(2));
    logs.onCommit(id(0), { index: 1, epoch: 1 });
    monitor.begin(window(0, 3000));
    expect(monitor.end(window(0, 3000)).kind).toBe('met');
  });
});

describe('convergence of state other than a log', () => {
  function setting() {
    const world = new FakeWorld();
    const held = [{ x: 1, y: 2 }, { y: 2, x: 1 }, { x: 1 }] as Record<string, number>[];
    return { world, held, monitor: new AllTheSame(world, (node) => held[node]) };
  }

  it('is met when all states become equal during the window', () => {
    const { world, held, monitor } = setting();
    monitor.begin(window(1000, 3000));
    world.time = 1400;
    held[2] = { x: 1, y: 2 };
    monitor.onDeliver();
    world.time = 1500;
    // Later changes do not matter.
    held[0] = { x: 5 };
    monitor.onTimeout();
    world.time = 3000;
    expect(monitor.end(window(1000, 3000))).toEqual({ kind: 'met', tookUs: 400 });
  });

  it('names two replicas that differ, and ignores those that are down', () => {
    const { world, monitor } = setting();
    monitor.begin(window(1000, 3000, 1));
    expect(monitor.end(window(1000, 3000, 1))).toEqual({
      kind: 'late',
      nodes: [id(0), id(2)],
      message: 'n1 and n3 have different state.',
    });
    world.down.add(id(2));
    monitor.begin(window(1000, 3000, 2));
    expect(monitor.end(window(1000, 3000, 2)).kind).toBe('met');
  });
});
