import type { WorkerPool } from '../pool/pool.js';
import type { Stop } from '../pool/stop.js';

export interface RerunPlan {
  readonly pool: WorkerPool;
  readonly strict: boolean;
  readonly stop: Stop;
}
