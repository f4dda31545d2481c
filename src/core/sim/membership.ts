import type { Listener } from './listening/listener.ts';
import type { Observations } from './listening/observation.ts';
import type { Message, NodeId } from './message.ts';

/**
 * The role of a node that is not a cluster member, either because it has not been added yet or because it has learned
 * of its removal.
 */
export const IDLE = 'idle';

/** Adding a node, removing a node, or transferring leadership to a node. */
export type MembershipChange = 'add' | 'remove' | 'transfer';

/**
 * An operator's request for a membership change. The leader receives the request as a message from itself. The request
 * is repeated until the change is made.
 */
export interface Reconfigure extends Message {
  readonly type: 'Reconfigure';
  readonly change: MembershipChange;
  readonly node: NodeId;
  /** With `add`, the node becomes a learner. Only a protocol that lists `addLearner` in `membershipChanges` receives it. */
  readonly asLearner?: true;
}

/** Returns true if a configuration already has the effect of an addition or a removal. A member is never demoted to a learner. */
export function isReflectedIn(
  { members, learners = [] }: Omit<Observations['configuration'], 'index'>,
  { change, node, asLearner }: Omit<Reconfigure, 'type'>,
): boolean {
  const isPresent = members.includes(node) || learners.includes(node);
  if (change === 'add') return asLearner ? isPresent : members.includes(node);
  return change === 'remove' && !isPresent;
}

/**
 * Tracks the current members, starting from the plan and updating whenever a node reports a newer committed
 * configuration.
 */
export class Membership implements Listener {
  readonly initial: readonly NodeId[];
  members: readonly NodeId[];
  learners: readonly NodeId[] = [];
  private index = 0;

  constructor(members: readonly NodeId[]) {
    this.initial = members;
    this.members = members;
  }

  get membersAndLearners(): readonly NodeId[] {
    return this.learners.length === 0 ? this.members : [...this.members, ...this.learners];
  }

  onConfiguration(_node: NodeId, { index, members, learners = [] }: Observations['configuration']): void {
    if (index <= this.index) return;
    this.index = index;
    this.learners = learners;
    this.members = members;
  }
}
