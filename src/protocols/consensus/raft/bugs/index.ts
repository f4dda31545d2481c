import type { BugDefinition } from '../../../../core/protocol/definition.js';
import { electionBugs } from './elections.js';
import { membershipBugs } from './membership.js';
import { persistenceBugs } from './persistence.js';
import { readBugs } from './reads.js';
import { replicationBugs } from './replication.js';
import { snapshotBugs } from './snapshots.js';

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
