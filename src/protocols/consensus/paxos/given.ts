import type {
  Cluster,
  GivenDefinition,
  StateFields,
  WrittenBallot,
  WrittenVote,
} from '../../../core/protocol/examples.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { NO_BALLOT } from '../shared/ballot.ts';
import {
  type BrokenInvariant,
  ballotInWords,
  brokenByVotes,
  completeBallots,
  type GivenAcceptor,
  type GivenBallots,
  historyOfVotes,
  PAXOS_RULES,
  premisesOf,
} from '../shared/given-votes.ts';
import type { Vote } from '../shared/vote.ts';

interface Written {
  readonly promised?: WrittenBallot;
  readonly accepted?: WrittenVote | null;
  readonly proposes?: string | null;
  readonly nextBallot?: number;
}

export const ACCEPTOR_FIELDS: StateFields = { promised: 'ballot', accepted: 'vote' };
const PROPOSER_FIELDS: StateFields = { proposes: 'value', nextBallot: 'number' };

/** The promises and votes of the acceptors, and the values of the proposers. */
export const paxosGiven: GivenDefinition = {
  fields: (role) => ({
    ...(plays(role, 'acceptor') && ACCEPTOR_FIELDS),
    ...(plays(role, 'proposer') && PROPOSER_FIELDS),
  }),
  complete(states: readonly Written[], cluster) {
    const written = {
      promises: states.map(({ promised }) => promised),
      votes: states.flatMap(({ accepted }) => accepted ?? []),
      proposerOf: (round: number) => proposerOf(round, states, cluster),
    };
    const { ballots, impossible, wrongDefault, ...filledIn } = completeBallots(written, cluster, (tried) => {
      const acceptors = acceptorsOf(states, tried, cluster);
      return [...brokenByVotes(acceptors, cluster), ...reusedBallots(acceptors, states, cluster)][0];
    });
    const acceptors = acceptorsOf(states, ballots, cluster);
    const highestRound = Math.max(0, ...acceptors.map(({ promised }) => promised.round));
    const omitsPromise = highestRound > 0 && acceptors.some(({ id }) => states[id]!.promised === undefined);
    const defaults = [
      ...filledIn.defaults,
      ...standIns(acceptors, cluster),
      ...(omitsPromise ? ['an omitted promise is the highest accepted ballot'] : []),
    ];
    const proposals = states.map(({ proposes = null }) => proposes);
    return {
      impossible,
      wrongDefault,
      defaults,
      conditions: filledIn.conditions,
      premises: premisesOf(written.votes),
      isInitial: highestRound === 0,
      rules: PAXOS_RULES,
      findHistory() {
        const events = historyOfVotes(acceptors, cluster);
        return events && { events, defaults: [...defaults, 'any node may have proposed any value'] };
      },
      options: states.some(({ proposes }) => proposes !== undefined) ? { $proposals: proposals } : {},
      write({ id, disk, observe }) {
        const { promised = NO_BALLOT, accepted = null } = acceptors.find((each) => each.id === id) ?? {};
        const { nextBallot = highestRound + 1 } = states[id]!;
        if (promised.round > 0) observe({ kind: 'paxos:given', promised, accepted });
        disk.cell('promised', NO_BALLOT).value = promised;
        disk.cell<Vote | null>('accepted', null).value = accepted;
        disk.cell('round', 0).value = Math.max(0, nextBallot - 1);
      },
    };
  },
};

/** A node without a fixed role plays all roles. */
export function plays(fixedRole: string | null, role: string): boolean {
  return fixedRole === null || fixedRole === role;
}

function acceptorsOf(
  states: readonly Written[],
  ballots: GivenBallots,
  { servers }: Cluster,
): readonly GivenAcceptor[] {
  return servers.flatMap(({ name, role }, id) => {
    const { promised, accepted = null } = states[id]!;
    if (!plays(role, 'acceptor')) return [];
    return { id, name, promised: ballots.promise(promised), accepted: accepted && ballots.vote(accepted) };
  });
}

/**
 * Chooses the proposer of a ballot that is given as a plain number. That node must not use the round again. If every
 * proposer may still use it, another node stands for a proposer that the scenario leaves out.
 */
function proposerOf(round: number, states: readonly Written[], { servers }: Cluster): NodeId {
  const value = states.find(({ accepted }) => accepted?.ballot.round === round)?.accepted?.value;
  const free = [...states.keys()].filter((id) => !mayUse(round, states[id]!));
  const proposers = free.filter((id) => plays(servers[id]!.role, 'proposer'));
  return (proposers.find((id) => states[id]!.proposes === value) ?? proposers[0] ?? free[0] ?? 0) as NodeId;
}

/** Describes the ballots that are named after a node that cannot propose. */
function standIns(acceptors: readonly GivenAcceptor[], cluster: Cluster): readonly string[] {
  const ballots = acceptors
    .flatMap(({ promised, accepted }) => [accepted?.ballot ?? NO_BALLOT, promised])
    .filter(({ round, node }) => round > 0 && !plays(cluster.servers[node]!.role, 'proposer'))
    .map((ballot) => ballotInWords(ballot, cluster));
  return [...new Set(ballots)].map((ballot) => `${ballot} stands for that of a proposer outside the scenario`);
}

function mayUse(round: number, { nextBallot }: Written): boolean {
  return nextBallot !== undefined && nextBallot <= round;
}

function* reusedBallots(
  acceptors: readonly GivenAcceptor[],
  states: readonly Written[],
  cluster: Cluster,
): Iterable<BrokenInvariant> {
  for (const { name, accepted } of acceptors) {
    if (accepted === null || !mayUse(accepted.ballot.round, states[accepted.ballot.node]!)) continue;
    yield {
      reason: `${name} accepted ${accepted.value} in ${ballotInWords(accepted.ballot, cluster)}, but the next ballot of its proposer is not higher`,
    };
  }
}
