import { describe, expect, it } from 'vitest';
import type {
  Position,
  Replicate,
  ReplicateAck,
  Transfer,
  View,
} from '../../../../src/protocols/replication/primary-backup/messages.js';
import { NodeDisk } from '../../../../src/sim/disk/node-disk.js';
import { CLIENT, command, entries, id, ReplicaByHand } from './by-hand.js';

describe('an update (Budhiraja et al. 1993, section 4)', () => {
  it.each([
    { mode: 'synchronous', after: [0, 0, 1] },
    { mode: 'semi-synchronous', after: [0, 1, 1] },
    { mode: 'asynchronous', after: [1, 1, 1] },
  ])('is acknowledged in $mode mode once enough backups have stored it', ({ mode, after }) => {
    const replica = new ReplicaByHand({ mode }).primary().ask(1);
    const answers = [replica.outcomes.length];
    for (const backup of [1, 2]) answers.push(replica.acknowledge(backup, 1, 2).outcomes.length);
    let total = 0;
    expect(answers.map((count) => (total += count))).toEqual(after);
  });

  it('is not acknowledged before it is durable on the primary', () => {
    const disk = new NodeDisk(false);
    const sync = () => {
      disk.journal.startSync(disk.files);
      disk.journal.endSync(disk.files);
    };
    const replica = new ReplicaByHand({}, disk).primary().ask(1).acknowledge(1, 1, 2).acknowledge(2, 1, 2);
    expect(replica.outcomes).toEqual([]);
    sync();
    replica.server.onDurable();
    expect(replica.outcomes).toEqual(['ok']);
  });

  it('is applied once, however often it is retried', () => {
    const replica = new ReplicaByHand({ mode: 'asynchronous' }).primary().ask(1, 1);
    expect(replica.outcomes).toEqual(['ok', 'ok']);
    expect(replica.server.status()).toMatchObject({ log: 1 });
  });

  it('is redirected by a replica that is not the primary', () => {
    const replica = new ReplicaByHand().view(3, 1, { backups: [id(0)] }).ask(1);
    const [reply] = replica.taken<{ type: 'Reply'; result: unknown }>('Reply', CLIENT);
    expect(reply!.result).toEqual({ outcome: 'redirect', hint: 1 });
  });
});

describe('replication', () => {
  it('is batched while a request to the backup is in flight', () => {
    const replica = new ReplicaByHand().primary();
    replica.taken('Replicate');
    expect(replica.ask(1, 2, 3).taken<Replicate>('Replicate', 1)).toMatchObject([{ exchange: 2, entries: [{}] }]);
    const [next] = replica.acknowledge(1, 1, 2).taken<Replicate>('Replicate', 1);
    expect(next).toMatchObject({ exchange: 3, previous: { length: 1 }, entries: entries(2, 2, 3) });
  });

  it('is retransmitted if no reply arrives, and a duplicate reply is ignored', () => {
    const replica = new ReplicaByHand().primary();
    replica.taken('Replicate');
    replica.ask(1, 2).server.onResendTimeout();
    expect(replica.taken<Replicate>('Replicate', 1).map(({ exchange }) => exchange)).toEqual([2, 2]);
    expect(replica.acknowledge(1, 1, 2).taken('Replicate', 1)).toHaveLength(1);
    expect(replica.acknowledge(1, 1, 2).taken('Replicate', 1)).toHaveLength(0);
  });

  it('is rejected by a backup that is missing the preceding entry', () => {
    const replica = new ReplicaByHand().view(2, 1, { backups: [id(0)] });
    const message = {
      type: 'Replicate',
      view: 2,
      previous: { view: 2, length: 5 },
      entries: [],
      committed: 0,
    } as const;
    const [answer] = replica.receive(1, { ...message, exchange: 4 }).taken<ReplicateAck>('ReplicateAck');
    expect(answer).toMatchObject({ held: null, position: { view: 0, length: 0 }, exchange: 4 });
  });
});

describe('state transfer', () => {
  it('continues while updates arrive, and takes effect with the last chunk', () => {
    const replica = new ReplicaByHand().view(2, 1);
    const part = { type: 'Transfer', view: 2, total: 3, exchange: 1 } as const;
    replica.receive(1, { ...part, previous: { view: 0, length: 0 }, entries: entries(1, 1, 2) });
    expect(replica.server.status()).toMatchObject({ log: 0 });
    // An out-of-order chunk is ignored, and the reply indicates where to resume.
    const [answer] = replica
      .receive(1, { ...part, previous: { view: 2, length: 3 }, entries: [] })
      .taken<ReplicateAck>('ReplicateAck')
      .slice(-1);
    expect(answer).toMatchObject({ held: null, received: 2 });
    replica.receive(1, { ...part, previous: { view: 1, length: 2 }, entries: entries(2, 3) });
    expect(replica.server.status()).toMatchObject({ log: 3 });
    expect(replica.marked('state-transferred')).toBe(true);
  });

  it('is followed by the updates that arrived in the meantime', () => {
    const replica = new ReplicaByHand({ mode: 'asynchronous' }).primary().ask(1, 2);
    replica.view(2, 0, { backups: [], joining: [id(2)] }).view(2, 0, { backups: [], joining: [id(1)] });
    const asked = replica.lacks(1, { view: 0, length: 0 }, 1).taken<Transfer>('Transfer', 1);
    expect(asked).toMatchObject([{ previous: { length: 0 }, total: 2, exchange: 2 }]);
    replica.ask(3).hear(1, { held: 2, received: 2, exchange: 2 });
    expect(replica.taken<Replicate>('Replicate', 1)).toMatchObject([
      { previous: { length: 2 }, entries: entries(2, 3) },
    ]);
  });
});

