import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';

export type Plan = 'attack' | 'retreat';

/** An oral message. `by` is its relay path, from the commander to the sender. */
export interface Told {
  readonly type: 'Told';
  readonly by: readonly NodeId[];
  readonly plan: Plan;
}

/** A chain of signatures. The commander signs the order, and each lieutenant signs the message that it relays. */
export type Letter = Signed<Plan | Letter>;

/** A signed message, which carries the signature of every general that relayed it. */
export interface Written {
  readonly type: 'Written';
  readonly letter: Letter;
}

export type GeneralsMessage = Told | Written;
