import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { notationOf } from '../../../src/report/counterexample/notation.ts';
import { keyEventsBetween } from '../../../src/report/index.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';

const row = (timeUs: number, node: string | null, kind: string, fields: object = {}): TraceRow => {
  return { timeUs, node, kind, ...fields };
};
const told = (trace: readonly TraceRow[], fromUs: number, untilUs: number) =>
  keyEventsBetween(trace, fromUs, untilUs, 'leader').map(({ node, text }) => `${node} ${text}`);

describe('the events between two times', () => {
  const failover = [
    row(100, 'n1', 'role', { role: 'leader', epoch: 1 }),
    row(200, 'n1', 'crash', { lostWrites: 0 }),
    row(300, 'c1', 'ok', { process: 0, sequence: 1 }),
    row(400, 'n2', 'suspect', { suspect: 'n1' }),
    row(450, 'n2', 'mark', { name: 'split-vote' }),
    row(500, 'n2', 'role', { role: 'leader', epoch: 2 }),
    row(600, 'c2', 'invoke', { process: 1, sequence: 1, f: 'read', key: 'x', value: null }),
    row(700, 'c2', 'ok', { process: 1, sequence: 1 }),
    row(800, 'n2', 'crash', { lostWrites: 0 }),
  ];

  it('include significant events and the last step, but no marks or routine work', () => {
    expect(told(failover, 200, 700).slice(0, 3)).toEqual([
      'n1 crashes',
      'n2 suspects n1',
      'n2 becomes leader of epoch 2',
    ]);
    expect(told(failover, 200, 700)).toHaveLength(4);
    expect(told(failover, 200, 500)).toHaveLength(3);
  });

  it('keep the faults and the first suspicion among many repeated ones', () => {
    const repeated = Array.from({ length: 50 }, (_, index) => row(400 + index, 'n2', 'suspect', { suspect: 'n1' }));
    const trace = [row(200, 'n1', 'crash', { lostWrites: 0 }), ...repeated.toSpliced(9, 1, row(409, 'n1', 'restart'))];
    const times = keyEventsBetween(trace, 200, 700, 'leader').map(({ timeUs }) => timeUs);
    expect(times.slice(0, 3)).toEqual([200, 400, 409]);
    expect(times.length).toBeLessThan(10);
  });

  it.each([1, 2, 20])('include the votes that a decision has counted, in seed %i', (seed) => {
    const scenario = scenariosOf(`scenario: a
protocol: paxos
faults: [{ at: 0s, partition: [[n1, n2], [n3, n4, n5]], for: 200ms }]`)[0]!;
    const { trace } = runSeed(scenario, seed, { record: true }).record!;
    const decidedUs = trace.find(({ kind }) => kind === 'paxos:learn')!.timeUs;
    const rows = keyEventsBetween(trace, 0, decidedUs, null, notationOf(scenario));
    const quorum = /the votes of (.*?) in/.exec(JSON.stringify(rows))![1]!.split(', ');
    const voters = rows.filter(({ text }) => text.startsWith('votes for')).map(({ node }) => node);
    expect(voters).toEqual(expect.arrayContaining(quorum));
  });

  it('are empty if nothing happened', () => {
    expect(told(failover, 410, 490)).toEqual([]);
  });

  it('keep the first and the latest rows if there are more than 20', () => {
    const restless = Array.from({ length: 50 }, (_, index) => {
      return row(300 + index, 'n2', 'role', { role: 'leader', epoch: 2 + index });
    });
    const rows = told([row(200, 'n1', 'crash', { lostWrites: 0 }), ...restless], 200, 700);
    expect(rows).toHaveLength(20);
    expect(rows[0]).toBe('n1 crashes');
    expect(rows.at(-1)).toContain('51');
  });
});
