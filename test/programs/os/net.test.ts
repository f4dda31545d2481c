import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import { HttpLabeller } from '../../../src/programs/os/net/http-labels.ts';
import { LingeringConnections } from '../../../src/programs/os/net/lingering.ts';
import { addressOf, ipOf, resolveHost } from '../../../src/programs/os/net/names.ts';
import { orphansMessage, type Segment } from '../../../src/programs/os/net/segment.ts';
import { NetStack } from '../../../src/programs/os/net/stack.ts';
import type { Connection } from '../../../src/programs/os/net/tcp.ts';
import { RECEIVE_BUFFER_BYTES } from '../../../src/programs/os/net/tcp-settings.ts';
import { sized } from '../../size.ts';

/** Two stacks with an open connection, on a link that loses, duplicates and reorders segments. */
function connected(seed = 1, faultRate = 0, delayUs = 0) {
  const random = randomStream(String(seed), 'link');
  const events = new Map<number, { readonly at: number; readonly action: () => void }>();
  const link = { now: 0, isUp: true, sent: [] as Segment[] };
  let lastId = 0;
  const startTimer = (delayUs: number, action: () => void) => {
    events.set(++lastId, { at: link.now + delayUs, action });
    return lastId;
  };
  const stacks = [0, 1].map((id): NetStack => {
    const timers = new Map<number, number>();
    return new NetStack({
      id,
      names: ['a', 'b'],
      lingering: new LingeringConnections(),
      now: () => link.now,
      departureTime: () => link.now,
      setTimer: (_, delayUs, timer) =>
        timers.set(
          timer,
          startTimer(delayUs, () => stacks[id]!.onTimeout(timer)),
        ),
      cancelTimer: (_, timer) => events.delete(timers.get(timer)!),
    });
  }) as [NetStack, NetStack];
  const [a, b] = stacks.map((stack, id) => {
    const send = (to: number, segment: Segment) => {
      link.sent.push(segment);
      const copies = random() < faultRate ? Math.floor(random() * 2) * 2 : 1;
      for (let at = 0; at < copies; at += 1)
        startTimer(delayUs + random() * 5000, () => link.isUp && stacks[to]!.receive(id, segment));
    };
    const sizes = { segmentBytes: 1460, sendBufferBytes: 0 };
    return stack.attach({ ...sizes, timerName: '', hasDirectLoopback: false, random, send, enter: (input) => input() });
  });
  const run = (seconds: number) => {
    const until = link.now + seconds * 1e6;
    for (;;) {
      let next: number | null = null;
      for (const [id, { at }] of events) if (at <= until && (next === null || at < events.get(next)!.at)) next = id;
      if (next === null) break;
      const { at, action } = events.get(next)!;
      events.delete(next);
      link.now = at;
      action();
    }
    link.now = until;
  };
  const errors: string[] = [];
  const listener = () => ({ onError: (code: string) => errors.push(code) });
  let server!: Connection;
  b!.bindTcp({ ip: 0, port: 80 }, (connection) => {
    server = Object.assign(connection, { listener: listener() });
  });
  const client = a!.connect({ ip: ipOf(1), port: 80 }, listener());
  run(200);
  /** Writes the data as the window allows, and then ends the stream. */
  const upload = (data: Uint8Array) => {
    const progress = { written: 0 };
    client.listener!.onWritable = () => {
      progress.written += client.write(data.subarray(progress.written));
      if (progress.written === data.length) client.end();
      else client.flush();
    };
    client.listener!.onWritable();
    return progress;
  };
  const endClient = () => stacks[1].peerEnded(0, orphansMessage(stacks[0].orphans()));
  return { stacks, client, server, link, errors, run, upload, endClient };
}

const pattern = (length: number) => Uint8Array.from({ length }, (_, at) => (at * 31 + (at >> 8)) & 0xff);

