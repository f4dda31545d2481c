import { isRecord } from '../models/json.ts';
import type { LateResponse, Listener } from '../sim/listening/listener.ts';
import type { Observations } from '../sim/listening/observation.ts';
import type { NodeId } from '../sim/message.ts';
import { type Moment, type PropertyContext, type PropertyDefinition, RESPONSES } from './property.ts';

/** Checks that the balances returned by every completed read of a bank add up to the initial total. */
class Conservation implements Listener {
  /** The number of reads that have been checked. */
  reads = 0;
  private readonly context: PropertyContext;
  /** The initial total, or null if the workload is not a bank. */
  private readonly expected: number | null;
  /** The last read that had the correct total. */
  private lastRight: Moment | null = null;

  constructor(context: PropertyContext) {
    this.context = context;
    const { model } = context;
    this.expected = model?.name === 'bank' ? sumOf(model.initial) : null;
  }

  onLate(client: NodeId, response: LateResponse): void {
    if (response.outcome === 'ok') this.onOk(client, response);
  }

  onOk(client: NodeId, { value }: Observations['ok']): void {
    if (this.expected === null || !isRecord(value)) return;
    this.reads += 1;
    const sum = sumOf(value);
    const read = { node: client, atUs: this.context.world.now() };
    const before = this.lastRight;
    if (sum === this.expected) {
      this.lastRight = read;
      return;
    }
    const difference = sum - this.expected;
    const what = difference > 0 ? `${difference} too many` : `${-difference} too few`;
    const balances = Object.entries(value).map(([account, balance]) => `${account} ${balance}`);
    this.context.violate(
      [client],
      `${this.context.world.nameOf(client)} reads ${balances.join(', ')}: the total is ${sum} instead of ${this.expected}, ${what}.`,
      read.atUs,
      () => (before === null ? [read] : [before, read]),
    );
  }
}

function sumOf(balances: unknown): number {
  return Object.values(balances as Readonly<Record<string, number>>).reduce((sum, balance) => sum + balance, 0);
}

export const conservation: PropertyDefinition = {
  name: 'conservation',
  about: 'Every read of a bank returns the same total balance: transfers neither create nor destroy money.',
  source:
    'Gray, "Notes on Data Base Operating Systems", 1978, section 5.7. A transaction is a consistent transformation of state',
  subject: {
    ...RESPONSES,
    whyIdle: 'no client read the balances',
    count: (_shared, listener) => (listener as Conservation).reads,
  },
  create: (context) => new Conservation(context),
};
