import { describe, expect, it } from 'vitest';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import { uniform } from '../../../../src/core/sim/random/distributions.ts';
import {
  firstView,
  type ViewCopy,
  type ViewSync,
  type ViewSyncAck,
} from '../../../../src/protocols/replication/primary-backup/messages.ts';
import { id, ServiceByHand } from './by-hand.ts';

/** The second of five members, whose ballots are 6, 11 and so on. */
class Member extends ServiceByHand {
  constructor(disk = new NodeDisk(false)) {
    super(
      { viewElectionTimeout: uniform(150_000, 300_000), lease: 1000, clockBound: 0 },
      disk,
      [4, 3, 5, 6, 7].map(id),
    );
  }

  campaigns(): this {
    this.server.onViewElectionTimeout();
    return this;
  }

  hears(from: number, given: Partial<ViewSyncAck> = {}): this {
    return this.receive(from, { type: 'ViewSyncAck', ballot: 6, round: 0, promised: 6, copy: null, ...given });
  }

  isAsked(ballot: number, copy: ViewCopy | null = null): this {
    return this.receive(7, { type: 'ViewSync', ballot, round: copy?.version ?? 0, copy });
  }

  losePower(): Member {
    this.host.losePower();
    return new Member(this.host.disk);
  }

  /** Only the leader replicates its state in response to a ping. */
  leads(): boolean {
    this.taken('ViewSync');
    return this.ping(0, 1).taken('ViewSync').length > 0;
  }
}

const copyOf = (ballot: number, version: number, number: number): ViewCopy => ({
  ballot,
  version,
  state: { ...firstView(id(0)), number },
});

describe('a member of the view service', () => {
  it('stores nothing below its promise, even after a power failure', () => {
    const member = new Member()
      .isAsked(9)
      .losePower()
      .isAsked(4, copyOf(4, 1, 2));
    expect(member.taken('ViewSyncAck')).toMatchObject([{ ballot: 4, promised: 9, copy: null }]);
  });

  it('reports the newest copy that it has acknowledged, even after a power failure', () => {
    const member = new Member();
    for (const version of [1, 3, 2]) member.isAsked(4, copyOf(4, version, version));
    expect(member.losePower().isAsked(9).taken('ViewSyncAck')).toMatchObject([{ copy: copyOf(4, 3, 3) }]);
  });
});

describe('a candidate', () => {
  const almostElected = () => new Member().campaigns().hears(4);

  it('chooses a ballot of its own above its promise', () => {
    expect(new Member().isAsked(9).campaigns().taken('ViewSync', 4)).toMatchObject([{ ballot: 11 }]);
  });

  it('needs promises for its ballot from a majority', () => {
    expect(almostElected().hears(5).leads()).toBe(true);
    expect(almostElected().hears(4).leads()).toBe(false);
    expect(almostElected().hears(5, { ballot: 1, promised: 1 }).leads()).toBe(false);
    expect(almostElected().hears(5, { promised: 9 }).leads()).toBe(false);
    expect(almostElected().campaigns().hears(5, { ballot: 11, promised: 11 }).leads()).toBe(false);
  });

  it('gives up when it promises a higher ballot', () => {
    expect(almostElected().isAsked(9).hears(5).leads()).toBe(false);
  });

  it.each([0, 1, 2])('adopts the copy with the highest ballot and version (copy %i)', (place) => {
    const [own, first, second] = [copyOf(2, 9, 2), copyOf(4, 1, 3)].toSpliced(place, 0, copyOf(4, 2, 4));
    const member = new Member()
      .isAsked(own!.ballot, own)
      .campaigns()
      .hears(4, { copy: first! })
      .hears(5, { copy: second! });
    expect(member.taken('ViewSync').at(-1)).toMatchObject({ copy: { ballot: 6, state: { number: 4 } } });
  });
});

describe('the leader', () => {
  const elected = () => new Member().campaigns().hears(4).hears(5);

  it('answers a ping only after a majority has confirmed a later round', () => {
    const member = elected().ping(0, 1).hears(4, { round: 2 }).hears(5, { round: 1 });
    expect(member.taken('View')).toEqual([]);
    expect(member.hears(5, { round: 2 }).taken('View')).toHaveLength(1);
  });

  it('syncs a changed view before it replicates it', () => {
    const member = elected()
      .ping(1, 1)
      .ping(0, 1, { acknowledges: true, synced: [id(1)] });
    const { copy } = member.taken<ViewSync>('ViewSync').at(-1)!;
    expect(copy).toMatchObject({ version: 3, state: { number: 2 } });
    expect(member.losePower().isAsked(4).taken('ViewSyncAck')).toMatchObject([{ promised: 6, copy }]);
  });

  it('waits for a lease that its predecessor may have granted', () => {
    const state = { number: 3, primary: null, backups: [id(1)], acknowledged: false, deposed: id(0) };
    const member = new Member().campaigns().hears(4, { copy: { ballot: 4, version: 1, state } });
    member.host.time = 5000;
    expect(member.hears(5).ping(1, 3).view.primary).toBeNull();
    member.host.time = 6000;
    expect(member.ping(1, 3).view.primary).toBe(1);
  });

  it('steps down for a higher ballot', () => {
    expect(elected().hears(4, { round: 1, promised: 9 }).leads()).toBe(false);
    expect(
      elected()
        .isAsked(9, copyOf(9, 1, 2))
        .leads(),
    ).toBe(false);
    expect(
      elected()
        .isAsked(4, copyOf(4, 1, 2))
        .leads(),
    ).toBe(true);
  });

  it('does not start its rounds again after a late promise', () => {
    const member = elected().hears(6).ping(0, 1);
    expect(member.taken<ViewSync>('ViewSync', 4).map(({ round }) => round)).toEqual([0, 1, 2]);
  });
});
