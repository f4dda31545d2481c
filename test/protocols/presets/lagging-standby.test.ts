import { expect, it } from 'vitest';
import { swept } from '../../report/swept.ts';

const LAG = '{ at: 40s, block: { from: n1, to: n2 }, for: 25s },';

it.each([
  ['off', LAG, true],
  ['off', '', false],
  ['quorum', LAG, false],
])('the preset patroni notes its choice of a successor only if writes are lost: %s %s', (mode, lag, losesWrites) => {
  const { report, metrics } = swept(`protocol: { preset: patroni, synchronous_mode: '${mode}' }
nodes: 3
clients: { count: 1, rate: 2/s, mix: { write: 1 } }
run: { for: 110s }
faults: [${lag} { at: 50..60s, crash: n1, for: forever }]`);
  expect(metrics['lost-writes']!.max! > 0).toBe(losesWrites);
  expect(report.includes('first asynchronous standby')).toBe(losesWrites);
});
