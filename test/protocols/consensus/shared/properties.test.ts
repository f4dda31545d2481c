import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/core/checkers/property.ts';
import { EXTRA_LOAD_SESSIONS } from '../../../../src/core/models/extra-load.ts';
import type { Message } from '../../../../src/core/sim/message.ts';
import { type Ballot, epochOf } from '../../../../src/protocols/consensus/shared/ballot.ts';
import { agreement } from '../../../../src/protocols/consensus/shared/properties/agreement.ts';
import { learnOnlyChosen } from '../../../../src/protocols/consensus/shared/properties/learn-only-chosen.ts';
import { oneValuePerBallot } from '../../../../src/protocols/consensus/shared/properties/one-value-per-ballot.ts';
import { oneVote } from '../../../../src/protocols/consensus/shared/properties/one-vote.ts';
import { promiseKept } from '../../../../src/protocols/consensus/shared/properties/promise-kept.ts';
import { proposalIsSafe } from '../../../../src/protocols/consensus/shared/properties/proposal-is-safe.ts';
import { validity } from '../../../../src/protocols/consensus/shared/properties/validity.ts';
import type { Value, Vote } from '../../../../src/protocols/consensus/shared/vote.ts';
import { FakeWorld, id, Trial } from '../../../core/checkers/fake-world.ts';

const ballot = (round: number, node: number): Ballot => ({ round, node: id(node) });
const command = (sequence: number) =>
  ({ type: 'Request', session: 7, sequence, operation: { f: 'read', key: 'x1', value: null } }) as const;

/** Checks a property against five acceptors whose votes the test controls. */
class Acceptors extends Trial {
  constructor(property: PropertyDefinition, options = {}, world = new FakeWorld({ servers: 5 })) {
    super(property, world, null, options);
  }

  /** Writes a vote that is not durable yet. */
  writes(node: number, slot: number, [round, of]: readonly [number, number], value: Value): this {
    const vote: Vote = { ballot: ballot(round, of), value };
    this.world.diskOf(id(node)).map<Vote, number>('accepted').set(slot, vote);
    return this.tell('onMap', id(node), 'accepted', slot, vote);
  }

  votes(node: number, slot: number, of: readonly [number, number], value: Value): this {
    this.writes(node, slot, of, value);
    this.world.sync(node);
    return this.tell('onDurable', id(node), 1, true);
  }

  sends(node: number, type: string, [round, of]: readonly [number, number]): this {
    return this.tell('onSend', id(node), id(of), { type, ballot: ballot(round, of) } as Message);
  }

  gets(node: number, type: string, [round, of]: readonly [number, number]): this {
    return this.tell('onDeliver', id(node), id(of), { type, ballot: ballot(round, of) } as Message);
  }

  invokes(sequence: number): this {
    return this.tell('onInvoke', id(5), { process: 7, sequence, f: 'read', key: 'x1', value: null });
  }

  /** Writes the cell in which single-decree Paxos keeps its vote. */
  writesCell(node: number, vote: Vote | null): this {
    this.world.diskOf(id(node)).cell<Vote | null>('accepted', null).value = vote;
    return this.tell('onCell', id(node), 'accepted', vote);
  }

  /** Reports the state that a scenario gives an acceptor. */
  given(node: number, promised: Ballot, accepted: Vote | null): this {
    return this.emit('onPaxosGiven', node, { promised, accepted });
  }

  learns(node: number, slot: number, value: Value): this {
    return this.emit('onPaxosLearn', node, { kind: 'paxos:learn', slot, value });
  }
}

