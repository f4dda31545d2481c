// Decides which turns of a hunt draw from the grammar of compound faults.
import { capabilitiesOf } from '../../../../core/plugin/capabilities-of.ts';
import type { BaseScenario } from '../base-scenario.ts';
import { decidesOnce, survives } from '../one-off-scenario.ts';
import type { Profile } from '../profile.ts';
import { hasCostlySeeds } from '../programs/cost.ts';
import { compound, compoundWhileIdle, type Strategy } from '../strategies/index.ts';

/** The first turns all follow the rotation, whose simple scenarios show a common mistake most clearly. */
const OPENING = 10;
const WITH_LEADER = [compound, compoundWhileIdle, compound, compoundWhileIdle, compound];

/**
 * The grammar needs declared messages, several servers and many cheap seeds. A single decision is over before most
 * episodes begin.
 */
function suitsGrammar({ scenario: { protocol, nodes } }: BaseScenario, profile: Profile): boolean {
  const isCheap = capabilitiesOf(protocol).isDeclared && !hasCostlySeeds(protocol, profile);
  return isCheap && nodes.length > 1 && survives(protocol, 'network') && !decidesOnce(protocol);
}

/** Gives every second turn to the grammar, and renumbers the other turns. */
export function turnWithGrammar(index: number, base: BaseScenario, profile: Profile): Strategy | number {
  if (index < OPENING || !suitsGrammar(base, profile)) return index;
  const round = Math.floor((index - OPENING) / 2);
  if ((index - OPENING) % 2 === 1) return OPENING + round;
  const mayIdle = profile.hasLeader && base.generatesClients && base.scenario.clients.count > 0;
  return mayIdle ? WITH_LEADER[round % WITH_LEADER.length]! : compound;
}
