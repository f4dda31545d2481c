import { canonicalText, isArray } from '../../../models/json.ts';
import type { Json, Model } from '../../../models/model.ts';
import type { History, HistoryEvent } from '../../../workloads/history.ts';
import type { LinearizabilityViolation } from '../result.ts';

/** The event indexes of a write that ended as `fail`. */
export interface FailedWrite {
  readonly call: number;
  readonly end: number;
}

/**
 * Finds a failed write that is the only source of the value that an operation returned. Either the write took effect
 * despite failing, or its outcome was unknown and it should have been recorded as `info`.
 */
export function failedWriteOf(history: History, model: Model, violation: LinearizabilityViolation): FailedWrite | null {
  const returned = (violation.value ?? null) as Json;
  const seen = new Set((isArray(returned) ? returned : [returned]).map(canonicalText));
  const failed = new Map<string, FailedWrite>();
  const others = new Set<string>();
  const open = new Map<number, { readonly call: number; readonly text: string }>();
  for (let index = 0; index < violation.event; index++) {
    const { process, type, f, key, value } = history.at(index) as HistoryEvent;
    if (type === 'invoke') {
      if (model.operations[f]!.readOnly || key !== violation.key || value === null || value === undefined) continue;
      // A compare-and-set operation writes the second element of its argument.
      const written = (f !== 'cas' ? value : (value as readonly Json[])[1]) as Json;
      open.set(process, { call: index, text: canonicalText(written) });
      continue;
    }
    const write = open.get(process);
    if (write === undefined) continue;
    open.delete(process);
    if (type === 'fail') failed.set(write.text, { call: write.call, end: index });
    else others.add(write.text);
  }
  for (const { text } of open.values()) others.add(text);
  return [...failed].find(([text]) => seen.has(text) && !others.has(text))?.[1] ?? null;
}
