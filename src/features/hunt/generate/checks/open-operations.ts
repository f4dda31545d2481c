// The verdict retries each kind of operation whose last attempt has failed. The probe cannot direct its clients, so it
// waits until they have repeated these operations.
import type { OutageRule } from '../../../../metrics/availability/stalls.js';
import type { ClientOperation } from '../../../../workloads/history-recorder.js';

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

  constructor(rule: OutageRule) {
    this.rule = rule;
  }

  get haveRecovered(): boolean {
    return this.open.size === 0 || this.answersInRow >= CONVINCING_ANSWERS;
  }

  noteFault(): void {
    this.open.clear();
    this.hasGivenUp = false;
  }

  noteEnd(operation: ClientOperation): void {
    const { f, key, outcome } = operation;
    const kind = `${f} ${key}`;
    if (outcome === 'ok') this.succeeded.add(kind);
    if (outcome === 'info') this.hasGivenUp = true;
    // Some operations are rightly always rejected, such as a read of a key that nobody writes.
    const isAlwaysRejected = outcome === 'fail' && !this.succeeded.has(kind);
    if (this.rule.isAnswer(operation) || isAlwaysRejected) {
      this.open.delete(kind);
      this.answersInRow += 1;
    } else {
      this.open.add(kind);
      this.answersInRow = 0;
    }
  }
}
