import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import { CommittedPrefix } from './committed-prefix.ts';

class ElectedByMajority implements Listener {
  private readonly context: PropertyContext;
  private readonly committed: CommittedPrefix;
  /** The votes cast in each term. */
  private readonly votes = new Map<number, (readonly [voter: NodeId, candidate: NodeId])[]>();

  constructor(context: PropertyContext) {
    this.context = context;
    this.committed = context.shared('raft committed prefix', (world) => new CommittedPrefix(world));
  }

  onVote(voter: NodeId, { epoch, candidate }: Observations['vote']): void {
    this.votes.getOrInsert(epoch, []).push([voter, candidate]);
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role !== 'leader') return;
    const { members } = this.committed.configurationsOf(epoch).at(-1)!;
    const votes = this.votes.get(epoch) ?? [];
    const voters = members.filter((member) => votes.some(([voter, to]) => voter === member && to === node));
    if (voters.length >= majorityOf(members.length)) return;
    const { world } = this.context;
    const named = voters.length === 0 ? 'no server' : voters.map((voter) => world.nameOf(voter)).join(' and ');
    reportViolation(this.context, [node, ...voters], {
      text: `${world.nameOf(node)} became leader of term ${epoch} with votes from ${named}: ${voters.length} of ${members.length} members is not a majority.`,
      epochs: [epoch],
    });
  }
}

export const electedByMajority: PropertyDefinition = {
  name: 'elected-by-majority',
  about: 'Every leader was elected by a majority of the servers in the latest configuration in its log.',
  source: 'Ongaro & Ousterhout 2014, section 5.2; thesis, section 4.1',
  subject: { callback: 'onRole', whyIdle: 'no leader was elected' },
  create: (context) => new ElectedByMajority(context),
};
