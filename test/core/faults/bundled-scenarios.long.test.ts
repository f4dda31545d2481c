import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { faults } from '../../../src/core/faults/registry.ts';
import { PATH_EVENTS } from '../../../src/core/faults/trigger-watch.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { TRIGGER_EVENTS } from '../../../src/core/scenario/sections/faults/fault-table.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { sized } from '../../size.ts';

const scenarios = ['scenarios/faults', 'scenarios/operations'].flatMap((folder) =>
  readdirSync(folder)
    .sort()
    .flatMap((file) => load(`${folder}/${file}`)),
);
const entries = scenarios.flatMap(({ faults, nemesis }) => [...faults, ...(nemesis?.entries ?? [])]);
const triggers = scenarios.flatMap(({ faults }) =>
  faults.flatMap(({ timing }) => (timing.kind === 'when' ? [timing.trigger] : [])),
);

function load(file: string): readonly Scenario[] {
  const loaded = loadScenarios({ file, text: readFileSync(file, 'utf8'), registry: defaultRegistry() });
  if (loaded.problems.length > 0)
    throw new Error(`${file}: ${loaded.problems.map(({ message }) => message).join('; ')}`);
  return loaded.scenarios;
}

/** Stops as soon as the scenario passes with all its faults fired. The full size runs every seed. */
function sweepOf(scenario: Scenario) {
  const results: RunResult[] = [];
  const summary = () => {
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (const result of results) sweep.add(result);
    return sweep.finish();
  };
  for (const { first, last } of scenario.run.seeds) {
    for (let seed = first; seed <= last; seed += 1) {
      results.push(runSeed(scenario, seed).result);
      const early = sized(true, false) ? summary() : null;
      if (early?.verdict === 'pass' && early.neverFired.length === 0) return early;
    }
  }
  return summary();
}

describe('the bundled fault scenarios', () => {
  it('cover every fault that applies to Raft, with each modifier', () => {
    // Only native programs can run a command.
    const met = faults
      .filter(({ verb }) => verb !== 'exec')
      .filter(({ verb, needsProtocol }) => !needsProtocol || raft.cooperates.includes(verb));
    const wanted = met.flatMap(({ verb, modifiers }) => [
      verb,
      ...Object.keys(modifiers).map((name) => `${verb} ${name}`),
    ]);
    const shown = entries.flatMap(({ verb, modifiers }) => [
      verb,
      ...Object.keys(modifiers).map((name) => `${verb} ${name}`),
    ]);
    // These modifiers apply to the processes and files of programs, and Raft has none.
    expect(wanted.filter((name) => !shown.includes(name))).toEqual([
      'crash unsynced',
      'crash subset',
      'kill process',
      'disk error',
      'disk path',
      'disk once',
      'disk may-exit',
    ]);
  });

  it('cover every trigger and trigger option', () => {
    // These scenarios run Raft, which has no files.
    const events = Object.keys(TRIGGER_EVENTS).filter((event) => !PATH_EVENTS.includes(event));
    expect(events.filter((event) => !triggers.some((trigger) => trigger.event === event))).toEqual([]);
    expect(triggers.some(({ nth }) => nth > 1)).toBe(true);
    expect(triggers.some(({ every }) => every)).toBe(true);
    expect(triggers.some(({ delayUs }) => delayUs > 0)).toBe(true);
    expect(triggers.some(({ from }) => from !== null)).toBe(true);
    expect(triggers.some(({ to }) => to !== null)).toBe(true);
    expect(triggers.some(({ node }) => node !== null)).toBe(true);
  });

  it.each(scenarios.map((scenario) => [`${scenario.name} ${scenario.variant ?? ''}`, scenario] as const))(
    '%s passes, and its fault takes effect',
    (_, scenario) => {
      expect(scenario.expect.sometimes.length).toBeGreaterThan(0);
      const { verdict, expectations, neverFired, diagnostics } = sweepOf(scenario);
      expect(expectations.filter((expectation) => expectation.verdict !== 'pass')).toEqual([]);
      expect(neverFired).toEqual([]);
      expect(diagnostics.filter(({ severity }) => severity === 'warning')).toEqual([]);
      expect(verdict).toBe('pass');
    },
  );
});
