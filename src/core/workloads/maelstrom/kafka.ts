import { isRecord } from '../../models/json.ts';
import type { Operation } from '../../models/model.ts';
import { endOf } from '../kafka.ts';
import type { Caller, FinalRead, MaelstromPlan, OperationGenerator } from './generator.ts';
import { KeyPool } from './key-pool.ts';

// These rates are those of jepsen.tests.kafka in Jepsen 0.3.7.
const ASSIGN_CHANCE = 1 / 64;
const CATCH_UP_CHANCE = 1 / 3;
const MEAN_LIFETIME_US = 30_000_000;

interface Consumer {
  /** The assigned keys, each with the next offset to poll. */
  positions: Map<string, number>;
  /** The time at which the consumer is replaced by one that has no assignment. */
  readonly untilUs: number;
  /** The progress of the final reads, once they have begun. */
  final?: 'reading' | 'done';
}

/**
 * Maelstrom's `kafka` workload. A client polls the keys that are assigned to it and commits what it has received. At
 * the end, each client reads all logs from the beginning, and then lists the committed offsets.
 */
export class KafkaGenerator implements OperationGenerator {
  private readonly keys: KeyPool;
  private readonly consumers: Consumer[] = [];
  /**
   * For each key, `sent` holds the offset after the last acknowledged message, and `polled` holds the offset after the
   * last message that any client polled.
   */
  private readonly sent = new Map<string, number>();
  private readonly polled = new Map<string, number>();

  constructor(plan: MaelstromPlan) {
    this.keys = new KeyPool(plan);
  }

  next(caller: Caller): Operation {
    const { index, random, nowUs } = caller;
    if (nowUs >= (this.consumers[index]?.untilUs ?? 0))
      this.consumers[index] = { positions: new Map(), untilUs: nowUs + random() * 2 * MEAN_LIFETIME_US };
    const { key, value } = this.keys.draw(random);
    if (random() < ASSIGN_CHANCE) {
      const behind = random() < CATCH_UP_CHANCE ? this.unread(this.polled) : [];
      return { f: 'list_committed_offsets', key: '', value: [...new Set([...behind, String(key)])] };
    }
    return value === null ? this.poll(caller) : { f: 'send', key: '', value: [String(key), value] };
  }

  succeeded({ index }: Caller, { f, value }: Operation, result: unknown): Operation | null {
    const consumer = this.consumers[index]!;
    const given = isRecord(result) ? result : {};
    if (f === 'send' && Number.isSafeInteger(result)) raise(this.sent, (value as [string])[0], (result as number) + 1);
    if (f === 'list_committed_offsets') {
      if (consumer.final !== undefined) consumer.final = 'done';
      const committed = (key: string) => (Number.isSafeInteger(given[key]) ? Math.max(0, given[key] as number) : 0);
      const keys = value as readonly string[];
      consumer.positions = new Map(keys.map((key) => [key, consumer.positions.get(key) ?? committed(key)]));
    }
    if (f !== 'poll') return null;
    const received: [string, number][] = [];
    for (const [key, messages] of Object.entries(given)) {
      const end = endOf(messages);
      if (end === undefined) continue;
      raise(consumer.positions, key, end);
      raise(this.polled, key, end);
      received.push([key, end - 1]);
    }
    // A commit at the end would let a correct server's final listing be stale.
    const commits = received.length > 0 && consumer.final === undefined;
    return commits ? { f: 'commit_offsets', key: '', value: Object.fromEntries(received) } : null;
  }

  final(caller: Caller, count: number): FinalRead | null {
    if (count === 0) {
      const keys = [...this.sent.keys(), ...this.polled.keys()];
      this.consumers[caller.index] = { positions: new Map(keys.map((key) => [key, 0])), untilUs: 0, final: 'reading' };
    }
    const { positions, final } = this.consumers[caller.index]!;
    if (this.unread(positions).length > 0) return { operation: this.poll(caller) };
    if (final === 'done' || this.polled.size === 0) return null;
    return { operation: { f: 'list_committed_offsets', key: '', value: [...this.polled.keys()] } };
  }

  private poll({ index }: Caller): Operation {
    return { f: 'poll', key: '', value: Object.fromEntries(this.consumers[index]!.positions) };
  }

  /** Returns the keys that have an acknowledged message at or after the given position. */
  private unread(positions: ReadonlyMap<string, number>): readonly string[] {
    return [...this.sent].flatMap(([key, end]) => ((positions.get(key) ?? 0) < end ? [key] : []));
  }
}

function raise(offsets: Map<string, number>, key: string, offset: number): void {
  offsets.set(key, Math.max(offset, offsets.get(key) ?? 0));
}
