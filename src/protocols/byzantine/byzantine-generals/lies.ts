import type { Liar } from '../../../core/sim/lie.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Signed } from '../../../core/sim/signatures.ts';
import type { GeneralsMessage, Letter, Plan } from './messages.ts';

const other = (plan: Plan): Plan => (plan === 'attack' ? 'retreat' : 'attack');

/** Unwraps the lieutenants' signatures and returns the commander's signed order. */
function orderIn(letter: Letter): Signed<Plan> {
  const { content } = letter;
  return typeof content === 'string' ? { ...letter, content } : orderIn(content);
}

/**
 * Replaces the plan in a message with the opposite plan. A traitor cannot alter a signed order, so it signs a new order
 * itself.
 */
function opposite(message: GeneralsMessage, { sign }: Liar): GeneralsMessage {
  if (message.type === 'Told') return { ...message, plan: other(message.plan) };
  return { ...message, letter: sign<Plan | Letter>(other(orderIn(message.letter).content)) };
}

/**
 * Replaces the plan with the opposite plan, and claims that the plan came from the previous sender (oral messages) or
 * from the commander (signed messages).
 */
function forge(message: GeneralsMessage, _to: NodeId, liar: Liar): GeneralsMessage {
  if (message.type === 'Told') return { ...message, by: message.by.slice(0, -1), plan: other(message.plan) };
  const { content, by } = orderIn(message.letter);
  return { ...message, letter: liar.sign<Plan | Letter>({ ...liar.sign(other(content)), by }) };
}

/** Sends the opposite plan to every second general. */
function equivocate(message: GeneralsMessage, to: NodeId, liar: Liar): GeneralsMessage | null {
  return liar.peers.indexOf(to) % 2 === 0 ? message : opposite(message, liar);
}

/** Randomly sends the true plan, the opposite plan or nothing. */
function lie(message: GeneralsMessage, _to: NodeId, liar: Liar): GeneralsMessage | null {
  const roll = liar.random();
  if (roll < 1 / 3) return null;
  return roll < 2 / 3 ? message : opposite(message, liar);
}

export const generalsLies = { equivocate, lie, forge } as const;
