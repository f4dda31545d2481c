import { describe, expect, it } from 'vitest';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type {
  Ping,
  Position,
  Replicate,
  ReplicateAck,
  Transfer,
  View,
} from '../../../../src/protocols/replication/primary-backup/messages.ts';
import { CLIENT, command, entries, id, ReplicaByHand } from './by-hand.ts';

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

const START = { view: 0, length: 0 };

function update(view: number, given: Partial<Replicate> = {}): Replicate {
  return { type: 'Replicate', view, previous: START, entries: [], committed: 0, exchange: 1, ...given };
}

describe('a backup', () => {
  const holding = (committed = 0) =>
    new ReplicaByHand().receive(1, update(2, { entries: entries(2, 1, 2), committed }));

  it('syncs an update and its view before it acknowledges them', () => {
    const disk = new NodeDisk(false);
    new ReplicaByHand({}, disk).receive(1, update(2, { entries: entries(2, 1) })).host.losePower();
    expect(new ReplicaByHand({}, disk).server.status()).toMatchObject({ view: 2, log: 1 });
  });

  it('syncs a view before it reports having seen it', () => {
    const disk = new NodeDisk(false);
    const replica = new ReplicaByHand({}, disk).view(5, null);
    replica.server.onReportTimeout();
    replica.host.losePower();
    expect(new ReplicaByHand({}, disk).server.status().view).toBe(5);
  });

  it('ignores a delayed view in which it was the primary', () => {
    expect(new ReplicaByHand().view(5, 1).view(2, 0).ask(1).outcomes).toEqual(['redirect']);
  });

  it('keeps its later entries after a delayed update, but neither acknowledges nor commits them', () => {
    const replica = holding().receive(1, update(3, { entries: entries(2, 1), committed: 2 }));
    expect(replica.taken('ReplicateAck')).toMatchObject([{ held: 2 }, { held: 1 }]);
    expect(replica.server.status()).toMatchObject({ log: 2, committed: 1 });
  });

  it('replaces conflicting entries, even if it has applied them', () => {
    const replica = holding(2).receive(2, update(4, { entries: entries(4, 3), committed: 1 }));
    expect(replica.server.status()).toMatchObject({ log: 1, committed: 1 });
    expect(replica.host.observed.at(-1)).toMatchObject({ kind: 'apply', index: 1, sequence: 3 });
  });

  it.each([
    ['keeps its last entry if that is sent again', entries(2, 1, 2)],
    ['replaces its last entry if only that conflicts', [...entries(2, 1), ...entries(4, 3)]],
  ])('%s', (_, sent) => {
    const log = holding()
      .receive(2, update(4, { entries: sent }))
      .host.disk.log('log');
    expect(log.slice(1, log.length)).toEqual(sent);
  });

  it('installs a second state transfer in the same view before it acknowledges it', () => {
    const replica = new ReplicaByHand();
    for (const sent of [entries(2, 1), entries(2, 1, 2)]) {
      replica.receive(1, { ...update(2, { entries: sent }), type: 'Transfer', total: sent.length });
      expect(replica.server.status().log).toBe(sent.length);
    }
  });

  it('rejects a state transfer from an earlier view', () => {
    const transfer = { ...update(1, { entries: entries(1, 3) }), type: 'Transfer', total: 1 } as const;
    expect(holding().receive(2, transfer).server.status().log).toBe(2);
  });

  it('does not combine the chunks of two views', () => {
    const chunk = { type: 'Transfer', total: 2, exchange: 1 } as const;
    const replica = new ReplicaByHand().receive(1, { ...chunk, view: 2, previous: START, entries: entries(2, 1) });
    replica.receive(1, { ...chunk, view: 6, previous: { view: 4, length: 1 }, entries: entries(4, 3) });
    expect(replica.taken('ReplicateAck').at(-1)).toMatchObject({ held: null, received: 0 });
  });

  it('votes to replace the primary only after deadAfter without a beacon of the current view', () => {
    const replica = new ReplicaByHand({ voting: true }).view(2, 1);
    const votesAt = (timeUs: number, view: number) => {
      replica.host.time = timeUs;
      replica.receive(1, { type: 'Beacon', view }).server.onReportTimeout();
      return replica.taken('PrimaryLost').length;
    };
    expect(votesAt(50_000, 2)).toBe(0);
    expect(votesAt(149_999, 1)).toBe(0);
    expect(votesAt(150_000, 1)).toBe(1);
  });

  it('reports no view in a keep-alive, which does not wait for the disk', () => {
    const replica = new ReplicaByHand({ heartbeatsWaitForDisk: false }, new NodeDisk(false)).view(5, null);
    replica.server.onReportTimeout();
    replica.server.onReportTimeout();
    expect(replica.host.unforced).toMatchObject([{ message: { view: 0, acknowledges: false } }]);
  });
});

