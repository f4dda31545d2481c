import { allDecided } from '../../../core/checkers/liveness/all-decided.ts';
import { defineBuiltInProtocol } from '../../../core/protocol/built-in.ts';
import type { Surroundings } from '../../../core/protocol/definition.ts';
import { agreement } from '../shared/properties/agreement.ts';
import { learnOnlyChosen } from '../shared/properties/learn-only-chosen.ts';
import { oneValuePerBallot } from '../shared/properties/one-value-per-ballot.ts';
import { oneVote } from '../shared/properties/one-vote.ts';
import { promiseKept } from '../shared/properties/promise-kept.ts';
import { proposalIsSafe } from '../shared/properties/proposal-is-safe.ts';
import { validity } from '../shared/properties/validity.ts';
import { quorumOf, quorumOptions, quorumWarnings } from '../shared/quorums.ts';
import { paxosBugs } from './bugs.ts';
import { paxosExamples } from './examples.ts';
import { type PaxosMessage, receives } from './messages.ts';
import { type PaxosOptions, paxosOptions, paxosTiming, proposes } from './options.ts';
import { Paxos } from './paxos.ts';
import { paxosPicture } from './picture.ts';
import { paxosExplainers } from './reasons.ts';

function warningsFor(options: Readonly<Record<string, unknown>>, { nodes }: Surroundings): readonly string[] {
  if (nodes === null || (options as PaxosOptions).proposers <= nodes) return [];
  return [`'proposers' exceeds the number of nodes, so all ${nodes} nodes will propose`];
}

export const paxos = defineBuiltInProtocol<PaxosMessage, 'Learn' | 'Propose'>({
  name: 'paxos',
  about:
    'Consensus on a single value. A proposer collects promises from a majority, adopts any value that may be chosen, and collects votes.',
  source: 'Lamport, "The Part-Time Parliament", 1998; Lamport, "Paxos Made Simple", 2001',
  node: Paxos,
  nodes: 5,
  roles: { proposer: 1, acceptor: 3, learner: 0 },
  heldRoles: ['acceptor', 'proposer', 'learner'],
  plays: (options, index) => ['acceptor', 'learner', ...(proposes(options as PaxosOptions, index) ? ['proposer'] : [])],
  options: paxosOptions,
  timing: paxosTiming,
  notFuzzed: Object.keys(quorumOptions),
  receives,
  timers: { Learn: true, Propose: true },
  marks: {
    preempted: 'a proposer abandoned its ballot because an acceptor had promised a higher one',
    'value-adopted': 'a proposer proposed a value that was reported in phase 1',
    'vote-refused': 'an acceptor refused to vote for a proposal',
    'asked-for-decision': 'a node that had not learned the decision requested it from its peers',
  },
  disk: ['promised', 'accepted', 'round'],
  nodeFields: ['node'],
  properties: [
    validity,
    oneValuePerBallot,
    oneVote,
    promiseKept({ promisesOwn: false }),
    proposalIsSafe,
    agreement,
    learnOnlyChosen,
  ],
  liveness: [allDecided],
  leastCluster: {
    about: 'Paxos needs one proposer that reaches a quorum of acceptors.',
    lack: 'no proposer reaches a quorum of acceptors',
    from: 'proposer',
    to: 'acceptor',
    enough: (acceptors, options) => Math.max(quorumOf(1, options, acceptors), quorumOf(2, options, acceptors)),
  },
  warnings: (options, surroundings) => [
    ...warningsFor(options, surroundings),
    ...quorumWarnings(options, surroundings),
  ],
  survives: ['crash', 'restart', 'pause', 'partition', 'isolate', 'block', 'heal', 'link', 'clock', 'message'],
  ballots: { role: 'proposer', messages: ['Prepare', 'Promise', 'Accept', 'Accepted', 'Rejected'] },
  examples: paxosExamples,
  picture: { ...paxosPicture, explainers: paxosExplainers },
  bugs: paxosBugs,
});
