import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { traceFormat } from '../../../src/operations/store/formats/trace-formats.ts';
import { mermaid } from '../../../src/report/traces/mermaid.ts';
import { shiviz } from '../../../src/report/traces/shiviz.ts';
import { svg } from '../../../src/report/traces/svg.ts';
import type { TraceFormat, TracePart } from '../../../src/report/traces/trace-format.ts';

const setting = {
  name: 'drawn',
  protocol: { name: 'own', leaderRole: 'leader', replicatedLog: null, marks: {} },
  nodes: ['n1', 'end'].map((name) => ({ name, role: null })),
};
const message = (timeUs: number, kind: string, id: number, type: string, more = {}): TraceRow => {
  return { timeUs, kind, node: kind === 'send' ? 'n1' : 'end', id, from: 'n1', to: 'end', message: { type }, ...more };
};
const trace = [
  message(1000, 'send', 1, 'Early'),
  message(2000, 'send', 2, 'Twice'),
  message(2000, 'send', 3, 'Lost'),
  message(3000, 'deliver', 1, 'Early'),
  message(3000, 'deliver', 2, 'Twice'),
  message(4000, 'deliver', 2, 'Twice'),
  { timeUs: 4500, kind: 'crash', node: 'end', lostWrites: 0 },
  message(5000, 'drop', 3, 'Lost', { reason: 'down' }),
  message(5000, 'send', 4, 'Late'),
  message(9000, 'drop', 4, 'Late', { reason: 'down' }),
];
const write = (format: TraceFormat, rows: readonly TraceRow[], part?: TracePart) =>
  [...format.write(rows, setting, part)].join('');
const printing = (text: string) => [
  { timeUs: 0, kind: 'console:output', node: 'n1', text },
  message(0, 'send', 1, text),
];
const awkward = fc
  .array(fc.constantFrom(...'<>&";#%:`{$}\n\u0000\uffff', 'wrap:', '<br>', 'a', ' ', '字'), { maxLength: 12 })
  .map((parts) => parts.join(''));

describe('a sequence diagram', () => {
  it('shows each copy of a message with its fate within the window', () => {
    expect(write(mermaid, trace, { fromUs: 2000, untilUs: 6000 })).toBe(`sequenceDiagram
  title drawn, 0.0020 s to 0.0060 s
  participant p1 as n1
  participant p2 as end
  p1->>p2: Twice (0.0020 s to 0.0030 s)
  p1--xp2: Lost (0.0020 s, is dropped because the receiver is down)
  p1->>p2: Early (0.0010 s to 0.0030 s)
  p1->>p2: Twice (0.0020 s to 0.0040 s)
  Note over p2: 0.0045 s crashes
  p1--)p2: Late (0.0050 s, in flight)
`);
    expect(write(svg, trace, { fromUs: 2000, untilUs: 6000 }).match(/marker-end/g)).toHaveLength(3);
  });

  it('shows that a node went down before the window', () => {
    expect(write(mermaid, trace, { fromUs: 5000 })).toContain('Note over p2: down');
  });

  it('says where it is cut off, and stays within the size that Mermaid accepts', () => {
    const long = Array.from({ length: 4000 }, (_, index) => message(index * 100, 'send', index, '<'.repeat(200)));
    expect(write(svg, long)).toContain('cut off at 0.3000 s');
    expect(write(mermaid, long)).toContain('cut off at');
    expect(write(mermaid, long).length).toBeLessThan(50_000);
  });

  it('is selected by the extension of the file', () => {
    const names = ['a.svg', 'a.mmd', 'a.mermaid', 'svg.log'].map((file) => traceFormat(undefined, file).name);
    expect(names).toEqual(['svg', 'mermaid', 'mermaid', 'ndjson']);
  });
});

it("a user's text never becomes syntax", async () => {
  const tags = (text: string) => write(svg, printing(text)).match(/<[^\s>]*|&(?!#\d+;)|[\0\uffff]/g);
  await fc.assert(
    fc.property(awkward, (text) => {
      expect(tags(text)).toEqual(tags('plain'));
      const lines = write(mermaid, printing(text)).trimEnd().split('\n').slice(4);
      expect(lines).toHaveLength(2);
      for (const line of lines) expect(line.replace(/^[^:]*:|#\d+;/g, '')).not.toMatch(/[<>&";#%:`${}]/);
      // ShiViz skips two lines of a file, and then searches for its default pattern.
      const [pattern, delimiter, ...log] = write(shiviz, printing(text)).split('\n');
      expect([pattern, delimiter]).toEqual(['', '']);
      const hosts = [...log.join('\n').matchAll(/(?<event>.*)\n(?<host>\S*) (?<clock>{.*})/g)].map(
        ({ groups }) => groups!.host,
      );
      expect(hosts).toEqual(['n1', 'n1']);
      expect(log.filter((line) => /^\S* \{.*\}/.test(line))).toHaveLength(2);
    }),
    { seed: 1, numRuns: 150 },
  );
});
