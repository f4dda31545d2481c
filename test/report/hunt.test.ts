import { describe, expect, it } from 'vitest';
import { hasSameSettings, isSameSystem, signatureOf } from '../../src/operations/store/corpus/signature.ts';
import { shrunkComment } from '../../src/report/counterexample/shrunk.ts';
import { plainPainter } from '../../src/report/painter.ts';
import type { Shrunk } from '../../src/report/results/shrinking.ts';
import type { HuntResult } from '../../src/tools/hunt/generate/result.ts';
import { HuntTally } from '../../src/tools/hunt/generate/tally.ts';
import { huntText } from '../../src/tools/hunt/report.ts';
import { leaderCrash, runOf, twoLeaders } from './fixtures.ts';

describe('the report of a hunt', () => {
  it('advises a longer client timeout only if the user set the timeout', () => {
    const late = { kind: 'short-timeout', property: 'clients', message: 'late' } as const;
    const warnings = (clients: { readonly [field: string]: string }) => {
      const tally = new HuntTally(leaderCrash, { clients });
      tally.add(runOf(1, { warnings: ['other'], facts: [late] }));
      return tally.diagnostics.map(({ code }) => code);
    };
    expect(warnings({ rate: '1/s' })).not.toContain('short-timeout');
    expect(warnings({ timeout: '1ms' })).toContain('short-timeout');
  });

  it('lists unreached marks only if no seed failed', () => {
    const text = (failed: number) => {
      const result: HuntResult = {
        name: 'test',
        target: 'raft',
        verdict: failed > 0 ? 'fail' : 'pass',
        isUnreliable: false,
        seeds: { run: 7, passed: 7 - failed, failed, inconclusive: 0, lost: 0, earlier: 0 },
        generatedScenarios: 2,
        failures: {},
        findings: [],
        regressions: [],
        diagnostics: [],
        unreachedMarks: ['snapshot-sent'],
      };
      return huntText(result, plainPainter, 80);
    };
    expect(text(0)).toContain('never reached: snapshot-sent');
    expect(text(1)).not.toContain('never reached');
  });

  it('says how frequent a failure it would have seen, only if none occurred', () => {
    const text = (verdict: HuntResult['verdict']) => {
      const result: HuntResult = {
        ...{ name: 'test', target: 'raft', verdict, isUnreliable: false, generatedScenarios: 300 },
        seeds: { run: 1200, passed: 1200, failed: 0, inconclusive: 0, lost: 0, earlier: 0 },
        evidence: { virtualTimeMs: 1, operations: { invoked: 0, succeeded: 0 }, faults: {} },
        ...{ failures: {}, findings: [], regressions: [], diagnostics: [], unreachedMarks: [] },
      };
      return huntText(result, plainPainter, 200);
    };
    expect(text('pass')).toContain('a failure that occurs in 1 of 100 generated scenarios');
    expect(text('inconclusive')).not.toContain('a failure that');
  });

  it.each([
    ['network: { latency: 5ms, loss: 0% }', 'no fault'],
    ['network: { duplicate: 1.1% }', 'message duplication'],
    ['network: { links: [{ from: n1, loss: 5% }] }', 'message loss'],
    ['nemesis: { network: { corrupt: 0..2% } }', 'message corruption'],
    ['nemesis: { every: 1s }', 'random faults'],
    ['clocks: { drift: 50ppm }\nfaults: [{ at: 1s, crash: n1 }]', 'crash, inexact clocks'],
  ])('summarizes %j as %j', (fields, needs) => {
    expect(signatureOf(`protocol: raft\n${fields}`).needs).toBe(needs);
  });

  it('tells failures apart by their protocol and planted bug, but not by their faults', () => {
    const isSame = (text: string) => isSameSystem(signatureOf('protocol: raft'), signatureOf(text));
    expect(isSame('protocol: raft\nfaults: [{ at: 1s, crash: n1 }]')).toBe(true);
    expect(['protocol: paxos', 'protocol: raft\nbug: votes-twice'].map(isSame)).toEqual([false, false]);
  });

  it('ignores the value of an option only if the hunt chose it', () => {
    const [saved, found] = ['protocol: { use: raft, batch: 2 }', 'protocol: { batch: 3, use: raft }'];
    expect(hasSameSettings(saved, found, { protocol: 'raft' })).toBe(true);
    expect(hasSameSettings(saved, found, { protocol: { use: 'raft', batch: 3 } })).toBe(false);
    expect(hasSameSettings('protocol: { system: redis, appendonly: no }', 'protocol: { system: redis }', {})).toBe(
      false,
    );
  });

  it('explains a seed that shrinking changed', () => {
    const header = (seed: number) => {
      const after = { seed, violation: twoLeaders, result: { faults: [] } };
      const shrunk = { before: { seed: 105 }, after, decisive: null, end: 'minimal' } as unknown as Shrunk;
      return shrunkComment(leaderCrash, shrunk, [], { strict: false, drawnBy: 'splitbrain hunt raft' }).join('\n');
    };
    expect(header(7)).toContain('seed 105 failed in the original scenario, and seed 7 fails in this one');
    expect(header(105)).not.toContain('Shrinking changed');
  });
});
