import { describe, expect, it } from 'vitest';
import type { Reply, Request } from '../../../../src/core/models/client.ts';
import type { Json } from '../../../../src/core/models/model.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { scenariosOf } from '../scenario-of.ts';

interface Gossip {
  readonly type: 'Gossip';
  readonly values: readonly Json[];
}

/** A set whose replicas exchange their elements periodically, and that ignores reads at first. */
class SlowSet extends Node<Reply | Gossip, { readonly period: number; readonly readsFrom: number }> {
  private values: readonly Json[] = [];

  override onStart(): void {
    this.setTimer('Gossip', this.options.period);
  }

  onGossipTimeout(): void {
    this.broadcast({ type: 'Gossip', values: this.values });
    this.onStart();
  }

  onGossip(_from: NodeId, { values }: Pick<Gossip, 'values'>): void {
    this.values = [...new Set([...this.values, ...values])];
  }

  onRequest(client: NodeId, { session, sequence, operation: { f, value } }: Request): void {
    if (f === 'read' && this.now() < this.options.readsFrom) return;
    if (f !== 'read') this.onGossip(client, { values: [value as Json] });
    this.send(client, {
      type: 'Reply',
      session,
      sequence,
      result: { outcome: 'ok', value: f === 'read' ? this.values : null },
    });
  }
}

const slowSet = defineProtocol<Request | Gossip, 'Gossip'>({
  name: 'slow-set',
  about: 'Repairs its replicas late.',
  nodes: 2,
  node: SlowSet,
  receives: { Request: true, Gossip: true },
  timers: { Gossip: true },
  options: {
    period: { kind: 'duration', about: 'the time between repairs', default: '100ms' },
    readsFrom: { kind: 'duration', about: 'the first time at which reads are answered', default: '0s' },
  },
  workloads: ['g-set'],
});

describe.each(['rate: 20/s, retry: { attempts: 1 }', 'maelstrom: { rate: 20/s }'])(
  'with the clients { %s }',
  (clients) => {
    function resultOf(options: string, awaitsRepairs: boolean) {
      const text = `scenario: a\nprotocol: { use: ./test.js, ${options} }\nclients: { count: 2, timeout: 100ms, ${clients} }
run: { for: 1s, settle: 12s }\nexpect: { always: [nothing-lost], eventually: [] }`;
      return runSeed(scenariosOf(text, slowSet)[0]!, 1, { awaitsRepairs }).result;
    }

    it('a late repair is slow convergence only if the run may wait for it', () => {
      expect(resultOf('period: 60s', true)).toMatchObject({ verdict: 'pass', facts: [{ kind: 'needed-more-time' }] });
      expect(resultOf('period: 60s', false).verdict).toBe('fail');
      expect(resultOf('period: 2h', true).verdict).toBe('fail');
    });

    it('a final read that succeeds in the extra time decides the verdict', () => {
      expect(resultOf('readsFrom: 15s', false).verdict).toBe('pass');
      expect(resultOf('readsFrom: 15s, period: 900s', false).verdict).toBe('fail');
      expect(resultOf('readsFrom: 900s', false).verdict).toBe('inconclusive');
    });
  },
);
