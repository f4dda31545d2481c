import {
  breach,
  type Explainer,
  type ExplainerContext,
  type Handler,
  labelOf,
  namesOf,
  notable,
  perServer,
  type Reason,
  routine,
  step,
} from '../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../core/protocol/picture.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import { type BallotOrder, ballotOrderOf, formatBallot, type NamedBallot } from '../shared/picture.ts';
import { quorumOf } from '../shared/quorums.ts';

type NamedVote = { readonly ballot: NamedBallot; readonly value: string };
/** The fields of Paxos's messages. Each type of message has some of them. */
type Fields = NamedVote & { readonly promised: NamedBallot; readonly accepted: NamedVote | null };

export function paxosExplainers(context: ExplainerContext): readonly Explainer[] {
  const { roles, options } = context;
  const acceptors = roles.filter((role) => role === null || role === 'acceptor').length;
  const quorums = { promises: quorumOf(1, options, acceptors), votes: quorumOf(2, options, acceptors) };
  const compare = ballotOrderOf(context);
  return [
    perServer(() => new AcceptorReasons(compare), context),
    perServer(() => new ProposerReasons(compare, quorums), context),
    explainLearner,
  ];
}

const explainLearner: Explainer = ({ kind, value }, { trigger }) => {
  if (kind !== 'paxos:learn' || labelOf(trigger) !== 'deliver Decided') return;
  return routine('learning', `learns ${value}`, `${trigger!.from} reports that it is chosen`);
};

class AcceptorReasons {
  private readonly compare: BallotOrder;
  /** The highest ballot in the acceptor's responses, which binds it even if it forgets the ballot. */
  private announced: NamedBallot | undefined;
  /** The highest ballot that it has promised since it started. */
  private recent: NamedBallot | undefined;
  /** The promise on its disk when the current request arrived. */
  private stored: NamedBallot | undefined;

  constructor(compare: BallotOrder) {
    this.compare = compare;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { ballot, value, promised } = (event.message ?? event) as Fields;
    switch (labelOf(event)) {
      case 'crash':
        this.recent = undefined;
        return;
      case 'deliver Prepare':
      case 'deliver Accept':
        this.stored = handler.disk?.cells.get('promised') as NamedBallot | undefined;
        if (labelOf(event) === 'deliver Accept' || !isEqual(this.stored, ballot) || handler.rest().length > 0) return;
        return routine(
          'repetition',
          `ignores Prepare from ${event.from} for ballot ${formatBallot(ballot)}`,
          'it has already promised this ballot',
        );
      case 'send Promise':
      case 'send Accepted':
        this.announced = this.highest(this.announced, ballot);
        return;
      case 'paxos:promise':
        return this.agree('promise', `promises ballot ${formatBallot(ballot)}`, ballot, handler);
      case 'paxos:vote':
        return this.agree('vote', `votes for ${value} in ballot ${formatBallot(ballot)}`, ballot, handler);
      case 'mark vote-refused':
        return this.refuse(handler);
      case 'send Rejected':
        return notable(
          'rejection',
          `rejects ballot ${formatBallot(ballot)}`,
          `it has promised ${formatBallot(promised)}`,
        );
      default:
        return;
    }
  }

  /** An acceptor that has promised a higher ballot sends a rejection, which has its own reason. */
  private refuse({ trigger, disk }: Handler): Reason | undefined {
    if (disk === undefined || labelOf(trigger) !== 'deliver Accept') return;
    const { ballot } = trigger!.message as Fields;
    const promised = this.highest(this.stored);
    if (promised !== undefined && this.compare(promised, ballot) > 0) return;
    const facts = `it has promised ${promised === undefined ? 'nothing' : formatBallot(promised)}`;
    return notable('refusal', `refuses to vote in ballot ${formatBallot(ballot)}`, facts);
  }

  private agree(kind: string, action: string, ballot: NamedBallot, { disk }: Handler): Reason {
    const before = this.highest(this.announced, this.recent, this.stored);
    this.recent = this.highest(this.recent, ballot);
    if (before === undefined) return step(kind, action, disk === undefined ? null : 'it had promised nothing');
    const facts = `its highest promise was ${formatBallot(before)}`;
    return (this.compare(ballot, before) < 0 ? breach : step)(kind, action, facts);
  }

  private highest(...ballots: readonly (NamedBallot | undefined)[]): NamedBallot | undefined {
    return ballots
      .flatMap((ballot) => (ballot?.round ? ballot : []))
      .sort(this.compare)
      .at(-1);
  }
}

