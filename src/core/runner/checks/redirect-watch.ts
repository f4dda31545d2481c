import type { Scenario } from '../../scenario/scenario.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { SeedFact } from '../facts/seed-facts.ts';

/** Notices if a redirect makes a client begin its later operations at a server that `clients.ask` does not list. */
export class RedirectWatch implements Listener {
  private readonly world: World;
  private readonly listed: readonly string[];
  /** The clients that have invoked an operation, but have not sent its first request yet. */
  private readonly invoking = new Set<NodeId>();
  /** The unlisted servers to which a redirect has sent a client. */
  private readonly learned = new Set<NodeId>();
  private hasLeftList = false;

  /** Returns null if the scenario has no list that a client could leave. */
  static of(world: World, { clients }: Scenario): RedirectWatch | null {
    return typeof clients.ask === 'object' && !clients.forgetsRedirects ? new RedirectWatch(world, clients.ask) : null;
  }

  private constructor(world: World, listed: readonly string[]) {
    this.world = world;
    this.listed = listed;
  }

  onInvoke(client: NodeId): void {
    this.invoking.add(client);
  }

  onSend(from: NodeId, to: NodeId): void {
    if (from < this.world.servers.length) return;
    const isFirstRequest = this.invoking.delete(from);
    if (this.listed.includes(this.world.nameOf(to))) return;
    if (!isFirstRequest) this.learned.add(to);
    else if (this.learned.has(to)) this.hasLeftList = true;
  }

  get facts(): readonly SeedFact[] {
    if (!this.hasLeftList) return [];
    const message =
      "after a redirect, clients began their operations at a server that 'clients.ask' does not list. " +
      `To begin every operation at a listed server, write 'ask: { any: [${this.listed.join(', ')}] }'`;
    return [{ kind: 'redirected', property: 'clients.ask', message }];
  }
}
