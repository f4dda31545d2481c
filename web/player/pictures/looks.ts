import { type Actor, type Animation, epochInWords, valueAt } from '../../animation.ts';
import { colourOf, type Theme } from './theme.ts';

/** The appearance of a node at one moment. */
export interface Looks {
  readonly state: 'up' | 'down' | 'paused';
  readonly isByzantine: boolean;
  readonly isLeader: boolean;
  readonly isHighlighted: boolean;
  readonly colour: string;
  readonly text: string;
  readonly details: readonly string[];
  readonly gauge: number | undefined;
}

/**
 * Returns a node's appearance, based on the label that the protocol declares. Fields that the label omits are derived
 * from the node's role and epoch.
 */
export function looksOf(shown: Animation, actor: Actor, row: number, colours: Theme): Looks {
  const state = valueAt(actor.up, row) ?? 'up';
  const role = valueAt(actor.role, row) ?? '';
  const epoch = valueAt(actor.epoch, row) ?? 0;
  const label = valueAt(actor.label, row) ?? {};
  const isLeader = role === shown.leaderRole && state !== 'down';
  return {
    state,
    isByzantine: valueAt(actor.isByzantine, row) ?? false,
    isLeader,
    isHighlighted: state !== 'down' && (label.isHighlighted ?? isLeader),
    colour: colourOf(label.colour ?? epoch, colours),
    text: label.text ?? (epoch > 0 ? `${role} · ${epochInWords(shown, epoch)}` : role),
    details: label.details ?? [],
    gauge: label.gauge,
  };
}
