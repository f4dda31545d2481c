import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { Done } from '../messages.ts';
import type { LoadBalancerOptions } from '../options.ts';

/** The work that a server has accepted but not yet responded to. */
interface Load {
  requests: number;
  /**
   * The number of health checks that are waiting in the request queue, or that were dropped because the queue was full.
   */
  checks: number;
  readonly capacity: number;
  /** Requests that have been processed but whose responses have not been sent. */
  done: number;
}

class QueueAdmission implements Listener {
  private readonly context: PropertyContext;
  private readonly loads = new Map<NodeId, Load>();
  private readonly areChecksDeep: boolean;

  constructor(context: PropertyContext) {
    this.context = context;
    this.areChecksDeep = context.options?.check === 'deep';
  }

  private loadOf(server: NodeId): Load {
    let load = this.loads.get(server);
    if (load === undefined) {
      const { workers, queue } = this.context.world.statusOf(server) as LoadBalancerOptions;
      load = { requests: 0, checks: 0, capacity: workers + queue, done: 0 };
      this.loads.set(server, load);
    }
    return load;
  }

  onDeliver(_from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Work') {
      const load = this.loadOf(to);
      // A request that exceeds the server's capacity is rejected in the same simulation step, so the request count may
      // briefly exceed the capacity.
      if (load.requests > load.capacity) this.report(to, load, 'accepted more requests than it can hold');
      load.requests += 1;
    } else if (type === 'Check' && this.areChecksDeep && this.context.world.plays(to, 'server')) {
      this.loadOf(to).checks += 1;
    }
  }

  onSend(from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type === 'Done') {
      const load = this.loadOf(from);
      load.requests -= 1;
      const isFull = load.requests + load.checks >= load.capacity;
      const { served } = message as Done;
      if (!served && !isFull) this.report(from, load, 'rejected a request although its queue was not full');
      if (served) load.done -= 1;
      if (load.done < 0) this.report(from, load, 'responded to a request before processing it');
    }
  }

  onTimeout(node: NodeId, timer: string): void {
    if (timer === 'Served') this.loadOf(node).done += 1;
  }

  onCrash(node: NodeId): void {
    this.loads.delete(node);
  }

  onEnd(): void {
    const { world } = this.context;
    for (const [server, load] of this.loads) {
      const open = world.statusOf(server)?.open as number | undefined;
      if (open === undefined || !world.isUp(server)) continue;
      if (load.requests > open)
        this.report(server, load, `dropped requests without responding, and has only ${open} queued or in progress`);
    }
  }

  private report(server: NodeId, { requests, capacity: room }: Load, what: string): void {
    const name = this.context.world.nameOf(server);
    this.context.violate([server], `${name} ${what} (${requests} outstanding, capacity ${room}).`);
  }
}

export const queueAdmission: PropertyDefinition = {
  name: 'queue-admission',
  about:
    'A server accepts requests up to its capacity and responds to all of them. It rejects a request only if its queue is full.',
  source: 'Beyer et al., "Site Reliability Engineering", 2016, chapters 21 and 22: queues, load shedding',
  create: (context) => new QueueAdmission(context),
};
