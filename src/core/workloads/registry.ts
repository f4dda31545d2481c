import { bankWorkload } from './bank.js';
import { broadcastWorkload } from './broadcast.js';
import { counterWorkload } from './counter.js';
import { gCounterWorkload, pnCounterWorkload } from './distributed-counters.js';
import { echoWorkload } from './echo.js';
import { gSetWorkload } from './g-set.js';
import { kafkaWorkload } from './kafka.js';
import { kvWorkload } from './kv.js';
import { linKvWorkload } from './lin-kv.js';
import { lockWorkload } from './lock.js';
import { logWorkload } from './log.js';
import { registerWorkload } from './register.js';
import { txnListAppendWorkload, txnRwRegisterWorkload, txnWorkload } from './txn.js';
import { uniqueIdsWorkload } from './unique-ids.js';
import type { WorkloadDefinition } from './workload.js';

/** The built-in workloads, in listing order. */
export const workloads: readonly WorkloadDefinition[] = [
  registerWorkload,
  kvWorkload,
  counterWorkload,
  logWorkload,
  lockWorkload,
  bankWorkload,
  txnWorkload,
  linKvWorkload,
  txnListAppendWorkload,
  txnRwRegisterWorkload,
  broadcastWorkload,
  gSetWorkload,
  gCounterWorkload,
  pnCounterWorkload,
  kafkaWorkload,
  uniqueIdsWorkload,
  echoWorkload,
];
