import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';
import { load, runsOf, violationsOf } from '../../presets/run.ts';

const plain = (timeout: string) => `protocol: { use: heartbeat, period: 1s, timeout: ${timeout} }`;

function suspicionTimes(seed: number, ...lines: readonly string[]): readonly number[] {
  const { trace } = hardCase(seed, 'nodes: 2', 'expect: { eventually: [] }', ...lines);
  return trace.filter(({ kind }) => kind === 'suspect').map(({ timeUs }) => timeUs);
}

describe('the plain heartbeat detector', () => {
  it.each([10, 700])('suspects one timeout after the last heartbeat, which took %i ms', (delayMs) => {
    const crash = 'faults: [{ at: 4800ms, crash: n1, for: forever }]';
    const times = suspicionTimes(1, plain('3s'), `network: { latency: ${delayMs}ms }`, 'run: { start: 0 }', crash);
    expect(times).toEqual([(4000 + delayMs + 3000) * 1000]);
  });

  it.each([
    // A mistake needs one arrival and then k losses: (1 − p) pᵏ.
    { timeout: '1500ms', network: 'latency: 1ms, loss: 30%', probability: 0.7 * 0.3 },
    { timeout: '2500ms', network: 'latency: 1ms, loss: 50%', probability: 0.5 * 0.5 ** 2 },
    // One uniform delay in 0..d exceeds another by more than x with probability (1 − x/d)² / 2.
    { timeout: '1100ms', network: 'latency: 0..400ms', probability: 0.75 ** 2 / 2 },
  ])('errs at the predicted rate with timeout $timeout and $network', ({ timeout, network, probability }) => {
    const periods = 3000;
    const { length } = suspicionTimes(1, plain(timeout), `network: { ${network} }`, `run: { for: ${periods}s }`);
    const predicted = 2 * periods * probability;
    expect(Math.abs(length - predicted)).toBeLessThan(3 * Math.sqrt(predicted));
  });

  it.each([
    { options: '2500ms', formula: 0.8 * 0.2 ** 2 },
    { options: '3s', formula: (0.8 * (0.2 ** 2 + 0.2 ** 3)) / 2 },
    { options: '3500ms', formula: 0.8 * 0.2 ** 3 },
    { options: '2500ms, mode: ping', formula: 0.64 * 0.36 ** 2 },
  ])('errs at the rate that the manual gives for timeout: $options', ({ options, formula }) => {
    const page = readFileSync(new URL('../../../../docs/protocols/heartbeat.md', import.meta.url), 'utf8');
    expect(page).toContain(`|\`timeout: ${options}\`|${formula.toPrecision(2)}|`);
    const periods = 4000;
    const { length } = suspicionTimes(1, plain(options), 'network: { loss: 20% }', `run: { for: ${periods}s }`);
    const predicted = 2 * periods * formula;
    expect(Math.abs(length - predicted)).toBeLessThan(3 * Math.sqrt(predicted));
  });

  it.each([
    { mode: 'push', latency: '1..490ms', isAccurate: true },
    { mode: 'ping', latency: '1..245ms', isAccurate: true },
    { mode: 'ping', latency: '1..490ms', isAccurate: false },
  ])('needs an exchange shorter than timeout − period: $mode with $latency', ({ mode, latency, isAccurate }) => {
    const lines = [plain(`1500ms, mode: ${mode}`), `network: { latency: ${latency} }`, 'run: { for: 300s }'];
    expect(suspicionTimes(1, ...lines).length === 0).toBe(isAccurate);
  });

  it('needs no synchronised clocks', () => {
    const lines = [plain('1200ms'), 'clocks: { offset: -10..10s, drift: -1..1% }', 'run: { for: 200s }'];
    expect(load(lines.join('\n')).warnings).toEqual([]);
    for (const seed of [1, 2, 3]) expect(suspicionTimes(seed, ...lines)).toEqual([]);
  });

  it('does not blame its peers for its own pause', () => {
    const { trace } = hardCase(1, plain('3s'), 'faults: [{ at: 2500ms, pause: n1, for: 6s }]');
    expect(
      trace
        .filter(({ kind }) => kind === 'suspect')
        .map(({ node }) => node)
        .sort(),
    ).toEqual(['n2', 'n3', 'n4', 'n5']);
  });

  it('recovers from random faults, unless its timeout is too short', () => {
    const text = `${plain('3s')}\nnemesis: default`;
    expect(violationsOf(runsOf(text, 10))).toEqual([]);
    expect(violationsOf(runsOf(`${text}\nbug: timeout-too-short`, 1))[0]).toContain('eventual-strong-accuracy');
  });

  it('does not pass as accurate in the end if it keeps retracting and repeating its suspicions', () => {
    const text = `${plain('3s')}\nexpect: { eventually: [{ eventual-strong-accuracy: true, within: forever }] }`;
    const timesMetIn = (scenario: string) => runsOf(scenario, 1)[0]!.eventually[0];
    expect(timesMetIn(text)).toEqual([expect.any(Number)]);
    expect(timesMetIn(`${text}\nbug: timeout-too-short`)).toEqual([null]);
  });

  it.each([
    ['1s', "'timeout' is not longer than 'period'"],
    ['3s, shift: 1s', "'shift' has no effect"],
  ])('warns about timeout: %s', (timeout, warning) => {
    expect(load(plain(timeout)).warnings).toMatchObject([{ message: expect.stringContaining(warning) }]);
  });
});
