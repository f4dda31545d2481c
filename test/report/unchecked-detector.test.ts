import { expect, it } from 'vitest';
import { swept } from './swept.ts';

it.each([
  ['1s', '0%', ['strong-completeness']],
  ['forever', '20%', []],
  ['forever', '0%', []],
])("a detector's pass names its unchecked guarantee (crash for %s, loss %s)", (length, loss, unchecked) => {
  const { verdict, report } = swept(`protocol: heartbeat
network: { loss: ${loss} }
run: { for: 3s }
faults: [{ at: 1s, crash: n2, for: ${length} }]`);
  expect(verdict).toBe('pass');
  expect(report.match(/(?<=^not checked )[\w-]+/gm) ?? []).toEqual(unchecked);
});

it('names the unchecked guarantee under a nemesis too', () => {
  expect(swept('protocol: heartbeat\nnemesis: default').report).toContain('not checked strong-completeness');
});
