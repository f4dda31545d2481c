import { instant } from '../../base/text/quantities.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';
import { SuspicionWatch, whyNoSuspicions } from './suspicions.ts';

const WHOLE_WINDOW = "throughout a time window (a crash ends at settle unless it has 'for: forever')";
const NO_CRASH = `no node was down ${WHOLE_WINDOW}`;
const NO_OBSERVER = 'no node was up to suspect the others';

/**
 * Checks that every crashed node is eventually and permanently suspected by every live node (Chandra & Toueg 1996,
 * section 2.2). The check applies only to nodes that are down for the whole window, and is skipped if there are no such
 * nodes.
 */
export class StrongCompleteness extends SuspicionWatch implements LivenessMonitor {
  /** The longest crash that has ended before every running node suspected it. */
  unnoticed: { readonly subject: NodeId; readonly fromUs: Microseconds; readonly lengthUs: Microseconds } | null = null;
  private readonly downAtStart = new Map<number, readonly NodeId[]>();
  private readonly crashedUs = new Map<NodeId, Microseconds>();

  override onCrash(node: NodeId): void {
    super.onCrash(node);
    this.crashedUs.set(node, this.world.now());
  }

  onRestart(subject: NodeId): void {
    const fromUs = this.crashedUs.get(subject);
    if (fromUs === undefined || !this.world.servers.includes(subject)) return;
    const lengthUs = this.world.now() - fromUs;
    const hasMissed = (node: NodeId) => node !== subject && this.since(node, subject) === undefined;
    if (lengthUs > (this.unnoticed?.lengthUs ?? 0) && this.live.some(hasMissed))
      this.unnoticed = { subject, fromUs, lengthUs };
  }

  begin({ id }: Window): void {
    this.downAtStart.set(
      id,
      this.world.servers.filter((node) => this.world.isDown(node)),
    );
  }

  end(window: Window): WindowOutcome {
    return this.checkSuspicions(window, 'does not suspect', () => this.world.now());
  }

  /** @param dueUs a deadline for single observers, which counts if it lies after the end of the window */
  stillHolds(window: Window, dueUs?: ReadonlyMap<NodeId, Microseconds>): WindowOutcome {
    const dueUsOf = (observer: NodeId) => Math.max(window.toUs, dueUs?.get(observer) ?? 0);
    return this.checkSuspicions(window, 'does not permanently suspect', dueUsOf);
  }

  /** Checks that every live node whose time is up has suspected every crashed node since that time or earlier. */
  private checkSuspicions(
    { id, fromUs }: Window,
    what: string,
    dueUsOf: (observer: NodeId) => Microseconds,
  ): WindowOutcome {
    const { observers = this.world.servers, subjects = this.world.servers } = this.scope ?? {};
    const crashed = this.downAtStart.get(id)!.filter((node) => this.world.isDown(node) && subjects.includes(node));
    const live = this.live.filter((node) => observers.includes(node) && dueUsOf(node) <= this.world.now());
    if (crashed.length === 0) return { kind: 'idle', whyUnfailable: NO_CRASH };
    if (live.length === 0) return { kind: 'idle', whyUnfailable: NO_OBSERVER };
    let last = fromUs;
    for (const subject of crashed) {
      for (const observer of live) {
        const since = this.since(observer, subject);
        if (since === undefined || since > dueUsOf(observer)) {
          const again = since === undefined ? '' : ` (suspected again only since ${instant(since)})`;
          const message = `${this.world.nameOf(observer)} ${what} ${this.world.nameOf(subject)}, which is down${again}.`;
          return { kind: 'late', nodes: [observer, subject], message };
        }
        last = Math.max(last, since);
      }
    }
    return { kind: 'met', tookUs: last - fromUs };
  }
}

export const strongCompleteness: LivenessProperty = {
  name: 'strong-completeness',
  about: 'every node that is down is suspected by every node that is up, until the end of the run',
  source: 'Chandra & Toueg 1996, section 2.2',
  whyNotJudged: (protocol) => whyNoSuspicions(protocol, strongCompleteness.name),
  whyIdle: `no running node had a peer that was down ${WHOLE_WINDOW}`,
  isState: true,
  mustLast: true,
  awaitsNoMessage: true,
  create: ({ world }) => new StrongCompleteness(world),
};
