import type { ConditionVerdict } from '../../../../core/checkers/check-history.ts';
import { historyVerdict } from '../../../../core/verdicts/verdicts.ts';
import { headDocument, type JsonObject, type JsonValue } from '../../../../report/reporters/json-report.ts';
import type { CheckedHistory } from './checked-history.ts';
import type { Excerpt } from './excerpt.ts';

/**
 * Builds the JSON report of `check`. Events are identified by line number. Times are in milliseconds with at most three
 * decimals, or null if the history has no timestamps.
 */
export function historyDocument(checked: CheckedHistory, version: string): JsonObject {
  const { file, format, model, counts, judgements, remarks } = checked;
  const { ok, fail, info, open, processes, keys, ignored } = counts;
  return {
    ...headDocument(version),
    history: { file, format, model, operations: { ok, fail, info, open }, processes, keys, ignored },
    verdict: historyVerdict(checked),
    conditions: judgements.map((judgement) => conditionDocument(judgement, checked)),
    remarks: [...remarks],
  };
}

function conditionDocument(
  { condition, verdict, detail, events, linearizability }: ConditionVerdict,
  checked: CheckedHistory,
) {
  const { excerpt, lineOf } = checked;
  const document = {
    name: condition,
    verdict,
    detail,
    events: events.map((event) => eventDocument(excerpt, event, lineOf)),
  };
  if (linearizability === null) return document;
  const { steps, violation, undecided, witness } = linearizability;
  return {
    ...document,
    steps,
    violation:
      violation === null
        ? null
        : {
            line: lineOf(violation.event),
            process: violation.process,
            f: violation.f,
            key: violation.key,
            asked: jsonOf(violation.asked),
            value: jsonOf(violation.value),
            invokedMs: millisecondsOf(violation.invokedUs),
            timeMs: millisecondsOf(violation.timeUs),
            states: [...violation.states] as JsonValue[],
            moreStates: violation.moreStates,
            open: violation.open.map(lineOf),
          },
    undecided: undecided.map(({ key, why }) => ({ key, why })),
    witness: witness === null ? null : witness.map(({ key, order }) => ({ key, order: order.map(lineOf) })),
  };
}

function eventDocument(excerpt: Excerpt, event: number, lineOf: (event: number) => number): JsonObject {
  const { process, type, f, key, value, timeUs } = excerpt.at(event);
  const { who } = excerpt.of(event);
  return { line: lineOf(event), process, who, type, f, key, value: jsonOf(value), timeMs: millisecondsOf(timeUs) };
}

/** Converts a value to JSON, using null for a value that is not known. */
function jsonOf(value: unknown): JsonValue {
  return (value ?? null) as JsonValue;
}

export function millisecondsOf(us: number): number | null {
  return us > 0 ? us / 1_000 : null;
}
