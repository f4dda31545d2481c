import { expect, it } from 'vitest';
import { directoryWith, splitbrain } from './binary.ts';

function partition(rest: string) {
  const text = `scenario: a
protocol: primary-backup
run: { for: 4s, settle: 2s, seeds: 1 }
faults: [{ at: 1s, partition: [[primary], [${rest}]], for: 2s }]
expect: { metrics: { longest-outage.max: { atMost: 1s } } }
`;
  const { code, stdout, stderr } = splitbrain(['run', 'a.yaml'], { directory: directoryWith({ 'a.yaml': text }) });
  return { code, output: (stdout + stderr).replace(/\s+/g, ' ') };
}

it("cuts the primary off from the view service with 'all-servers', so that a backup takes over", () => {
  expect(partition('all-servers').code).toBe(0);
});

it("warns that 'all' leaves the view service connected, which prevents the failover", () => {
  expect(partition('all')).toEqual({ code: 1, output: expect.stringContaining('every group can still reach view1') });
});
