import { describe, expect, it } from 'vitest';
import { valueInWords } from '../../src/report/counterexample/states.ts';
import { formatTimeline, plainPainter } from '../../src/report/index.ts';

const objects = Array.from({ length: 50 }, (_, index) => [`x${index}`, `${index};${index + 1};`]);
const snapshot = {
  lastIndex: 400,
  lastTerm: 1,
  state: { objects, sessions: [[2, { sequence: 133 }]] },
  members: ['n1', 'n2'],
};

describe('a value in a trace', () => {
  it('is shown in full if it is short', () => {
    expect(valueInWords({ term: 4, entries: [1, 2, 3], from: null })).toBe('{term 4 entries [1 2 3] from none}');
  });

  it('is shown as its fields and their sizes if it is long', () => {
    expect(valueInWords(snapshot)).toBe(
      '{lastIndex 400 lastTerm 1 state {objects [50 items] sessions [[2 {sequence 133}]]} members [n1 n2]}',
    );
    expect(valueInWords(new Map(objects as [string, string][]))).toBe('{50 entries}');
    expect(valueInWords(Array.from({ length: 200 }, (_, index) => index))).toBe('[0 1 … 199, 200 items]');
    expect(valueInWords('a'.repeat(100) + 'b'.repeat(100))).toBe(`${'a'.repeat(20)}…${'b'.repeat(19)}`);
  });

  it('can still be found by its contents', () => {
    const row = { timeUs: 1000, node: 'n1', kind: 'cell', name: 'snapshot', value: snapshot };
    const found = (grep: string) => formatTimeline([row], { painter: plainPainter, columns: 200, verbose: true, grep });
    expect(found('x33')).toContain('writes snapshot');
    expect(found('x99')).toBe('');
  });
});
