import type { Moment, PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Done, Work } from '../messages.ts';

/** The time at which a balancer forwarded a command, and the server that it chose. */
interface Passed extends Moment {
  readonly server: NodeId;
}

/** A message that identifies a client command. */
type Named = Message & Pick<Work, 'session' | 'sequence'>;

function commandOf({ session, sequence }: Named): string {
  return `${session} ${sequence}`;
}

class ServedOnce implements Listener {
  private readonly context: PropertyContext;
  /**
   * For each command, the number of times that balancers received it minus the number of times that they forwarded it.
   */
  private readonly due = new Map<string, number>();
  /** When and to which server each pending command was last forwarded, keyed by balancer and command. */
  private readonly passed = new Map<string, Passed>();
  /** The outstanding requests of each server. */
  private readonly given = new Map<NodeId, Set<string>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Request' && this.context.world.plays(to, 'balancer')) this.count(message as Named, 1);
    if (type === 'Work') this.givenTo(to).add(`${from} ${(message as Work).id}`);
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Work') this.passOn({ node: from, atUs: this.context.world.now(), server: to }, message as Named);
    if (type === 'Reply') this.passed.delete(`${from} ${commandOf(message as Named)}`);
    if (type === 'Done' && !this.givenTo(from).delete(`${to} ${(message as Done).id}`)) this.reportTwice(from, to);
  }

  private passOn(now: Passed, work: Named): void {
    const command = `${now.node} ${commandOf(work)}`;
    const before = this.passed.get(command);
    this.passed.set(command, now);
    if (this.count(work, -1) >= 0) return;
    const { world } = this.context;
    const [balancer, server] = [world.nameOf(now.node), world.nameOf(now.server)];
    const what = `${balancer} forwarded a request to ${server} more often than the client had sent it`;
    const nodes = [now.node, now.server];
    if (before === undefined) this.context.violate(nodes, `${what}.`);
    else {
      this.context.violate(
        [...new Set([...nodes, before.server])],
        `${what}; the request had already been forwarded to ${world.nameOf(before.server)}.`,
        now.atUs,
        () => [before, now],
      );
    }
  }

  /** Adjusts a command's count. Zero counts are deleted to save memory. */
  private count(named: Named, more: number): number {
    const command = commandOf(named);
    const left = (this.due.get(command) ?? 0) + more;
    if (left === 0) this.due.delete(command);
    else this.due.set(command, left);
    return left;
  }

  private givenTo(server: NodeId): Set<string> {
    return this.given.get(server) ?? this.given.getOrInsert(server, new Set());
  }

  private reportTwice(server: NodeId, balancer: NodeId): void {
    const { world } = this.context;
    this.context.violate(
      [server, balancer],
      `${world.nameOf(server)} sent ${world.nameOf(balancer)} an unsolicited or duplicate response.`,
    );
  }

  onCrash(node: NodeId): void {
    this.given.delete(node);
  }
}

export const servedOnce: PropertyDefinition = {
  name: 'served-once',
  about: 'No request is served more times than its client sent it.',
  source:
    'Fielding, Nottingham & Reschke, RFC 9110, "HTTP Semantics", 2022, section 9.2.2: proxies and automatic retries',
  create: (context) => new ServedOnce(context),
};
