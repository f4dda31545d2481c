import type { BugDefinition } from '../../../../core/protocol/definition.ts';
import { electionBugs } from './elections.ts';
import { membershipBugs } from './membership.ts';
import { persistenceBugs } from './persistence.ts';
import { readBugs } from './reads.ts';
import { replicationBugs } from './replication.ts';
import { snapshotBugs } from './snapshots.ts';

/**
 * Planted bugs that reproduce common errors in Raft implementations. Each bug overrides a single small step of the
 * algorithm.
 */
export const raftBugs: readonly BugDefinition[] = [
  ...persistenceBugs,
  ...electionBugs,
  ...replicationBugs,
  ...readBugs,
  ...snapshotBugs,
  ...membershipBugs,
];
