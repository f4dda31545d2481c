import { expect, it } from 'vitest';
import type { GivenDefinition, ServerState } from '../../src/core/protocol/examples.ts';
import { paxosGiven } from '../../src/protocols/consensus/paxos/given.ts';
import { raftGiven } from '../../src/protocols/consensus/raft/given/index.ts';
import { type Acceptor, paxosStates, type RaftServer, raftStates } from './exhaustive.ts';

type States = readonly (readonly ServerState[])[];

const WRONG_ANSWERS = ['reachable, refused', 'unreachable, shown'];

const cluster = { servers: ['n1', 'n2', 'n3'].map((name) => ({ name, role: null })), options: {} };
const upTo = (most: number) => Array.from({ length: most + 1 }, (_, each) => each);

/** Returns the lists of a length in ascending order, which stand for all their permutations. */
function ascending<Item>(items: readonly Item[], length: number): Item[][] {
  if (length === 0) return [[]];
  return items.flatMap((item, at) => ascending(items.slice(at), length - 1).map((rest) => [item, ...rest]));
}

function logsOf(terms: number, entries: number): readonly number[][] {
  return upTo(entries).flatMap((length) => ascending(upTo(terms).slice(1), length));
}

function judge(definition: GivenDefinition, states: readonly ServerState[]): 'refused' | 'shown' | 'open' {
  const { impossible, wrongDefault = null, findHistory } = definition.complete(states, cluster);
  if (impossible !== null || wrongDefault !== null) return 'refused';
  return findHistory!() === null ? 'open' : 'shown';
}

/** Counts the answers for the reachable and the unreachable states. A wrong answer fails the test. */
function compare(definition: GivenDefinition, candidates: States, reachable: States): Record<string, number> {
  const known = new Set(reachable.map((state) => JSON.stringify(state)));
  const counts: Record<string, number> = {};
  for (const state of candidates) {
    const answer = `${known.has(JSON.stringify(state)) ? 'reachable' : 'unreachable'}, ${judge(definition, state)}`;
    if (WRONG_ANSWERS.includes(answer)) throw new Error(`${answer}: ${JSON.stringify(state)}`);
    counts[answer] = (counts[answer] ?? 0) + 1;
  }
  return counts;
}

const raft = raftStates(3, 3, 2);
const projected = (fields: (server: RaftServer) => ServerState) => raft.map((all) => all.map(fields));

it('Raft: given terms and logs are judged as an exhaustive model judges them', () => {
  const servers = upTo(3).flatMap((term) => logsOf(term, 2).map((log) => ({ term, log })));
  const reachable = projected(({ term, log }) => ({ term, log }));
  expect(compare(raftGiven, ascending(servers, 3), reachable)).toMatchInlineSnapshot(`
    {
      "reachable, shown": 708,
      "unreachable, open": 73,
      "unreachable, refused": 759,
    }
  `);
});

it('Raft: given votes are judged as an exhaustive model judges them', () => {
  const servers = upTo(2).flatMap((term) =>
    logsOf(term, 1).flatMap((log) => [null, 0, 1, 2].map((votedFor) => ({ term, votedFor, log }))),
  );
  const triples = servers.flatMap((a) => servers.flatMap((b) => servers.map((c) => [a, b, c] as const)));
  const candidates = triples.filter(([a, b, c]) => a.term <= b.term && b.term <= c.term);
  const reachable = projected(({ term, votedFor, log }) => ({ term, votedFor, log }));
  expect(compare(raftGiven, candidates, reachable)).toMatchInlineSnapshot(`
    {
      "reachable, open": 90,
      "reachable, shown": 446,
      "unreachable, open": 422,
      "unreachable, refused": 4802,
    }
  `);
});

it.each<[string, (server: RaftServer, id: number) => ServerState]>([
  ['terms and votes', ({ log }) => ({ log })],
  ['the terms of two servers', ({ term, log }, id) => (id === 0 ? { term, log } : { log })],
  ['a whole server', ({ term, votedFor, log }, id) => (id === 0 ? {} : { term, votedFor, log })],
  ['terms alone', ({ votedFor, log }) => ({ votedFor, log })],
])('Raft: no reachable state is called impossible if it omits %s', (_, fields) => {
  const states = new Map(raft.map((all) => all.map(fields)).map((state) => [JSON.stringify(state), state]));
  const refused = [...states.values()].filter((state) => raftGiven.complete(state, cluster).impossible !== null);
  expect(refused.slice(0, 3)).toEqual([]);
});

it('Paxos: given promises and votes are judged as an exhaustive model judges them', () => {
  const values = ['X', 'Y'];
  const written = ({ promised, accepted }: Acceptor) => ({
    promised: { round: promised },
    accepted: accepted && { ballot: { round: accepted.ballot }, value: accepted.value },
  });
  const acceptors = upTo(3).flatMap((promised) => {
    const votes = upTo(promised).flatMap((ballot) =>
      ballot === 0 ? [null] : values.map((value) => ({ ballot, value })),
    );
    return votes.map((accepted) => written({ promised, accepted }));
  });
  const reachable = paxosStates(3, 3, values).map((all) => all.map(written));
  expect(compare(paxosGiven, ascending(acceptors, 3), reachable)).toMatchInlineSnapshot(`
    {
      "reachable, open": 4,
      "reachable, shown": 420,
      "unreachable, open": 4,
      "unreachable, refused": 388,
    }
  `);
  const withoutPromises = reachable.map((all) => all.map(({ accepted }) => ({ accepted })));
  expect(withoutPromises.filter((state) => paxosGiven.complete(state, cluster).impossible !== null)).toEqual([]);
});
