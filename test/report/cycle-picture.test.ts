import { expect, it } from 'vitest';
import type { ExplainedEdge } from '../../src/core/checkers/transactions/index.ts';
import { plainPainter } from '../../src/report/index.ts';
import { cyclePicture } from '../../src/tools/check/report/transactions/cycle-picture.ts';

const edge = (from: number, to: number, kind: ExplainedEdge['kind'], key: string | null): ExplainedEdge => {
  return { from: `T${from}`, to: `T${to}`, kind, key, why: '' };
};
const three = [edge(1, 2, 'rw', 'x'), edge(2, 3, 'realtime', null), edge(3, 1, 'wr', 'a-rather-long-key')];

it('a cycle is drawn as a row of transactions with an edge back to the first', () => {
  expect(cyclePicture(three, plainPainter, 70)).toEqual([
    'T1 ── rw x ──▶ T2 ── realtime ──▶ T3 ──╮',
    ' ▲                                     │',
    ' ╰────────── wr a-rather-lo… ──────────╯',
  ]);
});

it('is drawn as a column if the row would be too long', () => {
  expect(cyclePicture(three, plainPainter, 30)).toEqual([
    '╭▶ T1',
    '│   ↓ rw x',
    '│  T2',
    '│   ↓ realtime',
    '│  T3',
    '╰───↓ wr a-rather-lo…',
  ]);
});
