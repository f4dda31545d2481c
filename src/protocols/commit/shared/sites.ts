import type { World } from '../../../core/sim/world.ts';
import { abortReasons } from './abort-reasons.ts';
import { commitExamples } from './examples.ts';
import { LostCommits } from './properties/lost-commits.ts';

/** The parts of the protocol definition that two-phase and three-phase commit share. */
export const commitSites = {
  roles: { coordinator: 1, participant: 3 },
  countedRole: 'participant',
  scalableRoles: ['coordinator'],
  nodes: 3,
  heldRoles: ['coordinator', 'participant'],
  leaderRole: 'coordinator',
  timers: { Vote: true, Lock: true, Prepare: true, Decision: true },
  disk: ['log', 'incarnation', 'refused'],
  nodeFields: ['coordinator', 'suspect'],
  examples: commitExamples,
  metrics: [abortReasons],
  losses: (world: World) => new LostCommits(world),
} as const;
