import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { Document } from '../../../src/core/scenario/index.ts';
import { hasDeadline } from '../../../src/core/scenario/sections/eventually.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { makesFaulty } from '../../../src/tools/hunt/generate/fault-entries.ts';
import { DEFAULT_PROFILE } from '../../../src/tools/hunt/generate/profile.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { type GeneratedScenario, ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { changesMembers } from '../../../src/tools/hunt/generate/written-faults.ts';
import { omittedFaultFacts } from '../../../src/tools/hunt/node/omitted-faults.ts';

function baseOf(protocol: string, fields: string): BaseScenario {
  const document = { scenario: 'a', protocol: { use: protocol }, ...parse(`{ ${fields} }`) };
  return new BaseScenario(document, 'a.yaml', defaultRegistry());
}

function generate(base: BaseScenario, count = 30): readonly GeneratedScenario[] {
  const generator = new ScenarioGenerator(base, { name: '1', profile: { ...DEFAULT_PROFILE, hasLeader: true } });
  return Array.from({ length: count }, (_, index) => generator.of(1 + index * SEEDS_PER_SCENARIO));
}

it.each([
  ['paxos', 'faults: [{ at: 1s, crash: n1, for: 1s }]', 2],
  ['paxos', 'faults: [{ at: 2s, crash: n1, for: 10s }]', 12],
  ['two-phase-commit', 'faults: [{ at: 2s, crash: coordinator, for: 2s }]', 4],
  ['raft', 'faults: [{ at: 1..9s, crash: n5, for: 1s }]', 10],
  ['raft', 'faults: [{ at: 1s, repeatEvery: 3s, times: 4, pause: n1, for: 1s }]', 11],
  ['raft', 'faults: [{ when: { send: RequestVote, delay: 5s }, crash: sender, for: 2s }]', 7],
  ['heartbeat', 'nemesis: [{ crash: any, every: 2s, for: 1s, between: [6s, end] }]', 9],
])('every scenario of %s with %s has time for the fault, and no strategy is dropped', (protocol, fields, seconds) => {
  for (const { scenario, dropped } of generate(baseOf(protocol, fields), 12)) {
    expect(scenario.run.forUs).toBeGreaterThanOrEqual(seconds * 1_000_000);
    expect(dropped).toEqual([]);
  }
});

it.each([
  ['{ at: 2s, crash: { any: 2 }, for: forever }', [5]],
  ['{ at: 2s, crash: n5, for: 1s }', [5]],
  ['{ at: 2s, reconfigure: { add: n6 } }', [5]],
  ['{ at: 2s, crash: leader, for: 1s }', expect.arrayContaining([3, 5])],
])('the size of the cluster varies only if %s allows it', (fault, sizes) => {
  const generated = generate(baseOf('raft', `faults: [${fault}]`));
  expect([...new Set(generated.map(({ document }) => document.nodes))]).toEqual(sizes);
});

it('checks progress after a permanent fault without a deadline, unless it changes the members', () => {
  const generated = generate(baseOf('raft', 'faults: [{ at: 2s, crash: { any: 2 }, for: forever }]'), 90);
  const scenarios = generated.map(({ scenario }) => scenario);
  expect(scenarios.some(({ faults }) => faults.some(changesMembers))).toBe(true);
  for (const { faults, expect: expected } of scenarios) {
    expect(expected.eventually.filter(hasDeadline)).toEqual([]);
    expect(expected.eventually.some(({ property }) => property === 'progress')).toBe(!faults.some(changesMembers));
  }
});

it('checks the liveness of a protocol that replaces a lost node only if no generated fault interrupts that', () => {
  const base = baseOf('primary-backup', 'faults: [{ at: 1s, crash: primary, for: forever }]');
  const checked = generate(base).filter(({ scenario }) => scenario.expect.eventually.length > 0);
  expect(checked).not.toEqual([]);
  for (const { scenario } of checked) expect(scenario).toMatchObject({ faults: [{ verb: 'crash' }], nemesis: null });
});

