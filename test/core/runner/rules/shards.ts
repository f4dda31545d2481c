import type { Reply, Request, Result } from '../../../../src/core/models/client.ts';
import type { Json } from '../../../../src/core/models/model.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';

/** Each key lives on one node. After a restart, a node may ignore a key or a type of operation. */
class Shard extends Node<Reply, { readonly ignores: string; readonly until: number; readonly garbles: boolean }> {
  private readonly data = this.disk.map<Json>('data');
  private hasRestarted = false;

  override onStart(): void {
    this.hasRestarted = this.wallClock() > 0;
    if (!this.hasRestarted) this.data.set('formatted', true);
  }

  onRequest(client: NodeId, { session, sequence, operation }: Request): void {
    const result = this.resultOf(operation);
    if (result !== null) this.send(client, { type: 'Reply', session, sequence, result });
  }

  private resultOf({ f, key, value }: Request['operation']): Result | null {
    const { ignores, until, garbles } = this.options;
    const owner = this.nodes[Number(key.slice(1)) % this.nodes.length]!;
    if (owner !== this.id) return { outcome: 'redirect', hint: owner };
    const isAffected = this.hasRestarted && [f, key].includes(ignores);
    if (!this.data.has('formatted') || (isAffected && this.now() < until)) return null;
    if (f === 'read') return { outcome: 'ok', value: isAffected && garbles ? -1 : (this.data.get(key) ?? null) };
    this.data.set(key, value as Json);
    return { outcome: 'ok', value: null };
  }
}

export const shardsWith = (fields: object) =>
  defineProtocol<Request, never>({
    name: 'shards',
    about: 'Unreplicated shards.',
    node: Shard,
    nodes: 3,
    receives: { Request: true },
    timers: {},
    disk: ['data'],
    options: {
      ignores: { kind: 'choice', about: 'what is ignored', of: ['nothing', 'x3', 'write'], default: 'nothing' },
      until: { kind: 'duration', about: 'for how long', default: '2h' },
      garbles: { kind: 'flag', about: 'whether it then returns wrong values', default: false },
    },
    workloads: ['register'],
    unsupportedOperations: ['cas'],
    promises: () => ['linearizable'],
    survives: ['crash', 'restart', 'pause', 'clock', 'restore', 'disk'],
    liveness: ['progress'],
    ...fields,
  });
