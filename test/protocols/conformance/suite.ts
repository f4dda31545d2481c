import { expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { SteppedRun } from '../../../src/core/runner/stepped-run.ts';
import type { Scenario } from '../../../src/core/scenario/scenario.ts';
import { sampled, sized } from '../../size.ts';
import { galleryOf, scenarioFor } from './subjects.ts';

/** The protocols whose conformance `npm test` checks. The integration tests check all others. */
export const CORE = ['raft', 'paxos', 'two-phase-commit', 'primary-backup', 'heartbeat'];

/** Declares the tests that every protocol must pass. */
export function conformanceTests(protocol: ProtocolDefinition): void {
  const { name } = protocol;
  const busy = scenarioFor(protocol, { clients: true, run: '{ for: 3s, settle: 2s }' });

  it('is deterministic for a seed and varies between seeds', () => {
    const hash = (seed: number) => runSeed(busy, seed).result.hash;
    expect(hash(1)).toBe(hash(1));
    expect(hash(2)).not.toBe(hash(1));
  });

  it('does not mutate messages or values after passing them to the simulator', () => {
    for (let seed = 1; seed <= sized(1, 3); seed += 1) expectSound(runSeed(busy, seed, { strict: true }).result);
  });

  it('handles every message and timer in its bundled scenarios without violations', () => {
    const scenarios = galleryOf(name, null).filter(({ expect: { violated } }) => violated.length === 0);
    expect(scenarios.length).toBeGreaterThan(0);
    for (const scenario of sampled(scenarios, CORE.includes(name) ? 2 : 3)) expectSound(runSeed(scenario, 1).result);
  });

  it('sends only heartbeats when idle', () => {
    const idle = scenarioFor(protocol, {
      clients: false,
      run: '{ for: 4s, settle: 0s }',
      rest: 'expect: { always: [] }',
    });
    const { result, record } = runSeed(idle, 1, { record: true });
    expectSound(result);
    const late = record!.trace.filter(({ timeUs }) => timeUs > 2_000_000);
    const writes = late.filter(({ kind }) => ['cell', 'append', 'truncate', 'compact', 'map'].includes(kind));
    expect(writes).toEqual([]);
    const sent = late.filter(({ kind }) => kind === 'send');
    const beats = sent.filter(({ message }) => protocol.isHeartbeat?.(message as never) ?? false);
    // Each heartbeat may get one reply.
    expect(sent.length).toBeLessThanOrEqual(2 * beats.length);
  });

  it.runIf(protocol.survives.includes('crash'))('survives a crash after any event of a short run', () => {
    const short = scenarioFor(protocol, { clients: true, run: '{ for: 600ms, settle: 2s }' });
    const events = eventsUntil(short, 600_000);
    expect(events).toBeGreaterThan(20);
    const stride = Math.max(1, Math.ceil(events / sized(20, 300)));
    for (let at = 1; at <= events; at += stride) expectSound(crashedAfter(short, at));
  });
}

function expectSound({ violations, seed }: RunResult): void {
  const told = violations.map(({ property, message }) => `seed ${seed}: ${property}: ${message}`);
  expect(told).toEqual([]);
}

function eventsUntil(scenario: Scenario, until: number): number {
  const run = new SteppedRun(scenario, 1, {});
  run.start();
  let events = 0;
  while (run.advance() && run.simulation.now() <= until) events += 1;
  return events;
}

/** Crashes the node of an event immediately after that event, and restarts it at once or a few events later. */
function crashedAfter(scenario: Scenario, at: number): RunResult {
  const run = new SteppedRun(scenario, 1, {});
  const { simulation } = run;
  run.start();
  for (let event = 1; event <= at; event += 1) run.advance();
  const hit = simulation.current!.node % simulation.servers.length;
  const node = simulation.servers[hit]!;
  simulation.crash(node);
  for (let event = 0; event < (at % 3) * 15; event += 1) run.advance();
  simulation.restart(node);
  while (run.advance());
  // Stepping does not end a run, so the end-of-run checks must be triggered explicitly.
  simulation.end(simulation.now());
  return run.result();
}
