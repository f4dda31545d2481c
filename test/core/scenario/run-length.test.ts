import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { scenarioOf, scenariosOf } from '../runner/scenario-of.ts';

const SECOND_US = 1_000_000;

it.each([
  ['1s', '', 10],
  ['45s', '', 225],
  ['1h', '', 18_000],
  ['45s', 'run: { periods: 2 }', 90],
  ['45s', 'run: { for: 20s }', 20],
  ['45s', 'faults: [{ at: 200s, pause: n1, for: 100s }]', 525],
])("a detector with a period of %s and '%s' has a fault phase of %i s", (period, lines, seconds) => {
  const [scenario] = scenariosOf(`scenario: a\nprotocol: { use: heartbeat, period: ${period}, timeout: 3h }\n${lines}`);
  expect(scenario!.run.forUs).toBe(seconds * SECOND_US);
});

it.each([
  ['primary-backup, deadAfter: 15s', 'faults: [{ at: 5s, crash: primary }]', 50],
  ['primary-backup, deadAfter: 4s', 'faults: [{ at: 5s, crash: primary }]', 10],
  ['primary-backup, deadAfter: 15s', 'faults: [{ at: 5s, crash: primary, for: 2s }]', 10],
  ['primary-backup, deadAfter: 15s', 'faults: [{ at: 5s, crash: primary }]\nrun: { periods: 0 }', 10],
  ['heartbeat, period: 5s, timeout: 17s', 'faults: [{ at: 10s, crash: n1 }]', 32],
])("a fault without an end outlasts the timeout: %s with '%s' has a fault phase of %i s", (use, lines, seconds) => {
  const [scenario] = scenariosOf(`scenario: a\nprotocol: { use: ${use} }\n${lines}`);
  expect(scenario!.run.forUs).toBe(seconds * SECOND_US);
});

describe("a user's timer", () => {
  const ticking = (periodUs: number, repeats: boolean, started = () => {}) =>
    defineProtocol<never, 'Tick'>({
      ...{ name: 'ticking', about: 'Has one timer.', nodes: 2, receives: {}, timers: { Tick: true } },
      node: class extends Node {
        override onStart(): void {
          started();
          this.setTimer('Tick', periodUs);
        }
        onTickTimeout(): void {
          if (repeats) this.setTimer('Tick', periodUs);
        }
      },
    });

  it.each([
    [45, true, 225],
    [45, false, 10],
    [1, true, 10],
    [3600, true, 600],
  ])('of %i s (periodic: %s) gives a fault phase of %i s', (period, repeats, seconds) => {
    expect(scenarioOf('', ticking(period * SECOND_US, repeats)).run.forUs).toBe(seconds * SECOND_US);
  });

  it('is not run by the loader if its period is given', () => {
    let starts = 0;
    const registry = defaultRegistry(ticking(SECOND_US, true, () => void starts++));
    const text = 'scenario: a\nprotocol: ./test.js';
    const { scenarios } = loadScenarios({ file: 'a.yaml', text, registry, probedPeriods: { '': 3 * SECOND_US } });
    expect([scenarios[0]!.run.forUs, starts]).toEqual([15 * SECOND_US, 0]);
  });
});
