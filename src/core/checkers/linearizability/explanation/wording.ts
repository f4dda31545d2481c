import { shortenedApart } from '../../../base/text/shorten.ts';
import { valueText } from '../../../models/exact-json.ts';
import type { Json } from '../../../models/model.ts';
import type { HistoryEvent } from '../../../workloads/history.ts';
import type { Expectation } from '../kinds.ts';

const LONGEST_VALUE = 60;
/** Further states are listed only while the list has at most this many characters. */
const LONGEST_LIST = 80;
/** The maximum number of possible states to list in a message. */
export const MOST_STATES = 4;

/** Formats the values in one message. Long values are shortened in a way that keeps them distinguishable. */
export type Say = (value: unknown) => string;

export function sayAll(values: readonly unknown[]): Say {
  const texts = [...new Set(values.map(textOf))];
  const short = new Map(shortenedApart(texts, LONGEST_VALUE).map((text, index) => [texts[index]!, text]));
  return (value) => short.get(textOf(value)) ?? textOf(value);
}

/** Describes a call, such as `cas [1,2]` or `read`. */
export function describeCall({ f, value }: HistoryEvent, say: Say): string {
  return value === null || value === undefined ? f : `${f} ${say(value)}`;
}

/** Describes an outcome, such as `read of x returned 3`, `write 5 on x succeeded` or `cas [1,2] on x was refused`. */
export function describeReturn(
  asked: HistoryEvent,
  returned: HistoryEvent,
  expectation: Expectation,
  say: Say,
): string {
  const onKey = asked.key === '' ? '' : ` on ${asked.key}`;
  if (expectation === 'refused') return `${describeCall(asked, say)}${onKey} was refused`;
  if (expectation === 'done') return `${describeCall(asked, say)}${onKey} succeeded`;
  return `${asked.f}${asked.key === '' ? '' : ` of ${asked.key}`} returned ${say(returned.value)}`;
}

/** Describes the possible states, such as `was 5`, `was 5 or 7` or `was one of 5, 7, 9, 11 and 3 more`. */
export function describeStates(states: readonly Json[], mayBeMore: boolean, say: Say): string {
  const texts = states.slice(0, MOST_STATES).map(say);
  const shown = texts.filter((_, index) => index === 0 || texts.slice(0, index + 1).join('').length <= LONGEST_LIST);
  const hidden = states.length - shown.length;
  if (hidden > 0 && shown.length === 1)
    return `was ${shown[0]} or ${mayBeMore || hidden > 1 ? 'another value' : texts[1]}`;
  if (hidden > 0) return `was one of ${shown.join(', ')} and ${mayBeMore ? 'others' : `${hidden} more`}`;
  const all = mayBeMore ? [...shown, 'possibly another value'] : shown;
  return all.length <= 2 ? `was ${all.join(' or ')}` : `was ${all.slice(0, -1).join(', ')} or ${all.at(-1)}`;
}

function textOf(value: unknown): string {
  return valueText(value);
}
