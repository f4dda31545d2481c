import { describe, expect, it } from 'vitest';
import { catchUp } from '../../../../src/core/metrics/availability/catch-up.ts';
import { lostWrites } from '../../../../src/core/metrics/availability/lost-writes.ts';
import { recovery } from '../../../../src/core/metrics/availability/outage-metrics.ts';
import type { MeasuredEpisode } from '../../../../src/core/metrics/measured-episode.ts';
import type { Meter, MetricsContext } from '../../../../src/core/metrics/metric.ts';
import { withPlugin } from '../../../../src/core/plugin/capabilities-of.ts';
import { NodeDisk } from '../../../../src/core/sim/disk/node-disk.ts';
import type { Listener } from '../../../../src/core/sim/listening/listener.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import type { ClientOperation } from '../../../../src/core/workloads/history-recorder.ts';
import type { AppliedIndexes } from '../../../../src/core/workloads/reported/applied-indexes.ts';
import { SERVERS } from '../../../../src/programs/shared/capabilities.ts';
import { operation } from '../runs.ts';
import { fault, runOf, samplesOf } from './measured.ts';

const [a, b] = [0 as NodeId, 1 as NodeId];

describe('the catch-up time after a fault that ends at 200', () => {
  const censored = [{ fault: 0, value: null, observedUs: 800, period: { fromUs: 200, untilUs: 1000 } }];
  const took = (value: number) => [{ fault: 0, value, period: { fromUs: 200, untilUs: 200 + value } }];

  it.each([
    [150, took(0)],
    [1000, took(800)],
    [1001, censored],
    [null, censored],
  ])('if the last log is complete at %s', (timeUs, expected) => {
    const run = runOf('', [fault(100, 200), fault(300, null), fault(300, 400, { disrupts: false })], {
      caughtUp: new Map(timeUs === null ? [] : [[0, timeUs]]),
      lastToCatchUp: new Map(timeUs === null ? [] : [[0, b]]),
    });
    expect(samplesOf(catchUp, run, { replicatedLog: 'log' })).toEqual({ 'catch-up-time': expected });
    expect(samplesOf(catchUp, { ...run, caughtUp: null }, { replicatedLog: 'log' })).toEqual({});
  });

  const impact = { stopped: [], cut: [] };
  const hit = (node: NodeId, endUs: number | null) => fault(10, endUs, { disrupts: false, nodes: [node], impact });

  // `a5@100` means that replica a applies index 5 at time 100, and `a!@100` that it crashes.
  it.each<[string, object[], MeasuredEpisode[]?, NodeId[]?]>([
    ['a5@100 b4@110 a6@210 b5@250 b6@300', took(50)],
    ['b4@100 a5@110 b7@250', took(50)],
    ['a0@100 b0@250', took(50)],
    ['a5@100 b5@110', took(0)],
    ['a5@100 b5@110 b1@150 b5@270', took(70)],
    ['a5@50 b5@60 b!@100 b1@250 b5@270', took(70)],
    ['a5@50 b5@60 b!@100 b!@220 b5@270', took(70)],
    ['a5@50 b5@60 b!@100 b6@270', took(0)],
    ['a5@50 b5@60 b!@220 b5@270', took(0)],
    ['a5@300 b5@310', []],
    ['a5@100 b4@110', censored],
    ['a5@100 b4@110', took(0), [hit(b, null)]],
    ['a5@100 b5@1000', took(800), [hit(b, null)]],
    ['a5@100 b4@110', censored, [hit(a, null), hit(b, 20), fault(10, null, { nodes: [b] })]],
    ['a5@100 b4@110', took(0), [], [a]],
  ])('if programs report %s is %j (%#)', (reports, expected, others = [], members = [a, b]) => {
    let nowUs = 0;
    const context = { world: { now: () => nowUs, members }, protocol: { replicatedLog: null } };
    const meter = catchUp.create(context as unknown as MetricsContext) as Meter & AppliedIndexes;
    for (const [, node, index, timeUs] of reports.matchAll(/(\w)([\d!])@(\d+)/g)) {
      nowUs = Number(timeUs);
      const replica = node === 'a' ? a : b;
      if (index === '!') meter.onCrash(replica);
      else meter.onApply(replica, { index: Number(index) });
    }
    expect(meter.samples(runOf('', [fault(100, 200), ...others]))).toEqual({ 'catch-up-time': expected });
  });
});

it.each([
  [{ replicatedLog: 'log' }, [true, true]],
  [{ replicatedLog: null, observes: [] }, [true, false]],
  [{ replicatedLog: null }, [false, false]],
])('catch-up and redundancy apply to %j: %j', (protocol, expected) => {
  const metrics = [catchUp.metrics['catch-up-time']!, recovery.metrics['redundancy-time']!];
  expect(metrics.map(({ appliesTo }) => appliesTo!(protocol as never))).toEqual(expected);
});

