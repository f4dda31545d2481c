import { describe, expect, it } from 'vitest';
import { type Cell, cellsOf } from './verdicts/cells.js';
import { type Judgement, judge } from './verdicts/judge.js';
import { SUBJECTS } from './verdicts/subjects.js';

const ROW_TIMEOUT_MS = 600_000;

/** A warning suffices for an implied check, and for a stop that the clients have not tried often enough to confirm. */
function passesWrongly({ ask }: Cell, { verdict, description }: Judgement): boolean {
  const mayWarn = ask === 'implied' || description.includes('the clients did not keep trying');
  return verdict === 'pass' || (verdict === 'warning' && !mayWarn);
}

/** A correct protocol can miss a deadline that the scenario sets or shortens, or on a network with rare, long delays. */
function isBlamedWrongly({ ask, settleMs, variant }: Cell, { verdict, missesDeadline }: Judgement): boolean {
  const hasUsualTime = ['default', 'listed'].includes(ask) && settleMs === undefined && !variant.hasTail;
  return verdict === 'warning' || (verdict === 'fail' && (hasUsualTime || !missesDeadline));
}

describe.each(SUBJECTS)('$property of $protocol', { timeout: ROW_TIMEOUT_MS }, (subject) => {
  const judged = (name: string, variant: Cell['variant']) =>
    cellsOf(subject, variant, `${subject.protocol} ${subject.property} ${name}`).map((cell) => ({
      cell,
      ...judge(cell),
    }));
  const descriptions = (cells: readonly Judgement[]) => cells.map(({ description }) => description).join('\n');

  it.for(Object.entries(subject.defects))('never passes silently with the defect: %s', ([name, variant]) => {
    const cells = judged(name, variant).filter(({ hasShown }) => hasShown);
    expect(descriptions(cells.filter((each) => passesWrongly(each.cell, each)))).toBe('');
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
