import { presentable } from '../../sim/plain-data.js';
import { jsonText } from '../../text/display.js';

/** Serialises rows as JSON Lines, the format of histories and traces. */
export function jsonLines(rows: readonly unknown[]): string {
  return rows.map((row) => `${jsonOf(row)}\n`).join('');
}

/** A user's protocol may send values that JSON cannot represent. Such values are converted to strings. */
function jsonOf(row: unknown): string {
  try {
    return jsonText(row);
  } catch {
    return jsonText(presentable(row));
  }
}
