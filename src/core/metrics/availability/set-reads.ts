import { canonicalText } from '../../models/json.ts';
import type { Json } from '../../models/model.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import { commandId } from '../../workloads/history.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import type { Service } from './service.ts';

/** Real servers do not report what they apply. If clients add to a set, their reads show what is left of it. */
export class SetReads implements Listener {
  private readonly results = new Map<number, readonly Json[]>();

  onOk(_client: NodeId, response: Observations['ok']): void {
    if (Array.isArray(response.value)) this.results.set(idOf(response), response.value);
  }

  /**
   * Counts the additions that the last read lacks. If the system has served stale reads in the settle phase, that read
   * may lag by half of the phase, as in `nothing-lost`. Returns no sample unless the set was read in that phase.
   */
  countLost(
    { answered, endUs }: Pick<Service, 'answered' | 'endUs'>,
    writes: readonly ClientOperation[],
    settleStartUs: Microseconds,
  ): number[] {
    const reads = answered.filter((each) => each.invokedUs >= settleStartUs && this.results.has(idOf(each)));
    if (reads.length === 0 || writes.some(({ f }) => f !== 'add')) return [];
    const last = reads.reduce((one, other) => (other.invokedUs >= one.invokedUs ? other : one));
    const missing = new Set(this.missingFrom(last, writes));
    const dueUs = Math.max(settleStartUs, last.invokedUs - (endUs - settleStartUs) / 2);
    const overdue = [...missing].filter(({ endedUs }) => endedUs! <= dueUs).length;
    if (overdue === missing.size) return [overdue];
    // As in Jepsen's set-full, a read was stale if it lacked an element that appeared later.
    const hasStaleReads = reads.some((read) => this.missingFrom(read, writes).some((write) => !missing.has(write)));
    return [hasStaleReads ? overdue : missing.size];
  }

  /** A program can read and then add within one microsecond, so equal times do not show that the addition came first. */
  private missingFrom(read: ClientOperation, writes: readonly ClientOperation[]): readonly ClientOperation[] {
    const held = new Set(this.results.get(idOf(read))!.map(canonicalText));
    const isEarlier = (write: ClientOperation) =>
      write.endedUs! <= read.invokedUs && (write.process !== read.process || write.sequence < read.sequence);
    return writes.filter((write) => isEarlier(write) && !held.has(canonicalText(write.value as Json)));
  }
}

function idOf({ process, sequence }: Pick<ClientOperation, 'process' | 'sequence'>): number {
  return commandId(process, sequence);
}
