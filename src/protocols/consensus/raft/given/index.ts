import type { GivenDefinition, UnstartedServer } from '../../../../core/protocol/examples.ts';
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Entry } from '../messages.ts';
import { findHistory, SPARE_TERMS } from './history.ts';
import {
  before,
  isCandidate,
  isMoreUpToDate,
  isPrefix,
  lastTermOf,
  logInWords,
  type GivenServer as Server,
  type Terms,
} from './logs.ts';

/** The persistent state of Figure 2. */
export const raftGiven: GivenDefinition = {
  fields: () => ({ term: 'number', votedFor: 'node', log: 'terms' }),
  complete(states: readonly Partial<Server>[], cluster) {
    const highest = Math.max(...states.map(({ term = 0, log = [] }) => Math.max(term, ...log)));
    const inTerm = (term: number): readonly Server[] =>
      cluster.servers.map(({ name }, id) => ({ id: id as NodeId, name, term, log: [], ...states[id] }));
    // A server in a later term is constrained least, so only this state decides whether the written fields can occur.
    const loosest = inTerm(highest + 1).map((server, id) => ({
      ...server,
      hasAnyLog: states[id]!.log === undefined,
      ...(states[id]!.term === undefined && { votedFor: undefined }),
    }));
    const impossible = brokenInvariant(loosest);
    const terms = Array.from({ length: SPARE_TERMS + 1 }, (_, more) => highest + more);
    const fitting = terms.filter((term) => brokenInvariant(inTerm(term)) === null);
    const servers = inTerm(fitting[0] ?? highest);
    return {
      impossible,
      wrongDefault: impossible === null ? brokenInvariant(servers) : null,
      defaults: defaultsOf(states, fitting[0] ?? highest),
      rules: 'Figure 2 of the Raft paper',
      findHistory() {
        for (const term of fitting) {
          const events = findHistory(inTerm(term));
          if (events === null) continue;
          return { events: events.length > 0 ? events : ['No leader is needed.'], defaults: defaultsOf(states, term) };
        }
        return null;
      },
      write: (server) => write(server, servers),
    };
  },
};

function defaultsOf(states: readonly Partial<Server>[], term: number): readonly string[] {
  const defaults = [
    ...(states.some((state) => state.term === undefined) ? [`an omitted term is ${term}`] : []),
    ...(states.some(({ log }) => log === undefined) ? ['an omitted log is empty'] : []),
  ];
  return defaults.length === 0 ? [] : [defaults.join(', and ')];
}

/**
 * Writes each entry in the term in which the server can have received it, from which the properties learn what is
 * committed. An entry that a later leader lacked cannot have reached a majority in its own term (Figure 8).
 */
function write({ id, disk, sync }: UnstartedServer, servers: readonly Server[]): void {
  const server = servers[id]!;
  const currentTerm = disk.cell('currentTerm', 0);
  const votedFor = disk.cell<NodeId | null>('votedFor', null);
  for (const [at, term] of server.log.entries()) {
    const isContested = servers.some(({ log }) => lastTermOf(log) > term && log[at] !== term);
    const receivedIn = isContested ? Math.min(term + 1, server.term) : term;
    if (receivedIn !== currentTerm.value) sync();
    currentTerm.value = receivedIn;
    disk.log<Entry>('log').append({ term, command: null });
  }
  sync();
  currentTerm.value = server.term;
  votedFor.value = voteOf(server, servers);
}

/** An omitted vote went to the leader of the term, if there was one. Otherwise, the term could have a second leader. */
function voteOf(server: Server, servers: readonly Server[]): NodeId | null {
  if (server.votedFor !== undefined) return server.votedFor;
  if (isCandidate(server, server.term, servers)) return server.id;
  const leader = leaderOf(server.term, servers);
  return leader !== undefined && votersOf(leader, server.term, servers).includes(server) ? leader.id : null;
}

/** Returns a server that can have created the entries of a term, if the term has entries. */
function leaderOf(term: number, servers: readonly Server[]): Server | undefined {
  return authorsOf(term, servers).find((leader) => {
    const voters = votersOf(leader, term, servers);
    return voters.includes(leader) && voters.length >= majorityOf(servers.length);
  });
}