interface Attempt {
  readonly ballot: NamedBallot;
  readonly promises: Map<unknown, NamedVote | null>;
  readonly votes: Set<unknown>;
  awaits: 'promises' | 'votes' | null;
  hasProposed: boolean;
}

class ProposerReasons {
  private readonly compare: BallotOrder;
  private readonly quorums: Readonly<Record<'promises' | 'votes', number>>;
  private attempt: Attempt | undefined;

  constructor(compare: BallotOrder, quorums: ProposerReasons['quorums']) {
    this.compare = compare;
    this.quorums = quorums;
  }

  explain(event: PicturedEvent, { trigger, leadsTo }: Handler): Reason | undefined {
    const label = labelOf(event);
    const message = event.message as Fields | undefined;
    const isOtherBallot = message !== undefined && !isEqual(message.ballot, this.attempt?.ballot);
    if (label === 'crash') this.attempt = undefined;
    if (label === 'send Prepare' && isOtherBallot) {
      this.attempt = {
        ballot: message.ballot,
        promises: new Map(),
        votes: new Set(),
        awaits: 'promises',
        hasProposed: false,
      };
    }
    const { attempt } = this;
    const isResponse = label === 'deliver Promise' || label === 'deliver Accepted';
    if (isResponse && isOtherBallot) return this.ignore(event);
    if (attempt === undefined || isOtherBallot) return;
    switch (label) {
      case 'deliver Promise':
        // Later promises can arrive while the Accept messages wait for a sync, but the value is fixed by then.
        if (attempt.awaits !== 'promises') return;
        attempt.promises.set(event.from, message!.accepted);
        if (attempt.promises.size >= this.quorums.promises) attempt.awaits = 'votes';
        return;
      case 'deliver Accepted':
        attempt.votes.add(event.from);
        return;
      case 'send Accept':
        return attempt.hasProposed ? undefined : this.propose(attempt, message!.value);
      case 'mark preempted': {
        const { ballot, promised } = trigger!.message as Fields;
        attempt.awaits = null;
        return step(
          'preemption',
          `abandons ballot ${formatBallot(ballot)}`,
          `${trigger!.from} has promised ${formatBallot(promised)}`,
        );
      }
      case 'timeout Propose':
        return leadsTo('role') ? this.timeOut(attempt) : undefined;
      case 'paxos:learn':
        return labelOf(trigger) === 'deliver Accepted' ? this.learn(attempt, `learns ${event.value}`) : undefined;
      default:
        return;
    }
  }

  private ignore({ from, message }: PicturedEvent): Reason {
    const { type, ballot } = message as Fields & { readonly type: string };
    const own =
      this.attempt === undefined ? 'it has restarted' : `it has started ballot ${formatBallot(this.attempt.ballot)}`;
    return routine('stale response', `ignores ${type} from ${from} for ballot ${formatBallot(ballot)}`, own);
  }

  private learn(attempt: Attempt, action: string): Reason {
    const { votes, ballot } = attempt;
    if (votes.size < this.quorums.votes) return breach('decision', action, this.shortfall(attempt, 'votes'));
    return routine('learning', action, `it has the votes of ${namesOf(votes)} in ${formatBallot(ballot)}`);
  }

  private propose(attempt: Attempt, value: string): Reason {
    const { ballot, promises } = attempt;
    attempt.hasProposed = true;
    attempt.awaits &&= 'votes';
    const action = `proposes ${value} in ballot ${formatBallot(ballot)}`;
    if (promises.size < this.quorums.promises) return breach('proposal', action, this.shortfall(attempt, 'promises'));
    const source = `the promises of ${namesOf(promises.keys())}`;
    const [highest] = [...promises.values()]
      .flatMap((vote) => vote ?? [])
      .sort((a, b) => this.compare(b.ballot, a.ballot));
    if (highest === undefined) return step('proposal', action, `${source} report no vote`);
    const facts = `the highest vote in ${source} is for ${highest.value} in ${formatBallot(highest.ballot)}`;
    return (highest.value === value ? notable : breach)('adoption', action, facts);
  }

  private timeOut(attempt: Attempt): Reason | undefined {
    const { ballot, awaits } = attempt;
    attempt.awaits = null;
    if (awaits === null) return;
    return notable('timeout', `times out in ballot ${formatBallot(ballot)}`, this.shortfall(attempt, awaits));
  }

  private shortfall(attempt: Attempt, what: 'promises' | 'votes'): string {
    return `it has ${attempt[what].size} of the ${this.quorums[what]} ${what} that it needs`;
  }
}