it.each([
  ['raft', 'block: { from: all, to: leader }'],
  ['quorum-replication', 'crash: replica'],
])('checks the liveness of %s after a permanent %s only with the written options', (use, fault) => {
  const base = baseOf(use, `faults: [{ at: 1s, ${fault}, for: forever }]`);
  const checked = generate(base).filter(({ scenario }) => scenario.expect.eventually.length > 0);
  expect(checked).not.toEqual([]);
  for (const { scenario } of checked) expect(scenario.options).toEqual(base.scenario.options);
});

it.each([
  ['{ at: 1s, crash: n1, for: 1s }', true],
  ['{ at: 1s, reconfigure: { remove: n1 } }', false],
])('adds permanent faults to %s only if it leaves the cluster as it was', (fault, isAdded) => {
  const faults = generate(baseOf('raft', `faults: [${fault}]`), 12).flatMap(({ scenario }) => scenario.faults);
  expect(faults.some(({ lasts }) => lasts === 'forever')).toBe(isAdded);
});

it('checks liveness after a permanent crash in every scenario that keeps the options', () => {
  const base = baseOf('multi-paxos', 'faults: [{ at: 1s, crash: n1, for: forever }]');
  const unchanged = generate(base).filter(({ scenario }) => isDeepStrictEqual(scenario.options, base.scenario.options));
  expect(unchanged).not.toEqual([]);
  for (const { scenario } of unchanged) expect(scenario.expect.eventually).not.toEqual([]);
});

it("checks a detector's accuracy despite a written cut", () => {
  const [first] = generate(baseOf('heartbeat', 'faults: [{ at: 1s, isolate: n1, for: forever }]'), 1);
  expect(first!.scenario.expect.eventually.map(({ property }) => property)).toContain('eventual-strong-accuracy');
});

it('accepts a fault outside the model of the protocol if the scenario expects a violation', () => {
  const fields = 'faults: [{ at: 1s, isolate: coordinator }], expect: { violated: [ac1-agreement] }';
  const [first] = generate(baseOf('three-phase-commit', fields), 1);
  expect(first!.scenario.expect.always.map(({ property }) => property)).toContain('ac1-agreement');
});

it('demands no progress while a written fault lasts', () => {
  const generated = generate(baseOf('raft', 'faults: [{ at: 1s, crash: majority, for: 8s }]'), 60);
  const operations = generated.filter(({ kind }) => kind === 'operations');
  const deadlines = operations.flatMap(({ scenario }) => scenario.expect.eventually.filter(hasDeadline));
  expect(new Set(deadlines.map(({ after }) => after.kind))).toEqual(new Set(['settle']));
});

it('adds no faulty node to a written one if the protocol limits their number, and says so', () => {
  const base = baseOf('pbft', 'faults: [{ at: 1s, byzantine: n1, equivocate: true }]');
  for (const { document } of generate(base)) {
    const [, ...added] = [document.faults, document.nemesis ?? []].flat() as Document[];
    expect(added.filter((entry) => makesFaulty(entry, base.scenario.protocol))).toEqual([]);
  }
  expect(omittedFaultFacts(base, new Set())).toMatchObject([{ message: expect.stringContaining('no node faulty') }]);
});

it('runs the written scenario if no generated one fits, and says so', () => {
  const base = baseOf('paxos', 'faults: [{ at: 1s, crash: n1, for: 1s }]');
  // This base refuses every fault beside the written one.
  const load = base.load.bind(base);
  base.load = (document) => {
    const loaded = load(document);
    const hasOwnFaults = (document.faults as unknown[] | undefined)?.length !== 1 || document.nemesis !== undefined;
    return hasOwnFaults ? { ...loaded, scenarios: [] } : loaded;
  };
  const { kind, scenario, dropped } = new ScenarioGenerator(base, { name: '1', profile: DEFAULT_PROFILE }).of(1);
  expect(kind).toBe('as-written');
  expect(scenario.faults).toHaveLength(1);
  expect(omittedFaultFacts(base, new Set(dropped))).toMatchObject([{ message: expect.stringContaining('as written') }]);
});
