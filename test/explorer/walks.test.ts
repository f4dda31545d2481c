import { expect, it } from 'vitest';
import { scenariosOf } from '../runner/scenario-of.js';
import { sized } from '../size.js';
import { randomWalk } from './random-walk.js';

const WALKS = sized(5, 200);
const commands = 'explore: { commands: [[{ write: 1 }, { write: 2 }]] }';

it.each([
  `protocol: raft\nnodes: 3\n${commands}`,
  `protocol: raft\nnodes: 3\ndisk: { sync: 0 }\n${commands}`,
  `protocol: { use: raft, snapshotEvery: 1 }\nnodes: 3\n${commands}`,
  'protocol: { use: paxos, proposers: 2 }\nnodes: 3',
  'protocol: multi-paxos\nnodes: 3',
  'protocol: two-phase-commit\nnodes: 2',
  'protocol: three-phase-commit\nnodes: 2',
])('random walks end in the same states when the kernel replays them: %s', (text) => {
  const scenario = scenariosOf(`scenario: walk\n${text}`)[0]!;
  for (let seed = 1; seed <= WALKS; seed += 1) {
    const { steps, explored, played } = randomWalk(scenario, seed, 60);
    expect(steps).toBe(60);
    expect(played).toEqual(explored);
  }
});
