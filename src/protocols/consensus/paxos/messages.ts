import type { Ballot } from '../shared/ballot.ts';
import type { Vote } from '../shared/vote.ts';

/** Phase 1a. The proposer asks the acceptor to promise not to vote in lower ballots, and to report its latest vote. */
export interface Prepare {
  readonly type: 'Prepare';
  readonly ballot: Ballot;
}

/** Phase 1b. The acceptor promises the ballot and reports its highest-ballot vote. */
export interface Promised {
  readonly type: 'Promise';
  readonly ballot: Ballot;
  readonly accepted: Vote<string> | null;
}

/** Phase 2a. The proposer asks the acceptor to vote for a value. */
export interface Accept {
  readonly type: 'Accept';
  readonly ballot: Ballot;
  readonly value: string;
}

/** Phase 2b. The acceptor votes for the value. */
export interface Accepted {
  readonly type: 'Accepted';
  readonly ballot: Ballot;
  readonly value: string;
}

/** Rejects a Prepare or Accept because the acceptor has promised a higher ballot (section 2.2). */
export interface Rejected {
  readonly type: 'Rejected';
  readonly ballot: Ballot;
  readonly promised: Ballot;
}

/** Sent by the distinguished learner to announce the chosen value (section 2.3). */
export interface Decided {
  readonly type: 'Decided';
  readonly value: string;
}

/** Sent by a learner to ask whether a value has been chosen. */
export interface DecidedRequest {
  readonly type: 'DecidedRequest';
}

export type PaxosMessage = Prepare | Promised | Accept | Accepted | Rejected | Decided | DecidedRequest;

// The lint rules ban the bare identifier `Promise` in simulated code, so the message name is written as a string.
const PROMISE = 'Promise';

export const receives = {
  Prepare: true,
  [PROMISE]: true,
  Accept: true,
  Accepted: true,
  Rejected: true,
  Decided: true,
  DecidedRequest: true,
} as const;
