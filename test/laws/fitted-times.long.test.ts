// With its default times, each built-in protocol must work on any network between regions and on any slow disk.
import { describe, expect, it } from 'vitest';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { runSeed } from '../../src/core/runner/run.ts';
import { recoveryAllowanceUs } from '../../src/core/scenario/recovery-allowance.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { recorded, scenariosOf } from '../core/runner/scenario-of.ts';
import { sampled, sized } from '../size.ts';

const SEEDS = sized([1], [1, 2, 3, 4, 5]);

type Hardware = readonly [latency: string, sync: string];

/** The one-way latencies below 50 ms lie just within what the defaults of some protocols suit. */
const HARDWARE: readonly Hardware[] = [
  ['150ms', '100ms'],
  ['1ms', '100ms'],
  ['1..150ms', '0s'],
  ['150ms', '0s'],
  ['70..80ms', '1..20ms'],
  ['1ms', '1..45ms'],
  ['1..11ms', '0s'],
  ['1..24ms', '0s'],
  ['1..49ms', '0s'],
  ['37ms', '0s'],
];

const TIMED_OUT = ['vote-timeout', 'lock-timeout'];

function load({ name }: ProtocolDefinition, [latency, sync]: Hardware, fields: object): Scenario {
  const document = { scenario: 'law', protocol: name, network: { latency }, disk: { sync }, ...fields };
  return scenariosOf(JSON.stringify(document))[0]!;
}

/** Lists the suspicions, elections and timeouts of a run, apart from the first election. */
function alarmsIn(scenario: Scenario, seed: number): readonly unknown[] {
  const { result, trace } = recorded(scenario, seed);
  expect(result.verdict).toBe('pass');
  const startUpUs = recoveryAllowanceUs(scenario);
  return trace.filter(({ kind, timeUs, role, name }) => {
    const isElection = kind === 'role' && role === scenario.protocol.leaderRole && timeUs > startUpUs;
    return isElection || kind === 'suspect' || (kind === 'mark' && TIMED_OUT.includes(String(name)));
  });
}

describe.each(protocols.map((protocol, index) => ({ protocol, index, name: protocol.name })))(
  '$name',
  ({ protocol, index }) => {
    const hardware = sampled(HARDWARE, 5, index);

    it.each(hardware)('has no false alarm with a latency of %s and syncs of %s', (...each) => {
      // The transactions of several clients can deadlock, which only a timeout resolves.
      const scenario = load(protocol, each, protocol.transactions === undefined ? {} : { clients: 1 });
      expect(scenario.warnings ?? []).toEqual([]);
      expect(SEEDS.flatMap((seed) => alarmsIn(scenario, seed))).toEqual([]);
    });

    it.runIf(protocol.survives.includes('crash')).each(hardware)(
      'survives a crash with a latency of %s and syncs of %s',
      (...each) => {
        const scenario = load(protocol, each, {
          faults: [{ at: '5s', crash: protocol.leaderRole ?? 'any', for: '2s' }],
        });
        for (const seed of SEEDS) expect(runSeed(scenario, seed).result.verdict).toBe('pass');
      },
    );
  },
);