describe('agreement', () => {
  it('is violated by quorums for two values in different ballots', () => {
    const run = new Acceptors(agreement);
    for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], 'a');
    for (const node of [2, 3, 4]) run.votes(node, 1, [2, 1], 'b');
    expect(run.messages).toEqual([
      'two values were chosen in instance 1: a quorum voted for a in ballot (1, n1), and another for b in ballot (2, n2).',
    ]);
  });

  it('holds for the same value in a later ballot, a different value in another slot, and votes spread over ballots', () => {
    const run = new Acceptors(agreement);
    for (const node of [0, 1, 2])
      run.votes(node, 1, [1, 0], 'a').votes(node, 1, [2, 1], 'a').votes(node, 2, [2, 1], 'b');
    run.votes(3, 1, [3, 2], 'b').votes(4, 1, [4, 3], 'b').votes(0, 1, [5, 4], 'b');
    expect(run.messages).toEqual([]);
  });

  it('identifies a command by its session and its sequence number', () => {
    const learns = (value: Value) => new Acceptors(agreement).learns(0, 1, command(1)).learns(1, 1, value).messages;
    expect(learns(command(1))).toEqual([]);
    expect(learns(command(2))).toHaveLength(1);
    expect(learns({ ...command(1), session: 8 })).toHaveLength(1);
    expect(learns(null)).toHaveLength(1);
  });

  it('counts a repeated vote once, and ignores a vote lost in a crash', () => {
    const run = new Acceptors(agreement);
    for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], 'a');
    run.votes(3, 1, [2, 1], 'b').votes(3, 1, [2, 1], 'b').votes(4, 1, [2, 1], 'b');
    run.writes(0, 1, [2, 1], 'b').tell('onCrash', id(0), { lostWrites: 1 }).tell('onDurable', id(0), 1, true);
    expect(run.messages).toEqual([]);
  });

  it('is violated if one value is learned and another is chosen, in either order', () => {
    const choose = (run: Acceptors) => [0, 1, 2].reduce((each, node) => each.votes(node, 1, [1, 0], 'a'), run);
    const expected = ['n4 learned b in instance 1, but a quorum voted for a in ballot (1, n1).'];
    expect(choose(new Acceptors(agreement)).learns(3, 1, 'b').messages).toEqual(expected);
    expect(choose(new Acceptors(agreement).learns(3, 1, 'b')).messages).toEqual(expected);
    expect(choose(new Acceptors(agreement).learns(3, 1, 'a')).messages).toEqual([]);
  });

  it('is violated by a second chosen value, whose learner does not violate learn-only-chosen', () => {
    const violationsOf = (property: PropertyDefinition) => {
      const run = new Acceptors(property);
      for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], 'a');
      for (const node of [2, 3, 4]) run.votes(node, 1, [2, 1], 'b');
      return run.learns(4, 1, 'b').messages;
    };
    expect(violationsOf(agreement)[0]).toContain('two values were chosen');
    expect(violationsOf(learnOnlyChosen)).toEqual([]);
  });

  it('counts a vote that survives a torn write', () => {
    const run = new Acceptors(agreement);
    for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], 'a');
    run.votes(3, 1, [2, 1], 'b').votes(4, 1, [2, 1], 'b');
    run.writes(0, 1, [2, 1], 'b').writes(0, 2, [2, 1], 'c').tell('onCrash', id(0), { lostWrites: 1 });
    expect(run.messages).toHaveLength(1);
  });

  it('is violated by two learners that disagree, even if no value is chosen', () => {
    const second = (value: Value) => new Acceptors(agreement).learns(0, 1, 'a').when(10).learns(1, 1, value);
    expect(second('a').messages).toEqual([]);
    expect(second('b').evidence).toEqual([['n1 at 0', 'n2 at 10']]);
  });

  it.each([
    [1, 2],
    [2, 1],
  ])('shows both quorums and the proposer of the higher ballot (rounds %i and %i)', (first, second) => {
    const run = new Acceptors(agreement, { phase2Quorum: 1 });
    const epoch = epochOf(ballot(2, 4));
    run.when(10).tell('onRole', id(4), { role: 'leader', epoch });
    run.when(20).tell('onRole', id(0), { role: 'follower', epoch });
    run.votes(0, 1, [first, 4], 'a').votes(1, 1, [second, 4], 'b');
    expect(run.evidence).toEqual([['n5 at 10', 'n1 at 20', 'n2 at 20']]);
  });
});

describe('one-value-per-ballot and one-vote', () => {
  it('both reject an acceptor that votes for two values in one ballot', () => {
    for (const property of [oneValuePerBallot, oneVote]) {
      const run = new Acceptors(property).votes(0, 1, [1, 0], 'a').votes(0, 1, [1, 0], 'b');
      expect(run.violations[0]!.nodes).toContain(0);
    }
  });

  it('only the first rejects two acceptors that vote for different values', () => {
    const two = (property: PropertyDefinition) =>
      new Acceptors(property).votes(0, 1, [1, 0], 'a').votes(1, 1, [1, 0], 'b').messages;
    expect(two(oneVote)).toEqual([]);
    expect(two(oneValuePerBallot)).toEqual([
      'two values received votes in the same ballot of instance 1: n1 voted for a in ballot (1, n1), and n2 voted for b in ballot (1, n1).',
    ]);
  });

  it('allow a repeated vote, and a different value in another ballot or slot', () => {
    for (const property of [oneValuePerBallot, oneVote]) {
      const run = new Acceptors(property).votes(0, 1, [1, 0], command(1)).votes(0, 1, [1, 0], command(1));
      run.votes(0, 1, [1, 1], command(2)).votes(0, 2, [1, 0], command(2)).votes(1, 2, [1, 0], command(2));
      expect(run.messages).toEqual([]);
    }
  });
});

