import { transactionName } from '../../../src/core/base/text/transaction-name.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { ballotOf, isDuration } from './facts.ts';
import type { Claim, Place } from './false-captions.ts';

type Fields = Readonly<Record<string, unknown>>;

const messageOf = ({ message }: TraceRow) => (message ?? {}) as Fields;
const is = ({ row }: Place, kind: string, node: string) => row.kind === kind && row.node === node;
const sends = (p: Place, node: string, type: string) => is(p, 'send', node) && messageOf(p.row).type === type;
const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
const acceptorsOf = ({ facts }: Place) =>
  facts.scenario.nodes.filter(({ role }) => (role ?? 'acceptor') === 'acceptor').length;
const quorumOf = (p: Place, phase: number) =>
  Number(p.facts.scenario.options[`phase${phase}Quorum`] ?? (acceptorsOf(p) >> 1) + 1);

/** The messages of one type that this node has sent or received in the term, ballot or transaction of this row. */
function exchanged({ facts, at, row }: Place, kind: string, type: unknown): TraceRow[] {
  const roundOf = ({ term, ballot, transaction }: Fields) => [term, ballot, transaction];
  return facts
    .upTo(at, kind, { node: row.node })
    .filter((each) => messageOf(each).type === type && same(roundOf(messageOf(each)), roundOf(messageOf(row))));
}

const ownVote = ({ facts, row }: Place) => (facts.scenario.protocol.leaderRole === 'leader' ? [row.node] : []);

function responders(p: Place): unknown[] {
  const granted = exchanged(p, 'deliver', messageOf(p.row).type).filter((each) => messageOf(each).granted !== false);
  return [...new Set([...ownVote(p), ...granted.map(({ from }) => from)])].sort();
}

function hasResponses(p: Place, node: string, some: string, all: string): boolean {
  const request = { RequestVoteReply: 'RequestVote', Accepted: 'Accept' }[String(messageOf(p.row).type)] ?? 'Prepare';
  const asked = new Set([...ownVote(p), ...exchanged(p, 'send', request).map(({ to }) => to)]);
  return is(p, 'deliver', node) && responders(p).length === Number(some) && asked.size === Number(all);
}

const reportedVotes = (p: Place) =>
  exchanged(p, 'deliver', 'Promise').flatMap((row) =>
    messageOf(row).accepted
      ? [{ from: row.from, ...(messageOf(row).accepted as { ballot: unknown; value: string }) }]
      : [],
  );

/** The votes in the first slot that have reached a disk. A node syncs or loses its writes in order. */
function syncedVotes({ facts, at }: Place) {
  return facts.scenario.nodes.flatMap(({ name: node }) => {
    const writes: TraceRow[] = [];
    let synced = 0;
    for (const row of facts.upTo(at, 'cell map append truncate compact durable crash', { node })) {
      if (row.kind === 'durable') synced += Number(row.writes);
      else if (row.kind !== 'crash') writes.push(row);
      else {
        writes.length = Math.max(synced, writes.length - Number(row.lostWrites));
        synced = writes.length;
      }
    }
    const votes = writes
      .slice(0, synced)
      .filter(({ name, key = 1, value }) => name === 'accepted' && Number(key) === 1 && value);
    return votes.map(({ value }) => ({
      node,
      ballot: ballotOf((value as Fields).ballot),
      value: (value as Fields).value,
    }));
  });
}

const votersIn = (p: Place, ballot: string) => [
  ...new Set(
    syncedVotes(p)
      .filter((vote) => vote.ballot === ballot)
      .map(({ node }) => node),
  ),
];

function namesValue(text: string, value: unknown): boolean {
  if (value === null || typeof value === 'string') return text === (value ?? 'no-op');
  const operation = (value as { operation: Fields }).operation;
  return (
    text.startsWith(`${operation.f} ${operation.key}`.trim()) &&
    (operation.value == null || text.endsWith(JSON.stringify(operation.value)))
  );
}

/** The number of synced votes for a value in each ballot. */
const countsFor = (p: Place, text: string) =>
  syncedVotes(p)
    .filter(({ value }) => namesValue(text, value))
    .map(({ ballot }) => votersIn(p, ballot).length);

/** Whether a ballot is the one whose round the node stored last. */
const isOwnBallot = ({ facts, at, row: { node } }: Place, ballot: string) =>
  ballot === `(${facts.last(at, 'cell', { node, name: 'round' })?.value}, ${node})`;

