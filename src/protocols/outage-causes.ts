import { ABANDONED_DECISION, commitOutageCauses } from './commit/shared/outage-causes.js';
import { priorityOutageCauses } from './consensus/raft/priority.js';
import { consensusOutageCauses } from './consensus/shared/outage-causes.js';
import { isBuiltInOption } from './kit/built-in.js';
import type { BlockedCluster, OutageCauses } from './kit/outage-causes.js';
import { viewOutageCauses } from './replication/primary-backup/outage-causes.js';

/**
 * Returns the causes of each family to which a protocol belongs. The fields that a definition already declares decide
 * this, so a user's protocol gets the same sentences as the built-in one that it extends or resembles.
 */
export function outageCausesOf({ protocol, appointers }: BlockedCluster): readonly OutageCauses[] {
  const families: OutageCauses[] = [];
  if (protocol.transactions !== undefined) families.push(commitOutageCauses);
  if (protocol.elections !== undefined || protocol.ballots !== undefined) families.push(consensusOutageCauses);
  if (isBuiltInOption(protocol.options.witness)) families.push(priorityOutageCauses);
  if (appointers !== null) families.push(viewOutageCauses);
  return families;
}

/** Whether a reported cause remains however long the run continues. */
export function isPermanent(cause: string | undefined): boolean {
  return cause === ABANDONED_DECISION;
}
