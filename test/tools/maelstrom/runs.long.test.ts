import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { type FakeProgram, runWith } from '../../programs/external/fake-program.ts';
import { loadTest, runTest } from './command-line.ts';

const samples = ({ metrics }: RunResult, name: string) =>
  metrics[name]!.map(({ value }) => value!).sort((a, b) => a - b);
const violated = ({ violations }: RunResult) => violations.map(({ property }) => property);

/** The broadcast of Maelstrom's tutorial: forward each new message once to every neighbor except its sender. */
const flooding: FakeProgram = (io) => {
  const messages = new Set<number>();
  let neighbors: string[] = [];
  return ({ src, body, reply }) => {
    if (body.type === 'topology') neighbors = body.topology[io.name];
    if (body.type === 'broadcast' && !messages.has(body.message)) {
      messages.add(body.message);
      for (const next of neighbors) if (next !== src) io.send(next, { type: 'broadcast', message: body.message });
    }
    if (body.msg_id !== undefined) reply(body.type === 'read' ? { messages: [...messages] } : {});
  };
};

describe('broadcast', () => {
  // The figures of doc/03-broadcast/02-performance.md in Maelstrom, where the runs last 20 s.
  it.each([
    ['grid', 27.8, 452, 791],
    ['tree4', 12, 386, 505],
  ])("on a %s has the statistics that Maelstrom's tutorial reports", (topology, messages, medianMs, maxMs) => {
    const run = runTest(
      flooding,
      `-w broadcast --time-limit 8 --rate 100 --node-count 25 --latency 100 --topology ${topology}`,
    );
    const latencies = samples(run, 'stable-latency');
    const ratios = [
      samples(run, 'msgs-per-op')[0]! / messages,
      latencies[latencies.length >> 1]! / 1000 / medianMs,
      latencies.at(-1)! / 1000 / maxMs,
      run.operations.ok / (800 + 25),
    ];
    expect(run.verdict).toBe('pass');
    for (const ratio of ratios) expect(Math.abs(ratio - 1)).toBeLessThan(0.1);
  });

  it('loses messages in partitions, which alternate with pauses', () => {
    const run = runTest(flooding, '-w broadcast --time-limit 30 --nemesis partition --nemesis-interval 1');
    expect(violated(run)).toEqual(['nothing-lost']);
    expect(run.faults.length).toBeGreaterThan(10);
    for (const [index, { startUs, endUs }] of run.faults.entries()) {
      const pauseUs = startUs - (run.faults[index - 1]?.endUs ?? 0);
      expect(Math.min(pauseUs, endUs! - startUs)).toBeGreaterThanOrEqual(0);
      expect(Math.max(pauseUs, endUs! - startUs)).toBeLessThanOrEqual(2_000_000);
    }
  });

  it.each([2, 3])('partitions a cluster of %i nodes in every seed', (nodes) => {
    const flags = `-w broadcast --time-limit 1 --rate 0 --nemesis partition --node-count ${nodes}`;
    for (let seed = 1; seed <= 12; seed += 1) expect(runTest(flooding, flags, seed).faults).not.toEqual([]);
  });

  it.each([
    ['kill', ['nothing-lost']],
    ['pause', []],
  ])('with --nemesis %s, and messages kept in memory, violates %j', (fault, properties) => {
    const run = runTest(flooding, `-w broadcast --time-limit 10 --nemesis ${fault} --nemesis-interval 1`);
    expect(run.faults.length).toBeGreaterThan(2);
    expect(violated(run)).toEqual(properties);
  });

  it('reads every node at the end, even with one client', () => {
    expect(runTest(flooding, '-w broadcast --time-limit 2 --concurrency 1').verdict).toBe('pass');
  });
});

describe('transactions', () => {
  /** Nodes that never replicate. With `leaks`, a transaction that is aborted keeps its writes. */
  const local =
    ({ leaks = false, missing = null as number | null } = {}): FakeProgram =>
    () => {
      const values = new Map<number, number>();
      let count = 0;
      return ({ body, reply }) => {
        const txn = body.txn?.map(([f, key, value]: [string, number, number]) => {
          if (f === 'w') values.set(key, value);
          return [f, key, values.get(key) ?? missing];
        });
        reply(leaks && ++count % 5 === 0 ? { type: 'error', code: 30 } : { txn });
      };
    };
  const flags = '-w txn-rw-register --node-count 2 --time-limit 2 --rate 100 --consistency-models';

  it.each([
    ['read-committed', {}, []],
    ['read-uncommitted', { leaks: true }, []],
    ['read-uncommitted,read-committed', { leaks: true }, ['read-committed']],
    ['read-committed,serializable', {}, ['serializable']],
    ['read-uncommitted', { missing: -1 }, ['read-uncommitted']],
  ])('checks %s on %j', (models, options, expected) => {
    expect(violated(runTest(local(options), `${flags} ${models}`))).toEqual(expected);
  });

  it('accepts 0 for a missing key, with a warning', () => {
    const run = runTest(local({ missing: 0 }), `${flags} read-committed`);
    expect(run).toMatchObject({ verdict: 'pass', warnings: [expect.stringContaining('a read returned 0')] });
  });

  it('counts aborted transactions against availability', () => {
    const [fraction] = samples(runTest(local({ leaks: true }), `${flags} read-uncommitted`), 'ok-fraction');
    expect(fraction).toBeCloseTo(0.8, 1);
  });
});

