import { expect, it } from 'vitest';
import { checked, faults, RAFT } from './checked.ts';

function notesOf(outage: string, attempts: number) {
  const { verdict, ofKind } = checked([
    'protocol: raft',
    'nodes: 3',
    `clients: { count: 1, rate: 5/s, retry: { attempts: ${attempts} } }`,
    'run: { for: 6s }',
    faults('{ at: 1s, crash: follower, for: 10ms }', `{ at: 3s, crash: majority, for: ${outage} }`),
    'expect: { mayStop: [all], eventually: [{ progress: true, within: 1s, after: crash }] }',
  ]);
  expect(verdict).toBe('pass');
  return ofKind('may-stop').map(({ message }) => message);
}

it.each([1, 20])(
  'a deadline that only mayStop keeps from failing is named, with %i attempts per operation',
  (attempts) => {
    expect(notesOf('2s', attempts)).toEqual([
      expect.stringMatching(/for c1, .* waives the deadline that it missed at 4\.\d+ s/),
    ]);
    expect(notesOf('10ms', attempts)).toEqual([]);
  },
);

it.each([
  ['2s', false],
  ['10ms', true],
])('after an outage of %s, the advice to remove mayStop is given: %s', (outage, isGiven) => {
  const { report } = checked([
    ...RAFT,
    'run: { for: 4s }',
    faults(`{ at: 1s, crash: majority, for: ${outage} }`),
    'expect: { mayStop: [all], eventually: [{ progress: true, within: 1s, after: crash }] }',
  ]);
  expect(report.includes('If nothing is meant to stop, remove it')).toBe(isGiven);
});

it('a permanent outage keeps its one note', () => {
  expect(notesOf('forever', 20)).toEqual([expect.not.stringContaining('waives the deadline')]);
});

it('a request that is merely in flight at the end of a window is not named', () => {
  const { verdict, ofKind } = checked(
    [
      'protocol: raft',
      'clients: { count: 5, think: 400..900ms }',
      'network: { latency: 20ms }',
      'run: { for: 5s, settle: 5ms }',
      'expect: { mayStop: [all], eventually: [{ progress: true, within: 1s, after: anytime }] }',
    ],
    [1, 2, 3],
  );
  expect(verdict).toBe('pass');
  expect(ofKind('may-stop')).toEqual([]);
});
