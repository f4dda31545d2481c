import { plural } from '../../../core/base/text/quantities.ts';
import { transactionName } from '../../../core/base/text/transaction-name.ts';
import type { Outcome, TransactionId } from '../../../core/checkers/atomic-commit.ts';
import { DurableWrites } from '../../../core/models/durable-writes.ts';
import type {
  ClusterPainter,
  ClusterPicture,
  EntryLabel,
  PicturedEvent,
  PicturedMessage,
  PicturedNode,
  PictureText,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { answered, listed, NOT_SYNCED, NOT_SYNCED_LEGEND } from '../../../core/protocol/picture-labels.ts';
import type { Vote } from './messages.ts';
import { transactionNarrator } from './narrator.ts';
import type { CoordinatorRecord, ParticipantRecord } from './records.ts';

/** Participants report `inDoubt`, and coordinators report `open`. */
type State = { readonly inDoubt?: readonly TransactionId[]; readonly open?: readonly string[] };
type LogRecord = CoordinatorRecord | ParticipantRecord;

/** The progress of one transaction at one site. */
interface Progress {
  vote?: Vote['vote'];
  outcome?: Outcome | undefined;
  isPrepared?: boolean;
  isPreCommitted?: boolean;
  /** The accounts that the site has locked for the transaction. */
  readonly accounts: Set<string>;
}

interface Transaction {
  readonly name: TransactionId;
  readonly number: number;
  coordinator: string | null;
  readonly sites: Map<string, Progress>;
}

const TABLE_ROWS = 5;
const colours = { commit: 'good', abort: 'plain' } as const;

/** Lists the votes, locks and decisions of recent transactions and of in-doubt transactions. */
class TransactionPainter implements ClusterPainter<State> {
  private readonly writes = new DurableWrites();
  private readonly byName = new Map<TransactionId, Transaction>();
  private readonly all: Transaction[] = [];
  /** For each participant, the transactions that hold locks, and those that are prepared but not decided. */
  private readonly locking = new Map<string, Set<Transaction>>();
  private readonly undecided = new Map<string, Set<Transaction>>();
  /** The first transaction that one site committed and another aborted. */
  private inconsistent: Transaction | undefined;

  onEvent(event: PicturedEvent): boolean {
    const { kind } = event;
    const site = event.node!;
    for (const write of this.writes.onEvent(event).lost) {
      if (write.kind === 'append') this.onRecord(site, write.entry as LogRecord, false);
    }
    if (kind === 'crash') this.locking.delete(site);
    else if (kind === 'append') this.onRecord(site, event.entry as LogRecord, true);
    else if (kind.startsWith('transaction:')) this.onObservation(site, event);
    else if (kind === 'send' && (event.message as PicturedMessage).type === 'Vote') {
      const { transaction, vote } = event.message as Vote;
      this.find(transaction, site).progress.vote = vote;
    } else return kind === 'durable';
    return true;
  }

  /** @param isWritten false if a crash has lost the record */
  private onRecord(site: string, entry: LogRecord, isWritten: boolean): void {
    const { transaction, progress } = this.find(entry.transaction, site);
    if (entry.record === 'prepared') {
      progress.isPrepared = isWritten;
      for (const account in entry.writes) progress.accounts.add(account);
    } else if (entry.record === 'pre-commit') progress.isPreCommitted = isWritten;
    else if (!isWritten && ['commit', 'abort', 'committed-alone'].includes(entry.record)) progress.outcome = undefined;
    include(this.undecided, site, transaction, progress.isPrepared === true && progress.outcome === undefined);
  }

  private onObservation(site: string, { kind, transaction: name, account, outcome }: PicturedEvent): void {
    const { transaction, progress } = this.find(name as TransactionId, site);
    if (kind === 'transaction:begun') transaction.coordinator = site;
    else if (kind === 'transaction:accessed') progress.accounts.add(account as string);
    else if (kind === 'transaction:locked') include(this.locking, site, transaction, true);
    else if (kind === 'transaction:unlocked') include(this.locking, site, transaction, false);
    else if (kind === 'transaction:decided') {
      progress.outcome = outcome as Outcome;
      include(this.undecided, site, transaction, false);
      if (isInconsistent(transaction)) this.inconsistent ??= transaction;
    }
  }

  private find(name: TransactionId, site: string) {
    let transaction = this.byName.get(name);
    if (transaction === undefined) {
      transaction = { name, number: this.all.length, coordinator: null, sites: new Map() };
      this.byName.set(name, transaction);
      this.all.push(transaction);
    }
    const progress = transaction.sites.getOrInsertComputed(site, (): Progress => ({ accounts: new Set() }));
    return { transaction, progress };
  }

  /** A participant that is down is in doubt about the transactions that it will recover from its log. */
  private doubtsOf({ name, status }: PicturedNode<State>): readonly Transaction[] {
    if (status === null) return [...(this.undecided.get(name) ?? [])];
    return (status.inDoubt ?? []).flatMap((id) => this.byName.get(id) ?? []);
  }

  draw(nodes: readonly PicturedNode<State>[]): ClusterPicture {
    const participants = nodes.filter((node) => node.plays('participant'));
    const doubts = participants.map((node) => this.doubtsOf(node));
    if (this.inconsistent !== undefined && !isInconsistent(this.inconsistent)) this.inconsistent = undefined;
    const urgent = [...(this.inconsistent === undefined ? [] : [this.inconsistent]), ...doubts.flat()];
    const shown = [...new Set([...urgent, ...this.all.slice(-TABLE_ROWS).reverse()])].slice(0, TABLE_ROWS);
    const rows = shown
      .sort((a, b) => a.number - b.number)
      .map((transaction) => [
        transactionName(transaction.name),
        this.marked(decisionOf(transaction), transaction, transaction.coordinator),
        ...participants.map(({ name }, index) =>
          this.marked(this.cellOf(transaction, name, doubts[index]!.includes(transaction)), transaction, name),
        ),
      ]);
    return {
      ...this.headlineOf(
        participants.filter((node, index) => doubts[index]!.some(({ name }) => !isPreparing(node, name))).length,
      ),
      isReady: doubts.flat().some(awaitsDecision),
      notes: Object.fromEntries(participants.flatMap((node, index) => this.noteOf(node, doubts[index]!.length > 0))),
      table: {
        title: 'Transactions',
        legend: `vote, if cast · state · ${NOT_SYNCED_LEGEND}`,
        columns: ['id', 'decision', ...participants.map(({ name }) => name)],
        rows,
      },
    };
  }

  /** Marks a cell whose state is in a log record that a crash would lose. No cell shows an `end` record. */
  private marked(cell: string | PictureText, { name }: Transaction, site: string | null): string | PictureText {
    const isUnsynced = this.writes.unsynced.some(({ node, entry }) => {
      const written = entry as LogRecord | undefined;
      return node === site && written?.transaction === name && written.record !== 'end';
    });
    if (!isUnsynced || typeof cell === 'string') return cell;
    // The mark belongs to the state, and not to the vote before it.
    return { ...cell, text: cell.text.replace(/^(.* · )?/, `$1${NOT_SYNCED} `) };
  }

  private headlineOf(inDoubt: number): ClusterPicture {
    if (this.inconsistent !== undefined) {
      const detail = `${transactionName(this.inconsistent.name)} is both committed and aborted`;
      return { headline: { text: 'the sites disagree', colour: 'bad' }, detail };
    }
    if (inDoubt === 0) return { headline: { text: 'no participant in doubt' } };
    const text = `${plural(inDoubt, 'participant')} in doubt`;
    return { headline: { text, colour: 'warn' }, detail: 'prepared, outcome unknown' };
  }

  private noteOf({ name, status }: PicturedNode<State>, isInDoubt: boolean): readonly [string, PictureText][] {
    if (status === null) return isInDoubt ? [[name, { text: 'in doubt on disk', colour: 'warn' }]] : [];
    const holders = [...(this.locking.get(name) ?? [])];
    if (holders.length === 0) return [];
    const accounts = [...new Set(holders.flatMap(({ sites }) => [...sites.get(name)!.accounts]))].sort();
    return [[name, { text: locksInWords(accounts) }]];
  }

  private cellOf(transaction: Transaction, site: string, isInDoubt: boolean): string | PictureText {
    const progress = transaction.sites.get(site);
    if (progress === undefined) return '';
    const { vote, outcome, isPreCommitted } = progress;
    const after = (state: string) => (vote === undefined ? state : `${vote} · ${state}`);
    if (isInDoubt) return { text: after(isPreCommitted ? 'pre-commit' : 'in doubt'), colour: 'warn' };
    if (outcome !== undefined) return { text: after(outcome), colour: vote === 'no' ? 'bad' : colours[outcome] };
    return this.locking.get(site)?.has(transaction) ? { text: after('locked'), colour: 'accent' } : (vote ?? '');
  }
}

/** Until its prepare record is durable, a participant has not voted, and a crash would abort the transaction. */
function isPreparing(node: PicturedNode<State>, name: TransactionId): boolean {
  const records = node.unsynced('log') as readonly LogRecord[];
  return records.some(({ record, transaction }) => record === 'prepared' && transaction === name);
}

function locksInWords(accounts: readonly string[]): string {
  if (accounts.length === 0) return 'holds a lock';
  return accounts.length === 1 ? `locks key ${accounts[0]}` : `locks ${listed(accounts, 'keys')}`;
}

function decisionOf({ coordinator, sites }: Transaction): string | PictureText {
  const outcome = sites.get(coordinator ?? '')?.outcome;
  return outcome === undefined ? 'none' : { text: outcome, colour: colours[outcome] };
}

/** Returns true if every participant has voted yes, and the coordinator has not decided. */
function awaitsDecision({ coordinator, sites }: Transaction): boolean {
  return [...sites].every(([site, { vote, outcome }]) =>
    site === coordinator ? outcome === undefined : vote === 'yes',
  );
}

function isInconsistent({ sites }: Transaction): boolean {
  const outcomes = [...sites.values()].map(({ outcome }) => outcome);
  return outcomes.includes('commit') && outcomes.includes('abort');
}

function include<T>(sets: Map<string, Set<T>>, site: string, item: T, isIncluded: boolean): void {
  const set = sets.getOrInsertComputed(site, () => new Set());
  if (isIncluded) set.add(item);
  else set.delete(item);
}

const recordLabels: Readonly<Record<LogRecord['record'], EntryLabel>> = {
  start: { text: 'S', colour: 0 },
  delegated: { text: 'D', colour: 0 },
  prepared: { text: 'P', colour: 'warn' },
  'pre-commit': { text: 'PC', colour: 'accent' },
  commit: { text: 'C', colour: 'good' },
  'committed-alone': { text: 'C', colour: 'good' },
  abort: { text: 'A', colour: 'bad' },
  end: { text: 'E', colour: 0 },
};

/** The picture of two-phase commit. */
export const commitPicture: PictureDefinition<State> = {
  epochName: 'incarnation',
  formatText: transactionName,
  timers: ['Vote', 'Decision'],
  node(node) {
    const { role, status } = node;
    const { inDoubt = [], open } = status!;
    if (open !== undefined) return { text: role, details: [`${open.length} undecided`], colour: 'accent' };
    if (inDoubt.length === 0) return { text: role, colour: 0 };
    if (inDoubt.every((name) => isPreparing(node, name))) return { text: `${NOT_SYNCED} preparing`, colour: 'accent' };
    return { text: 'in doubt', colour: 'warn', isHighlighted: true };
  },
  message({ type, vote, outcome }) {
    if (type === 'Vote') return { text: `Vote ${vote}`, ...answered(vote !== 'no') };
    return type === 'Decision' ? { text: `Decision ${outcome}`, colour: outcome === 'abort' ? 'bad' : 'good' } : {};
  },
  log: {
    name: 'log',
    isInTable: true,
    legend: 'Start · Prepared · Commit · Abort · End',
    entry: ({ record, transaction }: LogRecord) => ({
      ...recordLabels[record],
      title: `${record} ${transactionName(transaction)}`,
    }),
  },
  cluster: () => new TransactionPainter(),
  observation({ kind, outcome, transaction }) {
    if (kind === 'transaction:begun') return `begins transaction ${transactionName(transaction)}`;
    if (kind === 'transaction:committing') return `starts the vote on ${transactionName(transaction)}`;
    if (kind === 'transaction:doubted') return `is in doubt about ${transactionName(transaction)}`;
    return kind === 'transaction:decided' ? `decides to ${outcome} ${transactionName(transaction)}` : undefined;
  },
  narrators: (context) => [transactionNarrator(context)],
};

/** Three-phase commit has one more kind of log record. */
export const threePhasePicture: PictureDefinition<State> = {
  ...commitPicture,
  log: { ...commitPicture.log, legend: 'Start · Prepared · PreCommit · Commit · Abort · End' },
};
