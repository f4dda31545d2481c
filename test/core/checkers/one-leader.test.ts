import { describe, expect, it } from 'vitest';
import { type OneLeader, oneLeader } from '../../../src/core/checkers/liveness/one-leader.ts';
import { FakeWorld, id } from './fake-world.ts';
import { LivenessTrial } from './liveness-trial.ts';

class Election extends LivenessTrial<OneLeader> {
  constructor({ isImplied = false, servers = 3 } = {}) {
    super(
      (context) => oneLeader.create(context) as OneLeader,
      { leaderRole: 'leader', isImplied },
      new FakeWorld({ servers }),
    );
  }

  become(role: string, ...nodes: number[]): this {
    for (const node of nodes) {
      this.world.roles.set(id(node), { role, epoch: 1 });
      this.emit('onRole', node, { role, epoch: 1 });
    }
    return this;
  }

  crash(...nodes: number[]): this {
    for (const node of nodes) {
      this.world.down.add(id(node));
      this.emit('onCrash', node);
    }
    return this;
  }
}

describe('leader', () => {
  const withLeaders = (...nodes: number[]) => new Election().become('leader', ...nodes);

  it('is late after the crash of the leader, and unaffected by that of a follower', () => {
    expect(withLeaders(0).begin().when(1500).crash(0).end().kind).toBe('late');
    expect(withLeaders(0).begin().when(1500).crash(1).end()).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('is late if a replaced leader resumes and does not step down', () => {
    const run = withLeaders(0).begin();
    run.world.paused.add(id(0));
    run.emit('onPause', 0).become('leader', 1);
    run.world.paused.clear();
    expect(run.emit('onResume', 0).end().kind).toBe('late');
    expect(run.become('follower', 0).end().kind).toBe('met');
  });

  it('does not count a leader that is lost for good', () => {
    expect(withLeaders(0).lose(0).begin().end().kind).toBe('late');
    expect(withLeaders(0, 1).lose(0).begin().end().kind).toBe('met');
  });

  it('adds up only the periods with exactly one leader since a given time', () => {
    const run = new Election();
    run.when(50).become('candidate', 0);
    run.when(100).become('leader', 0);
    run.when(300).become('leader', 1);
    expect(run.when(500).monitor.heldFor(0)).toBe(200);
    run.when(600).become('follower', 0);
    const { monitor } = run.when(1000);
    expect(monitor.heldFor(0)).toBe(200 + 400);
    expect(monitor.heldFor(250)).toBe(50 + 400);
    expect(monitor.heldFor(700)).toBe(300);
  });

  it('applies only to a protocol that has a leader', () => {
    const protocol = { name: 'mine', leaderRole: null, replicatedLog: null, liveness: [] };
    expect(oneLeader.whyNotJudged!({ ...protocol, leaderRole: 'primary' })).toBeNull();
    expect(oneLeader.whyNotJudged!({ ...protocol, leaderRole: null })).not.toBeNull();
  });
});

describe('leader, if nobody has declared it,', () => {
  const implied = (servers = 3) => new Election({ isImplied: true, servers });
  const contested = (servers = 3) => implied(servers).become('candidate', 0);
  const kindOf = (run: Election) => run.begin().end().kind;

  it('expects a leader only of nodes that hold an election', () => {
    expect(kindOf(implied().become('worker', 0))).toBe('idle');
    expect(kindOf(implied().become('candidate', 0))).toBe('late');
    expect(kindOf(new Election().become('worker', 0))).toBe('late');
  });

  it('is met by one leader, but not by two', () => {
    expect(contested().begin().become('leader', 0).end().kind).toBe('met');
    expect(contested().begin().become('leader', 0, 1).end().kind).toBe('late');
  });

  it.each([
    [0, 'idle'],
    [2, 'late'],
  ])('excuses a second leader only if it was removed (node %i: %s)', (removed, kind) => {
    const run = implied().become('leader', 0, 1);
    run.world.members = run.world.servers.filter((node) => node !== removed);
    expect(kindOf(run)).toBe(kind);
  });

  it.each(['crash', 'lose'] as const)('expects a leader only while a majority is left (%s)', (fault) => {
    expect(kindOf(contested(4)[fault](3))).toBe('late');
    expect(kindOf(contested(4)[fault](2, 3))).toBe('idle');
  });

  it('counts that majority among the peers of the candidates', () => {
    const run = contested(5);
    Object.assign(run.world, { peersOf: () => [0, 1, 2] });
    expect(kindOf(run.crash(2, 3, 4))).toBe('late');
    expect(kindOf(run.crash(1))).toBe('idle');
  });

  it('expects no successor to a leader that has lied and still runs', () => {
    const withLiar = (liar: number) => {
      const run = implied(5).become('leader', 0).lose(0, liar);
      run.world.liars.add(id(liar));
      return run;
    };
    expect(kindOf(withLiar(0))).toBe('idle');
    expect(kindOf(withLiar(0).crash(0))).toBe('late');
    expect(kindOf(withLiar(1))).toBe('late');
  });
});
