import { instant } from '../../base/text/quantities.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { LivenessMonitor, Window, WindowOutcome } from './monitor.ts';
import type { LivenessProperty } from './property.ts';

interface RequestedChange {
  readonly change: 'add' | 'remove';
  readonly node: NodeId;
  readonly sinceUs: Microseconds;
  isMade(): boolean;
}

/** The old members go on serving the clients, and so hide a cluster that ignores its operator. */
export class MembersChanged implements LivenessMonitor {
  private readonly world: World;
  private readonly remaining: World;
  /** The requests that have never taken effect. */
  private open: readonly RequestedChange[] = [];
  /** The time at which the latest request took effect, or null if none has. */
  private changedUs: Microseconds | null = null;

  constructor(world: World, remaining: World) {
    this.world = world;
    this.remaining = remaining;
  }

  noteRequest(request: RequestedChange): void {
    if (!request.isMade()) this.open = [...this.open, request];
  }

  onConfiguration(): void {
    const open = this.open.filter((request) => !request.isMade());
    if (open.length < this.open.length) this.changedUs = this.world.now();
    this.open = open;
  }

  begin(): void {}

  end({ fromUs }: Window): WindowOutcome {
    const { world } = this;
    // No cluster can add a server that is lost for good, or remove its last member.
    const open = this.open.find(({ change, node }) =>
      change === 'add' ? this.remaining.servers.includes(node) : world.members.length > 1,
    );
    if (open !== undefined) {
      const message = `the request to ${open.change} ${world.nameOf(open.node)} has not taken effect, although it has been repeated since ${instant(open.sinceUs)}.`;
      return { kind: 'late', nodes: [open.node], message, topics: { timesUs: [open.sinceUs] } };
    }
    return this.changedUs === null ? { kind: 'idle' } : { kind: 'met', tookUs: Math.max(0, this.changedUs - fromUs) };
  }
}

export const membersChanged: LivenessProperty = {
  name: 'members-changed',
  about: 'every addition or removal that a `reconfigure` fault keeps requesting takes effect',
  source: 'Ongaro 2014, section 4.1',
  isState: true,
  awaitsNoMessage: true,
  // Only a protocol that takes commands from its operator can be asked for a change.
  followsFrom: ({ cooperates = [] }) => cooperates.length > 0,
  whyIdle: 'no addition or removal was requested',
  create: ({ world, remaining }) => new MembersChanged(world, remaining),
};
