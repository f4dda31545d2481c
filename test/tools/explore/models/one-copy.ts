import { defineProtocol, type Handlers, Node, type NodeId } from '../../../../src/api/index.ts';
import { type Answer, type Ask, RegisterClient } from './register-client.ts';

/** A register on one server, as in Stateright's examples (single-copy-register.rs). */
class Server extends Node<Answer> implements Handlers<Ask> {
  private value: string | null = null;

  onPut(from: NodeId, { request, value }: { readonly request: number; readonly value: string }): void {
    this.value = value;
    this.send(from, { type: 'PutOk', request });
  }

  onGet(from: NodeId, { request }: { readonly request: number }): void {
    this.send(from, { type: 'GetOk', request, value: this.value });
  }
}

export const oneCopy = defineProtocol({
  name: 'one-copy',
  about: 'A register on one server.',
  source: 'github.com/stateright/stateright, examples/single-copy-register.rs',
  node: { server: Server, client: RegisterClient },
  roles: { server: 1, client: 2 },
  countedRole: 'client',
  nodes: 3,
  receives: { Put: true, Get: true, PutOk: true, GetOk: true },
  timers: {},
});
