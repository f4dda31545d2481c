import { electionNarrator, replicationNarrator } from '../../../core/protocol/narrators.ts';
import type { EntryLabel, MessageLabel, PictureContext, PicturedMessage } from '../../../core/protocol/picture.ts';
import type { PictureDefinition } from '../../../core/protocol/picture-definition.ts';
import { answered, colouredBy, describeCommand, entryOfEpoch } from '../../../core/protocol/picture-labels.ts';
import { type PollRule, Polls, pollNotes } from '../../../core/protocol/polls.ts';
import { BasicRaft } from './basic-raft.ts';
import type { Entry } from './messages.ts';

type State = { readonly term: number; readonly commitIndex: number };

const ELECTION: PollRule = {
  request: 'RequestVote',
  response: 'RequestVoteReply',
  field: 'term',
  countsItself: true,
  counts: ({ granted }) => granted === true,
  ends: ({ kind }) => kind === 'role',
};

function labelOfMessage(message: PicturedMessage): MessageLabel {
  const { type, granted, success, entries, prevLogIndex } = message;
  const answer = granted ?? success;
  if (typeof answer === 'boolean') return answered(answer);
  const label = colouredBy('term')(message);
  if (!Array.isArray(entries) || entries.length === 0 || typeof prevLogIndex !== 'number') return label;
  const [first, last] = [prevLogIndex + 1, prevLogIndex + entries.length];
  return { ...label, text: `${type} ${first === last ? first : `${first}–${last}`}` };
}

function labelOfEntry({ term, command, members, learners }: Entry, { options }: PictureContext): EntryLabel {
  if (members !== undefined) {
    return entryOfEpoch(term, `members ${members.join(', ')}${learners ? `; learners ${learners.join(', ')}` : ''}`);
  }
  // Figure 2 has no no-ops, so such an entry comes from a given state, which names only its term.
  if (command === null && options.textbook) return { text: String(term), colour: term };
  return entryOfEpoch(term, describeCommand(command));
}

export const raftPicture: PictureDefinition<State> = {
  epochName: 'term',
  timers: ['Election', 'Heartbeat'],
  // A follower enters a new term without announcing a role, so the term comes from the status.
  node: ({ role, status }) => ({
    text: status!.term === 0 ? role : `${role} · term ${status!.term}`,
    colour: status!.term,
  }),
  message: labelOfMessage,
  log: {
    legend: 'number and colour: term',
    entry: labelOfEntry,
    committed: ({ commitIndex }) => commitIndex,
    progress(node, { servers }) {
      if (!(node instanceof BasicRaft) || node.role !== 'leader') return [];
      return node.recipients.map((id) => {
        const { nextIndex, matchIndex } = node.progress[id]!;
        return { follower: servers[id]!, nextIndex, matchIndex };
      });
    },
  },
  cluster() {
    const polls = new Polls(ELECTION);
    return {
      onEvent: (event) => polls.onEvent(event) !== undefined,
      draw: (nodes) => ({
        notes: pollNotes(
          polls,
          'votes',
          nodes.filter(({ role }) => role === 'candidate'),
        ),
      }),
    };
  },
  narrators: (context) => [electionNarrator(ELECTION, 'votes', context), replicationNarrator('leader', context)],
};
