import { expect, it } from 'vitest';
import { orderedSequentialConsistency } from '../../../src/core/checkers/ordered-sequential-consistency.ts';
import { ClientHistories } from '../../../src/tools/explore/state/client-histories.ts';
import { HandlerRunner } from '../../../src/tools/explore/state/handler-runner.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';

it.each([
  [1, null],
  [null, 'ordered-sequential-consistency'],
])('checks responses against the applied commands: %j is read after a write of 1', (value, property) => {
  const [scenario] = scenariosOf('scenario: test\nprotocol: zab\nnodes: 3');
  const histories = new ClientHistories(
    [orderedSequentialConsistency],
    scenario!,
    new HandlerRunner(scenario!).simulation,
  );
  const call = { process: 0, key: 'x1' };
  const state = histories.after(null, [
    { kind: 'invoke', sequence: 1, f: 'write', value: 1, ...call },
    { kind: 'apply', index: 0, session: 0, sequence: 1, duplicate: false },
    { kind: 'ok', process: 0, sequence: 1, value: null },
    { kind: 'invoke', sequence: 2, f: 'read', value: null, ...call },
    { kind: 'ok', process: 0, sequence: 2, value },
  ]);
  expect(histories.verdictOf(state)?.property ?? null).toBe(property);
});
