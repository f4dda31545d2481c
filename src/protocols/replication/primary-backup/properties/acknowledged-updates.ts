import type { Moment, PropertyContext } from '../../../../core/checkers/property.ts';
import type { FaultEffect, LateResponse, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Entry } from '../messages.ts';
import { LogSearch } from './log-search.ts';

interface Command {
  readonly session: number;
  readonly sequence: number;
  /** The client that received the acknowledgement, and when. */
  readonly acknowledgement: Moment;
}

/** The callbacks that keep the searches of the logs valid. */
export const CACHE_CALLBACKS = ['onTruncate', 'onFaultEffect'] as const;

/** Tracks the updates that were acknowledged to clients and looks for them in the replicas' logs. */
export abstract class AcknowledgedUpdates implements Listener {
  protected readonly context: PropertyContext;
  /** The operation in progress in each session. */
  private readonly open = new Map<number, string>();
  private readonly acknowledged: Command[] = [];
  private readonly searches = new Map<NodeId, LogSearch>();

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onInvoke(_client: NodeId, { process, f }: Observations['invoke']): void {
    this.open.set(process, f);
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(client: NodeId, { process, sequence }: Observations['ok']): void {
    const operation = this.context.model?.operations[this.open.get(process)!];
    if (operation?.readOnly !== false) return;
    const acknowledgement = { node: client, atUs: this.context.world.now() };
    this.acknowledged.push({ session: process, sequence, acknowledgement });
  }

  onTruncate(node: NodeId, name: string, length: number): void {
    if (name === 'log') this.searches.get(node)?.forgetAfter(length);
  }

  onFaultEffect(effect: FaultEffect): void {
    if (effect === 'disk-emptied' || effect === 'backup-restored') this.searches.clear();
  }

  /** Returns the number of acknowledged updates that are missing from a replica's log, and the first such update. */
  protected missingOn(node: NodeId): { readonly first: Command; readonly count: number } | null {
    if (this.acknowledged.length > 0) this.context.compared?.();
    const log = this.context.world.diskOf(node).log<Entry>('log');
    const missing = this.searches.getOrInsertComputed(node, () => new LogSearch(log)).missingAmong(this.acknowledged);
    return missing.length === 0 ? null : { first: missing[0]!, count: missing.length };
  }
}
