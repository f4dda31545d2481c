import { jsonText } from '../../../core/base/text/display.ts';
import { asStored } from '../../../core/models/json.ts';
import { presentable } from '../../../core/sim/plain-data.ts';

/**
 * Serialises a row of JSON Lines, the format of histories and traces. Write a whole run line by line, because its text
 * may not fit into the heap beside its record.
 */
export function jsonLine(row: unknown): string {
  return `${jsonOf(row)}\n`;
}

export function jsonLines(rows: readonly unknown[]): string {
  return rows.map(jsonLine).join('');
}

/** Like `jsonLine`, but keeps the entries of Maps and Sets, which `check` compares. */
export function historyLine(event: unknown): string {
  return jsonLine(withEntries(event));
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
