import type { Reply } from '../../models/client.ts';
import type { Model } from '../../models/model.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Message, NodeId } from '../../sim/message.ts';
import { commandId } from '../../workloads/history.ts';

/**
 * The updates in the order in which servers first acknowledged them. It includes those whose responses were lost, and a
 * search would have to try every subset of these.
 */
export class ResponseOrder implements Listener {
  /** Commands, encoded by `commandId`. */
  readonly order: number[] = [];
  private readonly model: Model;
  private readonly unacknowledged = new Set<number>();

  constructor(model: Model) {
    this.model = model;
  }

  onInvoke(_client: NodeId, { process, sequence, f }: Observations['invoke']): void {
    if (this.model.operations[f]?.readOnly !== true) this.unacknowledged.add(commandId(process, sequence));
  }

  onSend(_from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reply') return;
    const { session, sequence, result } = message as Reply;
    const command = commandId(session, sequence);
    if (result?.outcome === 'ok' && this.unacknowledged.delete(command)) this.order.push(command);
  }
}
