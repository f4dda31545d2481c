import { describe, expect, it } from 'vitest';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { PingRequest, View } from '../../../../src/protocols/replication/primary-backup/messages.ts';
import { id, type Options, ServiceByHand } from './by-hand.ts';

const dead = (given: Options = {}) => new ServiceByHand(given).settled().silence(120, 1, 2);

describe('the next view', () => {
  it('includes a backup as soon as the primary reports that it has caught up', () => {
    const service = new ServiceByHand()
      .ping(0, 1)
      .ping(1, 1)
      .ping(0, 1, { acknowledges: true, synced: [id(1)] });
    expect(service.view).toEqual({ number: 2, primary: 0, backups: [1] });
  });

  it('waits until the primary has acknowledged the current one', () => {
    const service = new ServiceByHand()
      .ping(0, 1)
      .ping(1, 1)
      .ping(0, 1, { acknowledges: true, synced: [id(1)] });
    service.silence(200, 1);
    expect(service.view).toEqual({ number: 2, primary: 0, backups: [1] });
  });

  it('excludes a dead backup', () => {
    expect(new ServiceByHand().settled().silence(120, 0, 1).view).toEqual({ number: 3, primary: 0, backups: [1] });
  });

  it('survives a crash of the view service', () => {
    const disk = new NodeDisk(true);
    new ServiceByHand({}, disk).settled();
    expect(new ServiceByHand({}, disk).view).toEqual({ number: 2, primary: 0, backups: [1, 2] });
  });
});

describe('a failed primary', () => {
  it('is first replaced by a view with no primary', () => {
    expect(dead().view).toEqual({ number: 3, primary: null, backups: [1, 2] });
  });

  it('is replaced by the most up-to-date replica that has seen that view', () => {
    const service = dead().ping(1, 2, { position: { view: 2, length: 9 } });
    expect(service.view.primary).toBeNull();
    expect(service.ping(2, 3, { position: { view: 2, length: 7 } }).view).toEqual({
      number: 4,
      primary: 2,
      backups: [],
    });
  });

  it('is replaced in semi-synchronous mode only when enough replicas have reported to cover every acknowledged update', () => {
    const service = dead({ mode: 'semi-synchronous', acks: 1 }).ping(1, 3, { position: { view: 2, length: 7 } });
    expect(service.view.primary).toBeNull();
    expect(service.ping(2, 3, { position: { view: 2, length: 9 } }).view.primary).toBe(2);
  });

  it('is not replaced by a replica that was not a backup in an acknowledged view', () => {
    const service = new ServiceByHand({ backups: 1 }).ping(0, 1).ping(1, 1).ping(2, 1);
    service.ping(0, 1, { acknowledges: true, synced: [id(1)] }).ping(0, 2, { acknowledges: true });
    service.silence(200, 2);
    expect(service.view).toEqual({ number: 2, primary: 0, backups: [1] });
    expect(service.marked('no-successor')).toBe(true);
  });

  it('is not replaced before its lease expires', () => {
    const service = new ServiceByHand({ lease: 200_000 }).settled().ping(0, 2).silence(120, 1, 2).silence(60, 1, 2);
    expect(service.view).toMatchObject({ number: 3, primary: null });
    expect(service.silence(40, 1, 2).view.primary).toBe(1);
  });
});

describe('failback', () => {
  it('deposes a healthy primary once the first replica is its backup', () => {
    const service = dead({ failback: true, failbackPause: 0 }).ping(1, 3).ping(1, 4, { acknowledges: true });
    expect(service.view).toMatchObject({ number: 4, primary: 1 });
    service
      .ping(0, 4)
      .ping(1, 4, { acknowledges: true, synced: [id(0)] })
      .ping(1, 5, { acknowledges: true });
    // A replica that has not seen this view may miss the next ones too.
    expect(service.view).toMatchObject({ number: 5, primary: 1 });
    expect(service.ping(0, 5).view).toMatchObject({ number: 6, primary: null, backups: [0] });
    // The service waits for the old primary, which may be the only replica with the latest updates.
    expect(service.ping(0, 6).view.primary).toBeNull();
    expect(service.ping(1, 6).view).toMatchObject({ number: 7, primary: 0 });
  });
});

