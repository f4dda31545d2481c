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
  wait,
} from '../../../core/protocol/narration/reasons.ts';
import type { PicturedEvent } from '../../../core/protocol/picture.ts';
import { describeCommand } from '../../../core/protocol/picture-labels.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import { ballotOrderOf, formatBallot, type NamedBallot } from '../shared/picture.ts';
import { quorumOf } from '../shared/quorums.ts';
import type { Command } from './messages.ts';

type NamedVote = { readonly ballot: NamedBallot; readonly value: Command };
/** The fields of the messages. Each type of message has some of them. */
interface Fields {
  readonly ballot: NamedBallot;
  readonly promised: NamedBallot;
  readonly first: number;
  readonly commands: readonly Command[];
  readonly votes: readonly (NamedVote & { readonly slot: number })[];
}

export function multiPaxosExplainers(context: ExplainerContext): readonly Explainer[] {
  return [
    perServer(() => new AcceptorReasons(context), context),
    perServer((name) => new LeaderReasons(name, context), context),
    explainLearner,
  ];
}

const promiseIn = ({ disk }: Handler) => disk?.cells.get('promised') as NamedBallot | undefined;

class AcceptorReasons {
  private readonly context: ExplainerContext;
  /** The promise on its disk when the current request arrived. */
  private promised: NamedBallot | undefined;

  constructor(context: ExplainerContext) {
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const { trigger } = handler;
    if (event === trigger) this.promised = promiseIn(handler);
    switch (labelOf(event)) {
      case 'vote': {
        if (labelOf(trigger) !== 'deliver Prepare') return;
        const { ballot } = trigger!.message as Fields;
        return this.agree('promise', `promises ballot ${formatBallot(ballot)}`, ballot, handler);
      }
      case 'map accepted': {
        if (labelOf(trigger) !== 'deliver Accept') return;
        const { ballot, value } = event.value as NamedVote;
        const action = `votes for ${describeCommand(value)} in slot ${event.key} and ballot ${formatBallot(ballot)}`;
        return this.agree('vote', action, ballot, handler);
      }
      case 'send Rejected': {
        const { ballot, promised } = event.message as Fields;
        return wait('rejection', `rejects ballot ${formatBallot(ballot)}`, `it has promised ${formatBallot(promised)}`);
      }
      case 'mark prepare-disregarded': {
        const because = this.promised && `the leader of ballot ${formatBallot(this.promised)} was active recently`;
        return notable('ignored candidate', `ignores the candidate ${trigger!.from}`, because ?? null);
      }
      default:
        return;
    }
  }

  private agree(kind: string, action: string, ballot: NamedBallot, { disk }: Handler): Reason {
    const { promised, context } = this;
    if (promised === undefined) return routine(kind, action, disk === undefined ? null : 'it had promised nothing');
    const isLower = ballotOrderOf(context)(ballot, promised) < 0;
    return (isLower ? breach : routine)(kind, action, `its highest promise was ${formatBallot(promised)}`);
  }
}

/** What a candidate or leader has heard in one ballot. */
interface Attempt {
  readonly ballot: NamedBallot;
  /** The votes that each promise reports. */
  readonly promises: Map<unknown, Fields['votes']>;
  /** The replicas that have accepted each proposal, by its first slot. */
  readonly voters: Map<number, Set<unknown>>;
  isLeading: boolean;
}

class LeaderReasons {
  private readonly name: string;
  private readonly context: ExplainerContext;
  private attempt: Attempt | undefined;

  constructor(name: string, context: ExplainerContext) {
    this.name = name;
    this.context = context;
  }

  explain(event: PicturedEvent, handler: Handler): Reason | undefined {
    const label = labelOf(event);
    const { attempt } = this;
    if (label === 'crash' || label === 'role') this.enterRole(event, handler);
    const { trigger } = handler;
    const message = trigger?.message as Fields | undefined;
    if (attempt === undefined) return;
    const isOfAttempt = isEqual(message?.ballot, attempt.ballot);
    switch (label) {
      case 'role':
        return event.role === 'follower' ? withdrawalFrom(attempt, trigger) : undefined;
      case 'deliver Promise':
        if (isOfAttempt && !attempt.isLeading) attempt.promises.set(event.from, message!.votes);
        return;
      case 'map accepted':
        return attempt.isLeading ? this.propose(attempt, Number(event.key), event.value as NamedVote) : undefined;
      case 'deliver Accepted':
        return isOfAttempt && attempt.isLeading ? this.count(attempt, event, handler) : undefined;
      case 'paxos:learn': {
        if (labelOf(trigger) !== 'deliver Accepted' || !isOfAttempt) return;
        const voters = namesOf(attempt.voters.get(message!.first)!);
        return routine(
          'learning',
          learningIn(event),
          `it has the votes of ${voters} in ${formatBallot(attempt.ballot)}`,
        );
      }
      case 'mark preempted': {
        const because = `${trigger!.from} has promised ${formatBallot(message!.promised)}`;
        return notable('preemption', `abandons ballot ${formatBallot(attempt.ballot)}`, because);
      }
      default:
        return;
    }
  }

