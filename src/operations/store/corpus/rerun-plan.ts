import type { WorkerPool } from '../../workers/pool/pool.js';
import type { Stop } from '../../workers/pool/stop.js';

export interface RerunPlan {
  readonly pool: WorkerPool;
  readonly strict: boolean;
  readonly stop: Stop;
}
