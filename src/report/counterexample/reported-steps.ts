import type { Kind } from '../../hosts/shared/observations/kinds.js';
import type { TraceRow } from '../../runner/result.js';

const STEPS: Partial<Record<Kind, (fields: Readonly<Record<string, unknown>>) => string>> = {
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
const FIELDS = ['ballot', 'value', 'transaction', 'participants', 'vote', 'outcome', ...DETAILS];

/** Describes a step of Paxos or atomic commit that a program has reported. Returns undefined for any other row. */
export function reportedStepInWords({ timeUs: _time, node: _node, kind, ...fields }: TraceRow): string | undefined {
  if (Object.keys(fields).some((name) => !FIELDS.includes(name))) return undefined;
  const ballot = (fields.ballot as { readonly name?: unknown } | null | undefined)?.name;
  // A node class may use these kinds with any data, but a program's reports have been turned into text.
  const subject = 'ballot' in fields ? ballot : (fields.transaction ?? fields.value);
  const step = typeof subject === 'string' ? STEPS[kind as Kind]?.({ ...fields, ballot }) : undefined;
  const details = DETAILS.filter((name) => name in fields).map((name) => `${name} ${fields[name]}`);
  return step && [step, ...details].join(', ');
}
