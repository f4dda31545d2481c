// Searches for a history that ends in a given state, under the rules of Figure 2. A server handles terms in ascending
// order, so every history can be reordered term by term. The search goes backwards from the last term, and each
// follower receives its entries as late as possible, because a shorter log can vote for more candidates. The search is
// not exhaustive, so a failure proves nothing.
import { majorityOf } from '../../../../core/protocol/quorum.ts';
import {
  before,
  type GivenServer,
  isCandidate,
  isMoreUpToDate,
  isPrefix,
  lastTermOf,
  logInWords,
  type Terms,
} from './logs.ts';

/** The number of terms after an entry's own in which a leader without surviving entries may spread it. */
export const SPARE_TERMS = 3;
/** The number of log entries that the search may examine. */
const MOST_WORK = 2_000_000;

/** A term that has a leader. */
interface Leadership {
  readonly term: number;
  readonly leader: GivenServer;
  /** The leader's log at the end of its term. */
  readonly log: Terms;
  /** The prefix of that log that each server receives, or null if it receives none. */
  readonly copies: readonly (Terms | null)[];
}

/** The log that each server must have at some point, or null if a later leader overwrites it. */
type Needed = readonly (Terms | null)[];

/** Returns one sentence for each term that has a leader, or null if no history was found. */
export function findHistory(servers: readonly GivenServer[]): readonly string[] | null {
  const highest = Math.max(...servers.map(({ term }) => term));
  const ofEntries = [...new Set(servers.flatMap(({ log }) => log))];
  const spare = ofEntries.flatMap((term) => Array.from({ length: SPARE_TERMS }, (_, more) => term + more + 1));
  const all = new Set([...ofEntries, ...spare, ...servers.map(({ term }) => term)]);
  const terms = [...all].filter((term) => term > 0 && term <= highest).sort((a, b) => b - a);
  const entries = servers.reduce((sum, { log }) => sum + log.length, 1);
  let work = 0;

  const search = (at: number, needed: Needed, later: readonly Leadership[]): readonly string[] | null => {
    work += entries * (later.length + 1);
    const start = needed.map((log) => log ?? []);
    const sentences = work > MOST_WORK ? null : play(later, start, servers);
    if (sentences === null) return null;
    const term = terms[at];
    if (term === undefined) return servers.every((each) => explainsVote(each, later, servers)) ? sentences : null;
    const hasEntries = start.some((log) => lastTermOf(log) === term);
    const withoutLeader = hasEntries ? null : search(at + 1, needed, later);
    if (withoutLeader !== null) return withoutLeader;
    for (const leadership of leadershipsIn(term, needed, servers)) {
      const found = search(at + 1, neededBefore(leadership, needed), [leadership, ...later]);
      if (found !== null) return found;
    }
    return null;
  };
  const given = servers.map(({ log }) => log);
  return search(0, given, []);
}

/** Lists the leaders that can have created all needed entries of a term. */
function* leadershipsIn(term: number, needed: Needed, servers: readonly GivenServer[]): Iterable<Leadership> {
  const known = needed.filter((log) => log !== null);
  const created = known.filter((log) => lastTermOf(log) === term);
  const distinct = [...new Map(known.map((log) => [log.join(), log])).values()];
  for (const leader of servers.filter((server) => server.term >= term)) {
    const own = needed[leader.id]!;
    for (const log of own === null ? distinct : [own]) {
      if (!created.every((each) => isPrefix(each, log))) continue;
      const copies = servers.map((server) => {
        const copy = needed[server.id]!;
        return server !== leader && server.term >= term && copy?.length && isPrefix(copy, log) ? copy : null;
      });
      // A leader that leaves no entries behind can still be the reason why a server is in its term without a vote.
      const isOfGivenTerm = servers.some((server) => server.term === term && server.votedFor === null);
      if (created.length > 0 || isOfGivenTerm || copies.some((copy) => copy !== null))
        yield { term, leader, log, copies };
    }
  }
}

function neededBefore({ term, leader, log, copies }: Leadership, needed: Needed): Needed {
  return needed.map((each, id) => (id === leader.id ? before(term, log) : copies[id] === null ? each : null));
}

function logsAfter({ leader, log, copies }: Leadership, logs: readonly Terms[]): readonly Terms[] {
  return logs.map((each, id) => (id === leader.id ? log : (copies[id] ?? each)));
}

/** Describes each leadership, or returns null if one of them is impossible. */
function play(history: readonly Leadership[], start: readonly Terms[], servers: readonly GivenServer[]) {
  const sentences: string[] = [];
  let logs = start;
  for (const leadership of history) {
    const { term, leader, copies } = leadership;
    const voters = servers.filter(
      (voter) => mayVoteFor(voter, leader, term, servers) && !isMoreUpToDate(logs[voter.id]!, logs[leader.id]!),
    );
    if (!voters.includes(leader) || voters.length < majorityOf(servers.length)) return null;
    // A follower deletes entries only if they conflict with those that it receives.
    const shrinks = (copy: Terms | null, id: number) =>
      copy !== null && copy.length < logs[id]!.length && isPrefix(copy, logs[id]!);
    if (copies.some(shrinks)) return null;
    sentences.push(inWords(leadership, voters, servers));
    logs = logsAfter(leadership, logs);
  }
  return sentences;
}

function mayVoteFor(voter: GivenServer, candidate: GivenServer, term: number, servers: readonly GivenServer[]) {
  if (voter.term < term || (voter !== candidate && isCandidate(voter, term, servers))) return false;
  return voter.term > term || voter.votedFor === undefined || voter.votedFor === candidate.id;
}

/** Whether a server can have entered its last term with its given vote. */
function explainsVote(server: GivenServer, history: readonly Leadership[], servers: readonly GivenServer[]): boolean {
  const { id, term, votedFor } = server;
  if (votedFor === undefined) return true;
  if (term === 0) return votedFor === null;
  const empty: readonly Terms[] = servers.map(() => []);
  const logs = history.filter((each) => each.term < term).reduce((now, each) => logsAfter(each, now), empty);
  const refuses = (candidate: GivenServer) => isMoreUpToDate(logs[id]!, logs[candidate.id]!);
  const candidates = servers.filter((each) => mayVoteFor(each, each, term, servers));
  if (votedFor !== null) return candidates.some((each) => each.id === votedFor && !refuses(each));
  // Without a vote, the server has learned of the term from its leader, or from a candidate that it refused.
  return history.some((each) => each.term === term) || candidates.some(refuses);
}

function inWords(
  { term, leader, log, copies }: Leadership,
  voters: readonly GivenServer[],
  servers: readonly GivenServer[],
): string {
  const quorum = [leader, ...voters.filter((voter) => voter !== leader)].slice(0, majorityOf(servers.length));
  const actions = [
    `Term ${term}: ${leader.name} is elected by ${quorum.map(({ name }) => name).join(', ')}`,
    ...(lastTermOf(log) === term ? [`extends its log to ${logInWords(log)}`] : []),
    ...copies.flatMap((copy, id) =>
      copy === null
        ? []
        : `copies ${copy.length === log.length ? 'its log' : logInWords(copy)} to ${servers[id]!.name}`,
    ),
  ];
  return `${actions.join('; ')}.`;
}
