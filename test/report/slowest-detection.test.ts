import { expect, it } from 'vitest';
import { swept } from './swept.ts';

const BRIEF = '{ at: 1s, crash: n1, for: 200ms }';
const LASTING = '{ at: 2500ms, crash: n3, for: forever }';

it.each([
  [`${BRIEF}, ${LASTING}`, /lasted \(1 of 2; the slowest detection took [\d.]+ s\)/],
  [BRIEF, /lasted \(1 of 1\)/],
])('a bound that an unnoticed fault fails gives the slowest detection, if there is one: %s', (faults, detail) => {
  const { report } = swept(`protocol: { use: heartbeat, period: 500ms, timeout: 2s }
nodes: 3
run: { for: 6s }
faults: [${faults}]
expect: { metrics: { detection-time.max: { atMost: 1s } } }`);
  expect(report).toMatch(detail);
});
