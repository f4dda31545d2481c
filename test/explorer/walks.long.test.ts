import { expect, it } from 'vitest';
import { Exploration } from '../../src/features/explore/exploration.js';
import { sampleSchedules, WalkTally, withWalks } from '../../src/features/explore/sampling.js';
import { explorationVerdict } from '../../src/verdicts/verdicts.js';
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

it('reports violations that do not replay, and is inconclusive if they end the walks early', () => {
  const [correct, broken] = ['', 'bug: vote-not-persisted'].map(
    (bug) => scenariosOf(`scenario: walk\nprotocol: raft\nnodes: 3\n${bug}`)[0]!,
  );
  const exploration = new Exploration(correct!, { by: 'steps', most: 1, goal: null });
  Array.from(exploration.run());
  const searched = exploration.result();
  const after = (steps: number) => {
    const tally = new WalkTally();
    Array.from(sampleSchedules(broken!, { walk: 'reorder', seed: '', steps }, () => false, tally));
    const coverage = withWalks(searched.coverage, tally);
    return { ...coverage, verdict: explorationVerdict({ ...searched, coverage }) };
  };
  expect(after(300)).toMatchObject({
    verdict: 'pass',
    warnings: [expect.stringContaining('a replay did not reproduce')],
  });
  const stopped = after(1_000_000);
  expect(stopped).toMatchObject({
    verdict: 'inconclusive',
    unchecked: [expect.stringContaining('after 20 violations')],
  });
  expect(stopped.walked).toBeLessThan(100_000);
});
