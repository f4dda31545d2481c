import { describe, expect, it, vi } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { counter } from '../../../../src/core/models/counter.ts';
import type { Entry } from '../../../../src/protocols/replication/primary-backup/messages.ts';
import { acknowledgedSurvives } from '../../../../src/protocols/replication/primary-backup/properties/acknowledged-survives.ts';
import { promoteOnlyCurrent } from '../../../../src/protocols/replication/primary-backup/properties/promote-only-current.ts';
import { singlePrimary } from '../../../../src/protocols/replication/primary-backup/properties/single-primary.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';
import { entries } from './by-hand.ts';

/** Checks a property against three replicas and a client with session 7. */
class Replicas extends Trial {
  constructor(property: PropertyDefinition) {
    super(property, new FakeWorld(), counter);
  }

  holds(node: number, ...sequences: readonly number[]): this {
    const log = this.world.diskOf(id(node)).log<Entry>('log');
    for (const entry of entries(1, ...sequences)) log.append(entry);
    return this;
  }

  acknowledged(sequence: number, f = 'increment'): this {
    const client = id(3);
    this.tell('onInvoke', client, { process: 7, sequence, f, key: 'x1', value: null } as never);
    return this.tell('onOk', client, { process: 7, sequence, value: null } as never);
  }

  primary(node: number, epoch: number): this {
    return this.tell('onRole', id(node), { role: 'primary', epoch } as never);
  }

  backup(node: number, epoch: number): this {
    return this.tell('onRole', id(node), { role: 'backup', epoch });
  }

  knows(node: number, view: number): this {
    this.world.diskOf(id(node)).cell('view', 0).value = view;
    return this.tell('onCell', id(node), 'view', view);
  }

  accepts(node: number, view: number): this {
    return this.emit('onReplicaUpdate', node, { view });
  }
}

describe('single-primary', () => {
  it('is violated by two primaries in one view, even at different times', () => {
    const run = new Replicas(singlePrimary).primary(0, 2).primary(1, 3).primary(2, 2);
    expect(run.messages).toEqual(['view 2 has two primaries: n1 since 0.000 s, n3 since 0.000 s.']);
  });

  it('allows the same primary again in its view, and different primaries in different views', () => {
    expect(new Replicas(singlePrimary).primary(0, 2).primary(0, 2).primary(1, 3).violations).toEqual([]);
  });

  it('is violated by an update from a view older than one the replica has seen', () => {
    const run = new Replicas(singlePrimary).knows(1, 4).accepts(1, 4).accepts(2, 3).accepts(1, 3);
    expect(run.messages).toEqual(['n2 accepted an update from view 3 after seeing view 4.']);
  });

  it('forgets only the view numbers that a crash lost', () => {
    const run = new Replicas(singlePrimary).knows(1, 4);
    run.world.sync(1);
    run.knows(1, 6).tell('onCrash', id(1), { lostWrites: 1 } as never);
    expect(run.accepts(1, 3).accepts(1, 4).messages).toEqual([
      'n2 accepted an update from view 3 after seeing view 4.',
    ]);
  });

  it.each<[string, (run: Replicas) => Replicas]>([
    ['stored, even if it then stores an older one', (run) => run.knows(1, 4).when(15).knows(1, 3)],
    ['accepted an update from, even if it has not stored it', (run) => run.accepts(1, 4)],
    ['been primary of, even if it has not stored it', (run) => run.primary(1, 4)],
  ])('holds a replica to a view that it has %s', (_, see) => {
    const seen = () => see(new Replicas(singlePrimary).when(10)).when(20);
    expect(seen().accepts(1, 4).messages).toEqual([]);
    expect(seen().accepts(1, 3).evidence).toEqual([['n2 at 10', 'n2 at 20']]);
  });

  it('holds a restored replica only to the view in its backup', () => {
    const run = new Replicas(singlePrimary).knows(1, 2);
    run.world.diskOf(id(1)).backUp();
    run.knows(1, 4).accepts(1, 4).world.sync(1);
    run.world.diskOf(id(1)).exchange('backup');
    run.tell('onCrash', id(1), { lostWrites: 0 });
    expect(run.accepts(1, 1).accepts(1, 2).messages).toEqual([
      'n2 accepted an update from view 1 after seeing view 2.',
    ]);
  });

  it('takes a view only from a number in the cell of that name', () => {
    const stores = (cell: string, value: unknown) =>
      new Replicas(singlePrimary).tell('onCell', id(1), cell, value).accepts(1, 3);
    expect(stores('starts', 4).messages).toEqual([]);
    expect(stores('view', { number: 4 }).messages).toEqual([]);
    expect(stores('view', 4).messages).toHaveLength(1);
  });

  it('allows backups beside the primary of a view', () => {
    const run = new Replicas(singlePrimary).primary(0, 2).backup(1, 2);
    expect(run.messages).toEqual([]);
    expect(run.when(10).primary(1, 2).evidence).toEqual([['n1 at 0', 'n2 at 10']]);
  });
});

