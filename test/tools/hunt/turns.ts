import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';

/** The first seed of a turn of the rotation. From the eleventh on, each follows a turn of compound faults. */
export function seedOfTurn(turn: number): number {
  return 1 + (turn < 10 ? turn : 2 * turn - 9) * SEEDS_PER_SCENARIO;
}
