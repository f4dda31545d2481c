import { instant } from '../base/text/quantities.ts';
import { valueText } from '../models/exact-json.ts';
import { equalJson } from '../models/json.ts';
import { isUpdate, type Json, type Model } from '../models/model.ts';
import { type AnsweredTwice, HistoryRecorder } from '../workloads/history-recorder.ts';
import type { PropertyContext } from './property.ts';

/** Returns the part of a result that a check relies on, or undefined if there is none. */
type Reading = (f: string, value: Json) => Json | undefined;

/**
 * Reports the first update that got two contradicting responses. The history has only the response that arrived first,
 * but the network could as well have lost that one.
 */
export function reportContradiction(context: PropertyContext, model: Model, readingOf: Reading): void {
  const { events, world } = context;
  if (!(events instanceof HistoryRecorder)) return;
  const found = events.answeredTwice.find((each) => isUpdate(model, each.call) && contradicts(each, readingOf));
  if (found === undefined) return;
  const { client, call, first, second } = found;
  const request = [call.f, call.key, call.value == null ? '' : valueText(call.value)].filter(Boolean).join(' ');
  const [before, after] = [first, second].map(
    ({ outcome, value, atUs }) => `${outcome === 'ok' ? `ok ${valueText(value ?? null)}` : 'fail'} at ${instant(atUs)}`,
  );
  const message = `${world.nameOf(client)} received two contradicting responses to ${request}: ${before}, and ${after}.`;
  context.violate([client], message, second.atUs, () => [first, second].map(({ atUs }) => ({ node: client, atUs })));
}

function contradicts({ call, first, second }: AnsweredTwice, readingOf: Reading): boolean {
  // A server keeps only the latest result of a session, and may refuse a copy of an earlier request.
  if (second.outcome === 'fail') return first.outcome === 'ok' && !second.isAfterNextRequest;
  if (first.outcome === 'fail') return true;
  const [one, other] = [first, second].map(({ value }) =>
    value === undefined ? undefined : readingOf(call.f, value as Json),
  );
  return one !== undefined && other !== undefined && !equalJson(one, other);
}
