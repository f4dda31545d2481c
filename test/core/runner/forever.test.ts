import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenarioOf } from './scenario-of.ts';

function verdictOf(rest: string, seeds = 5) {
  const scenario = scenarioOf(`clients: { count: 3, rate: 20/s }\nrun: { for: 3s, settle: 3s }\n${rest}`);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (let seed = 1; seed <= seeds; seed += 1) sweep.add(runSeed(scenario, seed).result);
  const { verdict, expectations } = sweep.finish();
  return { verdict, expectations: expectations.map((each) => `${each.kind} ${each.name} ${each.verdict}`) };
}

const DEMANDS = `expect:
  always: all
  eventually:
    - { progress: true, within: 2s, after: settle }
    - { leader: one, within: 2s, after: settle }
    - { converged: true, within: 2s, after: settle }
`;

describe('liveness is checked on the remaining nodes', () => {
  it.each([
    'crash: leader',
    'pause: leader',
    'isolate: leader, clients: true',
    'isolate: [leader, c1]',
    'partition: [[n1, n2], [n3, n4, n5, c1, c2, c3]]',
    'disk: any, stall: true',
    'disk: any, fail-sync: true',
  ])('if a fault lasts forever: %s', (fault) => {
    const { verdict, expectations } = verdictOf(`faults: [{ at: 1s, ${fault}, for: forever }]\n${DEMANDS}`);
    expect(expectations.filter((each) => !each.endsWith(' pass'))).toEqual([]);
    expect(verdict).toBe('pass');
  });

  it('if a link permanently loses all messages, as for a partition', () => {
    const demand = 'expect: { eventually: [{ converged: true, within: 2s, after: settle }] }\n';
    const lost = 'faults: [{ at: 1s, link: { from: leader, to: all }, loss: LOSS, for: forever }]\n';
    expect(verdictOf(lost.replace('LOSS', '100%') + demand).verdict).toBe('pass');
    expect(verdictOf(lost.replace('LOSS', '99.9%') + demand).verdict).toBe('fail');
  });

  it('and is required of them only if they include a majority', () => {
    const three = verdictOf(`faults: [{ at: 1s, crash: [n1, n2, n3], for: forever }]\n${DEMANDS}`);
    expect(three.expectations).toContain('eventually progress fail');
    expect(three.verdict).toBe('fail');
  });
});

describe('a liveness property that is expected to be violated', () => {
  const lost = 'faults: [{ at: 1s, crash: majority, for: forever }]\n';

  it('passes if it is violated, and is not also required to hold', () => {
    const own = ', eventually: [{ progress: true, within: 1s, after: settle }]';
    for (const listed of ['', own]) {
      expect(verdictOf(`${lost}expect: { violated: [progress], always: []${listed} }\n`)).toEqual({
        verdict: 'pass',
        expectations: ['violated progress pass'],
      });
    }
  });

  it('keeps the safety checks', () => {
    expect(verdictOf(`${lost}expect: { violated: [progress] }\n`).expectations).toContain(
      'always election-safety pass',
    );
  });

  it('fails if it holds', () => {
    expect(verdictOf('expect: { violated: [progress] }\n').expectations).toContain('violated progress fail');
  });
});

describe('a nemesis that never fires', () => {
  it('makes the scenario inconclusive', () => {
    const never = 'nemesis: [{ crash: any, every: 1000h, for: 1s }]\n';
    expect(verdictOf(never).verdict).toBe('inconclusive');
    const once = 'nemesis: [{ crash: any, every: 1000h, for: 1s }, { pause: any, times: 1, for: 100ms }]\n';
    expect(verdictOf(once).verdict).toBe('pass');
  });
});