describe('a state transfer to a replica', () => {
  /** n1, the primary of view 2 with four entries, receives the log position of n2. */
  const sentAfter = (position: Position) => {
    const replica = new ReplicaByHand({ mode: 'asynchronous' }).primary().ask(1, 2, 3, 4);
    replica.view(2, 0, { backups: [] }).view(2, 0, { backups: [], joining: [id(1)] });
    return replica.lacks(1, position, 1).taken<Transfer>('Transfer', 1);
  };

  it('that is only behind starts at the end of its log', () => {
    expect(sentAfter({ view: 2, length: 3 })).toMatchObject([{ previous: { view: 2, length: 3 }, total: 4 }]);
  });

  it('whose log has diverged or is longer starts from the beginning', () => {
    for (const position of [
      { view: 1, length: 3 },
      { view: 2, length: 5 },
    ]) {
      expect(sentAfter(position)).toMatchObject([{ previous: { length: 0 }, entries: entries(2, 1, 2), total: 4 }]);
    }
  });

  it('continues from the matching prefix of its log', () => {
    const answerTo = (view: number) => {
      const replica = new ReplicaByHand().view(2, 1);
      const replicate = { type: 'Replicate', view: 2, previous: { view: 0, length: 0 }, committed: 0 } as const;
      replica.receive(1, { ...replicate, entries: entries(2, 1, 2), exchange: 1 });
      const rest = { previous: { view, length: 2 }, entries: entries(2, 3), total: 3 };
      replica.receive(1, { type: 'Transfer', view: 2, ...rest, exchange: 2 });
      return replica.taken<ReplicateAck>('ReplicateAck').at(-1);
    };
    expect(answerTo(2)).toMatchObject({ held: 3, received: 3 });
    expect(answerTo(1)).toMatchObject({ held: null, received: 0 });
  });
});

describe('fencing', () => {
  const stale = { type: 'Replicate', view: 2, previous: { view: 0, length: 0 }, committed: 0, exchange: 1 } as const;

  it('rejects an update from an earlier view and reports the current view', () => {
    const replica = new ReplicaByHand().view(5, null);
    const [answer] = replica.receive(1, { ...stale, entries: entries(2, 1) }).taken<ReplicateAck>('ReplicateAck');
    expect(answer).toMatchObject({ view: 5, held: null });
    expect(replica.server.status()).toMatchObject({ log: 0 });
  });

  it('survives a crash', () => {
    const disk = new NodeDisk(true);
    new ReplicaByHand({}, disk).view(5, null);
    const replica = new ReplicaByHand({}, disk).receive(1, { ...stale, entries: entries(2, 1) });
    expect(replica.server.status()).toMatchObject({ log: 0, view: 5 });
  });

  it('stops a deposed primary', () => {
    const replica = new ReplicaByHand().primary().hear(1, { view: 7, refused: true, exchange: 2 }).ask(1);
    expect(replica.outcomes).toEqual(['redirect']);
  });

  it('can be disabled', () => {
    const replica = new ReplicaByHand({ fencing: false })
      .view(5, null)
      .receive(1, { ...stale, entries: entries(2, 1) });
    expect(replica.server.status()).toMatchObject({ log: 1 });
  });
});

describe('a lease (Gray & Cheriton 1989)', () => {
  const read = (replica: ReplicaByHand) => {
    replica.server.onRequest(CLIENT, command(8, 'read'));
    return replica.outcomes;
  };
  const leased = (given: Partial<View>) =>
    new ReplicaByHand().primary().view(2, 0, { backups: [id(1), id(2)], lease: 100_000, ...given });

  it('allows local reads for slightly less than its duration, measured from the ping', () => {
    const replica = leased({ sentUs: 0 });
    replica.host.time = 98_999;
    expect(read(replica)).toEqual(['ok']);
    replica.host.time = 99_000;
    expect(read(replica)).toEqual([]);
  });

  it('ends with the view', () => {
    expect(read(leased({ sentUs: 0 }).hear(1, { view: 7, refused: true, exchange: 2 }))).toEqual(['redirect']);
  });
});
