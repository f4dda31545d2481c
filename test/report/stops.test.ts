// What a report says about stops that do not fail, and about checks that a list has left out.
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { plainPainter } from '../../src/report/painter.ts';
import { defaultReport } from '../../src/report/terminal/default-report.ts';
import { damagedStore } from '../core/runner/extra-time/damaged-store.ts';
import { scenarioOf, scenariosOf } from '../core/runner/scenario-of.ts';

function sweepOf(scenario: Scenario, denyWarnings = false) {
  const sweep = new Sweep(scenario, { seedsArePartial: false, denyWarnings });
  sweep.add(runSeed(scenario, 7).result);
  return sweep.finish();
}

describe('a stop that is no failure', () => {
  // The key is also rejected without the fault, so nothing shows that the fault has caused it.
  const rejectsKey = damagedStore(({ key }) => (key === 'x1' ? 'reject' : 'serve'));

  it.each([
    [
      'a warning',
      '',
      false,
      /PASS .* seed, with a warning: progress stopped for good in seed 7; 'run --deny-warnings' makes that fail;/m,
    ],
    ['a denied warning', '', true, /FAIL .*; progress stopped for good in seed 7$/m],
    [
      'a note',
      'mayStop: { keys: x1 }',
      true,
      /PASS .*; a permanent outage is allowed, first in seed 7; safety was not checked$/m,
    ],
  ])('is in the verdict line and can be replayed, as %s', (_, wanted, denyWarnings, headline) => {
    const text = `clients: { count: 2, rate: 10/s, keys: 2 }\nrun: { for: 2s, seeds: 7..7 }
faults: [{ at: 1s, restart: n1 }]\nexpect: { always: [], ${wanted} }`;
    const result = sweepOf(scenarioOf(text, rejectsKey), denyWarnings);
    for (const quiet of [false, true]) {
      const report = defaultReport([result], { painter: plainPainter, columns: 200, quiet });
      expect(report).toMatch(headline);
      expect(report).toMatch(/Reproduce: .*splitbrain replay test.yaml --seed 7$/m);
    }
  });

  it('names a silent server in the verdict line, because the others still serve the clients', () => {
    const hangs = damagedStore(({ hasRestarted }) => (hasRestarted ? 'ignore' : 'serve'));
    const text = `nodes: 3\nclients: { count: 6, rate: 30/s }\nrun: { for: 2s, seeds: 7..7 }
faults: [{ at: 1s, restart: n2 }]\nexpect: { always: [] }`;
    const report = defaultReport([sweepOf(scenarioOf(text, hangs))], { painter: plainPainter, columns: 120 });
    expect(report).toMatch(/PASS .*, with a warning: a server stopped responding in seed 7;/);
  });
});

describe('a list of checks', () => {
  function notesOn(wanted: string) {
    const text = `scenario: listed\nprotocol: raft\nnodes: 3\nclients: { count: 1, rate: 5/s }
run: { for: 500ms, settle: 2s, seeds: 7..7 }\nexpect: { ${wanted} }`;
    const notes = sweepOf(scenariosOf(text)[0]!).diagnostics.filter(({ kind }) => kind === 'not-checked');
    return notes.map(({ severity, message }) => `${severity}: ${message}`);
  }

  it.each([
    ['always: [election-safety]', /^note: not checked: .*linearizable.* 'expect.always' replaces the defaults$/],
    ['eventually: [leader]', /^note: not checked: progress after settle, .* replaces its default deadline$/],
    ['implied: []', /^note: not checked: converged, because 'expect.implied' replaces the defaults$/],
  ])('gets a note for %s', (wanted, note) => {
    expect(notesOn(wanted)).toEqual([expect.stringMatching(note)]);
  });

  it.each(['', 'always: [all, election-safety]', 'eventually: [progress, leader]'])(
    'gets no note for { %s }',
    (wanted) => expect(notesOn(wanted)).toEqual([]),
  );
});
