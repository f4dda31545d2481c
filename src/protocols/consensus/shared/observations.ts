import type { Value } from './vote.js';

/** Reports the value that a proposer intends to propose. */
export type Proposes = { readonly kind: 'paxos:propose'; readonly value: string };

/** Reports that a learner has learned the value of an instance. Slots are numbered from 1. */
export type Learns = { readonly kind: 'paxos:learn'; readonly slot: number; readonly value: Value };
