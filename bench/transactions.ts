import { checkTransactions, TransactionLog, type TransactionModel } from '../src/core/checkers/transactions/index.ts';
import { HistoryReader } from '../src/tools/check/readers/reader.ts';
import { randomOf } from '../test/core/checkers/linearizability/generate.ts';
import { changeRead, type Isolation, Store } from '../test/core/checkers/transactions/generate.ts';

/**
 * Benchmarks the transaction checker on histories of increasing length, including parsing, on one thread. Prints
 * transactions per CPU second and the memory retained per transaction.
 */

const TARGET = 50_000;
const KEYS = 20;
/** Lists are replaced after this many transactions, as in database test suites. */
const TURN = 400;

interface Case {
  readonly name: string;
  readonly model: TransactionModel;
  readonly isolation: Isolation;
  readonly transactions: number;
  /** The number of reads that are altered to omit the last element of their list. */
  readonly shortReads?: number;
}

const cases: readonly Case[] = [
  { name: 'list-append, good', model: 'list-append', isolation: 'atomic', transactions: 10_000 },
  { name: 'list-append, good', model: 'list-append', isolation: 'atomic', transactions: 100_000 },
  { name: 'list-append, good', model: 'list-append', isolation: 'atomic', transactions: 1_000_000 },
  {
    name: 'list-append, 20 reads short',
    model: 'list-append',
    isolation: 'atomic',
    transactions: 100_000,
    shortReads: 20,
  },
  { name: 'list-append, snapshots only', model: 'list-append', isolation: 'snapshot', transactions: 100_000 },
  { name: 'rw-register, good', model: 'rw-register', isolation: 'atomic', transactions: 1_000_000 },
];

/** Events are generated in batches of this size, so that the input text does not distort the memory measurement. */
const PIECE = 20_000;

/** Yields the lines of a history in batches. */
function* piecesOf({ model, isolation, transactions, shortReads = 0 }: Case): Generator<string[], void, undefined> {
  const shape = { model, isolation, clients: 20, keys: KEYS, mostSteps: 4, fail: 0.01, info: 0.001, turn: TURN };
  const store = new Store({ ...shape, transactions }, randomOf(transactions));
  for (let left = shortReads; ; left--) {
    let events = store.advance(PIECE);
    if (events.length === 0) return;
    store.forget();
    if (left > 0) {
      events = changeRead(events, randomOf(left), (value) => (Array.isArray(value) ? value.slice(0, -1) : value));
    }
    yield events.map(({ process, type, f, value, timeUs }) => JSON.stringify({ process, type, f, value, timeUs }));
  }
}

function held(): number {
  // V8 frees array buffers in the background, and finishes doing so before the next collection.
  globalThis.gc?.();
  globalThis.gc?.();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return heapUsed + arrayBuffers;
}

/** Accumulates the CPU time, over all threads, and the wall-clock time of an action. */
class Stopwatch {
  cpuMs = 0;
  wallMs = 0;

  run<Result>(action: () => Result): Result {
    const cpu = process.cpuUsage();
    const startMs = performance.now();
    const result = action();
    this.wallMs += performance.now() - startMs;
    const { user, system } = process.cpuUsage(cpu);
    this.cpuMs += (user + system) / 1000;
    return result;
  }
}

function measure(each: Case): Measured {
  const before = held();
  const log = new TransactionLog(each.model);
  const reader = new HistoryReader(() => ({ take: (event, line) => log.append({ ...event, key: '' }, line) }));
  const reading = new Stopwatch();
  let bytes = 0;
  for (const lines of piecesOf(each)) {
    for (const line of lines) bytes += line.length + 1;
    reading.run(() => {
      reader.read(`${lines.join('\n')}\n`);
    });
  }
  reading.run(() => reader.end());
  const kept = held() - before;
  const judging = new Stopwatch();
  const { strongest, anomalies } = judging.run(() => checkTransactions(log));
  const cpuMs = reading.cpuMs + judging.cpuMs;
  const wallMs = reading.wallMs + judging.wallMs;
  const rate = (1000 * each.transactions) / cpuMs;
  const found = anomalies.map(({ name, count }) => `${count} ${name}`).join(', ');
  const verdict = `${strongest ?? 'none'}${found === '' ? '' : ` (${found})`}`;
  const { name, transactions } = each;
  return { name, transactions, bytes, readMs: reading.cpuMs, cpuMs, wallMs, rate, held: kept / transactions, verdict };
}

interface Measured {
  readonly name: string;
  readonly transactions: number;
  readonly bytes: number;
  readonly readMs: number;
  readonly cpuMs: number;
  readonly wallMs: number;
  /** Transactions per second. */
  readonly rate: number;
  /** Bytes retained per transaction. */
  readonly held: number;
  readonly verdict: string;
}

function row({ name, transactions, bytes, readMs, cpuMs, wallMs, rate, held: bytesEach, verdict }: Measured): string {
  return [
    name.padEnd(28),
    String(transactions).padStart(12),
    (bytes / 1e6).toFixed(1).padStart(7),
    (readMs / 1000).toFixed(2).padStart(8),
    (cpuMs / 1000).toFixed(2).padStart(8),
    (wallMs / 1000).toFixed(2).padStart(8),
    Math.round(rate).toLocaleString('en').padStart(9),
    String(Math.round(bytesEach)).padStart(7),
    `  ${verdict}${rate < TARGET ? `  under the target of ${TARGET.toLocaleString('en')} txn/s` : ''}`,
  ].join(' ');
}

const [only = ''] = process.argv.slice(2).filter((word) => !word.startsWith('--'));
const wanted = cases.filter(({ name }) => name.includes(only));
if (process.argv.includes('--json')) {
  const rows = wanted.map(measure);
  console.log(JSON.stringify({ title: 'history', unit: 'transactions a second', node: process.version, rows }));
  process.exit();
}
console.log('Times are CPU seconds, which are less sensitive to load, except in the wall column.');
console.log(
  'history                      transactions      MB   read s  total s   wall s     txn/s   B/txn  strongest level',
);
for (const each of wanted) console.log(row(measure(each)));
console.log(`peak resident memory ${(process.resourceUsage().maxRSS / 1024).toFixed(0)} MB`);
