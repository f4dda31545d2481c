import { canonicalText, isArray } from '../../models/json.ts';
import type { Json, Model } from '../../models/model.ts';
import { builtIn } from '../../models/origin.ts';
import { type Condition, type ConditionResult, fails, passes, undecided } from './condition.ts';
import { type KafkaStep, kafkaSteps } from './kafka-steps.ts';
import { type ClientOperation, operationsOf } from './operations.ts';

const names = [
  ...['send', 'poll', 'txn', 'assign', 'subscribe', 'crash', 'debug-topic-partitions'],
  ...['commit_offsets', 'list_committed_offsets'],
];

/**
 * The operations of a Kafka history. No operation is marked read-only, because even a failed poll can change a client's
 * position.
 */
const kafka: Model = builtIn({
  name: 'kafka',
  about: 'Append-only logs by key, in which each message has an offset.',
  initial: null,
  operations: Object.fromEntries(names.map((name) => [name, { about: name, readOnly: false }])),
  perKey: false,
  apply: (state) => ({ state, ok: true, value: null }),
  // Queues also have `send` and `poll`, but their `poll` takes no value.
  problemWith({ f, value }) {
    if (f === 'send' && !Array.isArray(value)) return 'send takes [key, message] or a list of micro-operations';
    const isStructured = typeof value === 'object' && value !== null;
    return f === 'poll' && !isStructured ? 'poll takes offsets by key or a list of micro-operations' : null;
  },
});

/**
 * Finds inconsistent offsets, duplicates, reads of failed sends, lost writes, and offsets that are skipped or go
 * backward. The condition does not check committed offsets, transaction isolation, or whether the newest messages are
 * ever polled.
 */
export const kafkaOffsets: Condition = {
  name: 'kafka-offsets',
  about: 'Each offset of a log has one message, and polls return the messages in order and without gaps.',
  source: 'Maelstrom, src/maelstrom/workload/kafka.clj',
  model: kafka,
  refusal: (model) => (model.operations === kafka.operations ? null : 'it applies to kafka'),
  judge(history, model, options) {
    const operations = [...operationsOf(history, model, options, 'observed')];
    const logs = new Map<string, Log>();
    const logOf = (key: string) => logs.get(key) ?? logs.set(key, new Log(key)).get(key)!;
    for (const operation of operations) {
      for (const step of kafkaSteps(operation)) {
        const anomaly = logOf(step.key).add(step, operation);
        if (anomaly !== null) return anomaly;
      }
    }
    let polled = 0;
    for (const log of logs.values()) {
      const anomaly = log.wrongMessage() ?? log.lostWrite();
      if (anomaly !== null) return anomaly;
      polled += log.polled.size;
    }
    const summary = `${polled} polled of ${logs.values().reduce((sum, log) => sum + log.entries.size, 0)} messages`;
    return wrongOrder(operations, logOf) ?? (polled === 0 ? undecided(summary) : passes(summary));
  },
};

function anomaly(detail: string, ...operations: readonly ClientOperation[]): ConditionResult {
  return fails(
    detail,
    operations.flatMap(({ call, end, ok, refused }) => (ok || refused ? [call, end] : [call])),
  );
}

/** Everything that the history shows about the log of one key. */
class Log {
  readonly entries = new Map<number, { readonly message: string; readonly seenBy: ClientOperation }>();
  /** The first poll that returned each offset. */
  readonly polled = new Map<number, ClientOperation>();
  private readonly sends = new Map<string, ClientOperation[]>();
  private readonly key: string;
  private successors: ReadonlyMap<number, number | undefined> | null = null;

  constructor(key: string) {
    this.key = key;
  }

  add(step: KafkaStep, operation: ClientOperation): ConditionResult | null {
    if (step.kind === 'send') {
      const message = canonicalText(step.message);
      this.sends.getOrInsert(message, []).push(operation);
      return operation.ok ? this.observe(step.offset, step.message, operation) : null;
    }
    if (!isArray(step.entries) || !step.entries.every(isArray)) {
      return anomaly(`a poll of ${this.key} did not return a list of [offset, message] pairs`, operation);
    }
    for (const [offset = null, message = null] of step.entries as readonly (readonly Json[])[]) {
      const found = this.observe(offset, message, operation);
      if (found !== null) return found;
      if (!this.polled.has(offset as number)) this.polled.set(offset as number, operation);
    }
    return null;
  }

