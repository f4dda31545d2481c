import type { Request } from '../../../core/models/client.ts';
import { DurableWrites } from '../../../core/models/durable-writes.ts';
import type {
  ClusterPicture,
  PictureContext,
  PicturedEvent,
  PicturedNode,
  PictureText,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { answered, describeCommand, NOT_SYNCED } from '../../../core/protocol/picture-labels.ts';
import { ballotOfEpoch } from './ballot.ts';
import { quorumOf } from './quorums.ts';
import { nameOfValue, type Value } from './vote.ts';

/** A ballot as it appears in a trace, with the proposer's name in place of its ID. */
export type NamedBallot = { readonly round: number; readonly node: string };

export function formatBallot({ round, node }: NamedBallot): string {
  return `(${round}, ${node})`;
}

/** All ballots of one proposer have the same colour. */
export function colourOfBallot({ node }: NamedBallot, { servers }: PictureContext): number {
  return servers.indexOf(node) + 1;
}

const REPLIES = ['Promise', 'Accepted', 'Rejected'];

/** Picture fields that format ballots as `(3, n2)` in node labels, messages and stored values. */
export const ballotNotation: Pick<PictureDefinition, 'epochName' | 'formatEpoch' | 'formatValue' | 'message'> = {
  epochName: 'ballot',
  formatEpoch(epoch, { servers }) {
    const { round, node } = ballotOfEpoch(epoch);
    return formatBallot({ round, node: servers[node] ?? '?' });
  },
  formatValue(value) {
    if (typeof value.round !== 'number' || typeof value.node !== 'string' || Object.keys(value).length > 2) return;
    return value.round === 0 ? 'none' : formatBallot(value as NamedBallot);
  },
  message({ type, ballot, value }, context) {
    const parts = [type, ballot && formatBallot(ballot as NamedBallot), typeof value === 'string' && value];
    const text = parts.filter(Boolean).join(' ');
    if (REPLIES.includes(type)) return { text, ...answered(type !== 'Rejected') };
    return ballot === undefined ? { text } : { text, colour: colourOfBallot(ballot as NamedBallot, context) };
  },
};

/** The votes for one value in one ballot of one slot. */
export interface Proposal {
  readonly slot: number;
  readonly ballot: NamedBallot;
  readonly value: Value;
  readonly voters: Set<string>;
  /** The acceptors that have written this vote, but have not synced it. */
  readonly syncing: Set<string>;
}

/**
 * Counts every vote that was ever cast. The acceptors' current state is not enough, because a value stays chosen when
 * its voters go on to vote in higher ballots. A vote counts once it is durable.
 */
export class VoteCount {
  /** The proposals for which an acceptor has written a vote, by slot. */
  readonly slots = new Map<number, Proposal[]>();
  private readonly writes = new DurableWrites();

  /** Returns the proposals for which the event writes, syncs or loses a vote. */
  onEvent(event: PicturedEvent): readonly Proposal[] {
    const { durable, lost } = this.writes.onEvent(event);
    const acceptor = event.node!;
    const written = this.proposalsIn([event]);
    const cast = this.proposalsIn(durable);
    const settled = [...cast, ...this.proposalsIn(lost)];
    for (const { syncing, voters } of written) if (!voters.has(acceptor)) syncing.add(acceptor);
    for (const { syncing } of settled) syncing.delete(acceptor);
    for (const { voters } of cast) voters.add(acceptor);
    return [...written, ...settled];
  }

  private proposalsIn(writes: readonly PicturedEvent[]): readonly Proposal[] {
    return writes.flatMap(({ kind, name, key, value }) => {
      if (name !== 'accepted' || value === null || value === undefined) return [];
      const vote = value as { readonly ballot: NamedBallot; readonly value: Value };
      return this.proposalOf(kind === 'map' ? Number(key) : 1, vote.ballot, vote.value);
    });
  }

  proposalOf(slot: number, ballot: NamedBallot, value: Value): Proposal {
    const proposals = this.slots.getOrInsert(slot, []);
    const known = proposals.find(
      (each) => formatBallot(each.ballot) === formatBallot(ballot) && nameOfValue(each.value) === nameOfValue(value),
    );
    if (known !== undefined) return known;
    const proposal: Proposal = { slot, ballot, value, voters: new Set(), syncing: new Set() };
    proposals.push(proposal);
    return proposal;
  }
}

export function isChosen({ voters }: Proposal, acceptors: number, { options }: PictureContext): boolean {
  return voters.size >= quorumOf(2, options, acceptors);
}

export function describeValue(value: Value): string {
  return typeof value === 'string' ? value : describeCommand(value as Request | null);
}

export type BallotOrder = (a: NamedBallot, b: NamedBallot) => number;

/** Orders ballots by round, and then by the position of their proposers among the servers. */
export function ballotOrderOf({ servers }: PictureContext): BallotOrder {
  return (a, b) => a.round - b.round || servers.indexOf(a.node) - servers.indexOf(b.node);
}

/** Names the voters of a proposal. */
export function describeChoice({ voters, ballot }: Proposal): string {
  return `${[...voters].sort().join(', ')} ${voters.size === 1 ? 'was' : 'were'} first to accept it in ballot ${formatBallot(ballot)}`;
}

/**
 * Returns the cells of a table row: the ballot, its value, one cell per acceptor, and the result.
 *
 * @param withoutVote returns the cell of an acceptor that has not written this vote
 */
export function cellsOf<State>(
  proposal: Proposal,
  acceptors: readonly PicturedNode<State>[],
  context: PictureContext,
  withoutVote: (acceptor: PicturedNode<State>) => string = () => '',
): NonNullable<ClusterPicture['table']>['rows'][number] {
  const { ballot, value, voters, syncing } = proposal;
  const result: PictureText = isChosen(proposal, acceptors.length, context)
    ? { text: 'chosen', colour: 'good' }
    : { text: `${voters.size} of ${acceptors.length}` };
  const cellOf = (acceptor: PicturedNode<State>): string => {
    if (voters.has(acceptor.name)) return '●';
    return syncing.has(acceptor.name) ? NOT_SYNCED : withoutVote(acceptor);
  };
  return [
    { text: formatBallot(ballot), colour: colourOfBallot(ballot, context) },
    voters.size + syncing.size === 0 ? '' : describeValue(value),
    ...acceptors.map(cellOf),
    result,
  ];
}
