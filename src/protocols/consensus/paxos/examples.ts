import type {
  Cluster,
  ExamplesDefinition,
  OutcomesDefinition,
  Ruling,
  ServerView,
} from '../../../core/protocol/examples.ts';
import { type Ballot, compareBallots, isSameBallot, NO_BALLOT } from '../shared/ballot.ts';
import { quorumOf } from '../shared/quorums.ts';
import type { Vote } from '../shared/vote.ts';
import { ACCEPTOR_FIELDS, paxosGiven, plays } from './given.ts';
import { type PaxosOptions, proposalOf, proposes } from './options.ts';

function votesIn(servers: readonly ServerView[]): readonly Vote<string>[] {
  return servers.map(({ accepted }) => accepted as Vote<string> | null).filter((vote) => vote !== null);
}

/** A value can be chosen only if it is already, or if some quorum of promises lets a proposer propose it (P2c). */
function ruleOut(value: string, start: readonly ServerView[], cluster: Cluster): Ruling | null {
  const { servers, options } = cluster;
  const acceptors = start.filter((_, id) => plays(servers[id]!.role, 'acceptor'));
  const running = acceptors.filter(({ down }) => !down);
  const [promises, accepts] = [quorumOf(1, options, acceptors.length), quorumOf(2, options, acceptors.length)];
  const [chosen] = chosenValue.outcomesIn(start, start, cluster);
  if (chosen !== undefined && promises + accepts > acceptors.length) {
    const reason = `${chosen} is already chosen, so every later ballot proposes ${chosen}`;
    return { reason, allowsOldMessages: true, allowsRecovery: true };
  }
  const needed = Math.max(promises, accepts);
  if (running.length < needed) {
    const lack = `needs ${needed} acceptors, and only ${running.length} can respond`;
    return { reason: `it ${lack}`, pluralReason: `each ${lack}` };
  }
  const votes = votesIn(running);
  const withoutVote = running.length - votes.length;
  const isReported = ({ ballot }: Vote) =>
    withoutVote + votes.filter((other) => compareBallots(other.ballot, ballot) <= 0).length >= promises;
  const isAdoptable = votes.some((vote) => vote.value === value && isReported(vote));
  const proposers = proposersIn(cluster).filter((id) => !start[id]!.down);
  const isOwn = proposers.some((id) => proposalOf(options as PaxosOptions, id) === value);
  if (!isAdoptable && !(isOwn && withoutVote >= promises)) {
    const reason =
      withoutVote < promises
        ? `every quorum of ${promises} running acceptors reports another value in its highest ballot`
        : 'no running node proposes it, and no quorum reports it';
    return { reason };
  }
  if (proposers.length === 0) return { reason: 'no running node proposes', condition: 'if no other node proposes' };
  if (!proposers.every((id) => servers[id]!.role === null)) return null;
  const names = proposers.map((id) => servers[id]!.name).join(', ');
  return {
    reason: "some quorum of promises would allow it, but none that includes a proposer's own promise",
    condition: `if only ${names} can propose and a proposer counts its own promise`,
  };
}

/** A node learns a value only from one that has learned it, or from the votes in a ballot of its own. */
function blockedIn(
  start: readonly ServerView[],
  { servers, options }: Cluster,
  cuts: readonly (readonly string[])[],
): string | null {
  if (start.some(({ down, learned }) => !down && learned !== null)) return null;
  const running = servers.filter((_, id) => !start[id]!.down);
  const acceptors = servers.filter(({ role }) => plays(role, 'acceptor'));
  const needed = Math.max(quorumOf(1, options, acceptors.length), quorumOf(2, options, acceptors.length));
  const isCut = (a: string, b: string) => a !== b && cuts.some((ends) => ends.includes(a) && ends.includes(b));
  const hasQuorum = (name: string) =>
    acceptors.filter((acceptor) => running.includes(acceptor) && !isCut(name, acceptor.name)).length >= needed;
  return running.some(({ name }) => hasQuorum(name)) ? null : 'Paxos is blocked: no running node can learn a value';
}

function proposersIn({ servers, options }: Cluster): readonly number[] {
  return servers.flatMap(({ role }, id) =>
    (role === null ? proposes(options as PaxosOptions, id) : role === 'proposer') ? id : [],
  );
}

const chosenValue: OutcomesDefinition = {
  predicate: 'be chosen',
  predicateOfFirst: 'be chosen first',
  withoutOutcome: 'No value can be chosen',
  limitIn({ servers, options }) {
    const silent = servers.filter(({ role }, id) => role === null && !proposes(options as PaxosOptions, id));
    if (silent.length === 0 || options.$proposals !== undefined) return null;
    const names = silent.map(({ name }) => name).join(', ');
    return `no value is proposed by ${names}; to let every node propose, use --set protocol.proposers=${servers.length}`;
  },
  ruleOut,
  blockedIn,
  // A proposer whose ballot is too low learns of a higher one from a rejection, and can succeed with its second.
  timers: { Propose: 2 },
  rankOf: ({ round, promised }) => Math.max(round as number, (promised as Ballot).round),
  candidates(start, cluster) {
    const proposals = proposersIn(cluster).map((id) => proposalOf(cluster.options as PaxosOptions, id));
    return [...votesIn(start).map(({ value }) => value), ...proposals];
  },
  outcomesIn(now, _, { servers, options }, earlier = []) {
    const quorum = quorumOf(2, options, servers.filter(({ role }) => plays(role, 'acceptor')).length);
    // A vote counts even if the acceptor has since replaced or forgotten it.
    const byAcceptor = now.map((server, id) => votesIn([server, ...(earlier[id] ?? [])]));
    const votersFor = ({ ballot, value }: Vote<string>) =>
      byAcceptor.filter((votes) => votes.some((vote) => vote.value === value && isSameBallot(vote.ballot, ballot)));
    const chosen = byAcceptor.flat().filter((vote) => votersFor(vote).length >= quorum);
    // A vote in a later ballot may have replaced one of the votes that chose a learned value.
    const learnedValues = now.flatMap(({ learned }) => (learned as string | null) ?? []);
    return [...chosen.map(({ value }) => value), ...learnedValues];
  },
};

export const paxosExamples: ExamplesDefinition = {
  given: paxosGiven,
  goalFields: { ...ACCEPTOR_FIELDS, learned: 'value' },
  read: (disk, process) => ({
    promised: disk.cell('promised', NO_BALLOT).value,
    accepted: disk.cell('accepted', null).value,
    round: disk.cell('round', 0).value,
    learned: process?.status().learned ?? null,
  }),
  outcomes: chosenValue,
};
