import type { ServerState, StateField, StateFields, WrittenBallot, WrittenVote } from '../../../protocol/examples.ts';
import type { Answer } from './answer.ts';

/** Lays out the servers' states in the notation of `given`. A field that no server has gets no column. */
export function stateTable(
  states: readonly ServerState[],
  fields: StateFields,
  names: readonly string[],
): Answer['state'] {
  const shown = Object.keys(fields).filter((field) => states.some((state) => state[field] !== undefined));
  const rows = states.map((state, id) => [
    names[id]!,
    ...shown.map((field) => inWords(state[field], fields[field]!, names)),
    state.down ? 'down' : String(state.role ?? ''),
  ]);
  return [['', ...shown, ''], ...rows];
}

function inWords(value: unknown, field: StateField, names: readonly string[]): string {
  if (value === undefined) return '';
  if (value === null) return 'none';
  switch (field) {
    case 'terms':
    case 'values':
      return `[${(value as readonly unknown[]).join(', ')}]`;
    case 'nodes':
      return `[${(value as readonly number[]).map((node) => names[node]).join(', ')}]`;
    case 'vote':
      return `${(value as WrittenVote).value} in ${inWords((value as WrittenVote).ballot, 'ballot', names)}`;
    case 'votes':
      return Object.entries(value as object)
        .map(([slot, vote]) => `${slot}: ${inWords(vote, 'vote', names)}`)
        .join('; ');
    case 'node':
      return names[value as number]!;
    case 'ballot': {
      const { round, node } = value as WrittenBallot;
      return round === 0 || node === undefined ? String(round) : `(${round}, ${names[node]})`;
    }
    default:
      return String(value);
  }
}
