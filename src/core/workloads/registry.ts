import { bankWorkload } from './bank.ts';
import { broadcastWorkload } from './broadcast.ts';
import { counterWorkload } from './counter.ts';
import { gCounterWorkload, pnCounterWorkload } from './distributed-counters.ts';
import { echoWorkload } from './echo.ts';
import { gSetWorkload } from './g-set.ts';
import { kafkaWorkload } from './kafka.ts';
import { kvWorkload } from './kv.ts';
import { linKvWorkload } from './lin-kv.ts';
import { lockWorkload } from './lock.ts';
import { logWorkload } from './log.ts';
import { registerWorkload } from './register.ts';
import { txnListAppendWorkload, txnRwRegisterWorkload, txnWorkload } from './txn.ts';
import { uniqueIdsWorkload } from './unique-ids.ts';
import type { WorkloadDefinition } from './workload.ts';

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