/** A leader votes for itself, and keeps its entries until it enters a later term. Its log never becomes empty again. */
function authorsOf(term: number, servers: readonly Server[]): readonly Server[] {
  const last = Math.max(...servers.map(({ log }) => log.lastIndexOf(term)));
  if (last < 0) return [];
  const holders = servers.filter(({ log, hasAnyLog }) => hasAnyLog || log[last] === term);
  const later = servers.filter((server) => server.term > term && server.log.length > 0);
  return [...holders, ...later].filter(({ id, votedFor = id, term: own }) => own > term || votedFor === id);
}

/** Returns the servers that can have voted for a leader. A server in a later term may have had any log at the time. */
function votersOf(leader: Server, term: number, servers: readonly Server[]): readonly Server[] {
  const elected = logAtElection(term, servers);
  return servers.filter((voter) => {
    if (voter.term !== term) return voter.term > term;
    const { votedFor = isCandidate(voter, term, servers) ? voter.id : leader.id } = voter;
    return votedFor === leader.id && !isMoreUpToDate(before(term, voter.log), elected);
  });
}

function logAtElection(term: number, servers: readonly Server[]): Terms {
  return before(term, servers.find(({ log }) => log.includes(term))!.log);
}

function brokenInvariant(servers: readonly Server[]): string | null {
  const [first = null] = brokenInvariants(servers);
  return first;
}

/**
 * Returns the diverging logs that outranked a leader's log at its election. Their entries survive, so each of them
 * was on a different server, which cannot have voted for that leader.
 */
function betterLogsAt(term: number, servers: readonly Server[]): readonly Terms[] {
  const elected = logAtElection(term, servers);
  const better = servers.map(({ log }) => before(term, log)).filter((log) => isMoreUpToDate(log, elected));
  const longestFirst = better.toSorted((a, b) => b.length - a.length);
  return longestFirst.filter((log, at) => !longestFirst.slice(0, at).some((other) => isPrefix(log, other)));
}

function* brokenInvariants(servers: readonly Server[]): Iterable<string> {
  for (const server of servers) yield* brokenByServer(server, servers);
  for (const term of new Set(servers.flatMap(({ log }) => log))) {
    const elected = logAtElection(term, servers).join(', ');
    const holders = servers.filter(({ log }) => log.includes(term));
    const other = holders.find(({ log }) => before(term, log).join(', ') !== elected);
    if (other !== undefined) {
      yield `the entries of term ${term} follow [${elected}] on ${holders[0]!.name} and [${before(term, other.log).join(', ')}] on ` +
        `${other.name}, but they all come from the log of one leader`;
    }
    const better = betterLogsAt(term, servers);
    if (servers.length - better.length < majorityOf(servers.length)) {
      yield `the leader of term ${term} had the log [${elected}] at its election, and no majority can have voted for it. ` +
        `${better.length} of the ${servers.length} servers held the more up-to-date logs ${better.map(logInWords).join(' and ')}`;
    }
    if (authorsOf(term, servers).length === 0) {
      yield `no server can have been the leader of term ${term}. A leader votes for itself, and keeps its entries until a later leader replaces them`;
    }
    if (leaderOf(term, servers) === undefined) {
      yield `the leader of term ${term} had the log [${elected}] at its election, and no majority can have voted for it. A voter must ` +
        `have reached term ${term}, with no other vote in that term and with a log that was not more up to date`;
    }
  }
}

function* brokenByServer({ name, term, votedFor, log }: Server, servers: readonly Server[]): Iterable<string> {
  const drop = log.findIndex((each, at) => at > 0 && each < log[at - 1]!);
  if (drop > 0)
    yield `entry ${drop + 1} of ${name} has term ${log[drop]} and follows an entry of term ${log[drop - 1]}, but the terms in a log never decrease`;
  if (lastTermOf(log) > term)
    yield `${name} is in term ${term} and has an entry of term ${lastTermOf(log)}, but a server enters a term before it stores an entry of that term`;
  if (votedFor == null) return;
  const candidate = servers[votedFor]!;
  const vote = `${name} voted for ${candidate.name} in term ${term}`;
  if (candidate.term < term) yield `${vote}, but ${candidate.name} has only reached term ${candidate.term}`;
  if (candidate.term === term && voteOf(candidate, servers) !== candidate.id)
    yield `${vote}, but ${candidate.name} did not vote for itself, as every candidate does`;
}
