import { describe, expect, it, test } from 'vitest';
import type { Reply, Request, Result } from '../../../src/core/models/client.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { constant } from '../../../src/core/sim/random/distributions.ts';
import { Choices } from '../../../src/core/workloads/choices.ts';
import { Client } from '../../../src/core/workloads/client.ts';
import { registerWorkload } from '../../../src/core/workloads/register.ts';
import type { ClientsPlan } from '../../../src/core/workloads/workload.ts';
import { FakeHost } from '../../protocols/fake-host.ts';

const servers = [0, 1, 2] as NodeId[];

function plan(changes: Partial<ClientsPlan> = {}): ClientsPlan {
  return {
    count: 3,
    workload: registerWorkload,
    ratePerSecond: 10,
    think: null,
    keys: 2,
    mix: { write: 1 },
    timeoutUs: 100_000,
    retry: {
      attempts: 3,
      backoff: constant(20_000),
      growth: 1,
      longestUs: 1_000_000,
      jitter: 0,
      budget: null,
      breaker: null,
    },
    ...changes,
  };
}

/** The second of three clients, in its initial state. */
class Bench {
  readonly host: FakeHost;
  readonly client: Client;

  constructor(changes: Partial<ClientsPlan> = {}, answers = 1) {
    const clients = plan(changes);
    const choices = new Choices(clients);
    const options = { plan: clients, workload: registerWorkload, choices, servers, answers, index: 1 };
    this.host = new FakeHost({ id: 4 as NodeId, nodes: servers, options });
    this.client = new Client(this.host);
    this.client.onStart();
  }

  get requests(): { to: NodeId; message: Request }[] {
    return this.host.sent as { to: NodeId; message: Request }[];
  }

  get last(): { to: NodeId; message: Request } {
    return this.requests[this.requests.length - 1]!;
  }

  answer(result: Result, from: NodeId = this.last.to, request: Request = this.last.message): void {
    const { session, sequence } = request;
    this.client.onReply(from, { type: 'Reply', session, sequence, result } satisfies Reply);
  }

  observed(kind: string): Record<string, unknown>[] {
    return this.host.observed.filter((observation) => observation.kind === kind) as never;
  }
}

const OK: Result = { outcome: 'ok', value: null };

