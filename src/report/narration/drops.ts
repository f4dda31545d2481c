import { typeOf } from '../counterexample/message-fields.ts';
import { isWorkedExample } from '../traces/trace-setting.ts';
import type { Topic } from './caption.ts';

/**
 * The messages that a step drops. The network's random losses are too many to tell. They happen when a message is sent,
 * whereas a step drops a message that is in flight.
 */
export const drops: Topic = (narration) => {
  if (!isWorkedExample(narration)) return () => undefined;
  const sentUs = new Map<unknown, number>();
  return ({ kind, id, timeUs, reason, message, from, to }) => {
    if (kind === 'send') sentUs.set(id, timeUs);
    if (kind !== 'drop' || reason !== 'loss' || timeUs === (sentUs.get(id) ?? timeUs)) return;
    const text = `${typeOf(message) ?? 'A message'} from ${from} to ${to} is lost`;
    return { weight: 2, tone: 'bad', kind: 'fault', text };
  };
};
