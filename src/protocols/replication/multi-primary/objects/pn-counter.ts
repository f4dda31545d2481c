import type { Json } from '../../../../core/models/model.ts';
import type { ObjectType } from './object-type.ts';

/** The total that each session has added and subtracted. */
export type Counts = Readonly<Record<string, readonly [added: number, subtracted: number]>>;

/**
 * A PN-counter (Shapiro et al. 2011). The totals are kept per client rather than per replica, so an increment that is
 * retried at a second replica counts only once.
 */
export const pnCounter: ObjectType<Counts> = {
  empty: {},
  update({ content }, { session, operation }) {
    const amount = (operation.value ?? 1) as number;
    const [added, subtracted] = content[session] ?? [0, 0];
    return { ...content, [session]: [added + Math.max(0, amount), subtracted + Math.max(0, -amount)] };
  },
  merge(one, other) {
    const merged: Record<string, readonly [number, number]> = { ...one.content };
    for (const [session, [added, subtracted]] of Object.entries(other.content)) {
      const known = merged[session] ?? [0, 0];
      merged[session] = [Math.max(known[0], added), Math.max(known[1], subtracted)];
    }
    return merged;
  },
  value(content): Json {
    return Object.values(content).reduce((sum, [added, subtracted]) => sum + added - subtracted, 0);
  },
};
