import { valueText } from '../models/exact-json.ts';
import type { PropertyContext } from './property.ts';

const LONGEST_VALUE = 200;

/**
 * Reports a response that cannot answer its request, and shows both.
 *
 * @param response the index of the response in the client history
 */
export function reportMalformedResponse(context: PropertyContext, response: number, problem: string): void {
  const { world } = context;
  const events = context.events ?? context.history;
  const received = events.at(response)!;
  let call = response - 1;
  while (events.at(call)!.process !== received.process) call -= 1;
  const sent = events.at(call)!;
  const node = world.clients[sent.process % world.clients.length]!;
  const request = sent.value == null ? sent.f : `${sent.f} ${inJson(sent.value)}`;
  const message = `${world.nameOf(node)} sent ${request} and received the malformed response ${inJson(received.value)}: ${problem}.`;
  context.violate([node], message, received.timeUs, () =>
    [sent, received].map(({ timeUs }) => ({ node, atUs: timeUs })),
  );
}

function inJson(value: unknown): string {
  const text = valueText(value ?? null);
  return text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}…` : text;
}
