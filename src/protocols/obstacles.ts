import { ABANDONED_DECISION, commitObstacles } from './commit/shared/obstacles.js';
import { priorityObstacles } from './consensus/raft/priority.js';
import { consensusObstacles } from './consensus/shared/obstacles.js';
import { isBuiltInOption } from './kit/built-in.js';
import type { BlockedCluster, Obstacles } from './kit/obstacles.js';
import { viewObstacles } from './replication/primary-backup/obstacles.js';

/**
 * Returns the obstacles of each family to which a protocol belongs. The fields that a definition already declares decide
 * this, so a user's protocol gets the same sentences as the built-in one that it extends or resembles.
 */
export function obstaclesOf({ protocol, appointers }: BlockedCluster): readonly Obstacles[] {
  const families: Obstacles[] = [];
  if (protocol.transactions !== undefined) families.push(commitObstacles);
  if (protocol.elections !== undefined || protocol.ballots !== undefined) families.push(consensusObstacles);
  if (isBuiltInOption(protocol.options.witness)) families.push(priorityObstacles);
  if (appointers !== null) families.push(viewObstacles);
  return families;
}

/** Whether a reported obstacle remains however long the run continues. */
export function isPermanent(obstacle: string | undefined): boolean {
  return obstacle === ABANDONED_DECISION;
}
