import { electionNarrator } from '../../../core/protocol/narrators.ts';
import type {
  ClusterPainter,
  ClusterPicture,
  PictureContext,
  PicturedEvent,
  PicturedNode,
} from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import {
  COMMAND_LEGEND,
  entryOfCommand,
  NOT_SYNCED,
  NOT_SYNCED_LEGEND,
} from '../../../core/protocol/picture-labels.ts';
import { type PollRule, Polls, pollNotes } from '../../../core/protocol/polls.ts';
import type { Narrator, NarratorContext } from '../../../core/protocol/step-caption.ts';
import { isEqual } from '../../../core/sim/plain-data.ts';
import {
  ballotNotation,
  cellsOf,
  colourOfBallot,
  describeChoice,
  describeValue,
  formatBallot,
  isChosen,
  type NamedBallot,
  type Proposal,
  VoteCount,
} from '../shared/picture.ts';

type State = { readonly ballot: NamedBallot | null; readonly chosen: number };

const TABLE_ROWS = 5;

const PHASE_1: PollRule = {
  request: 'Prepare',
  response: 'Promise',
  field: 'ballot',
  countsItself: true,
  ends: ({ kind }) => kind === 'role',
};

/** Lists the votes in the first slot that has no chosen value, and in the slots near it. */
class SlotPainter implements ClusterPainter<State> {
  private readonly context: PictureContext;
  private readonly votes = new VoteCount();
  private readonly promises = new Polls(PHASE_1);
  /** The highest slot up to which every slot has a chosen value. */
  private chosen = 0;
  private picture: ClusterPicture | null = null;

  constructor(context: PictureContext) {
    this.context = context;
  }

  onEvent(event: PicturedEvent): boolean {
    const isCounted = this.promises.onEvent(event) !== undefined;
    if (this.votes.onEvent(event).length === 0) return isCounted;
    this.picture = null;
    return true;
  }

  draw(nodes: readonly PicturedNode<State>[]): ClusterPicture {
    this.picture ??= this.drawSlots(nodes);
    const candidates = nodes.filter(({ role }) => role === 'candidate');
    return { ...this.picture, notes: pollNotes(this.promises, 'promises', candidates) };
  }

  private drawSlots(nodes: readonly PicturedNode<State>[]): ClusterPicture {
    const { slots } = this.votes;
    while (slots.get(this.chosen + 1)?.some((proposal) => isChosen(proposal, nodes.length, this.context)))
      this.chosen += 1;
    const open: Proposal[] = [];
    for (let slot = this.chosen + 1; slot <= this.chosen + TABLE_ROWS; slot += 1) open.push(...(slots.get(slot) ?? []));
    const shown = open.slice(0, TABLE_ROWS - 1);
    for (let slot = this.chosen; slot > 0 && shown.length < TABLE_ROWS; slot -= 1) shown.unshift(...slots.get(slot)!);
    const chosen = this.chosen === 1 ? 'slot 1 is chosen' : `slots 1 to ${this.chosen} are chosen`;
    return {
      ...(this.chosen === 0 ? {} : { detail: chosen }),
      table: {
        title: 'Slots',
        legend: `● accepted · ${NOT_SYNCED_LEGEND}`,
        columns: ['slot', 'ballot', 'value', ...nodes.map(({ name }) => name), 'votes'],
        rows: shown.map((each) => [String(each.slot), ...cellsOf(each, nodes, this.context)]),
      },
    };
  }
}

/** Counts the votes in a slot until its value is chosen. Only a short example follows more than the first slot. */
function slotNarrator(context: NarratorContext): Narrator {
  const votes = new VoteCount();
  const acceptors = context.servers.length;
  const decided = new Set<number>();
  const isFollowed = (slot: number) => !decided.has(slot) && (slot === 1 || context.isShortExample === true);
  return (event) => {
    if (decided.has(1) && !context.isShortExample) return;
    const proposal = votes.onEvent(event).find(({ slot, voters }) => isFollowed(slot) && voters.has(event.node!));
    if (proposal === undefined) return;
    const isDecided = isChosen(proposal, acceptors, context);
    if (isDecided) decided.add(proposal.slot);
    const state = isDecided ? 'is chosen' : `has ${proposal.voters.size} of ${acceptors} votes`;
    const text = `In slot ${proposal.slot}, ${describeValue(proposal.value)} ${state}`;
    return { text, note: describeChoice(proposal), tone: isDecided ? 'good' : 'plain', weight: 2 };
  };
}

export const multiPaxosPicture: PictureDefinition<State> = {
  ...ballotNotation,
  timers: ['Leader', 'Heartbeat'],
  node({ role, status, durable }, context) {
    const { ballot } = status!;
    if (ballot === null) return { text: role, colour: 0 };
    const promise = isEqual(durable('promised') ?? ballot, ballot) ? 'promised' : `${NOT_SYNCED} promising`;
    return { text: role, details: [`${promise} ${formatBallot(ballot)}`], colour: colourOfBallot(ballot, context) };
  },
  log: { legend: COMMAND_LEGEND, entry: entryOfCommand, committed: ({ chosen }) => chosen },
  cluster: (context) => new SlotPainter(context),
  narrators: (context) => [electionNarrator(PHASE_1, 'promises', context), slotNarrator(context)],
};
