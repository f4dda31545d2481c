import type { Moment, PropertyContext } from '../../../../core/checkers/property.ts';
import type { LateResponse, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Entry } from '../messages.ts';

interface Command {
  readonly session: number;
  readonly sequence: number;
  /** The client that received the acknowledgement, and when. */
  readonly acknowledgement: Moment;
}

/** Tracks the updates that were acknowledged to clients and looks for them in the replicas' logs. */
export abstract class AcknowledgedUpdates implements Listener {
  protected readonly context: PropertyContext;
  /** The operation in progress in each session. */
  private readonly open = new Map<number, string>();
  private readonly acknowledged: Command[] = [];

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

  /** Returns the number of acknowledged updates that are missing from a replica's log, and the first such update. */
  protected missingOn(node: NodeId): { readonly first: Command; readonly count: number } | null {
    if (this.acknowledged.length > 0) this.context.compared?.();
    const log = this.context.world.diskOf(node).log<Entry>('log');
    const held = new Map<number, boolean[]>();
    for (let index = log.firstIndex; index <= log.length; index += 1) {
      const { session, sequence } = log.at(index)!.command;
      const sequences = held.get(session) ?? [];
      if (sequences.length === 0) held.set(session, sequences);
      sequences[sequence] = true;
    }
    const missing = this.acknowledged.filter(({ session, sequence }) => !held.get(session)?.[sequence]);
    return missing.length === 0 ? null : { first: missing[0]!, count: missing.length };
  }
}