  private observe(offset: Json, value: Json, seenBy: ClientOperation): ConditionResult | null {
    const message = canonicalText(value);
    if (typeof offset !== 'number') return anomaly(`the message ${message} of ${this.key} has no offset`, seenBy);
    const known = this.entries.get(offset) ?? this.entries.set(offset, { message, seenBy }).get(offset)!;
    if (known.message === message) return null;
    const detail = `inconsistent offsets: offset ${offset} of ${this.key} is both ${known.message} and ${message}`;
    return anomaly(detail, known.seenBy, seenBy);
  }

  /** Finds a message that appears in the log more times than it could have been sent. */
  wrongMessage(): ConditionResult | null {
    const copies = new Map<string, ClientOperation[]>();
    for (const [offset, { message, seenBy }] of this.entries) {
      const seen = [...(copies.get(message) ?? []), seenBy];
      copies.set(message, seen);
      const sends = this.sends.get(message) ?? [];
      if (seen.length <= sends.filter(({ refused }) => !refused).length) continue;
      const why = seen.length > 1 ? 'is a duplicate' : sends.length > 0 ? 'is from a failed send' : 'was never sent';
      return anomaly(`the message ${message} at offset ${offset} of ${this.key} ${why}`, ...sends, ...seen);
    }
    return null;
  }

  lostWrite(): ConditionResult | null {
    const highest = this.polled.keys().reduce((most, offset) => Math.max(most, offset), -1);
    for (const [offset, { message, seenBy }] of this.entries) {
      if (offset > highest || this.polled.has(offset)) continue;
      const detail = `lost write: ${message} at offset ${offset} of ${this.key} was never polled, but offset ${highest} was`;
      return anomaly(detail, seenBy, this.polled.get(highest)!);
    }
    return null;
  }

  /**
   * Returns the next known offset after the given offset. Call this method only after all sends and polls have been
   * added.
   */
  after(offset: number): number | undefined {
    if (this.successors === null) {
      const sorted = [...this.entries.keys()].sort((a, b) => a - b);
      this.successors = new Map(sorted.map((each, index) => [each, sorted[index + 1]]));
    }
    return this.successors.get(offset);
  }
}

/** The last offset at which a client wrote or read a log. */
interface Position {
  readonly offset: number;
  readonly operation: ClientOperation;
}

/** Finds a client whose offsets go backward, or whose polls skip a known offset. */
function wrongOrder(operations: readonly ClientOperation[], logOf: (key: string) => Log): ConditionResult | null {
  const clients = new Map<number, Record<KafkaStep['kind'], Map<string, Position>>>();
  for (const operation of operations) {
    const { process, f, ok } = operation;
    const positions = clients.getOrInsertComputed(process, () => ({ send: new Map(), poll: new Map() }));
    // After a partition assignment or an error, a client may resume polling at any offset.
    if (f === 'assign' || f === 'subscribe' || (!ok && f !== 'send')) positions.poll.clear();
    for (const step of ok ? kafkaSteps(operation) : []) {
      const { kind, key } = step;
      const offsets = (kind === 'send' ? [step.offset] : (step.entries as Json[][]).map(([at]) => at)) as number[];
      if (kind === 'poll' && step.from !== null) {
        positions.poll.delete(key);
        const [first = step.from] = offsets;
        if (first < step.from || (first > step.from && logOf(key).entries.has(step.from))) {
          return anomaly(`a poll of ${key} from offset ${step.from} started at offset ${first}`, operation);
        }
      }
      for (const offset of offsets) {
        const last = positions[kind].get(key);
        positions[kind].set(key, { offset, operation });
        if (last === undefined) continue;
        const isBackward = offset <= last.offset;
        if (!isBackward && (kind === 'send' || offset === logOf(key).after(last.offset))) continue;
        const what = isBackward ? `nonmonotonic ${kind}` : `poll skips offset ${logOf(key).after(last.offset)}`;
        return anomaly(`${what}: offset ${offset} of ${key} follows offset ${last.offset}`, last.operation, operation);
      }
    }
  }
  return null;
}
