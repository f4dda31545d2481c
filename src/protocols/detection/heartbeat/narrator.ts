import type { PicturedMessage } from '../../../core/protocol/picture.ts';
import type { Narrator } from '../../../core/protocol/step-caption.ts';

/** Two messages show the period, and later ones repeat it. */
const CAPTIONED_MESSAGES = 2;

/** Follows the first heartbeats on one link, or the first pings and their responses. */
export function heartbeatNarrator(): Narrator {
  let link: string | undefined;
  let first: number | undefined;
  return ({ kind, from, to, message }) => {
    if (kind !== 'send' && kind !== 'deliver') return;
    const { type, number } = message as PicturedMessage;
    const direction = type === 'PingAck' ? `${to} ${from}` : `${from} ${to}`;
    link ??= direction;
    first ??= Number(number);
    if (direction !== link || Number(number) >= first + CAPTIONED_MESSAGES) return;
    const text =
      kind === 'send' ? `${from} sends ${type} ${number} to ${to}` : `${to} receives ${type} ${number} from ${from}`;
    return { text, weight: 2 };
  };
}