describe('promise-kept', () => {
  const plain = promiseKept({ promisesOwn: false });

  it('is violated by a vote below a promise, regardless of intervening events', () => {
    const run = new Acceptors(plain).sends(0, 'Promise', [2, 1]);
    run.tell('onCrash', id(0), { lostWrites: 0 }).votes(0, 1, [1, 4], 'a');
    expect(run.messages).toEqual([
      'n1 voted for a in ballot (1, n5) of instance 1, after it had promised ballot (2, n2).',
    ]);
  });

  it('compares rounds before nodes, and allows equal or higher ballots and votes by other acceptors', () => {
    const run = new Acceptors(plain).sends(0, 'Promise', [2, 3]).votes(0, 1, [2, 3], 'a').votes(0, 1, [3, 0], 'a');
    run.votes(1, 1, [1, 0], 'a');
    expect(run.messages).toEqual([]);
    expect(run.votes(0, 1, [2, 2], 'a').messages).toHaveLength(1);
  });

  it('treats starting a ballot as a promise only if the protocol does', () => {
    const begun = (promisesOwn: boolean) =>
      new Acceptors(promiseKept({ promisesOwn })).sends(0, 'Prepare', [2, 0]).votes(0, 1, [1, 1], 'a').messages.length;
    expect([begun(false), begun(true)]).toEqual([0, 1]);
  });

  it('treats a vote as a promise', () => {
    const next = (round: number) => new Acceptors(plain).votes(0, 1, [2, 0], 'a').when(10).votes(0, 2, [round, 0], 'a');
    expect(next(2).messages).toEqual([]);
    expect(next(1).evidence).toEqual([['n1 at 0', 'n1 at 10']]);
  });

  it('keeps the highest promise when a lower one follows', () => {
    const next = (round: number) =>
      new Acceptors(plain).sends(0, 'Promise', [3, 0]).sends(0, 'Promise', [1, 0]).votes(0, 1, [round, 0], 'a');
    expect(next(3).messages).toEqual([]);
    expect(next(2).messages).toHaveLength(1);
  });

  it('does not treat other messages with a ballot as promises', () => {
    const following = (type: string) =>
      new Acceptors(promiseKept({ promisesOwn: true })).sends(0, type, [2, 0]).votes(0, 1, [1, 1], 'a');
    expect(following('Nack').messages).toEqual([]);
    expect(following('Promise').messages).toHaveLength(1);
  });

  it('holds an acceptor to a given promise, except for its given vote', () => {
    const run = (accepted: Vote | null) =>
      new Acceptors(plain).given(0, ballot(3, 0), accepted).votes(0, 1, [1, 0], 'a');
    expect(run(null).messages).toHaveLength(1);
    const voted = run({ ballot: ballot(1, 0), value: 'a' });
    expect(voted.messages).toEqual([]);
    expect(voted.votes(0, 1, [2, 0], 'a').messages).toHaveLength(1);
  });
});

