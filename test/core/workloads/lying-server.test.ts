import { expect, it } from 'vitest';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { ReplicatedMachine } from '../../../src/core/protocol/replicated-machine.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

/** All servers are honest except the first, which replies at once with invented values. */
class Oracle extends Node<Request | Reply> {
  private readonly machine = new ReplicatedMachine(this.host);

  onRequest(client: NodeId, request: Request): void {
    if (this.id > 0) this.machine.answerRead(client, request);
    else this.machine.reply(client, request, { outcome: 'ok', value: 666 });
  }
}

const oracles = (answers: number, node: typeof Oracle = Oracle) =>
  defineProtocol<Request, never>({
    name: 'oracles',
    about: 'Three servers that hold nothing, one of which says that it does.',
    nodes: 3,
    node,
    receives: { Request: true },
    timers: {},
    workloads: ['register'],
    properties: ['linearizable'],
    replyQuorum: () => answers,
  });

it('a forged reply is accepted if one reply suffices, but never if two must match', () => {
  const rest = 'clients: { count: 9, rate: 20/s, mix: { read: 1 }, timeout: 20ms }\nrun: { for: 2s, settle: 1s }';
  const verdict = (answers: number) => recorded(scenarioOf(rest, oracles(answers))).result;
  expect(verdict(1).violations.map(({ property }) => property)).toContain('linearizable');
  const { violations, metrics } = verdict(2);
  expect(violations).toEqual([]);
  expect(metrics.availability).toEqual([{ value: 1, fault: null }]);
});

it('a reply without a result is reported by the name of the field', () => {
  class Forgetful extends Oracle {
    override onRequest(client: NodeId, { session, sequence }: Request): void {
      this.send(client, { type: 'Reply', session, sequence } as Reply);
    }
  }
  const { violations } = recorded(scenarioOf('clients: { count: 1 }', oracles(1, Forgetful))).result;
  expect(violations[0]!.message).toMatch(/^c1 handles Reply from n\d: the field 'result' is missing\.[^\n]*$/);
});
