import { describe, expect, it } from 'vitest';
import type { RunFact } from '../../../../src/core/runner/run-result.ts';
import { severityOf } from '../../../../src/core/verdicts/table.ts';
import { migrateReport } from '../../../../src/operations/store/migrations/reports.ts';

function upgradeReport(report: object, inUse: readonly string[] = []) {
  const { schemaVersion: _, ...fields } = migrateReport({ schemaVersion: 1, ...report }, 'r.json', new Set(inUse));
  return fields;
}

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
    'always-rejected',
    'clients-gave-up',
    'early-fault',
    'gap-elsewhere',
    'interrupted-deadline',
    'merged-syncs',
    'postponed-deadline',
    'remark',
    'slow-convergence',
  ])('keeps the fact %s of 1.4.6, under a kind that does not change its verdict', (kind) => {
    const [fact] = upgradedRun({ facts: [{ kind, property: 'progress', message: 'stopped' }] }).facts;
    expect(['note', 'warning']).toContain(severityOf(fact!.kind));
  });

  it.each([
    ['never-worked', 'undeclared-stop'],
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

  it("gets a kind for a run's remark, which is still a note", () => {
    const fact = { property: 'clients.ask', message: 'after a redirect' };
    const { facts } = upgradedRun({ facts: [{ ...fact, kind: 'remark' }] });
    expect(facts).toEqual([{ ...fact, kind: 'redirected' }]);
    expect(severityOf(facts[0]!.kind)).toBe('note');
  });

  it('gets the kind of the answer of a search, and of no other note', () => {
    const diagnostics = [{ severity: 'note' }, { severity: 'note' }];
    const unknown = { severity: 'note', kind: 'unknown' };
    expect(upgradeReport({ scenarios: [{ threshold: {}, diagnostics }, { diagnostics }] }).scenarios).toEqual([
      { threshold: {}, diagnostics: [{ severity: 'note', kind: 'search-answer' }, unknown] },
      { diagnostics: [unknown, unknown] },
    ]);
  });

  describe('with a renamed property and metric', () => {
    const scenarioWith = (property: string, metric: string) => ({
      name: 'aftermath',
      expectations: [
        { kind: 'always', name: property },
        { kind: 'metric', name: `${metric}.p99` },
        { kind: 'sometimes', name: 'left-alone' },
      ],
      metrics: { [metric]: { unit: 'ms' } },
      moreIsBetter: [],
      marks: { 'left-alone': 1 },
      runs: [{ violations: [{ property }], examined: { [property]: {} }, metrics: { [metric]: [] } }],
    });
    const report = { scenarios: [scenarioWith('votes-kept', 'aftermath')] };

    it('gets their new names, but keeps those of its scenario and its marks', () => {
      expect(upgradeReport(report).scenarios).toEqual([scenarioWith('vote-retention', 'goodput-recovery-time')]);
    });

    it("keeps the name of a user's own property", () => {
      expect(upgradeReport(report, ['votes-kept']).scenarios).toEqual([
        scenarioWith('votes-kept', 'goodput-recovery-time'),
      ]);
    });
  });

  it('learns for which metrics a higher value is better, unless it says so', () => {
    const metrics = { 'throughput.during-fault': {}, 'recovery-time': {} };
    expect(upgradeReport({ scenarios: [{ metrics }, { metrics, moreIsBetter: [] }] }).scenarios).toMatchObject([
      { moreIsBetter: ['throughput.during-fault'] },
      { moreIsBetter: [] },
    ]);
  });

  it('is left to the validation where it is malformed', () => {
    const report = { scenarios: [null, { runs: 3 }, { runs: [{ idle: ['a'], facts: [null, { kind: 'toString' }] }] }] };
    expect(upgradeReport(report)).toEqual(report);
  });
});

describe('a report of format version 2 with the gaps of an earlier release', () => {
  const read = (fields: object) => migrateReport({ schemaVersion: 2, ...fields }, 'r.json', new Set());

  it("gets a kind for each of a hunt's diagnostics", () => {
    const stored = { diagnostics: [{}, { kind: 'undecided' }] };
    const complete = { diagnostics: [{ kind: 'unknown' }, { kind: 'undecided' }] };
    expect(read({ ...stored, hunt: { ...stored, configurations: [stored] } })).toMatchObject({
      ...complete,
      hunt: { ...complete, configurations: [complete] },
    });
  });

  it('keeps the remedy of an unchecked property in its reason', () => {
    const unchecked = [{ reason: 'there are no clients', remedy: "To add load, set 'clients.count'" }];
    expect(read({ scenarios: [{ unchecked }] }).scenarios).toEqual([
      { unchecked: [{ reason: "there are no clients. To add load, set 'clients.count'" }] },
    ]);
  });

  it('counts the operations of a run under one type', () => {
    expect(read({ scenarios: [{ runs: [{ operations: { ok: 4, fail: 2, info: 1 } }] }] }).scenarios).toMatchObject([
      { runs: [{ invoked: { operation: 7 }, succeeded: { operation: 4 } }] },
    ]);
  });

  it("takes a shard's files as its paths, unless it has recorded them", () => {
    const sources = [{ file: 'tests/a.yaml' }];
    expect(read({ shard: { sources } }).shard).toEqual({ sources, paths: ['tests/a.yaml'] });
    expect(read({ shard: { sources, paths: ['tests'] } }).shard).toEqual({ sources, paths: ['tests'] });
  });
});
