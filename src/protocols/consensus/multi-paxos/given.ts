import { givenCommand, NO_OP } from '../../../core/models/given-commands.ts';
import type { GivenDefinition, StateFields, WrittenBallot, WrittenVote } from '../../../core/protocol/examples.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import { compareBallots, NO_BALLOT } from '../shared/ballot.ts';
import { brokenByVotes, completeBallots, type GivenBallots, PAXOS_RULES, premisesOf } from '../shared/given-votes.ts';
import type { Vote } from '../shared/vote.ts';
import type { Command } from './messages.ts';

interface Written {
  readonly promised?: WrittenBallot;
  /** The votes, keyed by slot. */
  readonly accepted?: Readonly<Record<number, WrittenVote | null>>;
}

export const REPLICA_FIELDS: StateFields = { promised: 'ballot', accepted: 'votes' };

/** One promise for all slots, and a vote in each slot. No replica has learned a value yet. */
export const multiPaxosGiven: GivenDefinition = {
  fields: () => REPLICA_FIELDS,
  complete(states: readonly Written[], cluster) {
    const votesOf = ({ accepted = {} }: Written) => Object.values(accepted).filter((vote) => vote !== null);
    const allVotes = states.flatMap(votesOf);
    // A leader accepts its own proposals.
    const proposerOf = (round: number) => {
      const voter = states.findIndex((state) => votesOf(state).some(({ ballot }) => ballot.round === round));
      return Math.max(0, voter) as NodeId;
    };
    const slots = [...new Set(states.flatMap(({ accepted = {} }) => Object.keys(accepted).map(Number)))];
    const voteIn = (slot: number, id: number, ballots: GivenBallots) => {
      const vote = states[id]!.accepted?.[slot];
      return vote ? ballots.vote(vote) : null;
    };
    const written = { promises: states.map(({ promised }) => promised), votes: allVotes, proposerOf };
    const { ballots, impossible, wrongDefault, defaults, conditions } = completeBallots(written, cluster, (tried) => {
      const promises = written.promises.map((promised) => tried.promise(promised));
      const [first] = slots.flatMap((slot) => {
        const acceptors = cluster.servers.map(({ name }, id) => ({
          id,
          name,
          promised: promises[id]!,
          accepted: voteIn(slot, id, tried),
        }));
        return [...brokenByVotes(acceptors, cluster)].map((broken) => ({
          ...broken,
          reason: `in slot ${slot}, ${broken.reason}`,
        }));
      });
      return first;
    });
    const promises = written.promises.map((promised) => ballots.promise(promised));
    const names = [...new Set(allVotes.map(({ value }) => value))];
    const commandOf = (name: string): Command => (name === NO_OP ? null : givenCommand(name, names.indexOf(name)));
    const highestRound = Math.max(...promises.map(({ round }) => round));
    const omitsPromise = allVotes.length > 0 && states.some(({ promised }) => promised === undefined);
    return {
      impossible,
      wrongDefault,
      conditions,
      premises: premisesOf(allVotes),
      isInitial: highestRound === 0,
      rules: PAXOS_RULES,
      defaults: [...defaults, ...(omitsPromise ? ['an omitted promise is the highest accepted ballot'] : [])],
      write({ id, disk, sync, observe }) {
        if (highestRound === 0) return;
        const votes = slots.flatMap((slot) => {
          const vote = voteIn(slot, id, ballots);
          return vote === null ? [] : { slot, ballot: vote.ballot, value: commandOf(vote.value) };
        });
        // The properties must see an acceptor's votes in the order of their ballots, and its promise last.
        for (const { slot, ...vote } of votes.sort((a, b) => compareBallots(a.ballot, b.ballot))) {
          observe({ kind: 'paxos:given', promised: vote.ballot, accepted: vote });
          disk.map<Vote<Command>, number>('accepted').set(slot, vote);
          sync();
        }
        observe({ kind: 'paxos:given', promised: promises[id]!, accepted: null });
        disk.cell('promised', NO_BALLOT).value = promises[id]!;
        disk.cell('round', 0).value = highestRound;
      },
    };
  },
};
