import type { Listener } from '../../sim/listening/listener.ts';
import type { Observations } from '../../sim/listening/observation.ts';
import type { Microseconds, NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { BallotsDefinition } from '../measured-protocol.ts';
import type { MeasuredProtocol } from '../metric.ts';
import {
  cutShortIf,
  defineMetrics,
  ifAny,
  type MeasuredRun,
  type Meter,
  type MetricsContext,
  periodSample,
  type Sample,
  timeSample,
} from '../metric.ts';
import { isDecisionCutShort } from '../timeline/cut-short.ts';
import { NEVER } from '../timeline/periods.ts';
import { quorumClockOf } from '../timeline/quorum-time.ts';

export const BALLOTS_TO_DECIDE = 'ballots-to-decide';
export const DECISION_TIME = 'decision-time';
export const QUORUM_TO_DECISION = 'quorum-to-decision-time';

/** A protocol with a replicated log has no single decision to measure. */
export const decidesOnce = ({ ballots, replicatedLog }: MeasuredProtocol) =>
  ballots !== undefined && replicatedLog === null;

const appliesTo = (protocol: MeasuredProtocol) =>
  decidesOnce(protocol) || protocol.observes?.includes('paxos:learn') === true;

function countFor(world: World, protocol: MeasuredProtocol): BallotCount {
  return protocol.ballots === undefined ? new ReportedBallots(world) : new BallotCount(world, protocol.ballots);
}

export const ballots = defineMetrics(
  {
    [BALLOTS_TO_DECIDE]: {
      unit: 'count',
      about: 'The number of ballots that were started in a run before any node learned the decision.',
      words: ['ballots'],
      appliesTo,
    },
    'decision-time': {
      unit: 'ms',
      about:
        'Per run: time from the first ballot until any node learns the decision. Unlike quorum-to-decision-time, it includes time without a majority.',
      isDetail: true,
      appliesTo,
    },
    'duel-time': {
      unit: 'ms',
      about: "Per contended run: time from a second proposer's first ballot until the decision.",
      words: ['duel'],
      isDetail: true,
      appliesTo,
    },
    'messages-per-decision': {
      furtherFigure: { rank: 11, statistic: 'p50' },
      unit: 'count',
      about:
        'The number of messages sent in protocol phases 1 and 2, including rejections, divided by the number of instances decided in the run.',
      appliesTo: (protocol) => protocol.ballots !== undefined,
    },
  },
  ({ world, protocol }) => countFor(world, protocol),
);

export const deciding = defineMetrics(
  {
    [QUORUM_TO_DECISION]: {
      mainFigure: { rank: 2, statistic: 'p50' },
      unit: 'ms',
      about:
        'Per run: time from the first ballot until any node learns the decision. A period in which faults leave no proposer with a majority is subtracted, unless it never ends.',
      revision: 3,
      words: ['decision'],
      appliesTo,
    },
  },
  (context) => {
    const count = ballotsBeforeDecision(context);
    return {
      samples: (run) => ({
        [QUORUM_TO_DECISION]: timeToDecide(count, run, acceptorsOf(context)).map((sample) =>
          untilDecision(sample, count, run, context),
        ),
      }),
    };
  },
);

export function ballotsBeforeDecision({ protocol, shared }: MetricsContext): BallotCount {
  return shared('ballots before the decision', (world) =>
    decidesOnce(protocol) ? new WitnessedBallots(world, protocol.ballots!) : countFor(world, protocol),
  );
}

/** Returns a function that measures the time to the decision from each fault that begins before it. */
export function timesToDecision(context: MetricsContext): (run: MeasuredRun) => readonly Sample[] {
  if (!appliesTo(context.protocol)) return () => [];
  const count = ballotsBeforeDecision(context);
  return (run) => {
    const { timeline, endUs } = run;
    if (!count.isMeasurable) return [];
    const decidedUs = count.decidedUs ?? NEVER;
    return timeline.faults
      .filter(({ fromUs, endsOthers }) => fromUs < decidedUs && !endsOthers)
      .map((fault) => timeSample({ fromUs: fault.fromUs, fault }, decidedUs, endUs))
      .map((sample) => untilDecision(sample, count, run, context));
  };
}

/** Makes a time until the decision a lower limit if the end of a fault cut it short. */
function untilDecision(sample: Sample, count: BallotCount, { timeline }: MeasuredRun, context: MetricsContext): Sample {
  const { decidedUs: timeUs, learner } = count;
  if (timeUs === null || learner === null || sample.period === undefined) return sample;
  const decision = {
    timeUs,
    learner,
    heardUs: count.heardUs.get(learner) ?? new Map<NodeId, Microseconds>(),
    proposers: playersOf(context.protocol.leastCluster?.from, context.world) ?? [...count.proposers],
    acceptors: acceptorsOf(context),
  };
  return cutShortIf(isDecisionCutShort(decision, sample.period.fromUs, timeline), sample);
}

/** Returns undefined if the protocol does not say which nodes vote. */
function acceptorsOf({ protocol, world }: MetricsContext): readonly NodeId[] | undefined {
  return playersOf(protocol.leastCluster?.to, world);
}

function playersOf(role: string | undefined, world: World): readonly NodeId[] | undefined {
  const players = role === undefined ? [] : world.members.filter((node) => world.plays(node, role));
  return players.length > 0 ? players : undefined;
}

function timeToDecide(
  { firstBallotUs, decidedUs, proposers, isMeasurable }: BallotCount,
  { timeline, endUs }: MeasuredRun,
  acceptors: readonly NodeId[] | undefined,
) {
  if (firstBallotUs === null || !isMeasurable) return [];
  const period = quorumClockOf([...proposers], timeline, acceptors)(firstBallotUs, decidedUs ?? endUs);
  return [periodSample(period, null, decidedUs !== null)];
}

/** Counts ballots until the first decision, and messages per decision. */
export class BallotCount implements Listener, Meter {
  /** The number of slots that any node knows to be decided. */
  decisions = 0;
  /** Ballots started before the first decision. */
  ballots = 0;
  /** The time at which the first ballot started, or null if no ballot started. */
  firstBallotUs: Microseconds | null = null;
  /** The time at which a second proposer started a ballot, or null if there was no second proposer. */
  duelSinceUs: Microseconds | null = null;
  /** The time at which a node first learned a decision, or null if no node did. */
  decidedUs: Microseconds | null = null;
  /** @internal The node that learned it. It is null for programs, which do not show who could have proposed. */
  learner: NodeId | null = null;
  /** @internal When each node last received a message from each node before the first decision. */
  readonly heardUs = new Map<NodeId, Map<NodeId, Microseconds>>();
  /** The nodes that started a ballot before the first decision. */
  readonly proposers = new Set<NodeId>();
  /** @internal False if a run does not show whether anything was decided. */
  isMeasurable = true;
  protected readonly world: World;
  private readonly definition: BallotsDefinition;

  constructor(world: World, definition: BallotsDefinition) {
    this.world = world;
    this.definition = definition;
  }

  /** The number of ballot messages sent so far. */
  get messages(): number {
    return this.definition.messages.reduce((sum, type) => sum + this.world.sent(type), 0);
  }

  onRole(node: NodeId, { role }: Observations['role']): void {
    if (role !== this.definition.role || this.decidedUs !== null) return;
    this.ballots += 1;
    this.firstBallotUs ??= this.world.now();
    this.proposers.add(node);
    if (this.proposers.size > 1) this.duelSinceUs ??= this.world.now();
  }

  onCommit(node: NodeId, { index }: Observations['commit']): void {
    if (this.decidedUs === null && this.heardUs.has(node)) this.learner = node;
    this.decidedUs ??= this.world.now();
    this.decisions = Math.max(this.decisions, index);
  }

  samples() {
    const { decidedUs, decisions, isMeasurable } = this;
    const until = (fromUs: Microseconds | null) =>
      fromUs === null || !isMeasurable ? [] : [decidedUs === null ? null : decidedUs - fromUs];
    return {
      [BALLOTS_TO_DECIDE]: isMeasurable ? [decidedUs === null ? null : this.ballots] : [],
      'decision-time': until(this.firstBallotUs),
      'duel-time': until(this.duelSinceUs),
      'messages-per-decision': ifAny(decisions === 0 ? null : this.messages / decisions),
    };
  }
}

/** Also records whom each node hears from. Only this class listens to deliveries, because that slows a long run. */
class WitnessedBallots extends BallotCount {
  onDeliver(from: NodeId, to: NodeId): void {
    if (this.decidedUs === null) this.heardUs.getOrInsertComputed(to, () => new Map()).set(from, this.world.now());
  }
}

interface OfBallot {
  readonly ballot?: { readonly node: NodeId; readonly name?: string };
}

/** A program does not report that it starts a ballot, so a ballot counts from its first promise or vote. */
class ReportedBallots extends BallotCount {
  override isMeasurable = false;
  /** The acceptors that have voted in each ballot. */
  private readonly voters = new Map<string, Set<NodeId>>();
  private readonly owners = new Set<NodeId>();

  constructor(world: World) {
    super(world, { role: '', messages: [] });
  }

  onPaxosPromise(node: NodeId, { ballot }: OfBallot): void {
    if (ballot?.name === undefined || this.decidedUs !== null) return;
    if (this.firstBallotUs === null) this.isMeasurable = true;
    this.firstBallotUs ??= this.world.now();
    // A ballot need not name its proposer, so the acceptors that it has reached stand in for that node.
    this.proposers.add(node);
    if (!this.voters.has(ballot.name)) this.voters.set(ballot.name, new Set());
    this.ballots = this.voters.size;
    this.owners.add(ballot.node);
    if (this.owners.size > 1) this.duelSinceUs ??= this.world.now();
  }

  onPaxosVote(node: NodeId, vote: OfBallot): void {
    if (vote.ballot?.name === undefined || this.decidedUs !== null) return;
    this.onPaxosPromise(node, vote);
    const voters = this.voters.get(vote.ballot.name)!.add(node);
    // The program may have decided without reporting it, which must not look like an endless wait.
    if (2 * voters.size > this.world.peersOf!(node).length) this.isMeasurable = false;
  }

  onPaxosLearn(): void {
    this.decidedUs ??= this.world.now();
    this.isMeasurable = this.firstBallotUs !== null;
  }
}
