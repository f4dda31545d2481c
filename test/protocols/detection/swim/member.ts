import type { Message, NodeId } from '../../../../src/core/sim/message.ts';
import type { SwimMessage, Update } from '../../../../src/protocols/detection/swim/messages.ts';
import { swimOptions } from '../../../../src/protocols/detection/swim/options.ts';
import { Swim } from '../../../../src/protocols/detection/swim/swim.ts';
import { FakeHost } from '../../fake-host.ts';

const OPTIONS = {
  period: 200_000,
  timeout: 60_000,
  indirect: 2,
  suspicion: 3,
  probing: 'round-robin',
  gossip: 3,
  piggyback: 6,
  localHealth: 0,
  rejoin: true,
  reconnect: 1,
};

export function id(node: number): NodeId {
  return node as NodeId;
}

export const alive = (member: number, incarnation: number): Update => ({
  member: id(member),
  state: 'alive',
  incarnation,
});
export const suspect = (member: number, incarnation: number): Update => ({
  ...alive(member, incarnation),
  state: 'suspect',
});
export const dead = (member: number, incarnation: number): Update => ({ ...alive(member, incarnation), state: 'dead' });

/** Member n1 of five, which a test drives one event at a time. */
export class MemberByHand {
  readonly host: FakeHost;
  readonly member: Swim;

  constructor(given: Partial<Record<keyof typeof OPTIONS, unknown>> = {}) {
    const nodes = [0, 1, 2, 3, 4].map(id);
    this.host = new FakeHost({ id: id(0), nodes, declared: swimOptions, options: { ...OPTIONS, ...given } });
    this.member = new Swim(this.host);
    this.member.onStart();
  }

  receive(from: number, message: SwimMessage): this {
    const handlers = this.member as unknown as Record<string, (from: NodeId, message: Message) => void>;
    handlers[`on${message.type}`]!(id(from), message);
    return this;
  }

  /** Delivers updates on a ping from n2. */
  hears(...updates: readonly Update[]): this {
    return this.receive(1, { type: 'Ping', sequence: 1, asksForAll: false, updates });
  }

  /** Returns the update about a member that this node gossips to n2. */
  tells(member: number): Update | undefined {
    this.host.sent.length = 0;
    const [answer] = this.hears().taken('PingAck');
    return (answer as unknown as { updates: readonly Update[] }).updates.find((update) => update.member === id(member));
  }

  taken(type: SwimMessage['type']): (Message & { to: NodeId })[] {
    const sent = this.host.sent.splice(0);
    return sent.flatMap(({ to, message }) => (message.type === type ? [{ ...message, to }] : []));
  }

  get suspected(): unknown {
    return this.member.status().suspected;
  }
}
