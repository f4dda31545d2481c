import type { Listener } from '../../sim/listening/listener.js';
import type { Observations } from '../../sim/listening/observation.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { BallotsDefinition } from '../measured-protocol.js';
import type { MeasuredProtocol } from '../metric.js';
import { defineMetrics, ifAny, type Meter } from '../metric.js';

export const DECISION_TIME = 'decision-time';

/** A protocol with a replicated log has no single decision to measure. */
const decidesOnce = ({ ballots, replicatedLog }: MeasuredProtocol) => ballots !== undefined && replicatedLog === null;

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
      about: 'Per run: time from the first ballot until any node learns the decision.',
      words: ['decision'],
      appliesTo: decidesOnce,
    },
    'duel-time': {
      unit: 'ms',
      about: "Per contended run: time from a second proposer's first ballot until the decision.",
      words: ['duel'],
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
  private readonly world: World;
  private readonly definition: BallotsDefinition;
  private firstProposer: NodeId | null = null;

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
    this.firstProposer ??= node;
    if (node !== this.firstProposer) this.duelSinceUs ??= this.world.now();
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