describe('promote-only-current', () => {
  it('is violated by a new primary that lacks an acknowledged update', () => {
    const run = new Replicas(promoteOnlyCurrent).holds(0, 1, 2).holds(1, 1).acknowledged(1).acknowledged(2);
    expect(run.primary(0, 3).messages).toEqual([]);
    expect(run.primary(1, 4).messages).toEqual([
      'n2 became primary of view 4 without command 2 of session 7, which had already been acknowledged.',
    ]);
  });

  it('ignores a replica that learns of its appointment after a later primary took over', () => {
    const run = new Replicas(promoteOnlyCurrent).holds(1, 1).primary(1, 4).acknowledged(1);
    expect(run.primary(0, 2).messages).toEqual([]);
    expect(run.primary(0, 4).messages).toHaveLength(1);
  });

  it('requires only updates that were already acknowledged', () => {
    const run = new Replicas(promoteOnlyCurrent).holds(0, 1).acknowledged(2, 'read').primary(1, 3).acknowledged(1);
    expect(run.messages).toEqual([]);
  });

  it('lets a backup lack an acknowledged update', () => {
    const run = new Replicas(promoteOnlyCurrent).primary(0, 1).acknowledged(1).backup(1, 2);
    expect(run).toMatchObject({ messages: [], hasCompared: false });
    expect(run.when(10).primary(1, 3)).toMatchObject({ evidence: [['c1 at 0', 'n2 at 10']], hasCompared: true });
  });

  it('reads the log a constant number of times for each update, however many promotions there are', () => {
    const readsFor = (promotions: number) => {
      const run = new Replicas(promoteOnlyCurrent);
      const read = vi.spyOn(run.world.diskOf(id(0)).log('log'), 'at');
      for (let view = 1; view <= promotions; view += 1) {
        run.holds(0, view).acknowledged(view).world.sync(0);
        run.tell('onCrash', id(0), { lostWrites: 0 }).primary(0, view);
      }
      return read.mock.calls.length;
    };
    expect(readsFor(200)).toBe(10 * readsFor(20));
  });

  it.each<[string, (run: Replicas) => unknown]>([
    ['a crash', (run) => run.world.diskOf(id(0)).crash()],
    [
      'a truncation',
      (run) => {
        run.world.sync(0);
        run.primary(0, 1).world.diskOf(id(0)).log('log').truncate(1);
        run.tell('onTruncate', id(0), 'log', 1);
      },
    ],
    [
      'the restoration of a backup',
      (run) => {
        run.world.sync(0);
        run.primary(0, 1).world.diskOf(id(0)).exchange('backup');
        run.tell('onFaultEffect', 'backup-restored');
      },
    ],
  ])('notices that %s removed an update since an earlier promotion, and that it has returned', (_, remove) => {
    const promoted = (...later: readonly number[]) => {
      const run = new Replicas(promoteOnlyCurrent).holds(0, 1).acknowledged(1);
      run.world.sync(0);
      run.world.diskOf(id(0)).backUp();
      remove(run.holds(0, 2).acknowledged(2).primary(0, 1));
      return run.holds(0, ...later).primary(0, 2);
    };
    expect(promoted(3).messages).toEqual([expect.stringContaining('without command 2 of session 7')]);
    expect(promoted(3, 2).messages).toEqual([]);
  });

  it('counts a late response only if it reports success', () => {
    const late = (outcome: 'ok' | 'rejected') =>
      new Replicas(promoteOnlyCurrent)
        .tell('onInvoke', id(3), { process: 7, sequence: 1, f: 'increment', key: 'x1', value: null })
        .tell('onLate', id(3), { process: 7, sequence: 1, outcome, value: null })
        .primary(1, 2);
    expect(late('rejected').messages).toEqual([]);
    expect(late('ok').messages).toHaveLength(1);
  });
});

describe('acknowledged-survives', () => {
  it('checks the most recent primary at the end of the run', () => {
    const run = new Replicas(acknowledgedSurvives)
      .holds(0, 1, 2)
      .holds(1, 1)
      .primary(1, 3)
      .acknowledged(1)
      .acknowledged(2);
    expect(run.messages).toEqual([]);
    expect(run.tell('onEnd').messages).toEqual([
      'an acknowledged update is lost: n2, the primary of view 3, does not have command 2 of session 7.',
    ]);
  });

  it('holds if the most recent primary has every update, regardless of the other replicas', () => {
    const run = new Replicas(acknowledgedSurvives).holds(0, 1).primary(1, 3).primary(0, 4).acknowledged(1);
    expect(run.tell('onEnd').messages).toEqual([]);
  });

  it('judges the primary of the highest view, and not a backup or a primary that was appointed late', () => {
    const run = () => new Replicas(acknowledgedSurvives).holds(0, 1).primary(0, 3).acknowledged(1);
    expect(run().backup(1, 4).tell('onEnd').messages).toEqual([]);
    expect(run().primary(1, 2).tell('onEnd').messages).toEqual([]);
    expect(run().primary(1, 4).tell('onEnd').messages).toHaveLength(1);
  });

  it('is not exercised by a run without a primary', () => {
    expect(new Replicas(acknowledgedSurvives).tell('onEnd')).toMatchObject({ messages: [], hasCompared: false });
  });
});