export const stepHeadlines: readonly Claim[] = [
  [/^(\S+) invokes (\S+)/, (p, node, f) => is(p, 'invoke', node) && p.row.f === f],
  [
    /^The (\S+) of (\S+) (succeeds|fails|has an unknown outcome)$/,
    (p, f, node, end) =>
      is(p, { succeeds: 'ok', fails: 'fail' }[end] ?? 'info', node) && p.facts.last(p.at, 'invoke', { node })!.f === f,
  ],
  [/^(\S+) does not serve (\S+)$/, (p, node, client) => is(p, 'send', node) && p.row.to === client],
  [
    /^(\S+) has (?:votes|promises) from (\d+) of (\d+)(?: participants| for (\S+))?$/,
    (p, node, some, all, value) => hasResponses(p, node, some, all) && messageOf(p.row).value === value,
  ],
  [
    /^(\S+) has promises from (\d+) of (\d+), and (?:may propose any value|must propose (\S+))$/,
    (p, node, some, all, value) => {
      const votes = reportedVotes(p).sort((a, b) =>
        ballotOf(a.ballot).localeCompare(ballotOf(b.ballot), 'en', { numeric: true }),
      );
      return hasResponses(p, node, some, all) && Number(some) === quorumOf(p, 1) && votes.at(-1)?.value === value;
    },
  ],
  [/^(\S+) starts ballot (.+)$/, (p, node, ballot) => is(p, 'role', node) && isOwnBallot(p, ballot)],
  [/^(\S+) abandons ballot (.+)$/, (p, node, ballot) => is(p, 'mark', node) && isOwnBallot(p, ballot)],
  [
    /^(\S+) (promises|accepts)(?: (\S+) in)? ballot (.+)$/,
    (p, node, verb, value, ballot) =>
      sends(p, node, { promises: 'Promise', accepts: 'Accepted' }[verb]!) &&
      messageOf(p.row).value === value &&
      ballotOf(messageOf(p.row).ballot) === ballot,
  ],
  [/^(?:In slot 1, )?(.+) is chosen$/, (p, value) => Math.max(...countsFor(p, value)) === quorumOf(p, 2)],
  [
    /^In slot 1, (.+) has (\d+) of (\d+) votes$/,
    (p, value, some, all) => countsFor(p, value).includes(Number(some)) && acceptorsOf(p) === Number(all),
  ],
  [
    /^(\S+) (append|commit)s entry (\d+): (.+)$/,
    (p, node, kind, index, command) =>
      is(p, kind, node) &&
      Number(p.row.index) >= Number(index) &&
      namesValue(command, JSON.parse(p.facts.entry(p.at, node, Number(index))!).command),
  ],
  [/^(\S+) copies entry (\d+)$/, (p, node, index) => is(p, 'append', node) && p.row.index === Number(index)],
  [
    /^(\S+) learns that entry (\d+) is committed$/,
    (p, node, index) => is(p, 'commit', node) && Number(p.row.index) >= Number(index),
  ],
  [
    /^(\S+) begins transaction (\S+)$/,
    (p, node, name) => is(p, 'transaction:begun', node) && transactionName(p.row.transaction) === name,
  ],
  [
    /^(\S+) starts the vote on (\S+)$/,
    (p, node, name) => is(p, 'transaction:committing', node) && transactionName(p.row.transaction) === name,
  ],
  [
    /^(\S+) votes (\S+) on (\S+)$/,
    (p, node, vote, name) =>
      sends(p, node, 'Vote') &&
      messageOf(p.row).vote === vote &&
      transactionName(messageOf(p.row).transaction) === name,
  ],
  [
    /^(\S+) sends (\S+) (\d+) to (\S+)$/,
    (p, node, type, number, to) =>
      sends(p, node, type) && messageOf(p.row).number === Number(number) && p.row.to === to,
  ],
  [
    /^(\S+) receives (\S+) (\d+) from (\S+)$/,
    (p, node, type, number, from) =>
      is(p, 'deliver', node) && same(p.row.message, { type, number: Number(number) }) && p.row.from === from,
  ],
  [/^(\S+) trusts (\S+) again$/, (p, node, other) => is(p, 'trust', node) && p.row.trusted === other],
];

export const stepNotes: readonly Claim[] = [
  [/^it took (.+)$/, ({ facts, at, row }, time) => isDuration(time, row.timeUs - facts.upTo(at, 'invoke')[0]!.timeUs)],
  [/^the voters are (.+)$/, (p, names) => responders(p).join(', ') === names],
  [
    /^it needs promises from (\d+) of (\d+)$/,
    (p, some, all) => quorumOf(p, 1) === Number(some) && acceptorsOf(p) === Number(all),
  ],
  [
    /^it has learned no value$/,
    ({ facts, at, row: { node } }) => {
      const crashedUs = facts.upTo(at, 'crash', { node }).at(-1)?.timeUs ?? -1;
      return facts.upTo(at, 'paxos:learn', { node }).every(({ timeUs }) => timeUs <= crashedUs);
    },
  ],
  [/^no promise reports an earlier vote$/, (p) => reportedVotes(p).length === 0],
  [
    /^(\S+) reports a vote for it in ballot (.+)$/,
    (p, node, ballot) => reportedVotes(p).some((vote) => vote.from === node && ballotOf(vote.ballot) === ballot),
  ],
  [
    /^(.+) (?:was|were) first to accept it in ballot (.+)$/,
    (p, names, ballot) => votersIn(p, ballot).sort().join(', ') === names,
  ],
  [/^(\S+) voted (\S+)$/, ({ row }, node, vote) => row.from === node && messageOf(row).vote === vote],
  [
    /^it has been appended by (.+)$/,
    ({ facts, at, row, text }, names) => {
      const index = Number(/entry (\d+)/.exec(text)![1]);
      return names.split(', ').every((node) => facts.entry(at, node, index) === facts.entry(at, row.node, index));
    },
  ],
];
