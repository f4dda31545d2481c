export * from './compound.ts';
export * from './delivery.ts';
export * from './durability.ts';
export * from './leadership.ts';
export * from './membership.ts';
export * from './progress.ts';
export type { Strategy } from './strategy.ts';
export * from './unequal-replicas.ts';
export * from './workload.ts';
