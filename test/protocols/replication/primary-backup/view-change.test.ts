import { expect, it } from 'vitest';
import { hardCase } from '../../../core/runner/scenario-of.ts';

it.each([1, 2, 3, 4, 5, 6])('a view that only adds a backup does not stall the clients, in seed %i', (seed) => {
  const protocol = 'protocol: { use: primary-backup, pingInterval: 2s, deadAfter: 6s }';
  const { trace } = hardCase(seed, protocol, 'clients: { count: 2, rate: 20/s }');
  const times = trace.filter(({ kind }) => kind === 'ok').map(({ timeUs }) => timeUs);
  const gaps = times.slice(1).map((timeUs, index) => timeUs - times[index]!);
  expect(gaps.length).toBeGreaterThan(100);
  expect(Math.max(...gaps)).toBeLessThan(1_000_000);
});
