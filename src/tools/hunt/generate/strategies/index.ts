export * from './compound.js';
export * from './delivery.js';
export * from './durability.js';
export * from './leadership.js';
export * from './membership.js';
export * from './progress.js';
export type { Strategy } from './strategy.js';
export * from './unequal-replicas.js';
export * from './workload.js';