describe('kafka', () => {
  /** A log that returns at most two messages per poll, null for none, and `missing` for a key without a commit. */
  const log =
    (missing: number, lost = -1): FakeProgram =>
    () => {
      const logs: Record<string, number[]> = {};
      const committed: Record<string, number> = {};
      return ({ body: { type, key, msg, offsets, keys }, reply }) => {
        if (type === 'send') {
          logs[key] ??= [];
          return reply({ offset: logs[key].push(msg) - 1 });
        }
        if (type === 'commit_offsets') Object.assign(committed, offsets);
        if (keys) return reply({ offsets: Object.fromEntries(keys.map((k: string) => [k, committed[k] ?? missing])) });
        if (type !== 'poll') return reply();
        const msgs = Object.keys(offsets).map((k) => {
          const found = [...(logs[k] ?? []).entries()].filter(([at]) => at >= offsets[k] && at !== lost);
          return [k, found.length === 0 ? null : found.slice(0, 2)];
        });
        reply({ msgs: Object.fromEntries(msgs) });
      };
    };
  const flags = '-w kafka --node-count 1 --concurrency 2n --time-limit 2 --rate 300';

  it.each([
    [0, -1, 'pass'],
    [-1, -1, 'pass'],
    [5, -1, 'fail'],
    [0, 3, 'fail'],
    [0, 15, 'fail'],
  ])('with %i for a missing commit and offset %i lost is a %s', (missing, lost, verdict) => {
    expect(runTest(log(missing, lost), flags).verdict).toBe(verdict);
  });

  it('accepts 0 for a missing commit with the default clients too', () => {
    expect(runWith(log(0), 'nodes: 1\nclients: { workload: kafka }\nrun: { for: 1s, settle: 2s }').verdict).toBe(
      'pass',
    );
  });
});

it.each([
  ['lin-kv', 'pass'],
  ['seq-kv', 'fail'],
])('lin-kv on a proxy for the service %s is a %s', (service, verdict) => {
  const proxy: FakeProgram = (io) => {
    const replies: ((fields: object) => void)[] = [];
    return ({ src, body: { in_reply_to, ...body }, reply }) => {
      if (src === service) replies[in_reply_to]!(body);
      else if (body.type === 'init') reply();
      else io.send(service, { ...body, msg_id: replies.push(reply) - 1 });
    };
  };
  expect(runTest(proxy, '--node-count 2 --concurrency 4n --time-limit 2 --rate 100').verdict).toBe(verdict);
});

it('continues at once after an indefinite error', () => {
  const crashing: FakeProgram =
    () =>
    ({ body, reply }) =>
      reply(body.type === 'init' ? {} : { type: 'error', code: 13 });
  const scenario = loadTest(crashing, '-w unique-ids --node-count 1 --time-limit 2 --rate 50');
  const { result } = runSeed(scenario, 1);
  expect(result.operations.info).toBeGreaterThan(80);
  expect(resultOfSeed(scenario, result).verdict).toBe('inconclusive');
});

it('warns if the client timeout is below the round trip', () => {
  const echo: FakeProgram =
    () =>
    ({ body, reply }) =>
      reply({ echo: body.echo });
  const withLatency = (latency: string) =>
    runWith(
      echo,
      `clients: { workload: echo, timeout: 100ms }\nnetwork: { latency: ${latency} }\nrun: { for: 1s, settle: 1s }`,
    ).facts?.find(({ kind }) => kind === 'short-timeout')?.message;
  expect(withLatency('100ms')).toContain("'clients.timeout'");
  expect(withLatency('10ms')).toBeUndefined();
});

it.each([
  ['the same text', (text: string) => text, []],
  ['another text', () => 'other', ['linearizable']],
])('checks an echo that arrives after its timeout, with %s', (_, change, properties) => {
  // The first response waits for the next request, which the only client sends when it has given up.
  const lateOnce: FakeProgram = () => {
    let requests = 0;
    let respondLate = () => {};
    return ({ body, reply }) => {
      if (body.type === 'echo') requests += 1;
      if (requests === 2) respondLate();
      if (requests === 1) respondLate = () => reply({ echo: change(body.echo) });
      else reply({ echo: body.echo });
    };
  };
  expect(violated(runTest(lateOnce, '-w echo --node-count 1 --time-limit 10'))).toEqual(properties);
});
