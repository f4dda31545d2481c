import { describe, expect, it } from 'vitest';
import { defaultsMarksOf, releaseWith } from '../../src/compat/artifacts.js';
import { upgradeReport } from '../../src/compat/reports.js';
import { defaultRegistry } from '../../src/programs/default-registry.js';
import type { RunFact } from '../../src/runner/run-result.js';
import { type LoadInput, loadScenarios } from '../../src/scenario/load.js';
import { severityOf } from '../../src/verdicts/table.js';

function upgradedRun(run: object) {
  const { scenarios } = upgradeReport({ scenarios: [{ runs: [run] }] });
  return (scenarios as { runs: { facts: RunFact[] }[] }[])[0]!.runs[0]!;
}

describe('a stored report', () => {
  it.each([
    ['start-up', 'run'],
    ['mayStop keys[0]', 'excuse'],
    ['ballots under faults[0]', 'fault'],
    ['operations of app', 'role'],
    ['store.invariant', 'callback'],
    ['my.property', 'property'],
    ['linearizable', 'property'],
  ])('gets the subject of the check %s', (property, subject) => {
    const run = { idle: [{ property }], inconclusive: [{ property }], examined: { 'my.property': {} } };
    expect(upgradedRun(run)).toMatchObject({ idle: [{ subject }], inconclusive: [{ subject, kind: 'undecided' }] });
  });

  it('keeps a subject and a kind that it has', () => {
    const run = { inconclusive: [{ property: 'start-up', subject: 'node', kind: 'gap-near-failure' }] };
    expect(upgradedRun(run)).toEqual(run);
  });

  it.each([
    ['never-worked', 'always-rejected'],
    ['not-retried', 'undeclared-stop'],
    ['silent-server', 'undeclared-stop'],
  ] as const)('has one warning for %s', (former, kind) => {
    const fact = { property: 'progress', message: 'stopped' };
    for (const stored of [[former], [kind, former]]) {
      const { facts } = upgradedRun({ facts: stored.map((name) => ({ ...fact, kind: name })) });
      expect(facts).toMatchObject([{ ...fact, kind }]);
    }
    expect(severityOf(kind)).toBe('warning');
  });

  it('gets the kind of the answer of a search, and of no other note', () => {
    const diagnostics = [{ severity: 'note' }, { severity: 'note' }];
    expect(upgradeReport({ scenarios: [{ threshold: {}, diagnostics }, { diagnostics }] }).scenarios).toEqual([
      { threshold: {}, diagnostics: [{ severity: 'note', kind: 'search-answer' }, { severity: 'note' }] },
      { diagnostics },
    ]);
  });

  it('is left to the validation where it is malformed', () => {
    const report = { scenarios: [null, { runs: 3 }, { runs: [{ idle: ['a'], facts: [null, { kind: 'toString' }] }] }] };
    expect(upgradeReport(report)).toEqual(report);
  });
});

describe('the defaults of a release', () => {
  const text = `scenario: slow
protocol: { use: raft, electionTimeout: 20..30s, heartbeat: 1s }
nodes: 3
nemesis: default`;
  const load = (asked: Partial<LoadInput>) =>
    loadScenarios({ file: 'slow.yaml', text, registry: defaultRegistry(), ...asked }).scenarios[0]!;
  const defaultsWith = (asked: Partial<LoadInput>) => {
    const { run, nemesis } = load(asked);
    return { isFitted: run.forUs > 10_000_000, mayStopOne: nemesis!.entries.some(({ mayStopOne }) => mayStopOne) };
  };

  it.each([
    [{}, true, true],
    [{ release: '0.8.0' }, true, true],
    [{ release: '0.10.0' }, true, true],
    [{ release: '0.7.0' }, false, true],
    [{ hasOldDefaults: true }, false, true],
    [{ release: '0.4.0' }, false, false],
    [{ hasOldMixes: true }, false, false],
  ] as const)('apply with %o, and again when its artifact is loaded', (asked, isFitted, mayStopOne) => {
    expect(defaultsWith(asked)).toEqual({ isFitted, mayStopOne });
    expect(defaultsWith({ release: releaseWith(defaultsMarksOf(load(asked))) })).toEqual({ isFitted, mayStopOne });
  });
});