describe('a primary', () => {
  const backups = [id(1), id(2)];
  const promoted = (options = {}, view: Partial<View> = {}) =>
    new ReplicaByHand(options).receive(1, update(1, { entries: entries(1, 1, 2) })).view(2, 0, { backups, ...view });
  const acknowledgesView = (replica: ReplicaByHand) => {
    replica.server.onReportTimeout();
    return replica.taken<Ping>('Ping').at(-1)!.acknowledges;
  };

  it('counts only acknowledgements from the current view', () => {
    const replica = new ReplicaByHand()
      .primary()
      .ask(1)
      .view(3, 0, { backups: [id(1)] });
    expect(replica.acknowledge(1, 1, 2, 2).outcomes).toEqual([]);
    expect(replica.acknowledge(1, 1, 2, 3).outcomes).toEqual(['ok']);
  });

  it('does not count a replica that is still joining', () => {
    const replica = new ReplicaByHand()
      .primary()
      .view(3, 0, { backups: [id(1)], joining: [id(2)] })
      .ask(1);
    expect(replica.acknowledge(2, 1, 2, 3).outcomes).toEqual([]);
  });

  it('does not count a state transfer before its last chunk', () => {
    const replica = promoted().acknowledge(1, 2, 1).lacks(2, START, 1);
    expect(replica.hear(2, { received: 1, exchange: 2 }).server.status().committed).toBe(0);
    expect(replica.hear(2, { received: 2, held: 2, exchange: 3 }).server.status().committed).toBe(2);
  });

  it('forgets what its backups held when it is deposed', () => {
    const replica = new ReplicaByHand().primary().ask(1).acknowledge(1, 1, 2).view(4, 2);
    expect(replica.view(7, 0, { backups: [id(1)] }).server.status().committed).toBe(0);
  });

  it('steps down for an update of a later view, and does not answer its client with that update', () => {
    const replica = new ReplicaByHand()
      .primary()
      .ask(1)
      .receive(1, update(4, { entries: entries(4, 2), committed: 1 }));
    expect(replica.server.status()).toMatchObject({ role: 'backup', committed: 1 });
    expect(replica.outcomes).toEqual([]);
  });

  it('commits nothing in a view without a primary', () => {
    const replica = new ReplicaByHand().primary().ask(1).view(3, null);
    replica.server.onDurable();
    expect(replica.server.status()).toMatchObject({ role: 'backup', committed: 0 });
    expect(acknowledgesView(replica)).toBe(false);
  });

  it.each([
    [2, ['ok']],
    [3, ['redirect']],
  ])('commits and accepts updates with one backup only if minInSync allows it (%i)', (minInSync, outcomes) => {
    const replica = new ReplicaByHand({ minInSync }).primary().ask(1).acknowledge(1, 1, 2);
    expect(replica.view(3, 0, { backups: [id(1)] }).ask(2).outcomes).toEqual(outcomes);
  });

  it.each([
    ['minReplicas have responded', { minReplicas: 2, replicaTimeout: 49_999 }],
    ['the view service has responded', { demoteAfter: 50_000 }],
  ])('accepts updates only if %s recently', (_, options) => {
    const replica = new ReplicaByHand({ mode: 'asynchronous', ...options }).primary();
    replica.host.time = 49_999;
    expect(replica.ask(1).outcomes).toEqual(['ok']);
    replica.host.time = 50_000;
    expect(replica.ask(2).outcomes).toEqual(['redirect']);
  });

  it('is not appointed by the response to a ping that is older than demoteAfter', () => {
    const replica = new ReplicaByHand({ demoteAfter: 50_000 });
    replica.host.time = 50_000;
    expect(replica.view(2, 0, { sentUs: 0 }).server.status().role).toBe('backup');
    expect(replica.view(2, 0, { sentUs: 1 }).server.status().role).toBe('primary');
  });

  it.each<[string, (replica: ReplicaByHand) => void, Partial<Ping>]>([
    ['stop', ({ server }) => server.onShutdownSignal(), { leaving: true }],
    [
      'switchover',
      ({ server }) => server.onReconfigure(CLIENT, { type: 'Reconfigure', change: 'transfer', node: id(2) }),
      { successor: id(2) },
    ],
  ])('rejects updates during a %s, and hands over only once its log is replicated', (_, begin, handover) => {
    const replica = new ReplicaByHand({ mode: 'asynchronous' }).primary().ask(1).acknowledge(1, 1, 2);
    begin(replica);
    replica.server.onReportTimeout();
    expect(replica.taken('Ping')).not.toContainEqual(expect.objectContaining(handover));
    expect(replica.ask(2).outcomes).toEqual(['redirect']);
    expect(replica.acknowledge(2, 1, 2).taken('Ping')).toMatchObject([handover]);
  });

  describe.each(['synchronous', 'semi-synchronous'])('acknowledges a %s view only once every backup has', (mode) => {
    it('the log that the primary inherited', () => {
      const replica = promoted({ mode }).acknowledge(1, 2, 1);
      expect(acknowledgesView(replica)).toBe(false);
      expect(acknowledgesView(replica.acknowledge(2, 1, 1))).toBe(false);
      replica.server.onResendTimeout();
      expect(acknowledgesView(replica.acknowledge(2, 2, 2))).toBe(true);
    });

    it('replied, and filled any gap that it has reported since', () => {
      const replica = new ReplicaByHand({ mode }).view(2, 0, { backups: [id(1)] });
      expect(acknowledgesView(replica)).toBe(false);
      replica.acknowledge(1, 0, 1).ask(1).acknowledge(1, 1, 2).ask(2);
      expect(acknowledgesView(replica.lacks(1, START, 3))).toBe(false);
      expect(acknowledgesView(replica.hear(1, { held: 2, received: 2, exchange: 4 }))).toBe(true);
    });

    it('the updates that were committed before it joined', () => {
      const replica = new ReplicaByHand({ mode })
        .view(2, 0, { joining: [id(1)] })
        .acknowledge(1, 0, 1)
        .ask(1);
      expect(acknowledgesView(replica.view(3, 0, { backups: [id(1)] }))).toBe(false);
      expect(acknowledgesView(replica.acknowledge(1, 1, 2, 3))).toBe(true);
    });
  });

  it('uses its lease only for reads, and only once it has applied the log that it inherited', () => {
    const outcomes = (replica: ReplicaByHand, f: string) => {
      replica.server.onRequest(CLIENT, command(8, f));
      return replica.outcomes;
    };
    const leased = () => promoted({}, { lease: 100_000 }).acknowledge(1, 2, 1);
    expect(outcomes(leased(), 'read')).toEqual([]);
    expect(outcomes(leased().acknowledge(2, 2, 1), 'read')).toEqual(['ok']);
    expect(outcomes(leased().acknowledge(2, 2, 1), 'increment')).toEqual([]);
    expect(outcomes(leased().acknowledge(2, 2, 1).view(3, 0, { backups }), 'read')).toEqual([]);
  });
});
