import { printable } from '../../core/base/text/display.ts';
import { wordsOf } from '../counterexample/counterexample.ts';
import { narrate } from '../counterexample/narrate.ts';
import { notationOf } from '../counterexample/notation.ts';
import { rowsWithin, type TraceFormat } from './trace-format.ts';

type Clock = Readonly<Record<string, number>>;

/**
 * Exports a log that matches ShiViz's default pattern, `(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`. Each event takes
 * two lines: its description, and its node with a vector clock. A lost message has no event at the receiver, which
 * never learns of it.
 */
export const shiviz: TraceFormat = {
  name: 'shiviz',
  about: 'a log with vector clocks for ShiViz, which draws the happens-before graph',
  *write(trace, setting, part) {
    const words = wordsOf(trace, setting.protocol.leaderRole, notationOf(setting));
    const clocks = new Map<string, Clock>();
    /** The sender's vector clock for each message. */
    const sent = new Map<unknown, Clock>();
    // ShiViz reads a pattern and a delimiter from the first two lines of a file. Empty lines select its defaults.
    yield '\n\n';
    for (const row of rowsWithin(trace, part)) {
      const { kind, node, timeUs } = row;
      if (node === null || kind === 'drop') continue;
      const known = merged(clocks.get(node) ?? {}, kind === 'deliver' ? (sent.get(row.id) ?? {}) : {});
      const clock = { ...known, [node]: (known[node] ?? 0) + 1 };
      clocks.set(node, clock);
      if (kind === 'send') sent.set(row.id, clock);
      const { text, note } = narrate(row, words);
      // Prefix a description that starts with a brace, because ShiViz's pattern would parse it as a vector clock.
      const verb = text.trimStart().startsWith('{') || text.trim() === '' ? 'prints ' : '';
      const event = `${(timeUs / 1e6).toFixed(6)} ${verb}${text}${note === null ? '' : ` (${note})`}`;
      yield `${printable(event)}\n${node} ${JSON.stringify(clock)}\n`;
    }
  },
};

function merged(one: Clock, other: Clock): Clock {
  const all: Record<string, number> = { ...one };
  for (const node in other) all[node] = Math.max(all[node] ?? 0, other[node]!);
  return all;
}
