import { duration } from '../../../../core/base/text/quantities.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { commandName } from '../../../../core/checkers/state-machine-safety.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, Microseconds, NodeId } from '../../../../core/sim/message.ts';

/** A request that a node has received but not yet replied to. */
interface PendingRequest {
  readonly session: number;
  readonly sequence: number;
  readonly atUs: Microseconds;
  /**
   * The node's count of completed disk syncs, recorded at the first gossip round after the request arrived. The field
   * is null until that round.
   */
  syncs: number | null;
}

/** A reply may have to wait for both the disk sync in progress and the following sync. */
const SYNCS = 3;

/** Checks that a node replies to each request by the end of its next gossip round. */
class BoundedResponseTime implements Listener {
  private readonly context: PropertyContext;
  private readonly open: Map<string, PendingRequest>[];
  private readonly syncs: number[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.open = eachOf(context.world.servers, () => new Map());
    this.syncs = eachOf(context.world.servers, () => 0);
  }

  onCrash(node: NodeId): void {
    this.open[node]?.clear();
  }

  onDeliver(_from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Request') return;
    const { session, sequence } = message as Message & Pick<PendingRequest, 'session' | 'sequence'>;
    const name = `${session} ${sequence}`;
    if (!this.open[to]!.has(name)) {
      this.open[to]!.set(name, { session, sequence, atUs: this.context.world.now(), syncs: null });
    }
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence } = message as Message & Pick<PendingRequest, 'session' | 'sequence'>;
    this.open[from]?.delete(`${session} ${sequence}`);
  }

  onTimeout(node: NodeId, timer: string): void {
    if (timer === 'Gossip') for (const asked of this.open[node]!.values()) asked.syncs ??= this.syncs[node]!;
  }

  onDurable(node: NodeId): void {
    const { world } = this.context;
    // A paused node sends its pending replies only when it resumes.
    if (node >= this.syncs.length || !world.isUp(node)) return;
    this.syncs[node]! += 1;
    for (const { session, sequence, atUs, syncs } of this.open[node]!.values()) {
      if (syncs === null || this.syncs[node]! - syncs < SYNCS) continue;
      reportViolation(
        this.context,
        [node],
        {
          text: `${world.nameOf(node)} received ${commandName({ session, sequence })} ${duration(world.now() - atUs)} ago and has neither replied nor redirected the client.`,
          commands: [{ session, sequence }],
        },
        world.now(),
        () => [{ node, atUs }],
      );
    }
  }
}

export const boundedResponseTime: PropertyDefinition = {
  name: 'bounded-response-time',
  about: 'A running node replies to each request, or redirects the client, within one gossip round.',
  source: 'none published; specific to this implementation',
  create: (context) => new BoundedResponseTime(context),
};
