import { describe, expect, it } from 'vitest';
import type { Work } from '../../../../src/protocols/commit/shared/work.ts';
import { type Answers, nextStep } from '../../../../src/protocols/commit/three-phase-commit/termination.ts';
import { COORDINATOR, id, participants, T } from '../shared/sites.ts';

type Word = 'uncertain' | 'pre-committed' | 'coordinating' | 'recovered';

const work = (phase: 'prepared' | 'pre-committed', recovered = false): Work => ({
  transaction: T,
  session: 0,
  sequence: 1,
  coordinator: COORDINATOR,
  participants,
  reads: [],
  changes: {},
  initiates: false,
  accounts: [],
  phase,
  locked: 0,
  values: {},
  writes: {},
  recovered,
  asked: true,
  preAborted: false,
  waitsFor: null,
  dueUs: 0,
});

/** Builds the sites' replies. `recovered` is an uncertain site that has restarted. */
const answers = (words: Readonly<Record<number, Word>>): Answers =>
  new Map(
    Object.entries(words).map(([site, word]) => [
      id(Number(site)),
      {
        type: 'State',
        transaction: T,
        state: word === 'recovered' ? 'uncertain' : word,
        recovered: word === 'recovered',
      },
    ]),
  );

describe('the termination protocol of three-phase commit (section 7.5)', () => {
  it('TR3: aborts if all are uncertain, because no site can have committed', () => {
    expect(nextStep(id(1), work('prepared'), answers({ 2: 'uncertain', 3: 'uncertain' }))).toMatchObject({
      kind: 'lead',
      outcome: 'abort',
    });
  });

  it('TR4: commits if any is pre-committed, and notifies the uncertain sites first', () => {
    const step = { kind: 'lead', outcome: 'commit', uncertain: [3] };
    expect(nextStep(id(1), work('prepared'), answers({ 2: 'pre-committed', 3: 'uncertain' }))).toEqual(step);
    expect(nextStep(id(1), work('pre-committed'), answers({ 2: 'pre-committed', 3: 'uncertain' }))).toEqual(step);
  });

  it('is led by the first surviving participant', () => {
    expect(nextStep(id(2), work('prepared'), answers({ 1: 'uncertain', 3: 'uncertain' }))).toEqual({ kind: 'wait' });
    expect(nextStep(id(2), work('prepared'), answers({ 3: 'uncertain' }))).toMatchObject({ kind: 'lead' });
    expect(nextStep(id(3), work('prepared'), answers({}))).toMatchObject({ kind: 'lead', outcome: 'abort' });
  });

  it('does not start while the coordinator is alive', () => {
    expect(nextStep(id(1), work('prepared'), answers({ 0: 'coordinating', 2: 'uncertain' }))).toEqual({ kind: 'wait' });
  });

  it('excludes restarted participants, which wait for the survivors', () => {
    const step = nextStep(id(2), work('prepared'), answers({ 0: 'recovered', 1: 'recovered', 3: 'uncertain' }));
    expect(step).toEqual({ kind: 'lead', outcome: 'abort', uncertain: [3] });
    const back = nextStep(id(1), work('pre-committed', true), answers({ 2: 'recovered', 3: 'uncertain' }));
    expect(back).toEqual({ kind: 'wait' });
  });

  it('waits for every site to recover after a total failure', () => {
    const some = answers({ 2: 'recovered', 3: 'recovered' });
    expect(nextStep(id(1), work('prepared', true), some)).toEqual({ kind: 'blocked' });
    const all = answers({ 0: 'recovered', 2: 'recovered', 3: 'recovered' });
    expect(nextStep(id(1), work('prepared', true), all)).toMatchObject({ kind: 'lead', outcome: 'abort' });
    expect(nextStep(id(1), work('pre-committed', true), all)).toEqual({
      kind: 'lead',
      outcome: 'commit',
      uncertain: [2, 3],
    });
    const others = answers({ 0: 'recovered', 1: 'recovered', 3: 'recovered' });
    expect(nextStep(id(2), work('prepared', true), others)).toEqual({ kind: 'wait' });
  });
});
