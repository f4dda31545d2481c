import { plural } from '../../../core/base/text/quantities.ts';
import { DurableWrites } from '../../../core/models/durable-writes.ts';
import type {
  ClusterPainter,
  ClusterPicture,
  PictureContext,
  PicturedEvent,
  PicturedMessage,
  PicturedNode,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { NOT_SYNCED, NOT_SYNCED_LEGEND } from '../../../core/protocol/picture-labels.ts';
import { Polls, pollNotes } from '../../../core/protocol/polls.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import {
  ballotNotation,
  cellsOf,
  colourOfBallot,
  formatBallot,
  isChosen,
  type NamedBallot,
  type Proposal,
  VoteCount,
} from '../shared/picture.ts';
import { quorumOf } from '../shared/quorums.ts';
import { PHASE_1, PHASE_2, paxosNarrators } from './narrators.ts';

type State = {
  readonly phase: 'idle' | 'preparing' | 'accepting';
  readonly ballot: NamedBallot | null;
  readonly promised: NamedBallot | null;
  readonly accepted: { readonly ballot: NamedBallot; readonly value: string } | null;
  readonly learned: string | null;
};

/**
 * The table lists the latest ballots, the latest ballots that have votes, and the first ballot that chose each value.
 * Ballots with votes are listed because even a single vote can determine which value a later ballot must propose.
 */
const RECENT_BALLOTS = 4;
const VOTED_BALLOTS = 6;

/** Lists the promises and votes of each ballot, and states which value is chosen. */
class BallotPainter implements ClusterPainter<State> {
  private readonly context: PictureContext;
  private readonly votes = new VoteCount();
  private readonly writes = new DurableWrites();
  private readonly phase1 = new Polls(PHASE_1);
  private readonly phase2 = new Polls(PHASE_2);
  /** The ballots in ascending order, each with the acceptors that promised it. */
  private readonly ballots: { readonly ballot: NamedBallot; readonly promisers: Set<string> }[] = [];

  constructor(context: PictureContext) {
    this.context = context;
  }

  onEvent(event: PicturedEvent): boolean {
    for (const write of this.writes.onEvent(event).durable) this.onDurable(write);
    const isCounted = [this.phase1.onEvent(event), this.phase2.onEvent(event)].some(Boolean);
    if (event.kind !== 'send') return this.votes.onEvent(event).length > 0 || isCounted || event.kind === 'durable';
    const { type, ballot, value } = event.message as PicturedMessage & { readonly ballot?: NamedBallot };
    if (ballot === undefined) return false;
    const promisers = this.promisersOf(ballot);
    if (type === 'Promise') promisers.add(event.node!);
    // An acceptor with a bug may announce a vote that it has not stored.
    if (type === 'Accepted') this.votes.proposalOf(1, ballot, value as string).voters.add(event.node!);
    return true;
  }

  /** The promises and votes of a given state are on the disks, but no message has announced them. */
  private onDurable({ node, name, value }: PicturedEvent): void {
    if (!value) return;
    if (name === 'accepted') this.promisersOf((value as Proposal).ballot);
    else if (name === 'promised' && (value as NamedBallot).round > 0) this.promisersOf(value as NamedBallot).add(node!);
  }

  private promisersOf(ballot: NamedBallot): Set<string> {
    const { servers } = this.context;
    const compare = ({ round, node }: NamedBallot) =>
      round - ballot.round || servers.indexOf(node) - servers.indexOf(ballot.node);
    let at = this.ballots.length - 1;
    while (at >= 0 && compare(this.ballots[at]!.ballot) > 0) at -= 1;
    if (at >= 0 && compare(this.ballots[at]!.ballot) === 0) return this.ballots[at]!.promisers;
    const promisers = new Set<string>();
    this.ballots.splice(at + 1, 0, { ballot, promisers });
    return promisers;
  }

