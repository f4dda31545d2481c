import { expect, it, vi } from 'vitest';
import { checkLinearizability } from '../../../src/core/checkers/linearizability/index.ts';
import type { Reply, Request, Result } from '../../../src/core/models/client.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { Tally } from '../../../src/core/sim/tally.ts';
import { AbandonedOperations } from '../../../src/core/workloads/late-replies.ts';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

const OK: Result = { outcome: 'ok', value: null };
const DELAY_US = 300_000;

/** Runs a register that responds late to every write. */
function run({ stores = true, result = OK as Result, clients = '', attempts = 1, monitor = {}, listener = {} }) {
  class Register extends Node<Reply> {
    private value: unknown = null;
    private readonly held: { readonly client: NodeId; readonly reply: Reply }[] = [];

    onRequest(client: NodeId, { session, sequence, operation }: Request): void {
      const reply: Reply = { type: 'Reply', session, sequence, result };
      if (operation.f === 'read') {
        this.send(client, { ...reply, result: { outcome: 'ok', value: this.value } });
        return;
      }
      if (stores) this.value = operation.value;
      this.setTimer('Respond', DELAY_US, this.held.push({ client, reply }) - 1);
    }

    onRespondTimeout(index: number): void {
      this.send(this.held[index]!.client, this.held[index]!.reply);
    }
  }
  const protocol = defineProtocol<Request, 'Respond'>({
    name: 'register',
    about: 'A slow register.',
    nodes: 1,
    node: Register,
    receives: { Request: true },
    timers: { Respond: true },
    workloads: ['register'],
    properties: ['linearizable', { name: 'mine', about: 'Always holds.', source: 'None', create: () => listener }],
    liveness: [
      {
        name: 'own',
        about: 'Always holds.',
        source: 'None',
        create: () => ({ begin() {}, end: () => ({ kind: 'met', tookUs: 0 }), ...monitor }),
      },
    ],
  });
  const text = `clients: { count: 1, keys: 1, rate: 10/s, mix: { read: 3, write: 1 }, timeout: 30ms, retry: { attempts: ${attempts} }, ${clients} }
run: { for: 3s, settle: 1s }
expect: { eventually: [own], implied: [] }`;
  const scenario = scenarioOf(text, protocol);
  const { result: outcome, record } = runSeed(scenario, 1, { record: true });
  const written = checkLinearizability(record!.history, scenario.clients.workload!.model, { refusals: 'observed' });
  expect(written.violation === null, 'the check of the written history').toBe(outcome.verdict === 'pass');
  return outcome;
}

it.each(['', 'arrivals: open'])('a late acknowledgement must be true (%s)', (clients) => {
  expect(run({ clients }).verdict).toBe('pass');
  expect(run({ clients, stores: false }).violations).toMatchObject([{ property: 'linearizable' }]);
});

it('a late response changes neither the hash nor the metrics', () => {
  const { hash, metrics, operations } = run({ result: { outcome: 'unknown' } });
  expect(run({})).toMatchObject({ hash, metrics, operations });
});

it("a user's liveness monitor keeps a method called onLate to itself", () => {
  const monitor = { onLate: vi.fn(), onOk: vi.fn() };
  run({ monitor });
  expect(monitor.onOk).toHaveBeenCalled();
  expect(monitor.onLate).not.toHaveBeenCalled();
});

it("a note names a user's property that misses late acknowledgements", () => {
  const onOk = () => {};
  expect(run({ listener: { onOk } }).facts).toMatchObject([{ kind: 'not-covered', property: 'mine.onLate' }]);
  expect(run({ listener: { onOk, onLate: onOk } }).facts).toBeUndefined();
  expect(run({ listener: { onOk }, result: { outcome: 'unknown' } }).facts).toBeUndefined();
});

it('a late refusal counts only if the request was sent once', () => {
  expect(run({ result: { outcome: 'fail' } }).verdict).toBe('fail');
  expect(run({ result: { outcome: 'fail' }, attempts: 2 }).verdict).toBe('pass');
});

it('a late outcome needs as many matching replies as any other, and is reported once', () => {
  const operations = new AbandonedOperations(false);
  const reply: Reply = { type: 'Reply', session: 0, sequence: 1, result: OK };
  operations.add(reply, { process: 0, sequence: 1, hasOneCopy: false, quorum: { replies: new Tally(), size: 2 } });
  const outcomes = [0, 0, 1, 2].map((server) => operations.resolve(server as NodeId, reply)?.outcome);
  expect(outcomes).toEqual([undefined, undefined, 'ok', undefined]);
});

it.each([
  [
    'real-time-version-order',
    'believes-the-first',
    'quorum-replication',
    4,
    'faults: [{ at: 500ms, crash: n1, for: 1s }]',
    4,
  ],
  [
    'handover-order',
    'serves-before-the-data',
    '{ use: hash-ring, placement: modulo, ranges: 16 }',
    8,
    'nodes: 7\nnemesis: [{ crash: any, every: 250ms, for: 100ms..600ms, max: 2 }]',
    1,
  ],
])('%s catches %s even if every response is late', (property, bug, protocol, keys, faults, seed) => {
  const [correct, broken] = scenariosOf(`scenario: late
protocol: ${protocol}
clients: { count: 3, rate: 20/s, keys: ${keys}, mix: { read: 1, write: 1 }, timeout: 1ms, retry: { attempts: 1 } }
network: { latency: 1..40ms }
${faults}
run: { for: 3s, settle: 1s }
expect: { always: [${property}], eventually: [] }
variants: { correct: {}, broken: { bug: ${bug} } }`).map((scenario) => runSeed(scenario, seed).result);
  expect(correct!.violations).toEqual([]);
  expect(broken).toMatchObject({ violations: [{ property }], metrics: { 'lost-writes': [{ value: 0 }] } });
});
