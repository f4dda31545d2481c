import { describe, expect, it } from 'vitest';
import type { Outages } from '../../../src/core/metrics/availability/outages.ts';
import type { ClientOperation } from '../../../src/core/workloads/history-recorder.ts';
import { id } from '../checkers/fake-world.ts';
import { episode, measuredRun, operation, serviceOf } from './runs.ts';

const END = 60_000_000;
const second = 1_000_000;

/** A client that sends ten requests per second between two times in seconds. Each takes 10 ms. */
function served(client: number, from: number, to: number): readonly ClientOperation[] {
  return Array.from({ length: (to - from) * 10 }, (_, index) => {
    const invokedUs = from * second + index * 100_000;
    return operation('ok', { client: id(client), invokedUs, endedUs: invokedUs + 10_000 });
  });
}

/** One operation, with times in seconds. Without an end it is in flight when the run ends. */
function asked(client: number, outcome: ClientOperation['outcome'], from: number, to?: number): ClientOperation {
  const endedUs = to === undefined ? null : to * second;
  return operation(outcome, { client: id(client), invokedUs: from * second, endedUs });
}

function outagesOf(
  operations: readonly ClientOperation[],
  episodes: ReturnType<typeof episode>[] = [],
  outageThresholdUs = second,
): Outages {
  const inOrder = operations.toSorted((a, b) => a.invokedUs - b.invokedUs);
  const service = serviceOf(inOrder, END, outageThresholdUs);
  return measuredRun(service, episodes).outages;
}

describe('the longest outage of a run', () => {
  it('is the longest time that clients waited without a response, even without a fault', () => {
    const { longest, reported } = outagesOf([...served(5, 0, 20), asked(5, 'ok', 20, 23), ...served(5, 23, 60)]);
    expect(longest).toBe(3 * second);
    expect(reported).toEqual([{ client: null, fromUs: 20 * second, lengthUs: 3 * second, goesOn: false }]);
  });

  it('excludes the idle time of clients that rarely send', () => {
    const { longest, longestByClient, reported } = outagesOf([5, 25, 45].map((at) => asked(5, 'ok', at, at + 0.01)));
    expect(longest).toBe(10_000);
    expect(longestByClient).toEqual([10_000]);
    expect(reported).toEqual([]);
  });

  it('ends when a later operation is served, if a client has several operations in flight', () => {
    const { longestByClient } = outagesOf([...served(5, 0, 60), asked(5, 'ok', 20.05, 30)]);
    expect(longestByClient).toEqual([60_000]);
  });

  it('spans abandoned operations, but not the idle time before the one that completed', () => {
    const given = [asked(5, 'info', 10, 12), asked(5, 'info', 15, 17), asked(5, 'ok', 30, 30.01)];
    expect(outagesOf([...served(5, 0, 10), ...given]).longest).toBe(7 * second + 10_000);
  });

  it('is censored if the run ends during it, and reported with its length so far', () => {
    const { longest, reported } = outagesOf([...served(5, 0, 50), asked(5, null, 50)]);
    expect(longest).toBeNull();
    expect(reported).toEqual([{ client: null, fromUs: 50 * second, lengthUs: 10 * second, goesOn: true }]);
    expect(outagesOf([...served(5, 0, 50), asked(5, 'info', 50, 52)]).longest).toBeNull();
  });

  it('is not censored by an ordinary operation in flight at the end', () => {
    expect(outagesOf([...served(5, 0, 59), asked(5, null, 59.995)]).longest).toBe(10_000);
    expect(outagesOf([asked(5, null, 59.995)]).longest).toBe(5_000);
  });

  it('excludes start-up, however slow, until a fault strikes', () => {
    const late = [asked(5, 'ok', 0, 2), ...served(5, 2, 60)];
    expect(outagesOf(late).longest).toBe(10_000);
    expect(outagesOf(late, [episode({ startUs: second, endUs: 2 * second })]).longest).toBe(second);
    expect(outagesOf([asked(5, 'ok', 0, 20), ...served(5, 20, 60)]).longest).toBe(10_000);
    expect(outagesOf([asked(5, null, 0)]).longest).toBeNull();
  });
});

describe('the longest outage of a client', () => {
  const others = [...served(6, 0, 60), ...served(7, 0, 60)];

  it('is reported by name if other clients were served', () => {
    const cutOff = [...served(5, 0, 10), asked(5, 'ok', 10, 50), ...served(5, 50, 60)];
    const { longest, longestByClient, reported } = outagesOf([...others, ...cutOff]);
    expect(longest).toBe(100_000);
    expect(longestByClient.toSorted((a, b) => a! - b!)).toEqual([10_000, 10_000, 40 * second]);
    expect(reported).toEqual([
      { client: id(5), operation: 'write', fromUs: 10 * second, lengthUs: 40 * second, goesOn: false },
    ]);
  });

  it('continues from an abandoned operation into the next one, whatever its type', () => {
    const read = { ...asked(5, 'ok', 12.5, 13), f: 'read' };
    const cutOff = [...served(5, 0, 10), asked(5, 'info', 10, 12.5), read, ...served(5, 14, 60)];
    expect(outagesOf([...others, ...cutOff]).reported).toMatchObject([{ client: id(5), lengthUs: 3 * second }]);
  });

  it('is not reported separately during a total outage', () => {
    const all = [5, 6, 7].flatMap((client) => [
      ...served(client, 0, 10),
      asked(client, 'ok', 10, 20 + client / 100),
      ...served(client, 21, 60),
    ]);
    const { reported } = outagesOf(all);
    expect(reported.map(({ client }) => client)).toEqual([null]);
  });

  it('is not reported for clients that finish early or send once', () => {
    expect(outagesOf([...others, ...served(5, 0, 10)]).reported).toEqual([]);
    const once = outagesOf([...others, asked(5, 'ok', 30, 30.02)]);
    expect(once.reported).toEqual([]);
    expect(once.longestByClient).toContain(20_000);
    const refused = outagesOf([...others, asked(5, 'fail', 30, 30.02)]);
    expect(refused.longestByClient).toContain(20_000);
  });

  it('is not reported if every operation is slow but within the deadline', () => {
    const slow = [5, 6].flatMap((client) =>
      Array.from({ length: 28 }, (_, index) =>
        asked(client, 'ok', index * 2 + client / 10, index * 2 + 1.9 + client / 10),
      ),
    );
    expect(outagesOf([...slow, asked(5, null, 58)], [], 3 * second).reported).toEqual([]);
    expect(outagesOf([...slow, asked(5, null, 58)], [], 3 * second).longestByClient).not.toContain(null);
  });
});