describe('the failure detector of the view service', () => {
  it('tries indirect pings before it suspects a replica, with swim', () => {
    const service = new ServiceByHand({ detector: 'swim' }).settled().silence(120, 1, 2);
    expect(service.taken<PingRequest>('PingRequest')).toEqual([1, 2].map(() => ({ type: 'PingRequest', target: 0 })));
    service.receive(1, { type: 'PingAck', target: id(0) }).silence(60, 1, 2);
    expect(service.view).toMatchObject({ number: 2, primary: 0 });
    expect(service.silence(240, 1, 2).view).toMatchObject({ number: 3, primary: null });
  });

  it('is faster than a fixed timeout for regular pings, with phi-accrual', () => {
    const service = new ServiceByHand({ detector: 'phi-accrual' }).settled().silence(400, 0, 1, 2).silence(60, 1, 2);
    expect(service.view).toMatchObject({ number: 3, primary: null });
  });

  it('does not count its own pause as silence from the replicas', () => {
    const service = new ServiceByHand().settled();
    service.host.time += 500_000;
    service.server.onCheckTimeout();
    expect(service.view).toMatchObject({ number: 2, primary: 0 });
  });
});

it('replies to each ping with the current view', () => {
  const service = new ServiceByHand().settled().ping(1, 2, { sentUs: 7 });
  expect(service.taken<View>('View', 1)).toEqual([
    { type: 'View', number: 2, primary: 0, backups: [1, 2], joining: [], sentUs: 7, lease: 0 },
  ]);
});

it('syncs a view before it announces it', () => {
  const disk = new NodeDisk(false);
  new ServiceByHand({}, disk).settled().host.losePower();
  expect(new ServiceByHand({}, disk).view).toEqual({ number: 2, primary: 0, backups: [1, 2] });
});

it.each([
  ['its primary', 0, 2, true, null],
  ['no ping without an acknowledgement', 0, 2, false, 0],
  ['no ping of an earlier view', 0, 1, true, 0],
  ['no backup', 1, 2, true, 0],
])('a view is acknowledged by %s', (_, from, view, acknowledges, primary) => {
  const service = new ServiceByHand().ping(1, 1).ping(0, 1, { acknowledges: true, synced: [id(1)] });
  expect(service.ping(from, view, { acknowledges }).silence(120, 1).view.primary).toBe(primary);
});

it('a switchover waits until the primary has acknowledged the view', () => {
  const service = new ServiceByHand().ping(1, 1).ping(0, 1, { acknowledges: true, synced: [id(1)] });
  expect(service.ping(0, 2, { successor: id(1) }).view.primary).toBe(0);
  expect(service.ping(0, 2, { successor: id(1), acknowledges: true }).view.primary).toBeNull();
});

it('a switchover waits for the old primary, which may have the only copy of an update', () => {
  const service = new ServiceByHand({ mode: 'asynchronous' }).settled().ping(0, 2, { successor: id(2) });
  expect(service.ping(1, 3).ping(2, 3).view.primary).toBeNull();
  expect(service.ping(0, 3).view.primary).toBe(2);
});

it('no backup joins a view that the primary has not acknowledged', () => {
  const service = new ServiceByHand().ping(1, 1);
  expect(service.ping(0, 1, { synced: [id(1)] }).view.backups).toEqual([]);
  expect(service.ping(0, 1, { synced: [id(1)], acknowledges: true }).view.backups).toEqual([1]);
});

it('only the primary of the current view can ask for a switchover', () => {
  const service = new ServiceByHand().settled();
  expect(service.ping(0, 1, { successor: id(2) }).ping(1, 2, { successor: id(2) }).view.primary).toBe(0);
});

