import { expect, it, vi } from 'vitest';
import { checkLinearizability } from '../../src/checkers/linearizability/index.js';
import type { Reply, Request, Result } from '../../src/models/client.js';
import { defineProtocol } from '../../src/protocols/kit/define.js';
import { runSeed } from '../../src/runner/run.js';
import type { NodeId } from '../../src/sim/message.js';
import { Node } from '../../src/sim/node.js';
import { Tally } from '../../src/sim/tally.js';
import { AbandonedOperations } from '../../src/workloads/late-replies.js';
import { scenarioOf } from '../runner/scenario-of.js';

const OK: Result = { outcome: 'ok', value: null };
const DELAY_US = 300_000;

/** Runs a register that responds late to every write. */
function run({ stores = true, result = OK as Result, clients = '', attempts = 1, monitor = {} }) {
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
    properties: ['linearizable'],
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
expect: { eventually: [own] }`;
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
