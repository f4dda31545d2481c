import { entryOf } from '../../collections/maps.js';
import { faultNamed } from '../../faults/traits.js';
import type { TraceRow } from '../../runner/result.js';
import { narrate } from '../counterexample/narrate.js';
import { inFull, valueInWords } from '../counterexample/states.js';
import { causeOf, noteOf, type Topic } from './caption.js';

/** Captions the rows in which a node truncates its log or overwrites a committed entry with a different one. */
export const logs: Topic = ({ protocol: { replicatedLog }, words, context }) => {
  /** For each node, the `append` row of each entry in its log, and of each entry that it truncated. */
  const nodes = new Map<string | null, { held: TraceRow[]; truncated: TraceRow[] }>();
  /** The `append` row of each committed entry, on the first node that committed it. */
  const committed: (TraceRow | undefined)[] = [];
  const liars = new Set<unknown>();
  return (row) => {
    const { kind, node } = row;
    if (kind === 'fault' && faultNamed(String(row.verb))?.lies !== undefined) {
      for (const name of row.nodes as readonly string[]) liars.add(name);
    }
    if (kind !== 'append' && kind !== 'truncate' && kind !== 'commit' && kind !== 'restore') return;
    const log = entryOf(nodes, node, () => ({ held: [], truncated: [] }));
    const index = Number(row.index);
    if (kind === 'restore') log.held.fill(undefined as never, 0, index + 1);
    if (kind === 'commit' && !liars.has(node)) {
      for (let each = committed.length; each <= Math.min(index, log.held.length - 1); each += 1) {
        committed[each] = log.held[each];
      }
    }
    if (kind === 'truncate') {
      if (row.name === replicatedLog) {
        for (const gone of log.held.splice(Number(row.length) + 1)) if (gone) log.truncated[Number(gone.index)] = gone;
      }
      const { text } = narrate(row, words);
      return { weight: 2, tone: 'warn', text: `${node} ${text}`, note: causeOf(row, context) };
    }
    if (kind !== 'append' || row.name !== replicatedLog) return;
    log.held.length = index;
    log.held.push(row);
    const [old, first] = [log.truncated[index], committed[index]];
    delete log.truncated[index];
    if (old === undefined || first === undefined) return;
    const entry = inFull(first.entry);
    if (inFull(old.entry) !== entry || inFull(row.entry) === entry) return;
    // One caption covers all entries that the truncation removed.
    log.truncated = [];
    const note = `${first.node} had committed the overwritten entry`;
    const text = `${node} overwrites committed entry ${index}`;
    return { weight: 3, tone: 'bad', kind: 'violation', text, note, logIndex: index };
  };
};

/** Captions the values that nodes learn in single-decree Paxos. The first node to learn a value is a turning point. */
export const chosenValues: Topic = ({ protocol, words }) => {
  const learned = new Set<string>();
  const votes: TraceRow[] = [];
  return (row) => {
    if (row.kind === 'paxos:vote') votes.push(row);
    if (row.kind !== 'paxos:learn' || (protocol.leaderRole ?? null) !== null || row.slot !== 1) return;
    const value = inFull(row.value);
    const text = `${row.node} learns ${valueInWords(row.value)}`;
    if (learned.has(value)) return { weight: 1, tone: 'good', text };
    learned.add(value);
    const ballots = new Map<string, Set<string | null>>();
    for (const vote of votes.filter((each) => inFull(each.value) === value)) {
      const ballot = inFull(words.notation?.value(vote.ballot) ?? vote.ballot);
      ballots.set(ballot, (ballots.get(ballot) ?? new Set()).add(vote.node));
    }
    const [ballot, voters = []] = [...ballots].sort(([, a], [, b]) => b.size - a.size)[0] ?? [];
    const names = [...voters].sort();
    const note = noteOf(
      names.length > 0 && `${names.join(', ')} accepted it in ballot ${ballot}`,
      learned.size > 1 && 'a different value was learned earlier',
    );
    return {
      weight: 3,
      tone: learned.size > 1 ? 'bad' : 'good',
      text,
      note,
    };
  };
};

/** Captions the participants that are waiting for the outcome of a transaction. */
export const doubts: Topic = () => {
  /**
   * The unresolved `transaction:doubted` rows, by node and transaction. A participant remains in doubt after a crash.
   */
  const doubted = new Map<string, TraceRow>();
  const locked = new Set<string>();
  return (row) => {
    const { kind, node, transaction } = row;
    if (kind === 'crash') for (const key of locked) if (key.startsWith(`${node} `)) locked.delete(key);
    if (!kind.startsWith('transaction:')) return;
    const key = `${node} ${transaction}`;
    if (kind === 'transaction:locked') locked.add(key);
    if (kind === 'transaction:unlocked') locked.delete(key);
    if (kind === 'transaction:doubted') {
      doubted.set(key, row);
      const all = new Set([...doubted.values()].map((each) => each.node)).size;
      const note = noteOf(
        'it has not learned the outcome',
        locked.has(key) && 'it keeps its locks',
        all > 1 && `${all} participants are in doubt`,
      );
      return { weight: 3, tone: 'warn', text: `${node} is in doubt about ${transaction}`, note };
    }
    if (kind !== 'transaction:decided' || !doubted.delete(key)) return;
    const isLast = doubted.size === 0;
    const note = noteOf(isLast && 'every participant that was in doubt has now decided');
    return { weight: isLast ? 3 : 1, tone: 'good', text: `${node} decides to ${row.outcome} ${transaction}`, note };
  };
};