describe('TCP', () => {
  it('delivers a stream once and in order to a slow reader on a faulty link', async () => {
    const property = fc.property(fc.nat(), fc.nat(500_000), (seed, length) => {
      const { server, errors, run, upload } = connected(seed, 0.1);
      const [data, parts] = [pattern(length), [] as Uint8Array[]];
      upload(data);
      for (let round = 0; round < 100 && !server.isAtEnd; round += 1) {
        run(5);
        parts.push(server.read(90_000));
      }
      expect([Buffer.concat(parts).equals(data), server.isAtEnd, errors]).toEqual([true, true, []]);
    });
    await fc.assert(property, { seed: 1, numRuns: sized(6, 200) });
  });

  describe.each(['client', 'server'] as const)('with a round trip of 600 ms, the %s', (end) => {
    function copiesSent(isUp: boolean): number {
      const connection = connected(1, 0, 300_000);
      const { link, run, [end]: sender } = connection;
      Object.assign(link, { isUp, sent: [] });
      sender.write(pattern(1));
      sender.flush();
      run(3);
      return link.sent.filter(({ data }) => data !== undefined).length;
    }

    it('does not retransmit its first segment if that arrives', () => expect(copiesSent(true)).toBe(1));
    it('retransmits a segment that is lost', () => expect(copiesSent(false)).toBeGreaterThan(1));
  });

  it('holds up a writer for as long as its peer does not read', () => {
    const { run, upload, errors } = connected();
    const progress = upload(pattern(1_000_000));
    run(60);
    expect(progress.written).toBeGreaterThanOrEqual(RECEIVE_BUFFER_BYTES);
    expect(progress.written).toBeLessThan(2 * RECEIVE_BUFFER_BYTES);
    expect(errors).toEqual([]);
  });

  it('fails an idle connection after the keep-alive probes, but only if the peer is silent', () => {
    const { client, link, errors, run } = connected();
    client.setKeepAlive({ idleUs: 1e6, intervalUs: 1e6, probes: 10 });
    run(30);
    link.isUp = false;
    run(9.9);
    expect(errors).toEqual([]);
    run(1.2);
    expect(errors).toEqual(['ETIMEDOUT']);
  });

  it('delivers what an ended process had written, and then fails a write with EPIPE', () => {
    const { client, server, link, errors, endClient } = connected();
    link.isUp = false;
    client.write(pattern(3000));
    client.flush();
    endClient();
    endClient();
    expect([server.read(), server.isAtEnd, errors]).toEqual([pattern(3000), true, []]);
    server.write(pattern(1));
    server.flush();
    endClient();
    expect(errors).toEqual(['EPIPE']);
  });

  it('acknowledges data and probes for a paused program, which then reads the data in one piece', () => {
    const { stacks, client, server, errors, run } = connected();
    const reads: number[] = [];
    server.listener!.onReadable = () => server.unreadBytes > 0 && reads.push(server.read().length);
    client.setKeepAlive({ idleUs: 1e6, intervalUs: 1e6, probes: 2 });
    stacks[1].pause();
    for (const length of [3, 4]) {
      client.write(pattern(length));
      client.flush();
      run(30);
    }
    expect([reads, errors]).toEqual([[], []]);
    stacks[1].resume();
    stacks[1].catchUp();
    expect(reads).toEqual([7]);
  });

  it('resets the connection of a process that ends with unread data', () => {
    const { server, errors, run, endClient } = connected();
    server.write(pattern(1));
    server.flush();
    run(1);
    endClient();
    expect(errors).toEqual(['ECONNRESET']);
  });
});

describe('host names', () => {
  it('resolve by name, address or loopback name', () => {
    const hosts = ['b', 'B.', addressOf(1), '10.0.0.2', 'localhost', '::1', 'c', '10.0.0.3'];
    expect(hosts.map((host) => resolveHost(host, 0, ['a', 'b']))).toEqual([1, 1, 1, 1, 0, 0, null, null]);
  });
});

describe('HTTP labels', () => {
  it('pair each response with its request, and ignore other data', () => {
    const labeller = new HttpLabeller();
    const request = Buffer.from('POST /charges HTTP/1.1\r\nHost: a\r\n\r\n{"order":1}');
    expect(labeller.label(request)).toEqual({ type: 'HttpRequest', summary: 'POST /charges {"order":1}' });
    labeller.received(request);
    const summaryOf = (text: string) => labeller.label(Buffer.from(text))?.summary;
    expect(summaryOf('HTTP/1.1 100 Continue\r\n\r\n')).toBe('POST /charges → 100');
    expect(summaryOf('HTTP/1.1 201 Created\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n')).toBe(
      'POST /charges → 201 ok',
    );
    expect(summaryOf('PING\r\n')).toBeUndefined();
  });
});
