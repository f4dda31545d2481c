import { describe, expect, it } from 'vitest';
import type { Episode } from '../../src/faults/episode.js';
import { LeadershipLog } from '../../src/metrics/leadership/leadership-log.js';
import { type LeadershipLoss, LeadershipWatch } from '../../src/metrics/leadership/leadership-watch.js';
import type { MeasuredProtocol } from '../../src/metrics/metric.js';
import { PermanentFailures } from '../../src/runner/liveness/permanent-failures.js';
import { EpisodeLog } from '../../src/runner/recording/episode-log.js';
import { FakeWorld, id } from '../checkers/fake-world.js';

function setting(servers = 5, standing = false) {
  const world = new FakeWorld({ servers });
  const leadership = new LeadershipLog(world, {
    leaderRole: 'leader',
    retractsSuspicions: standing,
  } as MeasuredProtocol);
  const watch = new LeadershipWatch(world, leadership);
  const takes = (node: number, role: string, epoch: number) => {
    world.roles.set(id(node), { role, epoch });
    for (const listener of [leadership, watch]) listener.onRole(id(node), { role, epoch });
  };
  const lead = (node: number, epoch: number) => takes(node, 'leader', epoch);
  return { world, leadership, watch, lead, takes };
}

describe('the leader', () => {
  it('is the live leader with the highest epoch', () => {
    const { world, leadership, lead } = setting();
    expect(leadership.holder()).toBeNull();
    lead(1, 3);
    lead(2, 5);
    expect(leadership.holder()).toBe(2);
    world.paused.add(id(2));
    expect(leadership.holder()).toBe(2);
    world.down.add(id(2));
    expect(leadership.holder()).toBe(1);
    world.down.add(id(1));
    expect(leadership.holder()).toBeNull();
  });

  it('is disabled if it is down, paused, or cut off from a majority in either direction', () => {
    const { world, leadership } = setting();
    expect(leadership.isDisabled(id(0))).toBe(false);
    world.cut(0, 1);
    world.blocked.add('0-2');
    expect(leadership.isDisabled(id(0))).toBe(false);
    world.blocked.add('3-0');
    expect(leadership.isDisabled(id(0))).toBe(true);
    world.paused.add(id(4));
    expect(leadership.isDisabled(id(4))).toBe(true);
  });

  it('is disabled if a majority is unavailable for any reason', () => {
    const { world, leadership } = setting();
    world.down.add(id(1));
    world.paused.add(id(2));
    expect(leadership.isDisabled(id(0))).toBe(false);
    world.held.set(id(3), Number.POSITIVE_INFINITY);
    expect(leadership.isDisabled(id(0))).toBe(true);
  });

  it('needs no majority if it is appointed', () => {
    const world = new FakeWorld({ servers: 4 });
    world.roles.set(id(3), { role: 'view-service', epoch: 0 });
    const leadership = new LeadershipLog(world, {
      leaderRole: 'primary',
      retractsSuspicions: true,
      singleLeader: true,
      appointingRole: 'view-service',
    } as MeasuredProtocol);
    world.down.add(id(1)).add(id(2));
    expect(leadership.isDisabled(id(0))).toBe(false);
    world.down.add(id(3));
    expect(leadership.isDisabled(id(0))).toBe(false);
    world.down.add(id(0));
    expect(leadership.isDisabled(id(0))).toBe(true);
  });
});

