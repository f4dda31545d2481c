import type { TraceRow } from '../../core/runner/scenario-result.ts';

const STEPS: Partial<Record<string, (fields: Readonly<Record<string, unknown>>) => string>> = {
  'paxos:propose': ({ value }) => `wants to propose ${value}`,
  'paxos:promise': ({ ballot }) => `promises ballot ${ballot}`,
  'paxos:vote': ({ ballot, value }) => `votes for ${value} in ballot ${ballot}`,
  'paxos:learn': ({ value }) => `learns ${value}`,
  'transaction:begun': ({ transaction, participants }) =>
    `begins transaction ${transaction} with ${[participants].flat().join(', ')}`,
  'transaction:voted': ({ transaction, vote }) => `votes ${vote} on transaction ${transaction}`,
  'transaction:decided': ({ transaction, outcome }) => `decides to ${outcome} transaction ${transaction}`,
};

const DETAILS = ['slot', 'group', 'cause', 'quorum'];

/**
 * Describes a step of Paxos or atomic commit that a program has reported. Returns undefined for the rows of node
 * classes, which may hold any data, and whose wording lessons rely on.
 */
export function reportedStepInWords(row: TraceRow): string | undefined {
  const describe = STEPS[row.kind];
  if (describe === undefined || row.isReported !== true) return undefined;
  const ballot = (row.ballot as { readonly name: string } | undefined)?.name;
  const details = DETAILS.filter((name) => name in row).map((name) => `${name} ${row[name]}`);
  return [describe({ ...row, ballot }), ...details].join(', ');
}
