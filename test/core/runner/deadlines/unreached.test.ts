import { describe, expect, it } from 'vitest';
import { checked, eventually, faults, RAFT } from './checked.ts';

describe('a deadline after the end of the run', () => {
  const raft = (target: string, settle: string) =>
    checked([
      ...RAFT,
      `run: { for: 3s, settle: ${settle} }`,
      faults('{ at: 1s, crash: follower, for: 100ms }', `{ at: 2900ms, crash: ${target}, for: forever }`),
      eventually('{ leader: one, within: 1s, after: crash }'),
    ]);

  it('is inconclusive if it has not been met, and fails with a longer settle phase', () => {
    const { verdict, ofKind } = raft('[n1, n2]', '600ms');
    expect(verdict).toBe('inconclusive');
    expect(ofKind('unreached-deadline')).toMatchObject([
      { severity: 'inconclusive', message: expect.stringMatching(/deadline at 3\.900 s.*increase 'run.settle'/) },
    ]);
    expect(raft('[n1, n2]', '1s').verdict).toBe('fail');
  });

  it('gets no warning if it has been met', () => {
    expect(raft('leader', '600ms')).toMatchObject({ verdict: 'pass', warnings: [] });
  });
});

describe('a deadline that a late request moves past the end of the run', () => {
  const raft = (electionTimeout: string, settle: string) =>
    checked(
      [
        `protocol: { use: raft, electionTimeout: ${electionTimeout} }`,
        'nodes: 3',
        'clients: { count: 1, rate: 2/s, retry: { attempts: 1 } }',
        `run: { for: 12s, settle: ${settle} }`,
        faults('{ at: 10s, kill: all }'),
        eventually('{ progress: true, within: 3s, after: settle }'),
      ],
      [1, 2],
    );

  it.each(['3s', '4s'])('is missed if the response is late, with a settle phase of %s', (settle) => {
    expect(raft('5..6s', settle).verdict).toBe('fail');
  });

  it('gets no note if the system recovers in time', () => {
    const { verdict, ofKind } = raft('150..300ms', '3s');
    expect(verdict).toBe('pass');
    expect(ofKind('waived-deadline')).toEqual([]);
  });
});
