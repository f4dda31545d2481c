// The rules of docs/reference/liveness.md for permanent faults, in the five main protocols.
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { ScenarioResult } from '../../../../src/core/runner/scenario-result.ts';
import { swept } from '../../../relations/systems.ts';

const clients = { count: 2, rate: '5/s' };

/** The moment of the fault, and the clients of the protocols that have any. */
const SETUPS: Readonly<Record<string, { readonly timing: object; readonly clients?: object }>> = {
  raft: { timing: { at: '1s' }, clients },
  paxos: { timing: { when: { send: 'Accepted' } } },
  'two-phase-commit': { timing: { when: { deliver: 'Vote', nth: 9 } }, clients },
  'primary-backup': { timing: { at: '1s' }, clients },
  heartbeat: { timing: { at: '1s' } },
};

/** The field `expect` for each column of results. */
function columnsFor(property: string): readonly object[] {
  const listed = { [property]: property === 'leader' ? 'one' : true, after: 'settle' };
  return [
    {},
    { eventually: [listed] },
    { eventually: [{ ...listed, within: 'forever' }] },
    { eventually: [], implied: [property] },
    { eventually: [listed], mayStop: ['all'] },
  ];
}

function cellOf({ verdict, diagnostics, unchecked }: ScenarioResult, property: string): string {
  if (verdict !== 'pass') return verdict;
  if (diagnostics.some(({ severity }) => severity === 'warning')) return 'warning';
  if (unchecked?.some(({ name, cause }) => name === property && cause === 'lost-role')) return 'not checked';
  return diagnostics.some(({ kind }) => kind === 'may-stop') ? 'note' : 'pass';
}

/**
 * Each row has a protocol, a fault and a property. The results follow: by default, with a deadline, with
 * `within: forever`, as an implied check, and with `mayStop`.
 */
const examples: readonly (readonly [string, string, string, ...string[]])[] = [
  ['raft', 'crash: leader', 'progress', 'pass', 'pass', 'pass', 'pass', 'pass'],
  ['raft', 'crash: majority', 'progress', 'fail', 'fail', 'note', 'note', 'note'],
  ['raft', 'crash: majority', 'leader', '', 'fail', 'note', 'pass', 'fail'],
  ['raft', 'isolate: n2', 'converged', '', 'note', 'note', 'note', 'note'],
  ['paxos', 'crash: n1', 'all-decided', 'pass', 'pass', 'pass', 'pass', 'pass'],
  ['paxos', 'isolate: n1', 'all-decided', 'note', 'note', 'note', 'note', 'note'],
  ['paxos', 'crash: [n3, n4, n5]', 'all-decided', 'fail', 'fail', 'note', 'note', 'fail'],
  ['paxos', 'crash: [n1, n2]', 'all-decided', 'not checked', 'fail', 'note', 'not checked', 'fail'],
  ['paxos', 'partition: [[n1, n2], [n3, n4, n5]]', 'all-decided', 'fail', 'fail', 'note', 'note', 'fail'],
  ['two-phase-commit', 'crash: coordinator', 'progress', 'not checked', 'fail', 'note', 'not checked', 'note'],
  [
    'two-phase-commit',
    'crash: coordinator',
    'ac5-termination',
    'note',
    'inconclusive',
    'inconclusive',
    'note',
    'inconclusive',
  ],
  ['two-phase-commit', 'isolate: coordinator', 'progress', 'not checked', 'note', 'note', 'not checked', 'note'],
  ['two-phase-commit', 'crash: participant1', 'progress', 'warning', 'warning', 'warning', 'warning', 'note'],
  ['primary-backup', 'crash: primary', 'progress', 'pass', 'pass', 'pass', 'pass', 'pass'],
  ['primary-backup', 'crash: view1', 'progress', 'pass', 'pass', 'pass', 'pass', 'pass'],
  ['primary-backup', 'crash: [view1, primary]', 'progress', 'fail', 'fail', 'note', 'note', 'note'],
  ['heartbeat', 'crash: majority', 'strong-completeness', 'pass', 'pass', 'pass', 'pass', 'pass'],
  ['heartbeat', 'isolate: n2', 'strong-completeness', 'note', 'inconclusive', 'inconclusive', 'pass', 'inconclusive'],
  ['heartbeat', 'isolate: n2', 'eventual-strong-accuracy', 'note', 'note', 'note', 'note', 'note'],
];

it.each(examples)('%s with a permanent %s judges %s as the manual says', (protocol, fault, property, ...cells) => {
  const { timing, ...load } = SETUPS[protocol]!;
  const scenario = { protocol, ...load, run: { for: '2s' }, faults: [{ ...timing, ...parse(fault), for: 'forever' }] };
  // A cell is empty if the property is not a default of its protocol.
  const actual = columnsFor(property).map((checks, column) =>
    cells[column] === '' ? '' : cellOf(swept({ ...scenario, expect: checks }, 1), property),
  );
  expect(actual).toEqual(cells);
});
