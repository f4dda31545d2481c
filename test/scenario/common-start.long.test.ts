// Compares the note on the phase of the timers with the simulator. A needless note is allowed, but a missing one is not.
import { describe, expect, it } from 'vitest';
import type { Scenario } from '../../src/scenario/scenario.js';
import { recorded, scenariosOf } from '../runner/scenario-of.js';
import { sized } from '../size.js';

const SEEDS = Array.from({ length: sized(20, 300) }, (_, index) => index + 1);

/** With a timeout of 100 ms and a ping every 20 ms, the silence of 80 ms reaches the timeout only if a ping is slow. */
const LENGTHS_MS = sized([60, 80, 95, 110, 130], [40, 60, 70, 75, 78, 80, 85, 95, 100, 110, 119, 120, 140]);

const FAULTS = {
  'a pause': (ms: number) => `pause: n1, for: ${ms}ms`,
  'a short crash': (ms: number) => `crash: n1, for: ${ms}ms`,
  "a link's delay": (ms: number, monitor: string) => `link: { from: n1, to: ${monitor} }, delay: ${ms}ms, for: 150ms`,
};

function scenarioOf(protocol: string, fault: string, start = ''): Scenario {
  return scenariosOf(`scenario: a
protocol: { use: ${protocol}, pingInterval: 20ms, deadAfter: 100ms }
nodes: 3
clients: 0
network: { latency: 1..5ms }
run: { for: 320ms, settle: 0, ${start} }
faults: [{ at: 140..160ms, ${fault} }]
expect: { eventually: [] }`)[0]!;
}

const hasSuspicion = (scenario: Scenario) =>
  SEEDS.some((seed) => recorded(scenario, seed).trace.some(({ kind }) => kind === 'suspect'));

const hasNote = ({ warnings = [] }: Scenario) => warnings.some(({ message }) => message.includes('the same phase'));

describe.each([
  ['primary-backup', 'view1'],
  ['chain-replication', 'master1'],
  ['hash-ring', 'coordinator1'],
])('in %s', (protocol, monitor) => {
  it.each(Object.entries(FAULTS))('%s gets the note if only staggered starts cause a suspicion', (_, faultOf) => {
    const together = (ms: number) => scenarioOf(protocol, faultOf(ms, monitor));
    const staggered = (ms: number) => scenarioOf(protocol, faultOf(ms, monitor), 'start: 0..20ms');
    const hidden = LENGTHS_MS.filter((ms) => hasSuspicion(staggered(ms)) && !hasSuspicion(together(ms)));
    expect(hidden).not.toEqual([]);
    expect(hidden.filter((ms) => !hasNote(together(ms)))).toEqual([]);
  });
});
