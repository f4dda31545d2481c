import { countBelow, countUpTo } from '../../base/collections/sorted.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import {
  defineMetrics,
  type MeasuredProtocol,
  type MeasuredRun,
  type Meter,
  periodSample,
  type Sample,
} from '../metric.ts';
import type { Fault } from '../timeline/timeline.ts';

export const IN_DOUBT_TIME = 'in-doubt-time';
/** A fault blocks so few of a run's transactions that no percentile over all votes shows them. */
export const LONGEST_DOUBT = 'in-doubt-time.longest';
export const BLOCKED_TIME = 'blocked-time';

/** A wait at the end of a run is an ordinary commit in progress, unless it is this many times the longest other wait. */
const UNUSUAL_FACTOR = 2;

const appliesTo = (protocol: MeasuredProtocol) =>
  protocol.transactions !== undefined || protocol.observes !== undefined;

export const inDoubt = defineMetrics(
  {
    [IN_DOUBT_TIME]: {
      unit: 'ms',
      per: 'vote',
      mainFigure: { rank: 8, statistic: 'max' },
      about: 'Per participant and transaction: time from its yes vote until it learns the decision.',
      words: ['doubt', 'uncertain'],
      isDetail: (measured) => Boolean(measured[LONGEST_DOUBT]?.count),
      appliesTo,
    },
    [LONGEST_DOUBT]: {
      unit: 'ms',
      about: 'Per fault: the longest in-doubt-time that overlaps the fault.',
      revision: 2,
      afterFault: { about: () => 'from vote to decision' },
      appliesTo,
    },
    [BLOCKED_TIME]: {
      unit: 'ms',
      about:
        'Per blocked participant: its in-doubt-time. A participant is blocked if it has to ask for the decision, or waits for longer than the outage threshold.',
      revision: 2,
      words: ['blocked', 'blocking'],
      isDetail: true,
      appliesTo: (protocol) => protocol.transactions !== undefined,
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
  hasAsked: boolean;
}

interface Wait {
  readonly sinceUs: Microseconds;
  readonly lengthUs: Microseconds;
  readonly isFinished: boolean;
  readonly hasAsked: boolean;
}

class Doubts implements Listener, Meter {
  private readonly world: World;
  private readonly open = new Set<Doubt>();
  /** By transaction and node. A decision is kept, because a program may repeat its vote, as when it replays its log. */
  private readonly known = new Map<string, (Doubt | 'decided')[]>();
  private readonly finished: Wait[] = [];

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
    const doubt = this.nodesOf(transaction)[node];
    if (typeof doubt !== 'object') return;
    doubt.state = 'asked';
    doubt.hasAsked = true;
  }

  onCrash(node: NodeId): void {
    for (const doubt of this.open) if (doubt.node === node && doubt.state !== 'reported') doubt.state = 'lost';
  }

  onTransactionDecided(node: NodeId, { transaction }: OfTransaction): void {
    const nodes = this.nodesOf(transaction);
    const doubt = nodes[node];
    nodes[node] = 'decided';
    if (typeof doubt !== 'object') return;
    this.finished.push(waitOf(doubt, this.world.now(), true));
    this.open.delete(doubt);
  }

  private begin(node: NodeId, transaction: string, state: Doubt['state']): void {
    const nodes = this.nodesOf(transaction);
    if (nodes[node] !== undefined) return;
    const doubt = { node, sinceUs: this.world.now(), state, hasAsked: false };
    nodes[node] = doubt;
    this.open.add(doubt);
  }

  private nodesOf(transaction: string): (Doubt | 'decided')[] {
    return this.known.getOrInsertComputed(String(transaction), () => new Array(this.world.servers.length));
  }

  samples({ endUs, timeline, service }: MeasuredRun) {
    const longest = longestOf(this.finished);
    const longestUs = longest?.lengthUs ?? 0;
    const usualUs = Math.min(UNUSUAL_FACTOR * longestUs, service.rule.outageThresholdUs);
    const unfinished = [...this.open]
      .filter(({ node, state }) => state !== 'lost' && !this.world.isDown(node))
      .filter(({ state, sinceUs }) => state === 'asked' || endUs - sinceUs > usualUs)
      .map((doubt) => waitOf(doubt, endUs, false));
    const waits = [...this.finished, ...unfinished];
    return {
      // A run has thousands of votes, so only the longest wait and the unfinished ones keep their periods.
      [IN_DOUBT_TIME]: waits.map((wait) =>
        wait.isFinished && wait !== longest ? wait.lengthUs : sampleOf(wait, wait.isFinished, null),
      ),
      [LONGEST_DOUBT]: longestDuring(timeline.faults, waits),
      [BLOCKED_TIME]: waits
        .filter(({ hasAsked, lengthUs }) => hasAsked || lengthUs > service.rule.outageThresholdUs)
        .map((wait) => sampleOf(wait, wait.isFinished, null)),
    };
  }
}

function waitOf({ sinceUs, hasAsked }: Doubt, untilUs: Microseconds, isFinished: boolean): Wait {
  return { sinceUs, lengthUs: untilUs - sinceUs, isFinished, hasAsked };
}

/** Passes over the faults and the waits together, in the order of their starts. */
function longestDuring(faults: readonly Fault[], waits: readonly Wait[]): readonly Sample[] {
  if (faults.length === 0) return [];
  const sorted = waits.toSorted((a, b) => a.sinceUs - b.sinceUs);
  const starts = sorted.map(({ sinceUs }) => sinceUs);
  let passed = 0;
  let inProgress: readonly Wait[] = [];
  return faults.flatMap(({ id, fromUs, untilUs }) => {
    const begun = countBelow(starts, fromUs);
    inProgress = inProgress
      .concat(sorted.slice(passed, begun))
      .filter(({ sinceUs, lengthUs }) => sinceUs + lengthUs >= fromUs);
    passed = begun;
    const overlapping = inProgress.concat(sorted.slice(begun, countUpTo(starts, untilUs)));
    const areFinished = overlapping.every(({ isFinished }) => isFinished);
    return overlapping.length === 0 ? [] : [sampleOf(longestOf(overlapping)!, areFinished, id)];
  });
}

function longestOf(waits: readonly Wait[]): Wait | undefined {
  return waits.reduce((longest, wait) => (wait.lengthUs > longest!.lengthUs ? wait : longest), waits[0]);
}

function sampleOf({ sinceUs, lengthUs }: Wait, isFinished: boolean, fault: number | null): Sample {
  return periodSample({ fromUs: sinceUs, untilUs: sinceUs + lengthUs }, fault, isFinished);
}
