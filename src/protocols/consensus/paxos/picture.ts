import type {
  ClusterPainter,
  ClusterPicture,
  PictureContext,
  PictureDefinition,
  PicturedEvent,
  PicturedMessage,
  PicturedNode,
} from '../../kit/picture.js';
import {
  ballotNotation,
  cellsOf,
  colourOfBallot,
  formatBallot,
  isChosen,
  type NamedBallot,
  type Proposal,
  VoteCount,
} from '../shared/picture.js';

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
  /** The ballots in ascending order, each with the acceptors that promised it. */
  private readonly ballots: { readonly ballot: NamedBallot; readonly promisers: Set<string> }[] = [];

  constructor(context: PictureContext) {
    this.context = context;
  }

  onEvent(event: PicturedEvent): boolean {
    if (event.kind !== 'send') return this.votes.onEvent(event);
    const { type, ballot, value } = event.message as PicturedMessage & { readonly ballot?: NamedBallot };
    if (ballot === undefined) return false;
    const promisers = this.promisersOf(ballot);
    if (type === 'Promise') promisers.add(event.node!);
    // An acceptor with a bug may announce a vote that it has not stored.
    if (type === 'Accepted') this.votes.add(event.node!, 1, ballot, value as string);
    return true;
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
      .filter((proposal) => isChosen(proposal, acceptors))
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
      votedIn(ballot).length > 0 ? votedIn(ballot) : [{ slot: 1, ballot, value: null, voters: new Set() }],
    );
    const omitted = this.ballots.length - listed.length;
    return {
      ...headlineOf(chosen, acceptors.length),
      table: {
        title: 'Ballots',
        legend: `${omitted === 0 ? '' : `${omitted} of ${this.ballots.length} omitted · `}○ promised · ● accepted`,
        columns: ['ballot', 'value', ...acceptors.map(({ name }) => name), 'votes'],
        rows: rows.map((each) => cellsOf(each, this.promisersOf(each.ballot), acceptors, this.context)),
      },
    };
  }
}

function headlineOf(chosen: readonly Proposal[], acceptors: number): ClusterPicture {
  const [first] = chosen;
  if (first === undefined) {
    return { headline: { text: 'no value is chosen' }, detail: 'no ballot has the votes of a majority' };
  }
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
  node({ status, role }, context) {
    const { phase, ballot, promised, accepted, learned } = status!;
    const acceptor = [
      ...(promised === null ? [] : [`promised ${formatBallot(promised)}`]),
      ...(accepted === null ? [] : [`accepted ${formatBallot(accepted.ballot)} ${accepted.value}`]),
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
};