describe('an operation', () => {
  it('starts on the tick, at a random server, with an attempt timeout', () => {
    const bench = new Bench();
    expect(bench.host.timers.get('Tick')).toBeLessThan(100_000);
    bench.client.onTickTimeout();
    expect(bench.requests).toHaveLength(1);
    expect(servers).toContain(bench.last.to);
    expect(bench.last.message).toMatchObject({ type: 'Request', session: 1, sequence: 1 });
    expect(bench.host.timers.get('Attempt')).toBe(100_000);
    expect(bench.observed('invoke')).toMatchObject([{ process: 1, sequence: 1, f: 'write' }]);
  });

  it('ends with a response, and the next goes to the same server with the next sequence number', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const first = bench.last.to;
    bench.answer(OK);
    expect(bench.observed('ok')).toEqual([{ kind: 'ok', process: 1, sequence: 1, value: null }]);
    expect(bench.host.timers.has('Attempt')).toBe(false);
    bench.client.onTickTimeout();
    expect(bench.last).toMatchObject({ to: first, message: { session: 1, sequence: 2 } });
  });

  it('fails definitely if the state machine rejects it', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    bench.answer({ outcome: 'fail' });
    expect(bench.observed('fail')).toEqual([{ kind: 'fail', process: 1, sequence: 1, refused: true }]);
    expect(bench.observed('info')).toEqual([]);
  });

  it('is retried under the same number, after a backoff, at another server', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const { to, message } = bench.last;
    bench.client.onAttemptTimeout();
    expect(bench.requests).toHaveLength(1);
    expect(bench.host.timers.get('Backoff')).toBe(20_000);
    bench.client.onBackoffTimeout();
    expect(bench.requests).toHaveLength(2);
    expect(bench.last.message).toEqual(message);
    expect(bench.last.to).not.toBe(to);
  });

  it('is hedged if the first response is slow and the budget allows it', () => {
    const bench = new Bench({ hedgeUs: 30_000, retry: { ...plan().retry, budget: 0.001 } });
    bench.client.onTickTimeout();
    const { to, message } = bench.last;
    expect(bench.host.timers.get('Hedge')).toBe(30_000);
    bench.client.onHedgeTimeout();
    expect(bench.last.message).toEqual(message);
    expect(bench.last.to).not.toBe(to);
    // The first response wins.
    bench.answer(OK, to);
    expect(bench.observed('ok')).toHaveLength(1);
    expect(bench.host.timers.has('Hedge')).toBe(false);
    for (let operation = 0; operation < 12; operation += 1) {
      bench.client.onTickTimeout();
      bench.client.onHedgeTimeout();
      bench.answer(OK);
    }
    // The budget starts with ten retries and earns almost none.
    expect(bench.requests).toHaveLength(13 + 10);
  });

  describe('pauses', () => {
    /** The backoffs of one operation that gets no response. */
    const pausesOf = (retry: Partial<ClientsPlan['retry']>, attempts = 8) => {
      const bench = new Bench({ retry: { ...plan().retry, attempts, ...retry } });
      bench.client.onTickTimeout();
      return Array.from({ length: attempts - 1 }, () => {
        bench.client.onAttemptTimeout();
        const pause = bench.host.timers.get('Backoff')!;
        bench.client.onBackoffTimeout();
        return pause;
      });
    };

    it('are limited by longest even without growth', () => {
      expect(pausesOf({ longestUs: 5_000 }, 4)).toEqual([5_000, 5_000, 5_000]);
    });

    it('grow by their factor, up to the longest', () => {
      expect(pausesOf({ growth: 2, longestUs: 200_000 })).toEqual([
        20_000, 40_000, 80_000, 160_000, 200_000, 200_000, 200_000,
      ]);
      expect(pausesOf({ growth: 1.5 }, 4)).toEqual([20_000, 30_000, 45_000]);
    });

    it('restart with the next operation', () => {
      const bench = new Bench({ retry: { ...plan().retry, growth: 3 } });
      for (let operation = 0; operation < 2; operation += 1) {
        bench.client.onTickTimeout();
        bench.client.onAttemptTimeout();
        expect(bench.host.timers.get('Backoff')).toBe(20_000);
        bench.client.onBackoffTimeout();
        bench.client.onAttemptTimeout();
        expect(bench.host.timers.get('Backoff')).toBe(60_000);
        bench.client.onBackoffTimeout();
        bench.answer(OK);
      }
    });

    it('are shortened by a random jitter after growth', () => {
      const pauses = pausesOf({ growth: 2, longestUs: 40_000, jitter: 0.5 }, 200).slice(1);
      expect(Math.min(...pauses)).toBeGreaterThanOrEqual(20_000);
      expect(Math.min(...pauses)).toBeLessThan(21_000);
      expect(Math.max(...pauses)).toBeLessThanOrEqual(40_000);
      expect(Math.max(...pauses)).toBeGreaterThan(39_000);
      expect(new Set(pauses).size).toBeGreaterThan(150);
    });
  });

  it('may be completed by a late response from an earlier attempt', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const first = bench.last.to;
    bench.client.onAttemptTimeout();
    bench.client.onBackoffTimeout();
    bench.answer(OK, first);
    expect(bench.observed('ok')).toHaveLength(1);
    bench.answer(OK);
    expect(bench.observed('ok')).toHaveLength(1);
  });

  it('has an unknown outcome after the last attempt, and the client continues as a new process', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const abandoned = bench.last.message;
    for (let attempt = 1; attempt < 3; attempt += 1) {
      bench.client.onAttemptTimeout();
      bench.client.onBackoffTimeout();
    }
    expect(bench.observed('info')).toEqual([]);
    bench.client.onAttemptTimeout();
    expect(bench.requests).toHaveLength(3);
    expect(bench.observed('info')).toEqual([{ kind: 'info', process: 1, sequence: 1 }]);
    bench.client.onTickTimeout();
    expect(bench.last.message).toMatchObject({ session: 4, sequence: 1 });
    bench.answer(OK, bench.last.to, abandoned);
    expect(bench.observed('ok')).toEqual([]);
  });
});

test('a client continues as a new process after an unknown outcome', () => {
  const bench = new Bench();
  bench.client.onTickTimeout();
  const { session } = bench.last.message as { readonly session: number };
  bench.answer({ outcome: 'unknown' });
  expect(bench.observed('info')).toHaveLength(1);
  expect((bench.client.status() as { readonly process: number }).process).toBeGreaterThan(session);
});

describe('hints', () => {
  it('are followed at once, and cost no attempt', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const hint = servers.find((server) => server !== bench.last.to)!;
    bench.answer({ outcome: 'redirect', hint });
    expect(bench.requests).toHaveLength(2);
    expect(bench.last.to).toBe(hint);
    expect(bench.client.status()).toMatchObject({ attempts: 1 });
  });

  it('that lead in a circle end in a backoff', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    for (let hop = 0; hop < 10; hop += 1) {
      const hint = servers.find((server) => server !== bench.last.to)!;
      bench.answer({ outcome: 'redirect', hint });
    }
    expect(bench.requests).toHaveLength(4);
    expect(bench.host.timers.has('Backoff')).toBe(true);
  });

  it('without a hint cause a backoff', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    bench.answer({ outcome: 'redirect', hint: null });
    expect(bench.requests).toHaveLength(1);
    expect(bench.host.timers.get('Backoff')).toBe(20_000);
    expect(bench.host.timers.has('Attempt')).toBe(false);
  });

  it('from an earlier target are ignored', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    const first = bench.last.to;
    bench.client.onAttemptTimeout();
    bench.client.onBackoffTimeout();
    bench.answer({ outcome: 'redirect', hint: first }, first);
    expect(bench.requests).toHaveLength(2);
  });

  it('that arrive late cancel the backoff, so that no request is sent twice', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    bench.client.onAttemptTimeout();
    const hint = servers.find((server) => server !== bench.last.to)!;
    bench.answer({ outcome: 'redirect', hint });
    expect(bench.last.to).toBe(hint);
    expect(bench.host.timers.has('Backoff')).toBe(false);
  });
});

