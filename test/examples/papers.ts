// Generates states and calculates their outcomes directly from the rules of the papers, without the simulator.
import { drawIndex, randomStream } from '../../src/core/sim/random/random.ts';

export interface RaftServer {
  term: number;
  log: number[];
  down: boolean;
}

export interface PaxosNode {
  promised: number;
  accepted: { ballot: number; value: string } | null;
  down: boolean;
}

const isMajority = (some: readonly unknown[], all: readonly unknown[]) => 2 * some.length > all.length;

function wouldVote({ log: own }: RaftServer, { log }: RaftServer): boolean {
  const [ownTerm = 0, term = 0] = [own.at(-1), log.at(-1)];
  return term > ownTerm || (term === ownTerm && log.length >= own.length);
}

/** Plays a few terms, in each of which a candidate reaches some servers and, if it wins, replicates part of its log. */
export function raftState(seed: number): readonly RaftServer[] {
  const random = randomStream(String(seed), 'raft');
  const servers = Array.from(
    { length: 3 + (seed % 3) },
    (): RaftServer => ({ term: 0, log: [], down: random() < 0.15 }),
  );
  for (let term = 1; term <= 6; term += 1) {
    const leader = servers[drawIndex(random, servers.length)]!;
    const reached = servers.filter((server) => server === leader || random() < 0.75);
    for (const server of reached) server.term = term;
    if (
      !isMajority(
        reached.filter((voter) => wouldVote(voter, leader)),
        servers,
      )
    )
      continue;
    leader.log.push(...Array(drawIndex(random, 3)).fill(term));
    for (const follower of reached.filter(() => random() < 0.5)) {
      const sent = leader.log.slice(0, leader.log.length - drawIndex(random, 2));
      if (sent.some((each, at) => follower.log[at] !== each)) follower.log = sent;
    }
  }
  return servers;
}

export function possibleLeaders(servers: readonly RaftServer[]): readonly string[] {
  return servers.flatMap((candidate, id) => {
    const voters = servers.filter((voter) => !voter.down && wouldVote(voter, candidate));
    return !candidate.down && isMajority(voters, servers) ? `n${id + 1}` : [];
  });
}

function reportedBy(quorum: readonly PaxosNode[]): string | undefined {
  return quorum.flatMap(({ accepted }) => accepted ?? []).sort((a, b) => b.ballot - a.ballot)[0]?.value;
}

/** Plays a few ballots, in which each phase reaches only some acceptors. */
export function paxosState(seed: number): readonly PaxosNode[] {
  const random = randomStream(String(seed), 'paxos');
  const nodes = Array.from(
    { length: 3 + (seed % 3) },
    (): PaxosNode => ({ promised: 0, accepted: null, down: random() < 0.1 }),
  );
  for (let ballot = 1; ballot <= 4; ballot += 1) {
    const promisers = nodes.filter(({ accepted }) => random() < (accepted === null ? 0.85 : 0.3));
    for (const node of promisers) node.promised = ballot;
    if (!isMajority(promisers, nodes)) continue;
    const accepted = { ballot, value: reportedBy(promisers) ?? `V${ballot}` };
    for (const node of nodes.filter(() => random() < 0.25)) Object.assign(node, { promised: ballot, accepted });
  }
  return nodes;
}

/** @param proposer the acceptor on which the proposer runs, if any. Its own promise is always part of its quorum. */
export function possibleValues(nodes: readonly PaxosNode[], own: string, proposer?: PaxosNode): readonly string[] {
  const subsets = Array.from({ length: 2 ** nodes.length }, (_, bits) => nodes.filter((_, id) => bits & (1 << id)));
  const quorums = subsets.filter((subset) => isMajority(subset, nodes));
  const chosen = quorums.find((quorum) =>
    quorum.every(({ accepted }) => accepted !== null && accepted === quorum[0]!.accepted),
  );
  if (chosen !== undefined) return [reportedBy(chosen)!];
  const usable = quorums.filter(
    (quorum) => quorum.every(({ down }) => !down) && (!proposer || quorum.includes(proposer)),
  );
  return [...new Set(usable.map((quorum) => reportedBy(quorum) ?? own))].sort();
}
