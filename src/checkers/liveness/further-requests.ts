import type { Microseconds, NodeId } from '../../sim/message.js';
import type { Window } from './monitor.js';

/** A client's wait for its next response. It goes on with the next request if the client gives up on one. */
interface Wait {
  f: string;
  readonly invokedUs: Microseconds;
  /** The time from which its limit counts, which lost messages move. */
  sinceUs: Microseconds;
  /** The time until which its client waits for a lost message. */
  stoppedUntilUs: Microseconds;
  /** The time at which its client gave up, or null while a request is in flight. */
  idleSinceUs: Microseconds | null;
}

interface Covered {
  readonly fromUs: Microseconds;
  readonly closesUs: Microseconds;
  readonly boundUs: Microseconds;
  /** Once the window has been cut short, the only waits that it still covers. */
  kept?: ReadonlySet<Wait>;
}

/**
 * Times the requests that a client sends in a window after its first response, because a quick read says nothing about
 * the write that follows it.
 *
 * A window has many such requests, so bad luck would hit one of them in most sweeps. Time therefore counts only while
 * a request is in flight, and not while its client waits for a message that the network has lost.
 */
export class FurtherRequests {
  private readonly timeoutUs: Microseconds;
  private readonly waits = new Map<NodeId, Wait>();
  /** The time of the latest response to each type of operation. */
  private readonly answeredUs = new Map<string, Microseconds>();
  private readonly windows = new Map<number, Covered>();

  /** @param timeoutUs the time after which a client repeats a request */
  constructor(timeoutUs: Microseconds) {
    this.timeoutUs = timeoutUs;
  }

  noteRequest(client: NodeId, f: string, nowUs: Microseconds): void {
    const wait = this.waits.get(client);
    if (wait === undefined) {
      this.waits.set(client, { f, invokedUs: nowUs, sinceUs: nowUs, stoppedUntilUs: nowUs, idleSinceUs: null });
      return;
    }
    wait.f = f;
    wait.sinceUs += nowUs - (wait.idleSinceUs ?? nowUs);
    wait.idleSinceUs = null;
  }

  noteGivingUp(client: NodeId, nowUs: Microseconds): void {
    const wait = this.waits.get(client);
    if (wait !== undefined) wait.idleSinceUs ??= nowUs;
  }

  noteResponse(client: NodeId, nowUs: Microseconds): void {
    const wait = this.waits.get(client);
    if (wait !== undefined) this.answeredUs.set(wait.f, nowUs);
    this.forget(client);
  }

  noteLoss(client: NodeId, nowUs: Microseconds): void {
    const wait = this.waits.get(client);
    if (wait === undefined) return;
    const untilUs = nowUs + this.timeoutUs;
    wait.sinceUs += untilUs - Math.max(nowUs, wait.stoppedUntilUs);
    wait.stoppedUntilUs = untilUs;
  }

  forget(client: NodeId): void {
    this.waits.delete(client);
  }

  begin({ id, fromUs, toUs }: Window): void {
    this.windows.set(id, { fromUs, closesUs: toUs, boundUs: toUs - fromUs });
  }

  end(id: number): void {
    this.windows.delete(id);
  }

  /** The time at which each client needs a response, if the window covers its request in flight. */
  dueTimes(id: number): readonly (readonly [client: NodeId, dueUs: Microseconds])[] {
    const { fromUs, closesUs, boundUs, kept } = this.windows.get(id)!;
    const isCovered = (wait: Wait) => kept?.has(wait) ?? (wait.invokedUs >= fromUs && wait.invokedUs <= closesUs);
    return [...this.waits]
      .filter(([, wait]) => wait.idleSinceUs === null && isCovered(wait))
      .map(([client, { sinceUs }]) => [client, sinceUs + boundUs]);
  }

  /**
   * A busy client always has a request in flight when a fault starts or the run ends. That suggests a stall only if it
   * has used half of its time, and no operation of its type has had a response in the window.
   */
  cutShort(id: number, nowUs: Microseconds): void {
    const covered = this.windows.get(id)!;
    const { fromUs, boundUs } = covered;
    const stalled = this.dueTimes(id)
      .map(([client]) => this.waits.get(client)!)
      .filter(({ f, sinceUs }) => 2 * (nowUs - sinceUs) >= boundUs && (this.answeredUs.get(f) ?? 0) <= fromUs);
    covered.kept = new Set(stalled);
  }
}
