import { transactionName } from '../../core/base/text/transaction-name.ts';
import { faultNamed } from '../../core/faults/traits.ts';
import type { PicturedMessage } from '../../core/protocol/picture.ts';
import type { TraceRow } from '../../core/runner/scenario-result.ts';
import { narrate } from '../counterexample/narrate.ts';
import { inFull, valueInWords } from '../counterexample/states.ts';
import { causeOf, noteOf, type Topic } from './caption.ts';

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
    const log = nodes.getOrInsertComputed(node, () => ({ held: [], truncated: [] }));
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
      if (context.isDown(node)) return;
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
export const chosenValues: Topic = ({ protocol }) => {
  const learned = new Set<string>();
  return (row) => {
    if (row.kind !== 'paxos:learn' || (protocol.leaderRole ?? null) !== null || row.slot !== 1) return;
    const value = inFull(row.value);
    const text = `${row.node} learns ${valueInWords(row.value)}`;
    if (learned.has(value)) return { weight: 1, tone: 'good', text };
    learned.add(value);
    if (learned.size === 1) return { weight: 3, tone: 'good', text };
    return { weight: 3, tone: 'bad', text, note: 'a different value was learned earlier' };
  };
};

/** The participants of one transaction. */
interface Participants {
  /** A participant is in doubt from its yes vote to its decision, also while it is down. */
  readonly inDoubt: Set<unknown>;
  readonly decided: Set<unknown>;
  readonly locked: Set<unknown>;
}

/** Captions the transactions in which a participant's doubt outlasts a timeout or a crash. */
export const doubts: Topic = () => {
  const transactions = new Map<unknown, Participants>();
  /** The captioned transactions in which a participant is still in doubt. */
  const blocked = new Set<unknown>();
  return (row) => {
    const { kind, node } = row;
    const message = row.message as PicturedMessage | undefined;
    const votesYes = kind === 'send' && message?.type === 'Vote' && message.vote === 'yes';
    if (kind === 'crash') for (const { locked } of transactions.values()) locked.delete(node);
    if (!votesYes && !kind.startsWith('transaction:')) return;
    const { transaction } = votesYes ? message : row;
    const { inDoubt, decided, locked } = transactions.getOrInsertComputed(transaction, () => ({
      inDoubt: new Set(),
      decided: new Set(),
      locked: new Set(),
    }));
    // A vote that has waited for a sync can leave after the decision.
    if (votesYes && !decided.has(node)) inDoubt.add(node);
    if (kind === 'transaction:locked') locked.add(node);
    if (kind === 'transaction:unlocked') locked.delete(node);
    if (kind === 'transaction:doubted') {
      inDoubt.add(node);
      blocked.add(transaction);
      const note = noteOf(
        'it has not learned the outcome',
        locked.has(node) && 'it keeps its locks',
        inDoubt.size > 1 && `${inDoubt.size} participants are in doubt`,
      );
      return { weight: 3, tone: 'warn', text: `${node} is in doubt about ${transactionName(transaction)}`, note };
    }
    if (kind !== 'transaction:decided') return;
    decided.add(node);
    if (!inDoubt.delete(node) || !blocked.has(transaction)) return;
    if (inDoubt.size === 0) blocked.delete(transaction);
    const isLast = blocked.size === 0;
    const note = noteOf(isLast && 'every participant that was in doubt has now decided');
    return {
      weight: isLast ? 3 : 1,
      tone: 'good',
      text: `${node} decides to ${row.outcome} ${transactionName(transaction)}`,
      note,
    };
  };
};
