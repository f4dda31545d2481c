import type { OutageCauses } from '../core/protocol/outage-causes.js';
import { commitOutageCauses } from './commit/shared/outage-causes.js';
import { priorityOutageCauses } from './consensus/raft/priority.js';
import { consensusOutageCauses } from './consensus/shared/outage-causes.js';
import { viewOutageCauses } from './replication/primary-backup/outage-causes.js';

/** The causes of each family, in the order in which they are tried. */
export const outageCauses: readonly OutageCauses[] = [
  commitOutageCauses,
  consensusOutageCauses,
  priorityOutageCauses,
  viewOutageCauses,
];
