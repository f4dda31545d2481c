import {
  breach,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  type Reason,
  routine,
  wait,
} from '../../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../../core/protocol/picture.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import { isReflectedIn, type Reconfigure } from '../../../../core/sim/membership.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { AppendEntries, AppendEntriesReply, Entry, InstallSnapshotReply, RaftMessage } from '../messages.ts';
import { snapshotOf, termAt } from './stored-terms.ts';

/** Explains why one server, as the leader, retries, commits an entry, does not commit it, or steps down. */
export class LeaderReasons {
  private readonly name: string;
  private readonly context: ExplainerContext;
  /** The term that the server leads, if any. */
  private term: number | null = null;
  /** The servers that it asked for votes, and itself. A configuration entry replaces them. */
  private members = new Set<unknown>();
  private readonly acknowledged = new Map<unknown, number>();
  private committed = 0;
  /** True from the refusal to commit an old entry until the next commit, which a summary must then show too. */
  private isWithholding = false;
  /** The followers that have responded since the quorum was last checked. */
  private readonly responders = new Set<unknown>();
  private checkedUs = 0;

  constructor(name: string, context: ExplainerContext) {
    this.name = name;
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    switch (labelOf(event)) {
      case 'crash':
        this.term = null;
        this.committed = 0;
        return;
      case 'role':
        return this.enterRole(event, handler);
      case 'send RequestVote':
        this.members.add(event.to);
        return;
      case 'send AppendEntries':
        return retryOf(event, handler);
      case 'append log': {
        const { members } = event.entry as Entry;
        if (members !== undefined) this.members = new Set(members);
        return;
      }
      case 'deliver Reconfigure':
        return this.postpone(event, handler);
      case 'timeout Quorum':
        if (!handler.leadsTo('role')) this.startCheck(event);
        return;
      case 'deliver AppendEntriesReply':
      case 'deliver InstallSnapshotReply':
        return this.acknowledge(event, handler);
      case 'commit':
        this.committed = Number(event.index);
        return this.term === null ? undefined : this.commit(this.committed, handler);
      default:
        return;
    }
  }

  private postpone({ message }: PicturedEvent, { disk, rest }: Handler): Reason | undefined {
    const request = message as Reconfigure;
    if (this.term === null || disk === undefined || request.change === 'transfer' || rest().length > 0) return;
    // A trace lists the members of an entry by name, but the node of a request by number.
    const node = (this.context.servers[request.node] ?? request.node) as NodeId;
    const action = `does not ${request.change} ${node} yet`;
    const previous = disk.log.findLastIndex((entry) => (entry as Entry | undefined)?.members !== undefined) + 1;
    const isPending = previous > this.committed;
    if (isPending && isReflectedIn(disk.log[previous - 1] as Required<Entry>, { ...request, node })) {
      const because = `entry ${previous} already contains this change, and is not committed yet`;
      return wait('postponed change', `does not ${request.change} ${node} again`, because);
    }
    if (isPending) return wait('postponed change', action, `the previous change, entry ${previous}, is not committed`);
    if ((termAt(disk, this.committed) ?? this.term) === this.term) return;
    return wait('postponed change', action, `it has not committed an entry in its term ${this.term}`);
  }

  private startCheck({ timeUs }: PicturedEvent): void {
    this.checkedUs = timeUs;
    this.responders.clear();
  }

  private enterRole(event: PicturedEvent, { trigger }: Handler): Reason | undefined {
    const because = event.role === 'follower' && trigger !== undefined ? this.whyDeposed(trigger) : undefined;
    this.term = event.role === 'leader' ? Number(event.epoch) : null;
    if (event.role === 'candidate') this.members = new Set([this.name]);
    this.acknowledged.clear();
    this.startCheck(event);
    return because === undefined ? undefined : notable('step down', 'steps down', because);
  }

  private whyDeposed(trigger: PicturedEvent): string | undefined {
    if (this.term === null) return;
    if (trigger.timer === 'Quorum') {
      const reached = [...this.members].filter((member) => member === this.name || this.responders.has(member));
      const period = this.context.span(trigger.timeUs - this.checkedUs);
      const contact = `it was in contact with ${reached.length} of ${this.members.size} servers`;
      if (this.members.has(this.name)) return `${contact}, including itself, in the last ${period}`;
      return `${contact} in the last ${period}, and it is no longer a member itself`;
    }
    const term = (trigger.message as RaftMessage | undefined)?.term ?? 0;
    return term > this.term ? `it led term ${this.term}, and ${trigger.from} is in term ${term}` : undefined;
  }

  private acknowledge({ from, message }: PicturedEvent, { disk, leadsTo }: Handler): Reason | undefined {
    const response = message as AppendEntriesReply | InstallSnapshotReply;
    if (response.term !== this.term) return;
    this.responders.add(from);
    const index = storedIndexOf(response);
    if (index <= (this.acknowledged.get(from) ?? 0)) return;
    this.acknowledged.set(from, index);
    if (disk === undefined || leadsTo('commit')) return;
    if (index <= Math.max(this.committed, snapshotOf(disk)?.lastIndex ?? 0)) return;
    const action = `does not commit entry ${index}`;
    const { isMajority, facts } = this.copiesOf(index);
    if (!isMajority) return routine('minority', `${action} yet`, `only ${facts}`);
    const term = termAt(disk, index) ?? this.term;
    if (term === this.term) return;
    this.isWithholding = true;
    return wait('old entry', action, `${facts}, but ${this.ageOf(term)}`);
  }

  private commit(index: number, { disk }: Handler): Reason {
    const action = `commits entry ${index}`;
    const { isMajority, facts } = this.copiesOf(index);
    const term = disk && termAt(disk, index);
    const explain = this.isWithholding ? notable : routine;
    this.isWithholding = false;
    if (!isMajority) return breach('commit', action, `only ${facts}`);
    if (term === undefined) return explain('commit', action, facts);
    if (term !== this.term) return breach('commit', action, this.ageOf(term));
    return explain('commit', action, `${facts}, and it is from the current term ${term}`);
  }

  private ageOf(term: number): string {
    return `it is from term ${term}, not the current term ${this.term}`;
  }

  private copiesOf(index: number) {
    const { members, name, acknowledged } = this;
    const holders = [...members].filter((member) => member === name || (acknowledged.get(member) ?? 0) >= index);
    return {
      isMajority: holders.length >= majorityOf(members.size),
      facts: `${holders.length} of ${members.size} are known to have it (${namesOf(holders)})`,
    };
  }
}

/** A request starts at nextIndex, so the retry after a rejection shows its new value. */
function retryOf({ to, message }: PicturedEvent, { trigger }: Handler): Reason | undefined {
  if (labelOf(trigger) !== 'deliver AppendEntriesReply' || trigger!.from !== to) return;
  const response = trigger!.message as AppendEntriesReply;
  const { prevLogIndex } = message as AppendEntries;
  if (response.success || prevLogIndex >= response.prevLogIndex) return;
  const because = `${to} rejected the request with the preceding entry ${response.prevLogIndex}`;
  return routine('retry', `lowers nextIndex for ${to} to ${prevLogIndex + 1}`, because);
}

function storedIndexOf(response: AppendEntriesReply | InstallSnapshotReply): number {
  if (response.type === 'AppendEntriesReply') return response.success ? response.index : 0;
  return response.offset === null ? response.lastIndex : 0;
}
