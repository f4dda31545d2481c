import { expect, it } from 'vitest';
import { checked, faults } from './checked.js';

const raft = (clients: string) =>
  checked(['protocol: raft', 'nodes: 3', 'run: { for: 5s }', clients, faults('{ at: 1s..3s, crash: majority }')], [7]);

it('a miss by clients that have stopped names the setting, and passes without it', () => {
  const { verdict, report } = raft('clients: { until: settle }');
  expect(verdict).toBe('fail');
  expect(report).toContain("remove 'clients.until'");
  expect(raft('').verdict).toBe('pass');
});