describe('the rate', () => {
  it('sets the next tick when an operation starts', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    expect(bench.host.timers.get('Tick')).toBe(100_000);
  });

  it('postpones a tick that finds the client busy, and does not queue several', () => {
    const bench = new Bench();
    bench.client.onTickTimeout();
    bench.client.onTickTimeout();
    bench.client.onTickTimeout();
    expect(bench.requests).toHaveLength(1);
    bench.answer(OK);
    expect(bench.host.timers.get('Tick')).toBe(0);
    bench.client.onTickTimeout();
    expect(bench.requests).toHaveLength(2);
    expect(bench.host.timers.get('Tick')).toBe(100_000);
    bench.answer(OK);
    expect(bench.host.timers.get('Tick')).toBe(100_000);
  });

  it('is optional: without it the next operation starts at once, or after the think time', () => {
    const eager = new Bench({ ratePerSecond: null });
    expect(eager.host.timers.get('Tick')).toBe(0);
    eager.client.onTickTimeout();
    eager.host.timers.delete('Tick');
    eager.answer(OK);
    expect(eager.host.timers.get('Tick')).toBe(0);
    const thoughtful = new Bench({ ratePerSecond: null, think: constant(7000) });
    thoughtful.client.onTickTimeout();
    thoughtful.host.timers.delete('Tick');
    thoughtful.answer(OK);
    expect(thoughtful.host.timers.get('Think')).toBe(7000);
    expect(thoughtful.host.timers.has('Tick')).toBe(false);
    thoughtful.client.onThinkTimeout();
    expect(thoughtful.host.timers.get('Tick')).toBe(0);
  });
});

describe('generated operations', () => {
  function operations(changes: Partial<ClientsPlan>, count: number): Request['operation'][] {
    const bench = new Bench(changes);
    for (let index = 0; index < count; index += 1) {
      bench.client.onTickTimeout();
      bench.answer(OK);
    }
    return bench.requests.map(({ message }) => message.operation);
  }

  it('follow the mix and spread over the keys', () => {
    const asked = operations({ mix: { read: 3, write: 1 } }, 2000);
    const reads = asked.filter(({ f }) => f === 'read').length;
    expect(Math.abs(reads - 1500)).toBeLessThan(80);
    expect(Math.abs(asked.filter(({ key }) => key === 'x1').length - 1000)).toBeLessThan(100);
    expect(new Set(asked.map(({ key }) => key))).toEqual(new Set(['x1', 'x2']));
  });

  it('write unique values', () => {
    const values = operations({}, 50).map(({ value }) => value as number);
    expect(new Set(values).size).toBe(50);
    // The second of three clients has every third number, from 2.
    expect(values.every((value) => value % 3 === 2)).toBe(true);
  });

  it('compare with the last value seen for the key', () => {
    const bench = new Bench({ keys: 1, mix: { cas: 1 } });
    bench.client.onTickTimeout();
    const [from, to] = bench.last.message.operation.value as [unknown, unknown];
    expect(from).toBeNull();
    bench.answer(OK);
    bench.client.onTickTimeout();
    expect((bench.last.message.operation.value as [unknown])[0]).toBe(to);
  });
});

describe('a client that needs two matching replies', () => {
  const [n1, n2, n3] = servers as [NodeId, NodeId, NodeId];

  function asking(): Bench {
    const bench = new Bench({}, 2);
    bench.client.onTickTimeout();
    return bench;
  }

  it('ignores repeated replies from one server', () => {
    const bench = asking();
    bench.answer({ outcome: 'ok', value: 666 }, n1);
    bench.answer({ outcome: 'ok', value: 666 }, n1);
    bench.answer({ outcome: 'ok', value: 7 }, n2);
    expect(bench.observed('ok')).toEqual([]);
    bench.answer({ outcome: 'ok', value: 7 }, n3);
    expect(bench.observed('ok')).toMatchObject([{ value: 7 }]);
  });

  it('counts only replies to the operation in flight', () => {
    const bench = asking();
    bench.answer(OK, n1);
    bench.answer(OK, n2);
    bench.client.onTickTimeout();
    bench.answer(OK, n1);
    expect(bench.observed('ok')).toHaveLength(1);
  });

  it('broadcasts to all servers after a timeout', () => {
    const bench = asking();
    expect(bench.requests).toHaveLength(1);
    bench.client.onAttemptTimeout();
    bench.client.onBackoffTimeout();
    expect(
      bench.requests
        .slice(1)
        .map(({ to }) => to)
        .sort(),
    ).toEqual(servers);
  });
});