  private enterRole({ role }: PicturedEvent, handler: Handler): void {
    const ballot = promiseIn(handler);
    if (role === 'leader' && this.attempt !== undefined) {
      this.attempt.isLeading = true;
    } else if (role === 'candidate' && ballot !== undefined) {
      const own = [...(handler.disk!.maps?.get('accepted') ?? [])].map(([slot, vote]) => ({
        ...(vote as NamedVote),
        slot: Number(slot),
      }));
      this.attempt = { ballot, promises: new Map([[this.name, own]]), voters: new Map(), isLeading: false };
    } else {
      this.attempt = undefined;
    }
  }

  /** A leader votes for its proposal before it sends it. */
  private propose({ promises }: Attempt, slot: number, vote: NamedVote | undefined): Reason | undefined {
    if (vote == null) return;
    const action = `proposes ${describeCommand(vote.value)} in slot ${slot}`;
    const source = `the promises of ${namesOf(promises.keys())}`;
    const compare = ballotOrderOf(this.context);
    const [highest] = [...promises.values()]
      .flat()
      .filter((each) => each.slot === slot)
      .sort((a, b) => compare(b.ballot, a.ballot));
    if (highest === undefined) {
      const facts = `${source} report no vote in this slot`;
      return vote.value === null ? notable('hole', action, facts) : routine('proposal', action, facts);
    }
    const facts = `the highest vote in ${source} is for ${describeCommand(highest.value)} in ${formatBallot(highest.ballot)}`;
    return (isEqual(highest.value, vote.value) ? notable : breach)('adoption', action, facts);
  }

  /** The leader's own vote is durable before its Accept messages leave. */
  private count(attempt: Attempt, { from, message }: PicturedEvent, { leadsTo }: Handler): Reason | undefined {
    const { first } = message as Fields;
    const { options, servers } = this.context;
    const voters = attempt.voters.getOrInsertComputed(first, () => new Set<unknown>([this.name]));
    const needed = quorumOf(2, options, servers.length);
    if (voters.has(from) || voters.add(from).size >= needed || leadsTo('paxos:learn')) return;
    const because = `it has ${voters.size} of the ${needed} votes that it needs`;
    return routine('minority', `does not learn slot ${first} yet`, because);
  }
}

/** A rejection has its own reason. */
function withdrawalFrom({ ballot, isLeading }: Attempt, trigger: PicturedEvent | undefined): Reason | undefined {
  if (trigger?.timer === 'Heartbeat') return notable('step down', 'steps down', 'no quorum has responded in time');
  const other = (trigger?.message as Partial<Fields> | undefined)?.ballot;
  if (other === undefined || isEqual(other, ballot)) return;
  const because = `${trigger!.from} is in ballot ${formatBallot(other)}`;
  if (isLeading) return notable('step down', 'steps down', because);
  return routine('withdrawal', `abandons ballot ${formatBallot(ballot)}`, because);
}

const learningIn = ({ value, slot }: PicturedEvent) => `learns ${describeCommand(value as Command)} in slot ${slot}`;

const explainLearner: Explainer = (event, { trigger, disk, rest }) => {
  if (event.kind !== 'paxos:learn') return;
  const source = { 'deliver Decided': trigger?.from, 'deliver Promise': 'a promise' }[labelOf(trigger)];
  if (source === undefined) return;
  const report = `${source} reports that it is chosen`;
  if (disk === undefined || labelOf(rest()[0]) !== 'mark learned-past-hole')
    return routine('learning', learningIn(event), report);
  const because = `${report}, but it cannot execute it before it learns slot ${disk.log.length + 1}`;
  return routine('gap', learningIn(event), because);
};
