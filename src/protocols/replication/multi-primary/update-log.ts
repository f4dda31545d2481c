import { eachOf } from '../../../core/sim/each-of.ts';
import type { Hears, Listener } from '../../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../../core/sim/message.ts';
import type { World } from '../../../core/sim/world.ts';
import type { Held, Update } from './objects/object-type.ts';
import { ownUpdates, type Vector } from './vectors.ts';

/** An update as reported by the node that accepted it, with the object's previous version vector. */
export interface TakenUpdate extends Omit<Update, 'node'> {
  readonly past: Vector;
}

export interface LoggedUpdate extends TakenUpdate, Update {
  readonly key: string;
  readonly atUs: Microseconds;
}

/** Records every update in a run, indexed by node and update number. */
export class UpdateLog implements Listener, Hears<'takes:update', TakenUpdate> {
  readonly updates: LoggedUpdate[][];
  private readonly world: World;

  constructor(world: World) {
    this.world = world;
    this.updates = eachOf(world.servers, () => []);
  }

  /** Returns the instance that all properties and metrics of a run share. */
  static sharedBy(run: { shared<T extends Listener>(name: string, create: (world: World) => T): T }): UpdateLog {
    return run.shared('updates', (world) => new UpdateLog(world));
  }

  onTakesUpdate(node: NodeId, update: TakenUpdate): void {
    this.updates[node]!.push({ ...update, node, key: update.operation.key, atUs: this.world.now() });
  }

  /**
   * Forgets the updates that were lost in a crash. No other node saw those updates, and their update numbers will be
   * reused.
   */
  onCrash(node: NodeId): void {
    const own = this.updates[node];
    if (own !== undefined) own.length = ownUpdates(this.world.diskOf(node), node);
  }

  /** Returns the updates to an object that a replica has seen. */
  of(key: string, { vector }: Pick<Held, 'vector'>): readonly LoggedUpdate[] {
    return this.updates.flatMap((own, node) => own.slice(0, vector[node] ?? 0).filter((update) => update.key === key));
  }
}
