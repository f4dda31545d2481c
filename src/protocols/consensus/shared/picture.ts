import type { Request } from '../../../models/client.js';
import { DurableWrites } from '../../kit/durable-writes.js';
import type {
  ClusterPicture,
  PictureContext,
  PictureDefinition,
  PicturedEvent,
  PicturedNode,
  PictureText,
} from '../../kit/picture.js';
import { describeCommand } from '../../kit/picture-labels.js';
import { majorityOf } from '../../kit/quorum.js';
import { ballotOfEpoch } from './ballot.js';
import { nameOfValue, type Value } from './vote.js';

/** A ballot as it appears in a trace, with the proposer's name in place of its ID. */
export type NamedBallot = { readonly round: number; readonly node: string };

export function formatBallot({ round, node }: NamedBallot): string {
  return `(${round}, ${node})`;
}

/** All ballots of one proposer have the same colour. */
export function colourOfBallot({ node }: NamedBallot, { servers }: PictureContext): number {
  return servers.indexOf(node) + 1;
}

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
    return ballot === undefined ? { text } : { text, colour: colourOfBallot(ballot as NamedBallot, context) };
  },
};

/** The votes for one value in one ballot of one slot. */
export interface Proposal {
  readonly slot: number;
  readonly ballot: NamedBallot;
  readonly value: Value;
  readonly voters: Set<string>;
}

/**
 * Counts every vote that was ever cast. The acceptors' current state is not enough, because a value stays chosen when
 * its voters go on to vote in higher ballots. A vote counts once it is durable.
 */
export class VoteCount {
  /** The proposals with at least one vote, by slot. */
  readonly slots = new Map<number, Proposal[]>();
  private readonly writes = new DurableWrites();

  /** Returns true if the event casts a vote. */
  onEvent(event: PicturedEvent): boolean {
    let isCast = false;
    for (const { kind, name, key, value, node } of this.writes.onEvent(event).durable) {
      if (name !== 'accepted' || value === null || value === undefined) continue;
      const vote = value as { readonly ballot: NamedBallot; readonly value: Value };
      this.add(node!, kind === 'map' ? Number(key) : 1, vote.ballot, vote.value);
      isCast = true;
    }
    return isCast;
  }

  add(voter: string, slot: number, ballot: NamedBallot, value: Value): void {
    const proposals = this.slots.get(slot) ?? [];
    this.slots.set(slot, proposals);
    const known = proposals.find(
      (each) => formatBallot(each.ballot) === formatBallot(ballot) && nameOfValue(each.value) === nameOfValue(value),
    );
    if (known === undefined) proposals.push({ slot, ballot, value, voters: new Set([voter]) });
    else known.voters.add(voter);
  }
}

export function isChosen({ voters }: Proposal, acceptors: readonly unknown[]): boolean {
  return voters.size >= majorityOf(acceptors.length);
}

function describeValue(value: Value): string {
  return typeof value === 'string' ? value : describeCommand(value as Request | null);
}

/** Returns the cells of a table row: the ballot, its value, one cell per acceptor, and the result. */
export function cellsOf(
  proposal: Proposal,
  promisers: ReadonlySet<string> | undefined,
  acceptors: readonly PicturedNode<unknown>[],
  context: PictureContext,
): NonNullable<ClusterPicture['table']>['rows'][number] {
  const { ballot, value, voters } = proposal;
  const colour = colourOfBallot(ballot, context);
  const result: PictureText = isChosen(proposal, acceptors)
    ? { text: 'chosen', colour: 'good' }
    : { text: `${voters.size} of ${acceptors.length}` };
  return [
    { text: formatBallot(ballot), colour },
    voters.size === 0 ? '' : describeValue(value),
    ...acceptors.map(({ name }) => (voters.has(name) ? '●' : promisers?.has(name) ? '○' : '')),
    result,
  ];
}
