import { type Handlers, Node, type NodeId } from '../../../../src/api/index.ts';

export type Ask =
  | { readonly type: 'Put'; readonly request: number; readonly value: string }
  | { readonly type: 'Get'; readonly request: number };

export type Answer =
  | { readonly type: 'PutOk'; readonly request: number }
  | { readonly type: 'GetOk'; readonly request: number; readonly value: string | null };

/** Writes once and reads once, each time at another server: the client of Stateright's examples (actor/register.rs). */
export class RegisterClient extends Node<Ask> implements Handlers<Answer> {
  private awaiting: number | null = null;
  private operations = 0;

  override onStart(): void {
    const servers = this.nodesOf('server').length;
    const value = String.fromCharCode(65 + this.id - servers);
    this.awaiting = this.id;
    this.operations = 1;
    this.observe({ kind: 'invoke', process: this.id, sequence: 1, f: 'write', key: '', value });
    this.send((this.id % servers) as NodeId, { type: 'Put', request: this.id, value });
  }

  onPutOk(_from: NodeId, { request }: { readonly request: number }): void {
    if (this.awaiting !== request) return;
    this.observe({ kind: 'ok', process: this.id, sequence: 1, value: null });
    const next = (this.operations + 1) * this.id;
    this.awaiting = next;
    this.observe({ kind: 'invoke', process: this.id, sequence: 2, f: 'read', key: '', value: null });
    const servers = this.nodesOf('server').length;
    this.send(((this.id + this.operations) % servers) as NodeId, { type: 'Get', request: next });
    this.operations += 1;
  }

  onGetOk(_from: NodeId, { request, value }: { readonly request: number; readonly value: string | null }): void {
    if (this.awaiting !== request) return;
    this.observe({ kind: 'ok', process: this.id, sequence: 2, value });
    this.awaiting = null;
    this.operations += 1;
  }
}
