import { expect, it } from 'vitest';
import { parse } from 'yaml';
import type { ScenarioResult } from '../../src/runner/result.js';
import { swept } from '../relations/systems.js';
import { page, rows, section } from './excerpts.js';

const clients = { count: 2, rate: '5/s' };

/** The moment of the fault, as the page describes it, and the clients of the protocols that have any. */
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

const examples = rows(section(page('reference/liveness.md'), 'Examples')).map((row) => [...row]);

it.each(examples)('%s with a permanent %s judges %s as the manual says', (protocol, fault, property, ...cells) => {
  const { timing, ...load } = SETUPS[protocol]!;
  const scenario = { protocol, ...load, run: { for: '2s' }, faults: [{ ...timing, ...parse(fault), for: 'forever' }] };
  // A cell is empty if the property is not a default of its protocol.
  const actual = columnsFor(property).map((checks, column) =>
    cells[column] === '' ? '' : cellOf(swept({ ...scenario, expect: checks }, 1), property),
  );
  expect(actual).toEqual(cells);
});