  draw(nodes: readonly PicturedNode<State>[]): ClusterPicture {
    const acceptors = nodes.filter((node) => node.plays('acceptor'));
    const proposals = this.votes.slots.get(1) ?? [];
    const chosen = proposals
      .filter((proposal) => isChosen(proposal, acceptors.length, this.context))
      .filter(({ value }, index, all) => all.findIndex((other) => other.value === value) === index);
    const votedIn = (ballot: NamedBallot) =>
      proposals.filter((each) => each.ballot.round === ballot.round && each.ballot.node === ballot.node);
    const recent = this.ballots.slice(-RECENT_BALLOTS);
    const voted = [...chosen, ...proposals.slice(-VOTED_BALLOTS)];
    const listed = this.ballots.filter(
      (each) =>
        this.ballots.length <= RECENT_BALLOTS + VOTED_BALLOTS ||
        recent.includes(each) ||
        voted.some(({ ballot }) => ballot.round === each.ballot.round && ballot.node === each.ballot.node),
    );
    const rows = listed.flatMap(({ ballot }): readonly Proposal[] =>
      votedIn(ballot).length > 0
        ? votedIn(ballot)
        : [{ slot: 1, ballot, value: null, voters: new Set(), syncing: new Set() }],
    );
    const omitted = this.ballots.length - listed.length;
    const inPhase = (phase: State['phase']) => nodes.filter(({ status }) => status?.phase === phase);
    return {
      ...(chosen.length === 0 ? this.undecided(proposals, acceptors.length) : headlineOf(chosen, acceptors.length)),
      isReady: inPhase('accepting').length > 0,
      notes: {
        ...pollNotes(this.phase1, 'promises received', inPhase('preparing')),
        ...pollNotes(this.phase2, 'votes received', inPhase('accepting')),
      },
      table: {
        title: 'Ballots',
        legend: `${omitted === 0 ? '' : `${omitted} of ${this.ballots.length} omitted · `}○ promised · ● accepted · ${NOT_SYNCED_LEGEND}`,
        columns: ['ballot', 'value', ...acceptors.map(({ name }) => name), 'votes'],
        rows: rows.map((each) => cellsOf(each, acceptors, this.context, (node) => this.promiseCell(node, each.ballot))),
      },
    };
  }

  private promiseCell(acceptor: PicturedNode<State>, ballot: NamedBallot): string {
    if (this.promisersOf(ballot).has(acceptor.name)) return '○';
    if (!isEqual(acceptor.status?.promised, ballot)) return '';
    return isSynced(acceptor, 'promised') ? '○' : NOT_SYNCED;
  }

  private undecided(proposals: readonly Proposal[], acceptors: number): ClusterPicture {
    const needed = plural(quorumOf(2, this.context.options, acceptors), 'vote');
    const isSyncing = proposals.some(({ syncing }) => syncing.size > 0);
    return { headline: { text: 'no value is chosen' }, detail: `no ballot has ${needed}${isSyncing ? ' synced' : ''}` };
  }
}

/** Returns false if a crash would take the cell back to an earlier value. */
function isSynced(node: PicturedNode<State>, cell: 'promised' | 'accepted'): boolean {
  const durable = node.durable(cell);
  return durable === undefined || isEqual(durable, node.status![cell]);
}

function headlineOf(chosen: readonly Proposal[], acceptors: number): ClusterPicture {
  const first = chosen[0]!;
  if (chosen.length > 1) {
    const detail = chosen.map(({ value, ballot }) => `${value} in ${formatBallot(ballot)}`).join(', ');
    return { headline: { text: `${chosen.length} values are chosen`, colour: 'bad' }, detail };
  }
  return {
    headline: { text: `${first.value} is chosen`, colour: 'good' },
    detail: `${first.voters.size} of ${acceptors} accepted it in ${formatBallot(first.ballot)}`,
  };
}

export const paxosPicture: PictureDefinition<State> = {
  ...ballotNotation,
  timers: ['Propose'],
  node(node, context) {
    const { status, role } = node;
    const { phase, ballot, promised, accepted, learned } = status!;
    const promise = isSynced(node, 'promised') ? 'promised' : `${NOT_SYNCED} promising`;
    const vote = isSynced(node, 'accepted') ? 'accepted' : `${NOT_SYNCED} accepting`;
    const acceptor = [
      ...(promised === null ? [] : [`${promise} ${formatBallot(promised)}`]),
      ...(accepted === null ? [] : [`${vote} ${formatBallot(accepted.ballot)} ${accepted.value}`]),
    ];
    if (learned !== null) return { text: `learned ${learned}`, details: acceptor, colour: 'good', isHighlighted: true };
    if (phase !== 'idle' && ballot !== null) {
      const text = `phase ${phase === 'preparing' ? 1 : 2} of ${formatBallot(ballot)}`;
      return { text, details: acceptor, colour: colourOfBallot(ballot, context), isHighlighted: true };
    }
    const [text = role, ...details] = acceptor;
    return { text, details, colour: promised === null ? 0 : colourOfBallot(promised, context) };
  },
  cluster: (context) => new BallotPainter(context),
  observation({ kind, ballot, value }) {
    if (kind === 'paxos:propose') return `wants to propose ${value}`;
    if (kind === 'paxos:promise') return `promises ballot ${formatBallot(ballot as NamedBallot)}`;
    if (kind === 'paxos:vote') return `votes for ${value} in ballot ${formatBallot(ballot as NamedBallot)}`;
    return kind === 'paxos:learn' ? `learns ${value}` : undefined;
  },
  narrators: paxosNarrators,
};
