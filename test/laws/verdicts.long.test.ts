// Each liveness property, however a scenario asks for it: a lasting defect never passes, and a correct protocol fails
// only a limit that the scenario has written.
import { describe, expect, it } from 'vitest';
import { type Cell, cellsOf, hasWrittenLimit } from './verdicts/cells.ts';
import { type Judgement, judge } from './verdicts/judge.ts';
import { SUBJECTS } from './verdicts/subjects.ts';

const ROW_TIMEOUT_MS = 600_000;

function isBlamedWrongly(cell: Cell, { verdict, missesDeadline }: Judgement): boolean {
  return verdict === 'warning' || (verdict === 'fail' && !(hasWrittenLimit(cell) && missesDeadline));
}

describe.each(SUBJECTS)('$property of $protocol', { timeout: ROW_TIMEOUT_MS }, (subject) => {
  const judged = (name: string, variant: Cell['variant']) =>
    cellsOf(subject, variant, `${subject.protocol} ${subject.property} ${name}`).map((cell) => ({
      cell,
      ...judge(cell),
    }));
  const descriptions = (cells: readonly Judgement[]) => cells.map(({ description }) => description).join('\n');

  it.for(Object.entries(subject.defects))('never passes with the defect: %s', ([name, variant]) => {
    const cells = judged(name, variant).filter(({ hasShown }) => hasShown);
    expect(descriptions(cells.filter(({ verdict }) => verdict === 'pass' || verdict === 'warning'))).toBe('');
    expect(cells.flatMap(({ violated }) => violated)).toContain(subject.property);
  });

  it.for(Object.entries({ 'no change': {}, ...subject.controls }))(
    'does not blame the control: %s',
    ([name, variant]) => {
      const cells = judged(name, variant);
      expect(descriptions(cells.filter((each) => isBlamedWrongly(each.cell, each)))).toBe('');
      expect(cells.map(({ verdict }) => verdict)).toContain('pass');
    },
  );
});
