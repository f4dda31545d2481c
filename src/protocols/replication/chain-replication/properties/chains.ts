import type { PropertyContext } from '../../../../core/checkers/property.ts';
import type { Log } from '../../../../core/sim/disk/disk-types.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Entry } from '../messages.ts';

/** A configuration that a server has entered. */
export interface Entered {
  readonly number: number;
  readonly chain: readonly NodeId[];
}

/** Base class for the chain properties. It tracks each server's configuration and persisted history. */
export abstract class Chains implements Pick<Listener, 'onCrash'>, Hears<'chain:entered', Entered> {
  protected readonly context: PropertyContext;
  protected readonly entered = new Map<NodeId, Entered>();
  private readonly histories = new Map<NodeId, Log<Entry>>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onChainEntered(node: NodeId, entered: Entered): void {
    this.entered.set(node, entered);
  }

  /**
   * When a server crashes, it reverts to its last persisted configuration. Other nodes cannot have observed a
   * configuration that the server had not persisted.
   */
  onCrash(node: NodeId): void {
    const last = this.entered.get(node);
    if (last === undefined) return;
    this.entered.set(node, this.context.world.diskOf(node).cell<Entered>('configuration', last).durable);
  }

  protected historyOf(server: NodeId): Log<Entry> {
    const { histories, context } = this;
    return histories.get(server) ?? histories.getOrInsert(server, context.world.diskOf(server).log<Entry>('history'));
  }

  protected namesOf(nodes: readonly NodeId[]): string {
    return nodes.map((node) => this.context.world.nameOf(node)).join(' ');
  }
}