describe('proposal-is-safe', () => {
  /** Delivers promises for a ballot to its proposer. */
  const promised = (run: Acceptors, of: readonly [number, number], acceptors: readonly number[]) => {
    for (const acceptor of acceptors) run.gets(acceptor, 'Promise', of);
    return run;
  };

  it('is violated by votes in a ballot without promises from a majority', () => {
    const run = promised(new Acceptors(proposalIsSafe), [1, 0], [0, 1, 1]).votes(0, 1, [1, 0], 'a');
    expect(run.messages).toEqual([
      'n1 voted for a in ballot (1, n1) of instance 1, but only 2 of 5 acceptors had promised that ballot to its proposer.',
    ]);
  });

  it('is violated by a value that is not the latest vote in any majority of the promises', () => {
    const run = promised(new Acceptors(proposalIsSafe), [1, 0], [0, 1, 2]).votes(0, 1, [1, 0], 'a');
    promised(run, [2, 1], [0, 1, 2]).votes(1, 1, [2, 1], 'b');
    expect(run.messages).toEqual([
      'n2 voted for b in ballot (2, n2) of instance 1, but among the acceptors that promised that ballot, n1 voted for a in ballot (1, n1).',
    ]);
  });

  it('holds for the latest value in some majority, or for any value if that majority has not voted', () => {
    const run = promised(new Acceptors(proposalIsSafe), [1, 0], [0, 1, 2]).votes(0, 1, [1, 0], 'a');
    promised(run, [2, 1], [1, 2, 3]).votes(1, 1, [2, 1], 'b');
    promised(run, [3, 2], [0, 1, 2]).votes(2, 1, [3, 2], 'b');
    promised(run, [4, 3], [0, 1, 2, 3]).votes(2, 1, [4, 3], 'b').votes(2, 2, [4, 3], 'c');
    expect(run.messages).toEqual([]);
  });

  it('counts the promise of a proposer that is also an acceptor', () => {
    const run = promised(new Acceptors(proposalIsSafe), [1, 0], [1, 2]);
    run.tell('onVote', id(3), { epoch: epochOf(ballot(1, 0)), candidate: id(0) });
    expect(run.votes(1, 1, [1, 0], 'a').messages).toHaveLength(1);
    const own = promised(new Acceptors(proposalIsSafe), [1, 0], [1, 2]);
    own.tell('onVote', id(0), { epoch: epochOf(ballot(1, 0)), candidate: id(0) });
    expect(own.votes(1, 1, [1, 0], 'a').messages).toEqual([]);
  });

  it.each([
    [0, 1, 2],
    [2, 1, 0],
  ])('requires the highest of the reported votes (promises from %i, %i and %i)', (...acceptors) => {
    const proposes = (value: Value) => {
      const run = promised(new Acceptors(proposalIsSafe), [1, 0], [0, 1, 2]).votes(0, 1, [1, 0], 'a');
      promised(run, [2, 1], [1, 2, 3]).when(10).votes(1, 1, [2, 1], 'b');
      return promised(run, [3, 2], acceptors).when(20).votes(2, 1, [3, 2], value);
    };
    expect(proposes('b').messages).toEqual([]);
    expect(proposes('a').evidence).toEqual([['n2 at 10', 'n3 at 20']]);
  });

  it('binds a proposal to the votes of lower ballots, but not of higher ones', () => {
    const proposes = (round: number) => {
      const run = promised(new Acceptors(proposalIsSafe), [2, 1], [0, 1, 2]).votes(0, 1, [2, 1], 'b');
      return promised(run, [round, 0], [0, 3, 4]).votes(4, 1, [round, 0], 'a');
    };
    expect(proposes(1).messages).toEqual([]);
    expect(proposes(3).messages).toHaveLength(1);
  });

  it('does not count a rejection as a promise', () => {
    const third = (type: string) =>
      promised(new Acceptors(proposalIsSafe), [1, 0], [0, 1]).gets(2, type, [1, 0]).votes(0, 1, [1, 0], 'a');
    expect(third('Promise').messages).toEqual([]);
    expect(third('Nack').messages).toHaveLength(1);
  });

  it('needs no promises for the ballot of a given vote', () => {
    const run = (accepted: Vote | null) =>
      new Acceptors(proposalIsSafe).given(0, ballot(1, 0), accepted).votes(0, 1, [1, 0], 'a');
    expect(run({ ballot: ballot(1, 0), value: 'a' }).messages).toEqual([]);
    expect(run(null).messages).toHaveLength(1);
  });
});

