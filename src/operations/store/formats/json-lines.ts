import { jsonText } from '../../../core/base/text/display.ts';
import { asStored } from '../../../core/models/json.ts';
import { presentable } from '../../../core/sim/plain-data.ts';

/** Serialises rows as JSON Lines, the format of histories and traces. */
export function jsonLines(rows: readonly unknown[]): string {
  return rows.map((row) => `${jsonOf(row)}\n`).join('');
}

/** Like `jsonLines`, but keeps the entries of Maps and Sets, which `check` compares. */
export function historyLines(events: readonly unknown[]): string {
  return jsonLines(events.map(withEntries));
}

function withEntries(event: unknown): unknown {
  try {
    return asStored(event);
  } catch {
    // `jsonOf` converts what JSON cannot represent.
    return event;
  }
}

/** A user's protocol may send values that JSON cannot represent. Such values are converted to strings. */
function jsonOf(row: unknown): string {
  try {
    return jsonText(row);
  } catch {
    return jsonText(presentable(row));
  }
}
