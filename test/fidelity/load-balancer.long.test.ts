import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { runSeed } from '../../src/core/runner/run.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import { sized } from '../size.ts';

const FILE = 'test/fidelity/supermarket.yaml';

/**
 * The full size runs long enough for a single queue to reach steady state at load 0.9, with tighter
 * tolerances.
 */
const full = sized(false, true);

interface Queues {
  readonly load: number;
  readonly choices: number;
  readonly servers: number;
  /** The run length, in mean service times. */
  readonly lasts: number;
  /** The queues start empty, so requests completed before this time are excluded. */
  readonly warmUp: number;
}

/** Returns the mean time in the system, in mean service times. */
function timeInSystem({ load, choices, servers, lasts, warmUp }: Queues): number {
  const settings = { nodes: servers, 'clients.count': servers, 'run.for': `${lasts}s` };
  const { scenarios, problems } = loadScenarios({
    file: FILE,
    text: readFileSync(FILE, 'utf8'),
    registry: defaultRegistry(),
    overrides: Object.entries(settings).map(([path, value]) => ({ path, value: String(value) })),
  });
  expect(problems).toEqual([]);
  const scenario = scenarios.find(({ variant }) => variant === `rate=${load}/s,choices=${choices}`)!;
  const latencies = runSeed(scenario, 1).result.latencies.slice(Math.round(warmUp * load * servers));
  expect(latencies.length).toBeGreaterThan(4000);
  return latencies.reduce((sum, latency) => sum + latency, 0) / latencies.length / 1_000_000;
}

/** Mitzenmacher 2001 gives the limit for infinitely many servers. With one choice, each server is an M/M/1 queue. */
describe('the supermarket model', () => {
  const rows = [
    { load: 0.5, choices: 1, published: 2 },
    { load: 0.5, choices: 2, published: 1.266 },
    { load: 0.5, choices: 3, published: 1.125 },
    ...(full ? [{ load: 0.9, choices: 1, published: 10 }] : []),
    { load: 0.9, choices: 2, published: 2.614 },
    { load: 0.9, choices: 3, published: 2.028 },
  ];

  it.each(rows)('at load $load with $choices choices takes $published service times', ({ published, ...row }) => {
    const size = full
      ? row.choices === 1
        ? { servers: 40, lasts: 10_000, warmUp: 1000 }
        : { servers: 200, lasts: 500, warmUp: 50 }
      : row.load === 0.5
        ? { servers: 100, lasts: 100, warmUp: 15 }
        : { servers: 100, lasts: 200, warmUp: 40 };
    const measured = timeInSystem({ ...row, ...size });
    expect(Math.abs(measured / published - 1), `${measured} against ${published}`).toBeLessThan(full ? 0.06 : 0.1);
  });
});
