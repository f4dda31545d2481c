import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Reply, Request } from '../../../../core/models/client.ts';
import { equalJson } from '../../../../core/models/json.ts';
import type { Json } from '../../../../core/models/model.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Done, Work } from '../messages.ts';

/** A request that a balancer has received. */
interface Taken {
  readonly client: NodeId;
  readonly request: Request;
}

/** A response that the balancer must send before it handles another event. */
interface Owed extends Taken {
  /** The response value, or null if the client should retry. */
  readonly value: Json;
  readonly served: boolean;
}

/** The requests and responses that one balancer is handling. */
class BalancerState {
  /** The latest request, if it has been neither forwarded nor rejected. */
  fresh: Taken | null = null;
  readonly open = new Map<number, Taken & { readonly server: NodeId }>();
  readonly owed: Owed[] = [];
}

class ResponseForwarding implements Listener {
  private readonly context: PropertyContext;
  private readonly states = new Map<NodeId, BalancerState>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  private stateOf(balancer: NodeId): BalancerState {
    return this.states.get(balancer) ?? this.states.getOrInsert(balancer, new BalancerState());
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (!this.context.world.plays(to, 'balancer')) return;
    this.close(to);
    const desk = this.stateOf(to);
    if (type === 'Request') desk.fresh = { client: from, request: message as Request };
    if (type !== 'Done') return;
    const { id, served, value } = message as Done;
    const open = desk.open.get(id);
    if (open === undefined || open.server !== from) return;
    desk.open.delete(id);
    desk.owed.push({ ...open, served, value });
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    const desk = this.states.get(from);
    if (desk === undefined) return;
    if (type === 'Work') this.passOn(desk, from, to, message as Work);
    if (type === 'Reply') this.answer(desk, from, to, message as Reply);
  }

  private passOn(
    desk: BalancerState,
    balancer: NodeId,
    server: NodeId,
    { id, session, sequence, operation }: Work,
  ): void {
    const { fresh } = desk;
    const isIt =
      fresh !== null &&
      isAbout(fresh, session, sequence) &&
      fresh.request.operation.f === operation.f &&
      fresh.request.operation.key === operation.key;
    if (isIt) desk.open.set(id, { ...fresh, server });
    else this.report(balancer, server, 'a request that does not match a newly received client request');
    desk.fresh = null;
  }

  private answer(desk: BalancerState, balancer: NodeId, client: NodeId, { session, sequence, result }: Reply): void {
    const isMeant = (taken: Taken) => taken.client === client && isAbout(taken, session, sequence);
    const owed = desk.owed.findIndex(isMeant);
    if (owed !== -1) {
      const [{ served, value, request }] = desk.owed.splice(owed, 1) as [Owed];
      const isTrue = result.outcome === 'ok' ? served && equalJson(result.value as Json, value) : !served;
      if (served) this.checkPage(balancer, client, request, value);
      if (!isTrue) this.report(balancer, client, 'a response that differs from the outcome of its request');
    } else if (desk.fresh !== null && isMeant(desk.fresh) && result.outcome !== 'ok') {
      desk.fresh = null;
    } else {
      this.report(balancer, client, 'a response that no server had returned for its request');
    }
  }

  /** The servers are stateless, so the correct page for each key is known. */
  private checkPage(balancer: NodeId, client: NodeId, { operation }: Request, value: Json): void {
    const { model } = this.context;
    if (model === null || equalJson(model.apply(model.initial, operation).value, value)) return;
    this.report(balancer, client, `the wrong page, ${JSON.stringify(value)}, for ${operation.key}`);
  }

  onDisconnect(balancer: NodeId, { disconnected }: Observations['disconnect']): void {
    const desk = this.states.get(balancer);
    if (desk === undefined) return;
    this.close(balancer);
    for (const [id, { server, client, request }] of desk.open) {
      if (server !== disconnected) continue;
      desk.open.delete(id);
      desk.owed.push({ client, request, served: false, value: null });
    }
  }

  onTimeout(node: NodeId): void {
    this.close(node);
  }

  /** Checks that the balancer's most recent event handler did not leave a request unanswered. */
  private close(balancer: NodeId): void {
    const desk = this.states.get(balancer);
    if (desk === undefined) return;
    const [forgotten = desk.fresh] = desk.owed;
    if (forgotten === null) return;
    this.report(balancer, forgotten.client, 'no response to its request');
    desk.fresh = null;
    desk.owed.length = 0;
  }

  private report(balancer: NodeId, other: NodeId, what: string): void {
    const { world } = this.context;
    this.context.violate([balancer, other], `${world.nameOf(balancer)} sent ${world.nameOf(other)} ${what}.`);
  }

  onCrash(node: NodeId): void {
    this.states.delete(node);
  }

  onEnd(): void {
    for (const balancer of this.states.keys()) this.close(balancer);
  }
}

function isAbout({ request }: Taken, session: number, sequence: number): boolean {
  return request.session === session && request.sequence === sequence;
}

export const responseForwarding: PropertyDefinition = {
  name: 'response-forwarding',
  about:
    'A balancer forwards or rejects each request immediately, and relays each response only to the client that made the request.',
  source: 'RFC 9110, "HTTP Semantics", 2022, sections 3.7 and 15.6',
  create: (context) => new ResponseForwarding(context),
};
