import type {
  ClusterPainter,
  ClusterPicture,
  PictureContext,
  PictureDefinition,
  PicturedEvent,
  PicturedNode,
} from '../../kit/picture.js';
import { COMMAND_LEGEND, entryOfCommand } from '../../kit/picture-labels.js';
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

type State = { readonly ballot: NamedBallot | null; readonly chosen: number };

const TABLE_ROWS = 5;

/** Lists the votes in the first slot that has no chosen value, and in the slots near it. */
class SlotPainter implements ClusterPainter<State> {
  private readonly context: PictureContext;
  private readonly votes = new VoteCount();
  /** The highest slot up to which every slot has a chosen value. */
  private chosen = 0;
  private picture: ClusterPicture | null = null;

  constructor(context: PictureContext) {
    this.context = context;
  }

  onEvent(event: PicturedEvent): boolean {
    if (!this.votes.onEvent(event)) return false;
    this.picture = null;
    return true;
  }

  draw(nodes: readonly PicturedNode<State>[]): ClusterPicture {
    if (this.picture !== null) return this.picture;
    const { slots } = this.votes;
    while (slots.get(this.chosen + 1)?.some((proposal) => isChosen(proposal, nodes))) this.chosen += 1;
    const open: Proposal[] = [];
    for (let slot = this.chosen + 1; slot <= this.chosen + TABLE_ROWS; slot += 1) open.push(...(slots.get(slot) ?? []));
    const shown = open.slice(0, TABLE_ROWS - 1);
    for (let slot = this.chosen; slot > 0 && shown.length < TABLE_ROWS; slot -= 1) shown.unshift(...slots.get(slot)!);
    const chosen = this.chosen === 1 ? 'slot 1 is chosen' : `slots 1 to ${this.chosen} are chosen`;
    this.picture = {
      ...(this.chosen === 0 ? {} : { detail: chosen }),
      table: {
        title: 'Slots',
        legend: '● accepted',
        columns: ['slot', 'ballot', 'value', ...nodes.map(({ name }) => name), 'votes'],
        rows: shown.map((each) => [String(each.slot), ...cellsOf(each, undefined, nodes, this.context)]),
      },
    };
    return this.picture;
  }
}

export const multiPaxosPicture: PictureDefinition<State> = {
  ...ballotNotation,
  timers: ['Leader', 'Heartbeat'],
  node({ role, status }, context) {
    const { ballot } = status!;
    if (ballot === null) return { text: role, colour: 0 };
    return { text: role, details: [`promised ${formatBallot(ballot)}`], colour: colourOfBallot(ballot, context) };
  },
  log: { legend: COMMAND_LEGEND, entry: entryOfCommand, committed: ({ chosen }) => chosen },
  cluster: (context) => new SlotPainter(context),
};
