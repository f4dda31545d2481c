import { expect, it } from 'vitest';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import type { Simulation } from '../../../../src/core/sim/simulation.ts';
import { GapWatch } from '../../../../src/programs/checks/gaps.ts';

const servers = [0, 1, 2] as NodeId[];
const [test, api, database] = servers as [NodeId, NodeId, NodeId];
const simulation = {
  servers,
  nameOf: (node: NodeId) => `n${node + 1}`,
  programsOf: (node: NodeId) => [{ distortion: () => (node === database ? 'n3 used io_uring' : null) }],
} as unknown as Simulation;

it('a gap qualifies a failure only if messages connect the two nodes, and the failure is still shown', () => {
  const watch = new GapWatch();
  const fact = () => watch.factAbout({ nodes: [test], message: '1 is not 2' }, simulation);
  watch.onSend(test, api);
  expect(fact()!.kind).toBe('beside-failure');
  watch.onSend(database, api);
  expect(fact()).toMatchObject({ kind: 'gap-near-failure', message: expect.stringMatching(/io_uring.*1 is not 2/s) });
});
