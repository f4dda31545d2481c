import { describe, expect, it } from 'vitest';
import { starterScenario } from '../../../src/cli/starter.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { protocols } from '../../../src/protocols/registry.ts';

describe.each(protocols.map((protocol) => [protocol.name, protocol] as const))('the starter for %s', (_, protocol) => {
  const text = starterScenario('starter', protocol, protocol.name, 'schema.json');
  const loaded = loadScenarios({ file: 'starter.yaml', text, registry: defaultRegistry() });

  it('is valid without a warning', () => {
    expect([...loaded.problems, ...loaded.warnings].map(({ message }) => message)).toEqual([]);
  });

  it('passes', () => {
    const scenario = loaded.scenarios[0]!;
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    for (let seed = 1; seed <= 5; seed += 1) sweep.add(runSeed(scenario, seed).result);
    const { verdict, expectations, neverFired } = sweep.finish();
    expect(expectations.filter((expectation) => expectation.verdict === 'fail')).toEqual([]);
    expect(neverFired).toEqual([]);
    expect(verdict).toBe('pass');
  });

  it('fits on a screen of 24 lines', () => {
    expect(text.split('\n').length).toBeLessThanOrEqual(24);
  });
});

it('the starter for heartbeat catches a timeout that is too short', () => {
  const heartbeat = protocols.find(({ name }) => name === 'heartbeat')!;
  const text = `${starterScenario('starter', heartbeat, heartbeat.name, 'schema.json')}bug: timeout-too-short\n`;
  const [scenario] = loadScenarios({ file: 'starter.yaml', text, registry: defaultRegistry() }).scenarios;
  expect(runSeed(scenario!, 1).result.violations.map(({ property }) => property)).toEqual(['eventual-strong-accuracy']);
});
