// The verdict retries each kind of operation whose last attempt has failed. The probe cannot direct its clients, so it
// waits until they have repeated these operations.
import type { OutageRule } from '../../../../core/metrics/availability/stalls.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { ClientOperation } from '../../../../core/workloads/history-recorder.ts';

/** With many keys, clients may never repeat an operation. This many answers in a row then show that all keys work. */
const CONVINCING_ANSWERS = 50;

/** Follows the kinds of operation, by type and key, that have failed since the latest fault and not worked again. */
export class OpenOperations {
  /** Whether a client has given up an operation since the latest fault. */
  hasGivenUp = false;
  private readonly rule: OutageRule;
  private readonly open = new Set<string>();
  private readonly succeeded = new Set<string>();
  private answersInRow = 0;
  private readonly clients: RepeatedTypes | null;

  /** @param checksClients whether each client must also repeat each type, because it may depend on one server for it */
  constructor(rule: OutageRule, checksClients: boolean) {
    this.rule = rule;
    this.clients = checksClients ? new RepeatedTypes() : null;
  }

  get haveRecovered(): boolean {
    return (this.open.size === 0 || this.answersInRow >= CONVINCING_ANSWERS) && this.clients?.areAllRepeated !== false;
  }

  noteFault(): void {
    this.open.clear();
    this.clients?.noteFault();
    this.hasGivenUp = false;
  }

  noteEnd(operation: ClientOperation): void {
    const { f, key, outcome } = operation;
    const kind = `${f} ${key}`;
    if (outcome === 'ok') this.succeeded.add(kind);
    if (outcome === 'info') this.hasGivenUp = true;
    // Some operations are rightly always rejected, such as a read of a key that nobody writes.
    const isAlwaysRejected = outcome === 'fail' && !this.succeeded.has(kind);
    const isAnswered = this.rule.isAnswer(operation) || isAlwaysRejected;
    this.clients?.noteEnd(operation, isAnswered);
    if (isAnswered) {
      this.open.delete(kind);
      this.answersInRow += 1;
    } else {
      this.open.add(kind);
      this.answersInRow = 0;
    }
  }
}

interface ClientTypes {
  /** The types for which the client has ever had an answer, and those for which it has had one since the latest fault. */
  readonly ever: Set<string>;
  readonly lately: Set<string>;
  answersInRow: number;
}

/** Follows whether each client has had an answer to each of its types of operation since the latest fault. */
class RepeatedTypes {
  private readonly clients = new Map<NodeId, ClientTypes>();

  get areAllRepeated(): boolean {
    return this.clients
      .values()
      .every(({ ever, lately, answersInRow }) => lately.size === ever.size || answersInRow >= CONVINCING_ANSWERS);
  }

  noteFault(): void {
    for (const types of this.clients.values()) {
      types.lately.clear();
      types.answersInRow = 0;
    }
  }

  noteEnd({ client, f }: ClientOperation, isAnswered: boolean): void {
    const types = this.clients.getOrInsertComputed(client, () => ({
      ever: new Set(),
      lately: new Set(),
      answersInRow: 0,
    }));
    types.answersInRow = isAnswered ? types.answersInRow + 1 : 0;
    if (isAnswered) {
      types.ever.add(f);
      types.lately.add(f);
    } else types.lately.delete(f);
  }
}
