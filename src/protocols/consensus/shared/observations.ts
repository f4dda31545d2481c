import type { Ballot } from './ballot.ts';
import type { Value, Vote } from './vote.ts';

/** Reports the value that a proposer intends to propose. */
export type Proposes = { readonly kind: 'paxos:propose'; readonly value: string };

/** Reports the state that a scenario gives an acceptor, before it is written. The run does not show how it came about. */
export type Given = { readonly kind: 'paxos:given'; readonly promised: Ballot; readonly accepted: Vote | null };

/** Reports that a learner has learned the value of an instance. Slots are numbered from 1. */
export type Learns = { readonly kind: 'paxos:learn'; readonly slot: number; readonly value: Value };
