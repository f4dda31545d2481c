import type { Json } from '../../../core/models/model.ts';
import type { NodeId } from '../../../core/sim/message.ts';

/** A subtransaction: the reads and changes that one participant performs. */
export interface Share {
  readonly participant: NodeId;
  readonly reads: string[];
  /** The change to each account, in a format defined by the `Partition`. */
  readonly changes: Record<string, Json>;
}

/** Returns a participant's subtransaction, creating it if necessary. */
export function shareOf(shares: Share[], participant: NodeId): Share {
  for (const share of shares) if (share.participant === participant) return share;
  const share: Share = { participant, reads: [], changes: {} };
  shares.push(share);
  return share;
}

/** Adds an account to the read set unless it is already there. */
export function addRead({ reads }: Share, account: string): void {
  if (!reads.includes(account)) reads.push(account);
}
