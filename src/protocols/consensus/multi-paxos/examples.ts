import { GIVEN_SESSIONS, NO_OP } from '../../../core/models/given-commands.ts';
import {
  type Cluster,
  type ExamplesDefinition,
  nextLeader,
  type OutcomesDefinition,
  type Ruling,
  type ServerView,
} from '../../../core/protocol/examples.ts';
import { type Ballot, compareBallots, NO_BALLOT } from '../shared/ballot.ts';
import { quorumOf } from '../shared/quorums.ts';
import type { Vote } from '../shared/vote.ts';
import { multiPaxosGiven, REPLICA_FIELDS } from './given.ts';
import type { Command } from './messages.ts';
import { MultiPaxos } from './multi-paxos.ts';

type Votes = Readonly<Record<number, Vote<string>>>;

/** What a leader proposes in a slot beyond all reported votes. */
const NEW_COMMAND = 'a new command';

function nameOf(command: Command): string {
  if (command === null) return NO_OP;
  const { f, key, value } = command.operation;
  if (command.session >= GIVEN_SESSIONS) return f;
  return [f, key, value === null ? '' : JSON.stringify(value)].filter(Boolean).join(' ');
}

function slotsIn(servers: readonly ServerView[]): readonly number[] {
  const last = Math.max(0, ...servers.flatMap(({ accepted }) => Object.keys(accepted as Votes).map(Number)));
  return Array.from({ length: last }, (_, at) => at + 1);
}

function votesIn(slot: number, servers: readonly ServerView[]): readonly Vote<string>[] {
  return servers.flatMap(({ accepted }) => (accepted as Votes)[slot] ?? []);
}

function inSlot(value: string, slot: number): string {
  return `${value} in slot ${slot}`;
}

function slotOf(outcome: string): number {
  return Number(outcome.split(' ').at(-1));
}

/** Only a leader adds votes, so without one the votes that a quorum can report decide each slot. */
function ruleOut(outcome: string, start: readonly ServerView[], { options }: Cluster): Ruling | null {
  const quorum = quorumOf(1, options, start.length);
  const running = start.filter(({ down }) => !down);
  if (running.length < quorum)
    return { reason: `a leader needs ${quorum} promises, and only ${running.length} can be made` };
  if (running.some(({ role }) => role === 'leader')) return null;
  const slot = slotOf(outcome);
  const votes = votesIn(slot, running);
  const withoutVote = running.length - votes.length;
  const isReported = ({ ballot }: Vote) =>
    withoutVote + votes.filter((other) => compareBallots(other.ballot, ballot) <= 0).length >= quorum;
  if (votes.some((vote) => inSlot(vote.value, slot) === outcome && isReported(vote))) return null;
  if (withoutVote < quorum) return { reason: 'every quorum of running replicas reports another value for that slot' };
  return {
    reason:
      'no quorum reports it; a slot without a reported vote gets a no-op if a later slot has one, and otherwise a new command',
  };
}

function learnedSlots(start: readonly ServerView[], { servers }: Cluster): string | null {
  const learned = start.flatMap(({ down, chosen }, id) => {
    const { length } = chosen as readonly string[];
    if (down || length === 0) return [];
    return `${servers[id]!.name} has learned ${length === 1 ? 'slot 1' : `slots 1 to ${length}`}`;
  });
  return learned.length === 0
    ? null
    : `A leader proposes nothing in a slot that it has learned: ${learned.join(', ')}.`;
}

const nextElected = nextLeader('leader');
const oneCandidate = {
  // A candidate whose ballot is too low learns of a higher one from a rejection, and can succeed with its second.
  timers: { Leader: 2 },
  rankOf: ({ round, promised }: ServerView) => Math.max(round as number, (promised as Ballot).round),
};

/** Asks what the next leader does with each slot that has a vote, or precedes one. */
const recoveredSlots: OutcomesDefinition = {
  ...oneCandidate,
  predicate: 'be proposed, or kept as chosen, by the next leader',
  withoutOutcome: 'No replica can be the next leader',
  ruleOut,
  caveatIn: learnedSlots,
  overview(possible) {
    const valuesIn = (slot: number) =>
      possible.filter((each) => slotOf(each) === slot).map((each) => each.slice(0, -inSlot('', slot).length));
    return [...new Set(possible.map(slotOf))].map((slot) => `slot ${slot}: ${valuesIn(slot).join(' or ')}`);
  },
  candidates(start) {
    const slots = slotsIn(start);
    return slots.flatMap((slot) => {
      const values = votesIn(slot, start).map(({ value }) => value);
      return [...values, ...(slot < slots.length ? [NO_OP] : []), NEW_COMMAND].map((value) => inSlot(value, slot));
    });
  },
  outcomesIn(now, start, cluster) {
    const [name] = nextElected.outcomesIn(now, start, cluster);
    if (name === undefined) return [];
    // A new leader has voted for its own proposal in each open slot for which its pipeline has room.
    const { accepted, chosen, planned } = now[cluster.servers.findIndex((server) => server.name === name)]!;
    const valueIn = (slot: number) =>
      (chosen as readonly string[])[slot - 1] ??
      (planned as Record<number, string>)[slot] ??
      (accepted as Votes)[slot]?.value;
    return slotsIn(start).map((slot) => inSlot(valueIn(slot) ?? NEW_COMMAND, slot));
  },
};

export const multiPaxosExamples: ExamplesDefinition = {
  given: {
    ...multiPaxosGiven,
    complete: (states, cluster) => ({
      ...multiPaxosGiven.complete(states, cluster),
      ...(states.some(({ accepted }) => Object.values(accepted ?? {}).some(Boolean)) && { outcomes: recoveredSlots }),
    }),
  },
  goalFields: { ...REPLICA_FIELDS, chosen: 'values' },
  read(disk, process) {
    const planned = process instanceof MultiPaxos ? MultiPaxos.plannedBy(process) : [];
    const accepted = disk.map<Vote<Command>, number>('accepted');
    const log = disk.log<Command>('log');
    const votes = [...accepted.keys()].map((slot) => {
      const { ballot, value } = accepted.get(slot)!;
      return [slot, { ballot, value: nameOf(value) }];
    });
    return {
      promised: disk.cell('promised', NO_BALLOT).value,
      accepted: Object.fromEntries(votes),
      planned: Object.fromEntries(planned.map(([slot, command]) => [slot, nameOf(command)])),
      round: disk.cell('round', 0).value,
      chosen: Array.from({ length: log.length }, (_, at) => (at + 1 < log.firstIndex ? '?' : nameOf(log.at(at + 1)!))),
    };
  },
  outcomes: { ...nextElected, ...oneCandidate },
};
