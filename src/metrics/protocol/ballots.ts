import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { BallotsDefinition } from '../measured-protocol.js';
import type { MeasuredProtocol } from '../metric.js';
import { defineMetrics, ifAny, type MeasuredRun, type Meter, observedFor } from '../metric.js';
import { timeWithQuorum } from '../quorum-time.js';

export const DECISION_TIME = 'decision-time';
export const QUORUM_TO_DECISION = 'quorum-to-decision-time';

/** A protocol with a replicated log has no single decision to measure. */
export const decidesOnce = ({ ballots, replicatedLog }: MeasuredProtocol) =>
  ballots !== undefined && replicatedLog === null;

export const ballots = defineMetrics(
  {
    'ballots-to-decide': {
      unit: 'count',
      about: 'The number of ballots that were started in a run before any node learned the decision.',
      words: ['ballots'],
      appliesTo: decidesOnce,
    },
    'decision-time': {
      unit: 'ms',
      about:
        'Per run: time from the first ballot until any node learns the decision. Superseded by quorum-to-decision-time.',
      supersededBy: QUORUM_TO_DECISION,
      appliesTo: decidesOnce,
    },
    'duel-time': {
      unit: 'ms',
      about: "Per contended run: time from a second proposer's first ballot until the decision.",
      words: ['duel'],
      isDetail: true,
      appliesTo: decidesOnce,
    },
    'messages-per-decision': {
      unit: 'count',
      about:
        'The number of messages sent in protocol phases 1 and 2, including rejections, divided by the number of instances decided in the run.',
      appliesTo: (protocol) => protocol.ballots !== undefined,
    },
  },
  ({ world, protocol }) => new BallotCount(world, protocol.ballots!),
);

export const deciding = defineMetrics(
  {
    [QUORUM_TO_DECISION]: {
      unit: 'ms',
      about:
        'Per run: time from the first ballot until any node learns the decision, without the time in which faults keep every proposer from a majority.',
      words: ['decision'],
      appliesTo: decidesOnce,
    },
  },
  ({ protocol, shared }) => {
    const count = shared('ballots before the decision', (world) => new BallotCount(world, protocol.ballots!));
    return { samples: (run) => ({ [QUORUM_TO_DECISION]: timeToDecide(count, run) }) };
  },
);

function timeToDecide({ firstBallotUs, decidedUs, proposers }: BallotCount, { episodes, endUs }: MeasuredRun) {
  if (firstBallotUs === null) return [];
  const timeUs = timeWithQuorum([...proposers], episodes, firstBallotUs, decidedUs ?? endUs);
  return [observedFor({ value: decidedUs === null ? null : timeUs, fault: null }, timeUs)];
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
  /** The nodes that started a ballot before the first decision. */
  readonly proposers = new Set<NodeId>();
  private readonly world: World;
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

  onCommit(_node: NodeId, { index }: Observations['commit']): void {
    this.decidedUs ??= this.world.now();
    this.decisions = Math.max(this.decisions, index);
  }

  samples() {
    const { decidedUs, decisions } = this;
    const until = (fromUs: Microseconds | null) =>
      fromUs === null ? [] : [decidedUs === null ? null : decidedUs - fromUs];
    return {
      'ballots-to-decide': [decidedUs === null ? null : this.ballots],
      'decision-time': until(this.firstBallotUs),
      'duel-time': until(this.duelSinceUs),
      'messages-per-decision': ifAny(decisions === 0 ? null : this.messages / decisions),
    };
  }
}
