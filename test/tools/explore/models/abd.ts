import { defineProtocol, type Handlers, Node, type NodeId } from '../../../../src/api/index.ts';
import { type Answer, type Ask, RegisterClient } from './register-client.ts';

type Stamp = readonly [count: number, writer: number];

type Internal =
  | { readonly type: 'Query'; readonly request: number }
  | { readonly type: 'AckQuery'; readonly request: number; readonly stamp: Stamp; readonly value: string | null }
  | { readonly type: 'Record'; readonly request: number; readonly stamp: Stamp; readonly value: string | null }
  | { readonly type: 'AckRecord'; readonly request: number };

interface Phase {
  readonly kind: 'query' | 'record';
  readonly request: number;
  readonly requester: NodeId;
  /** The value to write; undefined for a read. */
  readonly write: string | undefined;
  readonly read: string | null;
  readonly responses: ({ readonly stamp: Stamp; readonly value: string | null } | null)[];
  readonly acks: boolean[];
}

const compare = (a: Stamp, b: Stamp) => a[0] - b[0] || a[1] - b[1];

/** A register on a majority (Attiya, Bar-Noy & Dolev), as in Stateright's examples (linearizable-register.rs). */
class Server extends Node<Internal | Answer> implements Handlers<Internal | Ask> {
  private readonly servers = this.nodesOf('server');
  private stamp: Stamp = [0, this.id];
  private value: string | null = null;
  private phase: Phase | null = null;

  private tell(message: Internal): void {
    for (const server of this.servers) if (server !== this.id) this.send(server, message);
  }

  private get majority(): number {
    return Math.floor(this.servers.length / 2) + 1;
  }

  private begin(requester: NodeId, request: number, write: string | undefined): void {
    if (this.phase !== null) return;
    const { stamp, value } = this;
    const responses = this.servers.map((server) => (server === this.id ? { stamp, value } : null));
    this.phase = { kind: 'query', request, requester, write, read: null, responses, acks: [] };
    this.tell({ type: 'Query', request });
  }

  onPut(from: NodeId, { request, value }: { readonly request: number; readonly value: string }): void {
    this.begin(from, request, value);
  }

  onGet(from: NodeId, { request }: { readonly request: number }): void {
    this.begin(from, request, undefined);
  }

  onQuery(from: NodeId, { request }: { readonly request: number }): void {
    this.send(from, { type: 'AckQuery', request, stamp: this.stamp, value: this.value });
  }

  onAckQuery(from: NodeId, { request, stamp, value }: Extract<Internal, { readonly type: 'AckQuery' }>): void {
    const { phase } = this;
    if (phase === null || phase.kind !== 'query' || phase.request !== request) return;
    phase.responses[from] = { stamp, value };
    const answers = phase.responses.filter((answer) => answer !== null);
    if (answers.length !== this.majority) return;
    const latest = answers.sort((a, b) => compare(b.stamp, a.stamp))[0]!;
    const { write, requester } = phase;
    const next: Stamp = write === undefined ? latest.stamp : [latest.stamp[0] + 1, this.id];
    const written = write === undefined ? latest.value : write;
    this.tell({ type: 'Record', request, stamp: next, value: written });
    this.take(next, written);
    const acks = this.servers.map((server) => server === this.id);
    this.phase = { kind: 'record', request, requester, write, read: written, responses: [], acks };
  }

  private take(stamp: Stamp, value: string | null): void {
    if (compare(stamp, this.stamp) <= 0) return;
    this.stamp = stamp;
    this.value = value;
  }

  onRecord(from: NodeId, { request, stamp, value }: Extract<Internal, { readonly type: 'Record' }>): void {
    this.send(from, { type: 'AckRecord', request });
    this.take(stamp, value);
  }

  onAckRecord(from: NodeId, { request }: { readonly request: number }): void {
    const { phase } = this;
    if (phase === null || phase.kind !== 'record' || phase.request !== request || phase.acks[from]) return;
    phase.acks[from] = true;
    if (phase.acks.filter(Boolean).length !== this.majority) return;
    this.phase = null;
    const { requester, write, read } = phase;
    this.send(requester, write === undefined ? { type: 'GetOk', request, value: read } : { type: 'PutOk', request });
  }
}

export const abd = defineProtocol({
  name: 'abd',
  about: 'A register on a majority of servers.',
  source: 'Attiya, Bar-Noy & Dolev, "Sharing Memory Robustly in Message-Passing Systems", 1995',
  node: { server: Server, client: RegisterClient },
  roles: { server: 2, client: 2 },
  countedRole: 'client',
  nodes: 4,
  receives: {
    ...{ Put: true, Get: true, PutOk: true, GetOk: true },
    ...{ Query: true, AckQuery: true, Record: true, AckRecord: true },
  },
  timers: {},
});
