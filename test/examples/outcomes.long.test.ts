import { expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { sized } from '../size.ts';
import { byNode, example, outcomesOf, RAFT } from './example.ts';
import { paxosState, possibleLeaders, possibleValues, raftState } from './papers.ts';

const seeds = Array.from({ length: sized(6, 200) }, (_, seed) => seed);

it.each(seeds)('the possible leaders of Raft state %i follow from the election restriction', (seed) => {
  const servers = raftState(seed);
  const protocol = seed % 6 === 0 ? 'raft' : RAFT;
  const scenario = example({ protocol, nodes: servers.length, given: byNode(servers), clients: 1 });
  expect(outcomesOf(scenario)).toEqual(possibleLeaders(servers));
  expect(runSeed(scenario, seed).result.violations).toEqual([]);
});

it.each(seeds)('the values that Paxos state %i can choose are those that some quorum reports', (seed) => {
  const nodes = paxosState(seed);
  const proposer = { proposes: 'own', ...(seed % 9 === 0 && { nextBallot: 2 }) };
  const acceptors = Object.fromEntries(nodes.map((node, id) => [`acceptor${id + 1}`, node]));
  const separate = { nodes: { proposer: 1, acceptor: nodes.length }, given: { ...acceptors, proposer1: proposer } };
  const together = { nodes: nodes.length, given: { ...byNode(nodes), n1: { ...nodes[0], ...proposer } } };
  const isSeparate = seed % 2 === 0;
  const scenario = example({ protocol: 'paxos', ...(isSeparate ? separate : together) });
  expect(outcomesOf(scenario)).toEqual(possibleValues(nodes, 'own', isSeparate ? undefined : nodes[0]));
  expect(runSeed(scenario, seed).result.violations).toEqual([]);
});