describe('leadership', () => {
  function watched() {
    const all = setting();
    const losses: LeadershipLoss[] = [];
    all.watch.watcher = { faultBehind: () => 7, faultBetween: () => 8, leadershipLost: (loss) => losses.push(loss) };
    const at = (timeUs: number, what: () => void) => {
      all.world.time = timeUs;
      what();
    };
    return { ...all, losses, at };
  }

  it('is vacant before the first election and while the leader is disabled', () => {
    const { world, watch, lead, losses, at } = watched();
    at(100, () => lead(0, 1));
    at(500, () => {
      world.paused.add(id(0));
      watch.onPause();
    });
    at(800, () => lead(1, 2));
    at(1000, () => {});
    expect(watch.total()).toBe(400);
    expect(losses).toEqual([{ node: 0, epoch: 1, timeUs: 500, fault: 7 }]);
  });

  it('is not lost by yielding to a successor, nor held by a deposed leader', () => {
    const { world, watch, lead, losses, at } = watched();
    at(0, () => lead(0, 1));
    at(200, () => lead(1, 2));
    expect(losses).toEqual([]);
    at(300, () => {
      world.down.add(id(1));
      world.roles.delete(id(1));
      watch.onCrash();
    });
    at(450, () => {});
    expect(watch.total()).toBe(150);
  });

  it('is lost for the whole of a short stall that another node notices', () => {
    for (const isNoticed of [true, false]) {
      const { world, watch, lead, losses, at } = watched();
      at(0, () => lead(0, 1));
      at(1000, () => {
        world.held.set(id(0), 300);
        watch.onFaultEffect('sync-slowed');
      });
      world.held.set(id(0), 100);
      if (isNoticed) at(1200, () => watch.onSuspect(id(1), { suspect: id(0) }));
      world.held.delete(id(0));
      at(5000, () => {});
      expect(watch.total()).toBe(isNoticed ? 300 : 0);
      expect(losses).toEqual(isNoticed ? [{ node: 0, epoch: 1, timeUs: 1000, fault: 7 }] : []);
    }
  });

  it('is lost from the first dropped message if the successor heard nothing since', () => {
    for (const isHeard of [true, false]) {
      const { watch, lead, losses, at } = watched();
      at(0, () => lead(0, 1));
      at(100, () => watch.onDrop(id(0), id(1)));
      if (isHeard) at(150, () => watch.onDeliver(id(0), id(1)));
      at(200, () => watch.onDrop(id(0), id(2)));
      at(300, () => watch.onSuspect(id(1), { suspect: id(0) }));
      expect(losses).toEqual([]);
      at(400, () => lead(1, 2));
      expect(losses).toEqual(isHeard ? [] : [{ node: 0, epoch: 1, timeUs: 100, fault: 8 }]);
      expect(watch.total()).toBe(isHeard ? 0 : 300);
    }
  });

  it('is not lost because a disconnected node suspects the leader', () => {
    const { world, watch, lead, losses, at } = watched();
    at(0, () => lead(0, 1));
    for (const other of [0, 1, 2, 3]) world.cut(4, other);
    world.held.set(id(0), 300);
    watch.onFaultEffect('sync-slowed');
    at(100, () => watch.onSuspect(id(4), { suspect: id(0) }));
    expect(losses).toEqual([]);
  });

  it('counts as detected if the leader steps down by itself', () => {
    const { world, leadership, watch, lead, takes, at } = watched();
    at(0, () => lead(0, 1));
    at(100, () => {
      world.down.add(id(1)).add(id(2)).add(id(3));
      watch.onCrash();
    });
    at(400, () => takes(0, 'follower', 1));
    expect(leadership.suspicions).toEqual([{ timeUs: 400, suspect: 0 }]);
  });
});