describe('learn-only-chosen', () => {
  it('is violated by a value whose majority of votes is spread over several ballots', () => {
    const run = new Acceptors(learnOnlyChosen)
      .votes(0, 1, [1, 0], 'a')
      .votes(1, 1, [1, 0], 'a')
      .votes(2, 1, [2, 1], 'a');
    expect(run.learns(3, 1, 'a').messages).toEqual([
      'n4 learned a in instance 1, but that value has at most 2 of 5 votes in any one ballot.',
    ]);
  });

  it('is violated by a value other than the chosen one', () => {
    const run = new Acceptors(learnOnlyChosen);
    for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], null);
    expect(run.learns(3, 1, command(1)).messages).toEqual([
      'n4 learned command 1 of session 7 in instance 1, but the chosen value is a no-op.',
    ]);
  });

  it('holds once the last vote of a quorum is durable, and not before', () => {
    const run = new Acceptors(learnOnlyChosen)
      .votes(0, 1, [1, 0], 'a')
      .votes(1, 1, [1, 0], 'a')
      .writes(2, 1, [1, 0], 'a');
    expect(run.learns(3, 1, 'a').messages).toHaveLength(1);
    run.world.sync(2);
    expect(run.tell('onDurable', id(2), 1, true).learns(3, 1, 'a').messages).toHaveLength(1);
  });

  it('counts a vote cast in the same handler when the disk has no latency', () => {
    const run = new Acceptors(learnOnlyChosen)
      .votes(0, 1, [1, 0], 'a')
      .votes(1, 1, [1, 0], 'a')
      .writes(2, 1, [1, 0], 'a');
    run.world.sync(2);
    expect(run.learns(2, 1, 'a').messages).toEqual([]);
  });

  const vote = { ballot: ballot(1, 0), value: 'a' };
  const twoVotes = (run = new Acceptors(learnOnlyChosen)) => run.votes(0, 1, [1, 0], 'a').votes(1, 1, [1, 0], 'a');

  it.each<[string, string, ...unknown[]]>([
    ['a promise', 'onCell', 'promised', ballot(1, 0)],
    ['a cleared vote', 'onCell', 'accepted', null],
    ['a deleted vote', 'onMap', 'accepted', 1, undefined],
    ['a write to another map', 'onMap', 'proposed', 1, vote],
    ['an append', 'onAppend', 'log', 1, null],
    ['a truncation', 'onTruncate', 'log', 0],
    ['a compaction', 'onCompact', 'log', 2],
  ])('does not count a vote if the sync covers only %s before it', (_, feed, ...write) => {
    const synced = (writes: number) =>
      twoVotes()
        .emit(feed, 2, ...write)
        .writesCell(2, vote)
        .tell('onDurable', id(2), writes, true)
        .learns(3, 1, 'a');
    expect(synced(1).messages).toHaveLength(1);
    expect(synced(2).messages).toEqual([]);
  });

  it("counts the learner's own vote only once it is durable", () => {
    const written = () => twoVotes().tell('onCell', id(2), 'promised', vote.ballot).writesCell(2, vote);
    expect(written().learns(2, 1, 'a').messages).toHaveLength(1);
    const instant = written();
    instant.world.sync(2);
    expect(instant.learns(2, 1, 'a').messages).toEqual([]);
  });

  it('takes the majority of the acceptors if servers have separate roles', () => {
    const among = (acceptors: number) => {
      const world = new FakeWorld({ servers: 5 });
      world.declaredRoles = Array(acceptors).fill('acceptor');
      return twoVotes(new Acceptors(learnOnlyChosen, {}, world)).learns(4, 1, 'a');
    };
    expect(among(3).messages).toEqual([]);
    expect(among(4).messages).toHaveLength(1);
  });

  it('takes the quorum of phase 2 from the options', () => {
    const learns = (options: object) => twoVotes(new Acceptors(learnOnlyChosen, options)).learns(4, 1, 'a');
    expect(learns({ phase2Quorum: 2 }).messages).toEqual([]);
    expect(learns({ phase1Quorum: 2 }).messages).toHaveLength(1);
  });

  it('is unaffected by the crash of a client', () => {
    const run = twoVotes().tell('onCrash', id(5), { lostWrites: 0 });
    expect(run.votes(2, 1, [1, 0], 'a').learns(3, 1, 'a').messages).toEqual([]);
  });
});

describe('validity', () => {
  const chosen = (run: Acceptors, value: Value) => {
    for (const node of [0, 1, 2]) run.votes(node, 1, [1, 0], value);
    return run.messages;
  };

  it('is violated if a value that was never proposed is chosen', () => {
    expect(chosen(new Acceptors(validity), 'a')).toEqual(['a was chosen in instance 1, but it was never proposed.']);
    const other = new Acceptors(validity).invokes(1);
    expect(chosen(other, command(2))).toHaveLength(1);
  });

  it("holds for a proposer's value, a client's command and a no-op", () => {
    const proposed = new Acceptors(validity).emit('onPaxosPropose', 1, { kind: 'paxos:propose', value: 'a' });
    expect(chosen(proposed, 'a')).toEqual([]);
    expect(chosen(new Acceptors(validity).invokes(2), command(2))).toEqual([]);
    expect(chosen(new Acceptors(validity), null)).toEqual([]);
  });

  it('counts the value of a given vote as proposed', () => {
    const given = (accepted: Vote | null) => new Acceptors(validity).given(0, ballot(1, 0), accepted);
    expect(chosen(given({ ballot: ballot(1, 0), value: 'a' }), 'a')).toEqual([]);
    expect(chosen(given(null), 'a')).toHaveLength(1);
  });

  it('needs no client for the requests of a flood', () => {
    const from = (session: number) => chosen(new Acceptors(validity), { ...command(1), session });
    expect(from(EXTRA_LOAD_SESSIONS)).toEqual([]);
    expect(from(EXTRA_LOAD_SESSIONS - 1)).toHaveLength(1);
  });
});
