import { expect, it } from 'vitest';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { ChatterWatch } from '../../../src/operations/jobs/programs/chatter-watch.ts';
import { runOne } from '../../../src/operations/jobs/seeds/run-one.ts';
import { type Input, loadWith } from './in-process.ts';

type Body = NonNullable<Input['body']>;

/** Runs servers that send the response that `respond` returns for each message. */
function run(respond: (body: Body) => object | null, scenario: object, warn?: (message: string) => void) {
  const program = (node: string) => (input: Input) => {
    const { src, body } = input;
    if (body === undefined) return [];
    if (body.type === 'init') return node === 'n1' && warn ? [{ src: node, dest: 'n2', body: { type: 'ping' } }] : [];
    const response = respond(body);
    if (response === null) return [];
    return [{ src: node, dest: src, body: { type: `${body.type}_ok`, in_reply_to: body['msg_id'], ...response } }];
  };
  const { scenarios, problems } = loadWith(program, {
    nodes: 1,
    run: { for: '500ms', settle: '0s', seeds: 9 },
    ...scenario,
  });
  expect(problems).toEqual([]);
  return withoutPause(runOne(scenarios[0]!, 2, { strict: false }, warn)).result;
}

it('keeps message IDs unique and below 2^31 after thousands of errors', () => {
  const ids: number[] = [];
  const respond = (body: Body) =>
    ids.push(body['msg_id'] as number) % 50 === 0 ? { id: ids.length } : { type: 'error', code: 13 };
  const clients = { count: 1, workload: 'unique-ids', maelstrom: { rate: '10000/s' } };
  const { operations } = run(respond, { clients, network: { latency: '10us' } });
  expect(operations.info).toBeGreaterThan(2200);
  expect([new Set(ids).size, operations.ok]).toEqual([ids.length, Math.floor(ids.length / 50)]);
  expect(Math.max(...ids)).toBeLessThan(2 ** 31);
});

it('repeats a final read that the server refused', () => {
  const clients = { count: 1, workload: 'g-counter', maelstrom: { rate: '50/s', recovery: '100ms' } };
  const runRefusing = (refused: number) => {
    let [sum, reads] = [0, 0];
    const respond = ({ type, delta }: Body) => {
      if (type === 'add') sum += delta as number;
      if (type !== 'read') return {};
      reads += 1;
      return reads === refused ? { type: 'error', code: 11 } : { value: sum };
    };
    return { verdict: run(respond, { clients, run: { for: '500ms', settle: '2s' } }).verdict, reads };
  };
  const { reads } = runRefusing(0);
  expect(runRefusing(reads)).toEqual({ verdict: 'pass', reads: reads + 1 });
});

it('does not blame a node for offsets beyond 2^53', () => {
  const respond = ({ type }: Body) => (type === 'send' ? { offset: 2 ** 60 } : { msgs: {}, offsets: {} });
  const { violations, inconclusive } = run(respond, { clients: { count: 1, workload: 'kafka' } });
  expect([violations, inconclusive]).toMatchObject([[], [{ why: expect.stringContaining('beyond 2^53') }]]);
});

it('says what a wrong echo sent and received', () => {
  const { violations } = run(() => ({ echo: 'other' }), { clients: { count: 1, workload: 'echo' } });
  expect(violations[0]!.message).toMatch(/^c1 sent "hello \d+" but received "other"\.$/);
});

it('counts the turns of a TCP exchange, and not the segments of a large transfer', () => {
  const warningsOf = (directions: readonly (readonly [number, number])[]) => {
    const warnings: string[] = [];
    const watch = new ChatterWatch({ servers: [0, 1], now: () => 0, nameOf: String } as never, (text) =>
      warnings.push(text),
    );
    for (let count = 0; count < 3000; count += 1)
      for (const [from, to] of directions) watch.onDeliver(from as never, to as never, { type: 'TcpData' });
    return warnings.length;
  };
  expect(warningsOf([[0, 1]])).toBe(0);
  expect(
    warningsOf([
      [0, 1],
      [1, 0],
    ]),
  ).toBe(1);
});

it('warns during the run if two nodes answer each other without a pause', () => {
  const warnings: string[] = [];
  const respond = ({ type }: Body) => (type === 'ping' ? { type, in_reply_to: undefined } : null);
  run(respond, { nodes: 2, network: { latency: '100us' } }, (message) => warnings.push(message));
  expect(warnings).toEqual([expect.stringMatching(/^n\d sent 2000 'ping' messages to n\d within one second/)]);
});
