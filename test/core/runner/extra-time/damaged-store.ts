import type { Reply, Request } from '../../../../src/core/models/client.ts';
import type { Json } from '../../../../src/core/models/model.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';

export interface Attempt {
  readonly f: string;
  readonly key: string;
  readonly client: NodeId;
  readonly server: NodeId;
  readonly seconds: number;
  readonly hasRestarted: boolean;
}

export type Behaviour = (attempt: Attempt) => 'serve' | 'ignore' | 'reject' | 'garble' | 'mark';

/** Durable registers on unreplicated servers, which treat each request as the test says. */
export function damagedStore(behaviour: Behaviour, fields: object = {}) {
  class Store extends Node<Reply> {
    private readonly data = this.disk.map<Json>('data');
    private hasRestarted = false;

    override onStart(): void {
      this.hasRestarted = this.wallClock() > 0;
    }

    onRequest(client: NodeId, { session, sequence, operation: { f, key, value } }: Request): void {
      const { id: server, hasRestarted, data } = this;
      const action = behaviour({ f, key, client, server, hasRestarted, seconds: this.wallClock() / 1e6 });
      const reply = (result: Reply['result']) => this.send(client, { type: 'Reply', session, sequence, result });
      if (action === 'ignore') return;
      if (action === 'mark') this.mark('corrupt');
      if (action === 'reject') {
        reply({ outcome: 'fail' });
      } else if (f === 'read') {
        reply({ outcome: 'ok', value: action === 'garble' ? -1 : (data.get(key) ?? null) });
      } else {
        data.set(key, value as Json);
        reply({ outcome: 'ok', value: null });
      }
    }
  }

  return defineProtocol<Request, never>({
    name: 'damaged-store',
    about: 'Serves only some requests.',
    node: Store,
    nodes: 1,
    receives: { Request: true },
    timers: {},
    disk: ['data'],
    marks: { corrupt: 'The store has found damage.' },
    workloads: ['register'],
    unsupportedOperations: ['cas'],
    promises: () => ['linearizable'],
    liveness: ['progress'],
    ...fields,
  });
}