describe('a suspicion', () => {
  it('counts if the observer is across the partition', () => {
    const { world, leadership } = setting();
    for (const other of [1, 2, 3]) {
      world.cut(0, other);
      world.cut(4, other);
    }
    leadership.onSuspect(id(4), { suspect: id(0) });
    expect(leadership.suspicions).toEqual([]);
    world.time = 250;
    leadership.onSuspect(id(2), { suspect: id(0) });
    expect(leadership.suspicions).toEqual([{ timeUs: 250, suspect: 0 }]);
  });

  it('counts if the observer still hears the suspect but reaches a majority', () => {
    const { world, leadership } = setting();
    for (const other of [1, 2, 3]) world.cut(0, other);
    leadership.onSuspect(id(4), { suspect: id(0) });
    expect(leadership.suspicions).toHaveLength(1);
  });

  it('by an isolated node counts once its links heal, unless it was retracted', () => {
    for (const standing of [true, false]) {
      const { world, leadership } = setting(5, standing);
      for (const node of [0, 4]) for (const other of [0, 1, 2, 3, 4]) if (other !== node) world.cut(node, other);
      leadership.onSuspect(id(4), { suspect: id(0) });
      leadership.onSuspect(id(4), { suspect: id(1) });
      expect(leadership.suspicions).toEqual([{ timeUs: 0, suspect: 1 }]);
      world.time = 400;
      for (const other of [1, 2, 3]) world.blocked.delete(`4-${other}`);
      for (const other of [1, 2, 3]) world.blocked.delete(`${other}-4`);
      leadership.lookAgain();
      expect(leadership.suspicions.slice(1)).toEqual(standing ? [{ timeUs: 400, suspect: 0 }] : []);
    }
  });

  it('never counts if it is retracted during the isolation', () => {
    const { world, leadership } = setting(5, true);
    for (const node of [0, 4]) for (const other of [0, 1, 2, 3, 4]) if (other !== node) world.cut(node, other);
    leadership.onSuspect(id(4), { suspect: id(0) });
    leadership.onTrust(id(4), { trusted: id(0) });
    world.blocked.clear();
    leadership.lookAgain();
    expect(leadership.suspicions).toEqual([]);
  });

  it('of a crashed node counts from any observer', () => {
    const { world, leadership } = setting();
    world.down.add(id(0));
    leadership.onSuspect(id(4), { suspect: id(0) });
    expect(leadership.suspicions).toHaveLength(1);
  });
});

describe('an episode', () => {
  const started = (world: FakeWorld, nodes: readonly number[], verb = 'crash') =>
    ({
      id: 0,
      entry: { path: 'faults[0]', verb, lasts: null, modifiers: {}, subject: { kind: 'all' } },
      nodes: nodes.map(id),
      cut: [],
      startUs: world.time,
      endUs: null,
      waitedUs: 0,
    }) as unknown as Episode;

  function struck(
    strike: (world: FakeWorld) => void,
    { nodes = [2] as readonly number[], verb = 'crash', before = (_world: FakeWorld) => {} } = {},
  ) {
    const { world, leadership, watch, lead } = setting();
    const log = new EpisodeLog(world, new PermanentFailures(world), leadership, watch, null);
    lead(2, 7);
    before(world);
    const fault = started(world, nodes, verb);
    log.faultStarts(fault);
    strike(world);
    log.faultStarted(fault);
    return log.episodes[0]!;
  }

  it('records the leader and epoch from before the fault', () => {
    const crash = struck((world) => {
      world.down.add(id(2));
      world.roles.delete(id(2));
    });
    expect(crash).toMatchObject({ holder: 2, holderEpoch: 7, disablesLeader: true });
  });

  it('on another node does not disable the leader', () => {
    expect(struck((world) => world.down.add(id(0)), { nodes: [0] }).disablesLeader).toBe(false);
  });

  it('that takes the majority away disables the leader without targeting it', () => {
    const before = (world: FakeWorld) => {
      world.cut(2, 0);
      world.cut(2, 1);
    };
    const cut = struck((world) => world.cut(2, 3), { nodes: [3], verb: 'isolate', before });
    expect(cut.disablesLeader).toBe(true);
  });

  it('on another node does not disable a leader that is already cut off', () => {
    const before = (world: FakeWorld) => {
      for (const other of [0, 1, 3, 4]) world.cut(2, other);
    };
    expect(struck((world) => world.down.add(id(0)), { nodes: [0], before }).disablesLeader).toBe(false);
    expect(struck((world) => world.down.add(id(2)), { before }).disablesLeader).toBe(true);
  });
});
