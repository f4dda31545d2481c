import type { Microseconds, NodeId } from '../../sim/message.js';
import { seconds } from '../wording.js';
import type { WindowOutcome } from './monitor.js';

/** If most updates get a response, this many in a row go without one by chance in fewer than 1 of 1,000 runs. */
const MANY = 10;

/** Recognises a system that has stopped responding to updates for good. Its responses to reads would hide that. */
export class StoppedUpdates {
  private answered = 0;
  private lastAnsweredUs: Microseconds = 0;
  /** The updates without a response before the last one that got a response. */
  private earlierMisses = 0;
  /** The later updates without a response. */
  private misses: { readonly node: NodeId; readonly atUs: Microseconds }[] = [];

  noteResponse(atUs: Microseconds): void {
    this.answered += 1;
    this.lastAnsweredUs = atUs;
    if (this.misses.length === 0) return;
    this.earlierMisses += this.misses.length;
    this.misses = [];
  }

  noteMiss(client: NodeId, atUs: Microseconds): void {
    this.misses.push({ node: client, atUs });
  }

  /** Returns a violation if updates used to get responses, but none has got one since `fromUs`. */
  since(fromUs: Microseconds): WindowOutcome {
    const misses = this.misses.filter(({ atUs }) => atUs >= fromUs);
    const haveStopped = this.lastAnsweredUs < fromUs && misses.length >= MANY && this.answered > this.earlierMisses;
    if (!haveStopped) return { kind: 'idle' };
    const message =
      `only reads get a response. The last update that got one ended at ${seconds(this.lastAnsweredUs)}, ` +
      `and all ${this.misses.length} later updates got none.`;
    return { kind: 'late', nodes: [misses[0]!.node], message, evidence: [this.misses[0]!, misses[0]!] };
  }
}
