import type { Listener } from '../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import { defineMetrics, type MeasuredRun, type Meter, mayReportAnything, observedFor } from '../metric.js';

export const IN_DOUBT_TIME = 'in-doubt-time';

/** A wait at the end of a run is an ordinary commit in progress, unless it is this many times the longest other wait. */
const UNUSUAL_FACTOR = 2;

export const inDoubt = defineMetrics(
  {
    [IN_DOUBT_TIME]: {
      unit: 'ms',
      mainFigure: { rank: 8, statistic: 'max' },
      about: 'Per participant and transaction: time from its yes vote until it learns the decision.',
      words: ['doubt', 'uncertain', 'blocked', 'blocking'],
      appliesTo: (protocol) => protocol.transactions !== undefined || mayReportAnything(protocol),
    },
  },
  ({ world }) => new Doubts(world),
);

interface OfTransaction {
  readonly transaction: string;
}

interface Doubt {
  readonly node: NodeId;
  readonly sinceUs: Microseconds;
  /** A crash may lose a vote that is only `logged`. If the vote survives, its node asks for the decision. */
  state: 'reported' | 'logged' | 'lost' | 'asked';
}

class Doubts implements Listener, Meter {
  private readonly world: World;
  private readonly open = new Map<string, Doubt>();
  /** A program may repeat its vote after the decision, as when it replays its log. */
  private readonly decided = new Set<string>();
  private readonly lengths: Microseconds[] = [];

  constructor(world: World) {
    this.world = world;
  }

  onTransactionVoted(node: NodeId, { transaction, vote }: OfTransaction & { readonly vote: string }): void {
    if (vote === 'yes') this.begin(node, transaction, 'reported');
  }

  /** A node class votes by logging a `prepared` record. */
  onAppend(node: NodeId, _name: string, _index: number, entry: unknown): void {
    const logged = entry as (OfTransaction & { readonly record?: string }) | null;
    if (logged?.record === 'prepared') this.begin(node, logged.transaction, 'logged');
  }

  onTransactionDoubted(node: NodeId, { transaction }: OfTransaction): void {
    const doubt = this.open.get(keyOf(node, transaction));
    if (doubt !== undefined) doubt.state = 'asked';
  }

  onCrash(node: NodeId): void {
    for (const doubt of this.open.values()) if (doubt.node === node && doubt.state !== 'reported') doubt.state = 'lost';
  }

  onTransactionDecided(node: NodeId, { transaction }: OfTransaction): void {
    const key = keyOf(node, transaction);
    const doubt = this.open.get(key);
    if (doubt !== undefined) this.lengths.push(this.world.now() - doubt.sinceUs);
    this.open.delete(key);
    this.decided.add(key);
  }

  private begin(node: NodeId, transaction: string, state: Doubt['state']): void {
    const key = keyOf(node, transaction);
    if (!this.open.has(key) && !this.decided.has(key)) this.open.set(key, { node, sinceUs: this.world.now(), state });
  }

  samples({ endUs, service }: MeasuredRun) {
    const longestUs = this.lengths.reduce((most, each) => Math.max(most, each), 0);
    const usualUs = Math.min(UNUSUAL_FACTOR * longestUs, service.rule.deadlineUs);
    const unfinished = [...this.open.values()]
      .filter(({ node, state }) => state !== 'lost' && !this.world.isDown(node))
      .filter(({ state, sinceUs }) => state === 'asked' || endUs - sinceUs > usualUs)
      .map(({ sinceUs }) => observedFor({ value: null, fault: null }, endUs - sinceUs));
    return { [IN_DOUBT_TIME]: [...this.lengths, ...unfinished] };
  }
}

function keyOf(node: NodeId, transaction: string): string {
  return `${node} ${transaction}`;
}
