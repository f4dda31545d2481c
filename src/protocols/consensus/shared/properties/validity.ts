import { type PropertyContext, type PropertyDefinition, reportViolation } from '../../../../core/checkers/property.ts';
import { EXTRA_LOAD_SESSIONS } from '../../../../core/models/extra-load.ts';
import type { Hears, Listener } from '../../../../core/sim/listening/listener.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { Given, Proposes } from '../observations.ts';
import { nameOfValue, type Value } from '../vote.ts';
import { CHOSEN } from './subjects.ts';
import { type CastVote, type ChoiceWatcher, VotesCast } from './votes-cast.ts';

/** @internal */
export class Validity implements Listener, Hears<'paxos:propose', Proposes>, ChoiceWatcher {
  private readonly context: PropertyContext;
  private readonly proposed: Set<string>;
  /** The latest sequence number invoked in each session. Sequence numbers start at 1. */
  private readonly latest = new Map<number, number>();

  /** @param noOps the values that need no proposal */
  constructor(context: PropertyContext, noOps: readonly string[] = []) {
    this.proposed = new Set(noOps);
    this.context = context;
    context.shared('votes cast', (world) => new VotesCast(world, context.options)).watchChoices(this);
  }

  onPaxosPropose(_node: NodeId, { value }: Proposes): void {
    this.proposed.add(value);
  }

  onPaxosGiven(_node: NodeId, { accepted }: Given): void {
    if (typeof accepted?.value === 'string') this.proposed.add(accepted.value);
  }

  onInvoke(_client: NodeId, { process, sequence }: Observations['invoke']): void {
    this.latest.set(process, sequence);
  }

  valueChosen(vote: CastVote): void {
    if (this.wasProposed(vote.value)) return;
    reportViolation(this.context, [vote.acceptor], {
      text: `${nameOfValue(vote.value)} was chosen in instance ${vote.slot}, but it was never proposed.`,
      indexes: [vote.slot],
    });
  }

  /**
   * No-ops come from the protocol itself, and requests injected by a flood have no client, so both always count as
   * proposed.
   */
  private wasProposed(value: Value): boolean {
    if (value === null) return true;
    if (typeof value === 'string') return this.proposed.has(value);
    return value.session >= EXTRA_LOAD_SESSIONS || value.sequence <= (this.latest.get(value.session) ?? 0);
  }
}

export const validity: PropertyDefinition = {
  name: 'validity',
  about:
    "Only a value that was proposed can be chosen: a proposer's own value, a client command, or a no-op that fills a gap.",
  source: 'Lamport, "Paxos Made Simple", 2001, section 2.1: "only a value that has been proposed may be chosen"',
  subject: CHOSEN,
  create: (context) => new Validity(context),
};
