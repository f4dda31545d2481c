import type { NodeId } from '../../sim/message.ts';

/** The replicas that a view service has put to work. */
export interface View {
  /** A later view has a higher number. */
  readonly number: number;
  readonly replicas: readonly NodeId[];
}
