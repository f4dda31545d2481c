// A stricter scenario never gets a milder verdict. The rows come from the registry of liveness properties.
// `agreement.ts` shows that `hunt` and the gate reject what `run` rejects.
import { describe, expect, it } from 'vitest';
import { findLiveness } from '../../../src/core/checkers/liveness/registry.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { STOPS, severityOf, WAIVERS } from '../../../src/core/verdicts/table.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { sized } from '../../size.ts';
import { type Cell, cellsOf, documentsOf } from './table.ts';

const { protocolFor } = await import(new URL('beacon/member.mjs', import.meta.url).href);

/** The report says that the property examined nothing. A whole sweep that lists it is then inconclusive. */
const UNEXAMINED = 'unexamined';
const SEVERITIES = ['pass', UNEXAMINED, 'warning', 'inconclusive', 'fail'];

const cells = cellsOf('class').filter(({ check }) => check !== 'never' && check !== 'own-safety');

function systemOf(cell: Cell) {
  const { faulty, hasClients } = documentsOf(cell, true);
  const protocol: ProtocolDefinition = protocolFor({ ...cell, hasMistake: true, hasClients }, { defineProtocol, Node });
  return { document: faulty, registry: defaultRegistry(protocol) };
}

function entry(check: string, within: string): object {
  const value = findLiveness(check, {})?.value ?? true;
  return { [check]: value, within, ...(within !== 'forever' && { after: 'settle' }) };
}

function listing(...eventually: readonly object[]): object {
  return { expect: { always: [], eventually } };
}

/** Runs the cell's system with its mistake, and with some fields of its scenario replaced. */
function severityWith(cell: Cell, fields: object): string {
  const { document, registry } = systemOf(cell);
  const text = JSON.stringify({ ...document, ...fields });
  const scenario = loadScenarios({ file: 'cell.yaml', text, registry }).scenarios[0]!;
  const { result } = runSeed(scenario, 1);
  if (result.violations.some(({ property }) => property === cell.check)) return 'fail';
  const { verdict, evidence, expectations } = resultOfSeed(scenario, result);
  const warnings = STOPS.filter((kind) => severityOf(kind) === 'warning');
  if (warnings.some((kind) => evidence.seedFacts.of({ kind, property: cell.check }))) return 'warning';
  const isIdle = expectations.some(({ name, examined }) => name === cell.check && examined?.windows === 0);
  const hasExcuse = WAIVERS.some((kind) => evidence.seedFacts.of({ kind, property: cell.check }));
  return isIdle && !hasExcuse && verdict === 'pass' ? UNEXAMINED : verdict;
}

function expectNoneMilder(severities: readonly string[]): void {
  expect(['warning', 'fail']).toContain(severities[0]);
  expect(severities).toEqual([...severities].sort((a, b) => SEVERITIES.indexOf(a) - SEVERITIES.indexOf(b)));
}

describe.each(cells)('a system that violates $check, declared by $declaredBy', (cell) => {
  const untimed = listing(entry(cell.check, 'forever'));

  it('is judged no more mildly if the network loses messages', () => {
    const listed = cell.declaredBy === 'scenario' ? untimed : {};
    const [lossless, ...lossy] = ['0%', '30%', '80%'].map((loss) =>
      severityWith(cell, { ...listed, network: { loss } }),
    );
    // Loss can leave a property without evidence, as when every false suspicion may be due to a lost heartbeat.
    expectNoneMilder([lossless!, ...lossy.filter((severity) => severity !== UNEXAMINED)]);
  });

  if (cell.declaredBy === 'scenario') return;

  it('is judged no more mildly if the scenario lists the property, or tightens its deadline', () => {
    const timed = ['3s', '2s'].map((within) => listing(entry(cell.check, within)));
    expectNoneMilder([{}, untimed, ...timed].map((fields) => severityWith(cell, fields)));
  });

  // No node of the other systems reports a proposal, so this property finds nothing in them.
  const other = entry('some-decided', '1ms');
  if (cell.check === 'some-decided') return;

  it('is still reported if the scenario lists only another property, and fails if it lists both', () => {
    expect(['warning', 'fail']).toContain(severityWith(cell, listing(other)));
    expect(severityWith(cell, listing(entry(cell.check, 'forever'), other))).toBe('fail');
  });
});

it.each(['leader', 'progress'])(
  'a hunt on a lossy network finds each violation of %s that it finds without loss',
  (check) => {
    const { document, registry } = systemOf({ kind: 'class', check, declaredBy: 'scenario' });
    const lossy = { ...document, ...listing(entry(check, 'forever')), network: { loss: '50%' } };
    const generator = new ScenarioGenerator(new BaseScenario(lossy, 'cell.yaml', registry), {
      name: '1',
      profile: DEFAULT_PROFILE,
    });
    let found = 0;
    for (let index = 0; index < sized(3, 30); index += 1) {
      const seed = 1 + index * SEEDS_PER_SCENARIO;
      const { scenario } = generator.of(seed);
      const lossless = { ...scenario, network: { ...scenario.network, loss: 0 } };
      if (runSeed(lossless, seed).result.verdict !== 'fail') continue;
      found += 1;
      expect([seed, runSeed(scenario, seed).result.verdict]).toEqual([seed, 'fail']);
    }
    expect(found).toBeGreaterThan(0);
  },
);