it('an unclean election promotes a replica outside the view only if no backup is left', () => {
  const successors = (...live: number[]) =>
    new ServiceByHand({ backups: 1, uncleanElection: true }).settled().silence(120, ...live).view;
  expect(successors(0, 2).primary).toBe(0);
  expect(successors(1, 2)).toMatchObject({ primary: null, backups: [1] });
  expect(successors(2)).toMatchObject({ primary: null, backups: [2] });
});

it('no replica counts as two backups', () => {
  const service = new ServiceByHand().ping(1, 1);
  for (const view of [1, 2]) service.ping(0, view, { acknowledges: true, synced: [id(1)] });
  expect(service.view.backups).toEqual([1]);
});

describe('the successor', () => {
  const at = (view: number, length: number) => ({ position: { view, length } });
  const failing = () => dead({ mode: 'semi-synchronous' });

  it.each([
    [at(2, 3), at(2, 2)],
    [at(2, 1), at(1, 9)],
  ])('has the latest view in its log, and then the longest log: %j', (ahead, behind) => {
    expect(failing().ping(1, 3, ahead).ping(2, 3, behind).view.primary).toBe(1);
    expect(failing().ping(1, 3, behind).ping(2, 3, ahead).view.primary).toBe(2);
  });

  it('is the old primary if that reports more, but only after it has seen the view without a primary', () => {
    const service = failing().ping(1, 3, at(2, 1));
    expect(service.ping(0, 2, at(2, 2)).view.primary).toBeNull();
    expect(service.ping(0, 3, at(2, 2)).view.primary).toBe(0);
  });

  it('must not lack an update that only a replica with priority 0 has', () => {
    const primary = (length: number) =>
      failing()
        .ping(1, 3, { ...at(2, length), priority: 0 })
        .ping(2, 3, at(2, 1)).view.primary;
    expect(primary(1)).toBe(2);
    expect(primary(2)).toBeNull();
  });

  it('is at most maxLag entries behind', () => {
    const service = new ServiceByHand({ mode: 'asynchronous', maxLag: 2 })
      .settled()
      .ping(0, 2, at(2, 5))
      .ping(0, 2, at(2, 4))
      .silence(120, 1);
    expect(service.ping(1, 3, at(2, 2)).view.primary).toBeNull();
    expect(service.ping(1, 3, at(2, 3)).view.primary).toBe(1);
  });
});

describe('a lease', () => {
  const LEASE = { lease: 200_000, clockBound: 0.25 };
  const primaryAt = (service: ServiceByHand, timeUs: number) => {
    service.host.time = timeUs;
    return service.ping(1, 3).view.primary;
  };

  it('delays a failover from its last renewal, with an allowance for drift', () => {
    const service = new ServiceByHand(LEASE).settled().silence(40, 0, 1, 2).silence(120, 1, 2);
    expect(primaryAt(service, 289_999)).toBeNull();
    expect(primaryAt(service, 290_000)).toBe(1);
  });

  it('is assumed to be new after a restart of the view service', () => {
    const service = new ServiceByHand(LEASE, dead(LEASE).host.disk);
    expect(primaryAt(service, 249_999)).toBeNull();
    expect(primaryAt(service, 250_000)).toBe(1);
  });

  it('is granted only to a primary that knows the current view', () => {
    const service = new ServiceByHand(LEASE).settled().ping(0, 2).ping(0, 1).ping(1, 2);
    expect(service.taken<View>('View').map(({ lease }) => lease)).toEqual([200_000, 0, 0]);
  });
});

it('with voting, a failover needs recent votes from a majority of the replicas', () => {
  const lost = { type: 'PrimaryLost' } as const;
  const service = dead({ voting: true }).receive(1, lost).receive(1, lost);
  expect(service.silence(100, 1, 2).receive(2, lost).view.primary).toBe(0);
  expect(service.receive(1, lost).view.primary).toBeNull();
});
