import type { ExtraLoad } from '../faults/episode.ts';
import type { WorldMark } from '../faults/world-marks.ts';
import type { Request } from '../models/client.ts';
import { EXTRA_LOAD_SESSIONS } from '../models/extra-load.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Message, NodeId } from '../sim/message.ts';
import type { WorkloadDefinition } from '../workloads/workload.ts';

/** Creates the requests of a `flood` fault. The requests are reads, so the history can omit them. */
export function extraLoadOf(workload: WorkloadDefinition | null): ExtraLoad | null {
  if (workload === null) return null;
  const read = Object.entries(workload.model.operations).find(([, { readOnly }]) => readOnly)?.[0];
  if (read === undefined) return null;
  const operation = { f: read, key: workload.model.perKey ? 'x1' : '', value: null };
  return (episode, count): Request => ({
    type: 'Request',
    session: EXTRA_LOAD_SESSIONS + episode,
    sequence: count,
    operation,
  });
}

/**
 * Detects requests from a `flood` fault. This listener runs on every message delivery, so it is attached only if the
 * scenario expects the corresponding coverage mark.
 */
export class FloodWatch implements Listener {
  private readonly marks: Set<WorldMark>;

  constructor(marks: Set<WorldMark>) {
    this.marks = marks;
  }

  onDeliver(_from: NodeId, _to: NodeId, message: Message): void {
    if (message.type !== 'Request' || (message as Request).session < EXTRA_LOAD_SESSIONS) return;
    this.marks.add('extra-request-handled');
  }
}
