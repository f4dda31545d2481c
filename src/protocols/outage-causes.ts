import type { OutageCauses } from '../core/protocol/outage-causes.ts';
import { commitOutageCauses } from './commit/shared/outage-causes.ts';
import { priorityOutageCauses } from './consensus/raft/priority.ts';
import { consensusOutageCauses } from './consensus/shared/outage-causes.ts';
import { viewOutageCauses } from './replication/primary-backup/outage-causes.ts';

/** The causes of each family, in the order in which they are tried. */
export const outageCauses: readonly OutageCauses[] = [
  commitOutageCauses,
  consensusOutageCauses,
  priorityOutageCauses,
  viewOutageCauses,
];