describe('lost writes', () => {
  const MODEL = { operations: { add: { readOnly: false }, write: { readOnly: false }, read: { readOnly: true } } };
  const server = withPlugin({}, SERVERS);

  function cluster(protocol: object, model: object | null = MODEL) {
    const disk = new NodeDisk(true);
    const world = {
      servers: [a],
      members: [a],
      now: () => 0,
      isDown: () => false,
      roleOf: () => undefined,
      nameOf: () => 'c1',
      diskOf: () => disk,
    };
    const listeners = new Map<string, Listener>();
    const shared = (name: string, create: (world: object) => Listener) => listeners.set(name, create(world)).get(name);
    const context = { world, model, shared, protocol: { replicatedLog: null, ...protocol } };
    const meter = lostWrites.create(context as unknown as MetricsContext);
    const samples = (...operations: ClientOperation[]) => meter.samples(runOf(operations))['lost-writes'];
    return {
      disk,
      respond: (sequence: number, value: unknown) =>
        listeners.get('set reads')!.onOk!(b, { process: 0, sequence, value }),
      applyFirst: () =>
        listeners.get('applied commands')!.onApply!(a, { index: 1, session: 0, sequence: 1, duplicate: false }),
      restart: () => listeners.get('applied commands')!.onCrash!(a, {} as never),
      afterFault: (faultUs: number, ...operations: ClientOperation[]) =>
        meter.samples(runOf(operations, [fault(faultUs, faultUs)]))['lost-writes'],
      samples,
      count: (...operations: ClientOperation[]) =>
        samples(...operations)?.map((each) => (typeof each === 'object' ? each!.value : each)),
    };
  }

  it.each([
    [800, {}, [1]],
    [800, { value: 1 }, [0]],
    [800, { endedUs: 801 }, [0]],
    [800, { f: 'write' }, []],
    [799, {}, []],
  ])('of a real server, whose set is read at %i after an addition with %j, are %j', (invokedUs, fields, expected) => {
    const { respond, count } = cluster(server);
    const operations = [
      operation('ok', { f: 'add', value: 1 }),
      operation('ok', { f: 'add', value: 2, endedUs: 800, ...fields }),
      operation('ok', { f: 'read', sequence: 5, invokedUs, endedUs: 900 }),
      operation('fail', { f: 'add', sequence: 5, process: 1, endedUs: 910 }),
      operation('ok', { f: 'add', sequence: 6, endedUs: 920 }),
    ];
    expect(count(...operations)).toEqual([]);
    respond(5, [1]);
    respond(6, null);
    expect(count(...operations)).toEqual(expected);
  });

  it.each([
    [[], 850, 1],
    [[], 851, 0],
    [[1], 851, 1],
  ])('after an earlier read of %j, and a missing addition at %i, are %i', (earlier, endedUs, expected) => {
    const { respond, count } = cluster(server);
    respond(2, earlier);
    respond(4, [1]);
    const operations = [
      operation('ok', { f: 'add', sequence: 1, value: 1, endedUs: 700 }),
      operation('ok', { f: 'read', sequence: 2, invokedUs: 810, endedUs: 820 }),
      operation('ok', { f: 'add', sequence: 3, value: 2, endedUs }),
      operation('ok', { f: 'read', sequence: 4, invokedUs: 950, endedUs: 960 }),
    ];
    expect(count(...operations)).toEqual([expected]);
  });

  it.each([
    ['a server without a workload', server, null, 'write', undefined],
    ['a server that is only read', server, MODEL, 'read', [0]],
    ['nodes without a model', {}, null, 'write', [0]],
    ['nodes that report nothing', {}, MODEL, 'write', undefined],
    ['a protocol that counts them', { losses: () => ({ countLost: () => 7 }) }, MODEL, 'write', [7]],
  ])('of %s', (_, protocol, model, f, expected) => {
    expect(cluster(protocol, model).count(operation('ok', { f }))).toEqual(expected);
    expect(cluster(protocol, model).count()).toBeUndefined();
  });

  it('are unknown while a restarted server may be replaying, and are counted once it serves again', () => {
    const { applyFirst, restart, afterFault } = cluster({});
    applyFirst();
    restart();
    const write = operation('ok', { f: 'write', sequence: 1, invokedUs: 10, endedUs: 20 });
    expect(afterFault(500, write)).toBeUndefined();
    const read = operation('ok', { f: 'read', sequence: 2, invokedUs: 600, endedUs: 610 });
    expect(afterFault(500, write, read)).toMatchObject([{ value: 1 }]);
  });

  it('describe the first one as text, even if its value is not JSON', () => {
    const { applyFirst, samples } = cluster({});
    applyFirst();
    const writes = [1, 2, 3].map((sequence) =>
      operation('ok', { f: 'write', key: 'x', sequence, value: BigInt(sequence) }),
    );
    expect(samples(...writes)).toMatchObject([{ value: 2, firstLost: expect.stringMatching(/^c1's write x 2, /) }]);
  });

  const order: { lines: object[] } = { lines: [] };
  order.lines.push({ order });

  it.each([
    ['a function', { value: () => 1 }, 'x () => 1'],
    ['a symbol', { value: Symbol('a') }, 'x Symbol(a)'],
    ['a circular value', { value: order }, 'x'],
    ['Infinity', { value: Number.POSITIVE_INFINITY }, 'x Infinity'],
    ['a Map', { value: new Map([['a', 1]]) }, 'x {"$Map":[["a",1]]}'],
    ['the key 0', { key: 0 as never, value: 1 }, '0 1'],
    ['a long key', { key: 'k'.repeat(3000), value: 1 }, `${'k'.repeat(13)}…${'k'.repeat(27)} 1`],
  ])('are counted and described with %s', (_, fields, words) => {
    const { applyFirst, samples } = cluster({});
    applyFirst();
    const write = operation('ok', { f: 'write', key: 'x', sequence: 2, ...fields });
    expect(samples(write)).toMatchObject([{ value: 1, firstLost: expect.stringContaining(`write ${words}, `) }]);
  });

  it.each([
    [server, 3],
    [{ replicatedLog: 'log' }, 1],
    [{ acceptedMap: 'map' }, 1],
  ])('exclude what %j stores beyond the applied index', (protocol, expected) => {
    const { disk, applyFirst, count } = cluster(protocol);
    applyFirst();
    for (const index of [1, 2, 3]) {
      const entry = { session: 0, sequence: index + 1 };
      disk.log('log').append(entry);
      disk.map<object, number>('map').set(index, entry);
    }
    expect(count(...[1, 2, 3, 4].map((sequence) => operation('ok', { sequence })))).toEqual([expected]);
  });
});
