import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parseExact, stringifyExact } from '../../../src/core/models/exact-json.ts';
import { topologyOf } from '../../../src/programs/external/topologies.ts';
import { type FakeProgram, runWith } from './fake-program.ts';

const setup = (workload: string, nodes = 1, run = '1s') =>
  `nodes: ${nodes}\nclients: { count: 2, workload: ${workload}, rate: 20/s }\nrun: { for: ${run}, settle: 1s }`;

describe('the handshake', () => {
  it('sends the topology after init_ok, and requests after topology_ok', () => {
    const seen: string[] = [];
    const messages: unknown[] = [];
    const slow: FakeProgram =
      (io) =>
      ({ body, reply }) => {
        seen.push(body.type);
        if (body.type === 'broadcast') messages.push(body.message);
        if (body.type !== 'init' && body.type !== 'topology') return reply({ messages });
        io.after(100_000, () => {
          seen.push(`${body.type}_ok`);
          reply();
        });
      };
    expect(runWith(slow, setup('broadcast'), 'topology: line').verdict).toBe('pass');
    expect(seen.slice(0, 4)).toEqual(['init', 'init_ok', 'topology', 'topology_ok']);
  });

  it('lets a node call a service before it answers init', () => {
    const program: FakeProgram = (io) => {
      let finish: () => void;
      return ({ src, body, reply }) => {
        if (src === 'seq-kv') return finish();
        if (body.type !== 'init') return reply({ echo: body.echo });
        finish = reply;
        io.send('seq-kv', { type: 'write', key: 'k', value: 0, msg_id: 1 });
      };
    };
    expect(runWith(program, setup('echo')).verdict).toBe('pass');
  });

  it.each<[string, FakeProgram]>([
    ['init_ok.', () => () => {}],
    ['init_ok within 10 s.', (io) => () => io.after(60_000_000, () => {})],
    ['init_ok: it replied {"type":"error"', () => (message) => message.reply({ type: 'error', code: 13 })],
  ])('fails with "did not answer init with %s"', (text, program) => {
    const { violations } = runWith(program, `${setup('echo', 1, '11s')}`);
    expect(violations[0]!.message).toContain(`n1 did not answer init with ${text}`);
  });

  it('names the nodes from n0 on request, in messages and in faults', () => {
    const names: unknown[] = [];
    const program: FakeProgram =
      () =>
      ({ body, reply }) => {
        if (body.type === 'init') names.push([body.node_id, ...body.node_ids]);
        reply({ echo: body.echo });
      };
    runWith(program, `${setup('echo', 2)}\nfaults: [{ at: 100ms, crash: n0, for: 10ms }]`, 'firstNode: n0');
    expect(names.join(' ')).toBe('n0,n0,n1 n1,n0,n1 n0,n0,n1');
  });
});

it.each([
  [null, 'b,d a,c,e b a,e b,d'],
  ['grid', 'd,b e,c,a b a,e b,d'],
  ['line', 'b a,c b,d c,e d'],
  ['tree', 'b,c a,d,e a b b'],
  ['tree3', 'b,c,d a,e a a b'],
  ['tree4', 'b,c,d,e a a a a'],
  ['total', 'b,c,d,e a,c,d,e a,b,d,e a,b,c,e a,b,c,d'],
] as const)('the topology %s lists the neighbors %s', (topology, neighbors) => {
  expect(Object.values(topologyOf(topology, [...'abcde'])).join(' ')).toBe(neighbors);
});

describe('64-bit integers', () => {
  const ids =
    (next: () => bigint): FakeProgram =>
    (io) =>
    ({ src, body }) =>
      io.print(`{"dest":"${src}","body":{"type":"${body.type}_ok","in_reply_to":${body.msg_id},"id":${next()}}}`);

  it('are compared exactly', () => {
    let id = 2n ** 62n;
    const next = () => id++;
    expect(runWith(ids(next), setup('unique-ids')).verdict).toBe('pass');
    const same = () => 2n ** 62n + 1n;
    expect(runWith(ids(same), setup('unique-ids')).violations[0]!.message).toContain('the ID 4611686018427387905,');
  });

  it('survive parsing and serialization, and leave other values alone', async () => {
    const big = fc.bigInt({ min: -(2n ** 80n), max: 2n ** 80n });
    const property = fc.property(big, fc.jsonValue(), (integer, other) => {
      const rest = JSON.stringify([other, `"${integer}\\`, { text: `{"$integer":"${integer}"}` }, 0.1234567890123456]);
      expect(stringifyExact(parseExact(`[${integer},${rest}]`))).toBe(`[${integer},${rest}]`);
    });
    await fc.assert(property, { seed: 1 });
  });
});

it('delivers a message between nodes that has no type, with its integers intact', () => {
  const received: string[] = [];
  const program: FakeProgram =
    (io) =>
    ({ src, body, text, reply }) => {
      if (src === 'n1') return void received.push(text);
      if (body.type === 'init' && io.name === 'n1') io.print('{"dest":"n2","body":{"at":9007199254740993}}');
      reply({ echo: body.echo });
    };
  expect(runWith(program, setup('echo', 2)).verdict).toBe('pass');
  expect(received).toEqual([expect.stringContaining('"body":{"at":9007199254740993}')]);
});

it.each([
  ['integers', 'number'],
  ['strings', 'string'],
])('sends the keys of transactions as %s', (keys, type) => {
  const types = new Set<string>();
  const program: FakeProgram = () => {
    const values = new Map<unknown, unknown>();
    return ({ body, reply }) => {
      const txn = body.txn?.map(([f, key, value]: unknown[]) => {
        types.add(typeof key);
        if (f === 'w') values.set(key, value);
        return [f, key, values.get(key) ?? null];
      });
      reply({ txn });
    };
  };
  expect(runWith(program, setup('txn-rw-register'), `keys: ${keys}`).verdict).toBe('pass');
  expect([...types]).toEqual([type]);
});

it('takes error 20 for a failed read of a counter, and not for a read of null', () => {
  const violatedBy = (response: object) => {
    const counter: FakeProgram =
      () =>
      ({ body, reply }) =>
        body.type === 'read' ? reply(response) : reply();
    return runWith(counter, setup('g-counter')).violations.map(({ property }) => property);
  };
  expect(violatedBy({ type: 'error', code: 20 })).toEqual(['progress']);
  expect(violatedBy({ value: null })).toEqual(['nothing-lost']);
});
