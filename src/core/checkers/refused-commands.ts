import { instant } from '../base/text/quantities.ts';
import type { Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { Message, NodeId } from '../sim/message.ts';
import { type PropertyContext, type PropertyDefinition, reportViolation } from './property.ts';

/** A membership change that must be rejected. */
interface Refusal {
  readonly change: 'add' | 'remove';
  readonly member: NodeId;
  readonly asked: NodeId;
  readonly atUs: number;
  /**
   * The number of times that the node appeared in the member list when the request was made. A count is needed to
   * detect a node that is added twice.
   */
  readonly before: number;
  /** The index of the latest known configuration at the time of the request. */
  readonly index: number;
  /** True until the request is delivered. Other requests for the same membership change may be accepted. */
  isInFlight: boolean;
}

class RefusedCommands implements Listener {
  private readonly context: PropertyContext;
  private refusals: readonly Refusal[] = [];
  private index = 0;

  constructor(context: PropertyContext) {
    this.context = context;
  }

  onMustRefuse(asked: NodeId, { change, members }: Observations['must-refuse']): void {
    const member = members[0]!;
    const { world } = this.context;
    const before = timesIn(world.members, member);
    const refusal = { change, member, asked, atUs: world.now(), before, index: this.index, isInFlight: true };
    this.refusals = [...this.refusals, refusal];
  }

  onDeliver(_from: NodeId, _to: NodeId, message: Message, type = message.type): void {
    if (type !== 'Reconfigure' || this.refusals.length === 0) return;
    const { change, node } = message as Message & { readonly change: string; readonly node: NodeId };
    const own = this.refusals.find(
      (refusal) => refusal.isInFlight && refusal.change === change && refusal.member === node,
    );
    if (own !== undefined) own.isInFlight = false;
    // Once a valid request has been made for this member, a membership change no longer proves that the invalid request
    // was accepted.
    else this.refusals = this.refusals.filter(({ member }) => member !== node);
  }

  onConfiguration(node: NodeId, { index, members }: Observations['configuration']): void {
    this.index = Math.max(this.index, index);
    for (const { change, member, asked, atUs, before, index: known } of this.refusals) {
      const now = timesIn(members, member);
      if (index <= known || (change === 'add' ? now <= before : now >= before)) continue;
      const { world } = this.context;
      const [name, who] = [world.nameOf(member), world.nameOf(asked)];
      const among = members.map((each) => world.nameOf(each)).join(' ');
      const done = change === 'add' ? `adds ${name}` : `removes ${name}`;
      reportViolation(
        this.context,
        [asked, node],
        {
          text: `${who} ${done}, but should have refused the request at ${instant(atUs)}: the members are ${among}.`,
          timesUs: [atUs],
        },
        world.now(),
        () => [{ node: asked, atUs }],
      );
    }
  }
}

function timesIn(members: readonly NodeId[], member: NodeId): number {
  return members.filter((each) => each === member).length;
}

export const refusedCommands: PropertyDefinition = {
  name: 'refused-commands',
  about: 'A membership change that must be refused (reconfigure with expected: refused) never takes effect.',
  source: 'the scenario, which states the expected outcome',
  subject: { callback: 'onMustRefuse', whyIdle: "no fault with 'expected: refused' fired" },
  create: (context) => new RefusedCommands(context),
};
