import type { PropertyContext, PropertyDefinition } from '../../../../core/checkers/property.ts';
import { eachOf } from '../../../../core/sim/each-of.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Message, NodeId } from '../../../../core/sim/message.ts';
import type { HandedOff, HandOff, Held, Query, Store, Stored } from '../messages.ts';
import { newestOnDisk, newestWritten } from '../on-disk.ts';
import type { QuorumOptions } from '../options.ts';
import { compareVersions, formatVersion, type Version } from '../versions.ts';

/** The minimum version that a replica must have persisted when it responds. */
interface Due {
  readonly key: string;
  readonly version: Version | null;
  /** Nodes to which the responder may have handed off the entry in the meantime. */
  readonly others: readonly NodeId[];
}

/** Whenever a replica sends a response, checks the response against the request and the replica's disk. */
class RepliesAreDurable implements Listener {
  private readonly context: PropertyContext;
  /** The unanswered requests of each replica. A request may appear more than once because of retries. */
  private readonly open: Map<string, Due[]>[];

  constructor(context: PropertyContext) {
    this.context = context;
    this.open = eachOf(context.world.servers, () => new Map());
  }

  onCrash(node: NodeId): void {
    this.open[node]?.clear();
  }

  onDeliver(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    const { world, options } = this.context;
    if (type === 'Query') {
      const { operation, key } = message as Query;
      const others = (options as QuorumOptions).sloppy ? world.servers : [];
      this.expect(to, `Held ${from} ${operation}`, { key, version: newestWritten(world, to, key), others });
    } else if (type === 'Store') {
      const { operation, key, entry, inPlaceOf } = message as Store;
      const others = inPlaceOf === null ? [] : [inPlaceOf];
      this.expect(to, `Stored ${from} ${operation}`, { key, version: entry, others });
    } else if (type === 'HandOff') {
      const { hint, key, entry } = message as HandOff;
      this.expect(to, `HandedOff ${from} ${hint}`, { key, version: entry, others: [] });
    }
  }

  private expect(node: NodeId, question: string, due: Due): void {
    const open = this.open[node]!.get(question);
    if (open === undefined) this.open[node]!.set(question, [due]);
    else open.push(due);
  }

  onSend(from: NodeId, to: NodeId, message: Message, type = message.type): void {
    if (type === 'Held') {
      const { operation, entry } = message as Held;
      const due = this.take(from, `Held ${to} ${operation}`);
      if (due === undefined) return;
      if (compareVersions(entry, due.version) < 0) {
        this.report(
          from,
          `reported ${formatVersion(entry)} of ${due.key}, although it already held ${formatVersion(due.version)}.`,
        );
      } else this.checkDurable(from, { ...due, version: entry });
    } else if (type === 'Stored' || type === 'HandedOff') {
      const about = type === 'Stored' ? (message as Stored).operation : (message as HandedOff).hint;
      const due = this.take(from, `${type} ${to} ${about}`);
      if (due !== undefined) this.checkDurable(from, due);
    }
  }

  private take(node: NodeId, question: string): Due | undefined {
    const open = this.open[node]?.get(question);
    const due = open?.shift();
    if (open?.length === 0) this.open[node]!.delete(question);
    return due;
  }

  private checkDurable(node: NodeId, { key, version, others }: Due): void {
    const { world } = this.context;
    if ([node, ...others].some((holder) => compareVersions(newestOnDisk(world, holder, key), version) >= 0)) return;
    const held = formatVersion(newestOnDisk(world, node, key));
    this.report(node, `reported ${formatVersion(version)} of ${key}, but its disk has ${held}.`);
  }

  private report(node: NodeId, what: string): void {
    const now = { node, atUs: this.context.world.now() };
    this.context.violate([node], `${this.context.world.nameOf(node)} ${what}`, now.atUs, () => [now]);
  }
}

export const repliesAreDurable: PropertyDefinition = {
  name: 'replies-are-durable',
  about: 'A replica responds with its newest version, and only after that version or a newer one is durable.',
  source: 'Guerraoui & Levy, "Robust Emulations of Shared Memory in a Crash-Recovery Model", 2004: what must be logged',
  create: (context) => new RepliesAreDurable(context),
};
