import type { NodeId } from '../../../core/sim/message.ts';
import { Node } from '../../../core/sim/node.ts';
import { naturalLog } from '../../../core/sim/random/exact-math.ts';
import { Suspicions } from '../shared/suspicions.ts';
import type { SwimMessage, Update } from './messages.ts';
import type { SwimOptions } from './options.ts';

/** A membership update that is still being gossiped, with the number of times it has been sent. */
interface Rumour {
  readonly update: Update;
  timesSent: number;
}

/**
 * Infection-style dissemination: membership updates are piggybacked on pings and acks (Das et al. 2002, section 4.1).
 */
export abstract class SwimDissemination extends Node<SwimMessage, SwimOptions> {
  protected readonly suspicions = new Suspicions(this.host);
  /** The latest update to gossip about each member. */
  protected rumours = new Map<NodeId, Rumour>();
  /** The number of times each update is sent: λ ln n, but at least once. */
  protected readonly tellings = Math.max(1, Math.ceil(this.options.gossip * naturalLog(this.nodes.length)));

  /** Returns this node's current view of a member. */
  protected abstract knownOf(member: NodeId): Update;

  protected spread(update: Update): void {
    this.rumours.set(update.member, { update, timesSent: 0 });
  }

  /**
   * Selects the updates to piggyback on a message, preferring those sent least often. If the receiver is suspected or
   * has been declared dead, the message always says so, which lets the receiver refute the claim.
   */
  protected newsFor(receiver: NodeId): readonly Update[] {
    const news: Update[] = [];
    for (const rumour of this.leastSent()) {
      news.push(rumour.update);
      rumour.timesSent += 1;
      if (rumour.timesSent >= this.tellings) this.rumours.delete(rumour.update.member);
    }
    const ofReceiver = this.knownOf(receiver);
    if (ofReceiver.state !== 'alive' && !news.some(({ member }) => member === receiver)) news.push(ofReceiver);
    return news;
  }

  /**
   * Returns as many updates as fit in a message, preferring those sent least often and breaking ties in favour of the
   * oldest. The selection takes a single pass, which avoids sorting all updates.
   */
  private leastSent(): readonly Rumour[] {
    const { piggyback } = this.options;
    const least: Rumour[] = [];
    // In the common case, there are no updates to send.
    if (this.rumours.size === 0) return least;
    for (const rumour of this.rumours.values()) {
      if (least.length < piggyback) least.push(rumour);
      else if (rumour.timesSent >= least[piggyback - 1]!.timesSent) continue;
      let place = least.length - 1;
      for (; place > 0 && least[place - 1]!.timesSent > rumour.timesSent; place -= 1) least[place] = least[place - 1]!;
      least[place] = rumour;
    }
    return least;
  }
}
