import type { WorkerPool } from '../../workers/pool.ts';
import type { Stop } from '../../workers/stop.ts';

export interface RerunPlan {
  readonly pool: WorkerPool;
  readonly strict: boolean;
  readonly stop: Stop;
}
