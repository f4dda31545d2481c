import type { WorkerPool } from '../../workers/pool/pool.ts';
import type { Stop } from '../../workers/pool/stop.ts';

export interface RerunPlan {
  readonly pool: WorkerPool;
  readonly strict: boolean;
  readonly stop: Stop;
}
