import { expect, it } from 'vitest';
import { runsOf } from '../../protocols/presets/run.ts';

it.each(['slow', 'sync'])('`%s: 200ms` makes each sync of a disk take that long, until the fault ends', (field) => {
  const [{ latencies }] = runsOf(
    `protocol: raft\nnodes: 1\nclients: { count: 1, rate: 2/s, timeout: 1s, mix: { write: 1 } }
run: { for: 6s, settle: 0 }\nfaults: [{ at: 1s, disk: n1, ${field}: 200ms, for: 3s }]`,
    1,
  ) as [ReturnType<typeof runsOf>[number]];
  expect(latencies.filter((us) => us > 200_000 && us < 230_000).length).toBeGreaterThanOrEqual(2);
  expect(latencies.at(-1)).toBeLessThan(50_000);
});
