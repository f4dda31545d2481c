import { describe, expect, it } from 'vitest';
import { latestConfiguration } from '../../../../../src/protocols/consensus/raft/properties/latest-configuration.ts';
import { oneChangeAtATime } from '../../../../../src/protocols/consensus/raft/properties/one-change-at-a-time.ts';
import { id } from '../../../../core/checkers/fake-world.ts';
import { entry, membersFrom, Servers } from './servers.ts';

describe('latest-configuration (thesis, section 4.1)', () => {
  const takes = (...members: readonly number[]) => {
    const run = new Servers(latestConfiguration).append(0, entry(1), membersFrom(1, 0, 1));
    run.world.statuses.set(id(0), { members: members.map(id) });
    return run;
  };

  it('is violated by a server that sends a message while using an old configuration', () => {
    expect(takes(0, 1, 2).tell('onSend', id(0), id(1), { type: 'AppendEntries' }).messages).toEqual([
      'n1 uses the configuration n1, n2, n3, but entry 2 of its log sets the members to n1, n2.',
    ]);
  });

  it('is violated by a server that keeps a truncated configuration, and holds if it reverts', () => {
    const say = (run: Servers) => run.truncate(0, 1).tell('onSend', id(0), id(1), { type: 'AppendEntries' }).messages;
    expect(say(takes(0, 1))).toHaveLength(1);
    expect(say(takes(0, 1, 2))).toEqual([]);
  });

  it('holds if a server uses the configuration in its log', () => {
    expect(takes(0, 1).tell('onSend', id(0), id(1), { type: 'AppendEntries' }).messages).toEqual([]);
  });

  /** n1 has sent a message with the configuration n1, n2. */
  const adopted = () => takes(0, 1).sync(0).sends(0);
  const restart = (run: Servers, node = 0) => run.crash(node).tell('onRestart', id(node), { incarnation: 2 });

  it('compares the members, and not only their number', () => {
    expect(takes(0, 2).sends(0).messages).toHaveLength(1);
  });

  it.each<[string, (run: Servers) => Servers, number[], number[] | undefined]>([
    ['a restart', restart, [0, 1], [0, 1, 2]],
    ['a restart that forgets every change', restart, [0, 1], undefined],
    [
      'the loss of an unsynced entry',
      (run) => restart(run.append(0, membersFrom(1, 0)).uses(0, [0]).sends(0)),
      [0, 1],
      [0],
    ],
    ['the loss of its disk', (run) => restart(run.restore(0)), [0, 1, 2], [0, 1]],
    ['a truncation', (run) => run.truncate(0, 1), [0, 1, 2], [0, 1]],
    ['installing a snapshot', (run) => run.snapshot(0, 5, 1, [0, 2]), [0, 2], [0, 1]],
    ['a change of role', (run) => run.becomes(0, 'candidate', 2), [0, 1], [0, 1, 2]],
  ])('checks a server again after %s', (_, change, right, wrong) => {
    expect(change(adopted()).when(10).uses(0, right).sends(0).messages).toEqual([]);
    expect(change(adopted()).when(10).uses(0, wrong).sends(0).messages).toHaveLength(1);
  });

  it('lets a server send messages while it starts', () => {
    const run = restart(adopted()).uses(0, undefined).sends(0);
    expect(run.messages).toEqual([]);
    expect(run.when(10).sends(0).messages).toHaveLength(1);
  });

  it('is violated by a server that has noticed no change, if its log has one', () => {
    const follower = () => adopted().append(1, entry(1), membersFrom(1, 0, 1));
    expect(follower().sends(1).messages).toHaveLength(1);
    expect(follower().truncate(1, 1).sends(1).messages).toEqual([]);
  });

  it('lets a new server know no members until it stores a configuration', () => {
    expect(adopted().snapshot(2, 1, 1, []).sends(2).messages).toEqual([]);
    expect(adopted().snapshot(2, 2, 1, [0, 1]).sends(2).messages).toEqual([
      'n3 uses the configuration n1, n2, n3, but its snapshot sets the members to n1, n2.',
    ]);
  });

  it('is not exercised until the status of some server lists members', () => {
    const run = takes().uses(0, undefined).sends(0);
    expect(run).toMatchObject({ messages: [], hasCompared: false });
    run
      .append(1, entry(1), membersFrom(1, 0, 1))
      .uses(1, [0, 1])
      .sends(1);
    expect(run.sends(0)).toMatchObject({ violations: [{ nodes: [0] }], hasCompared: true });
  });

  it('ignores a role in which no status lists members', () => {
    const run = adopted()
      .append(1, entry(1), membersFrom(1, 0, 1))
      .uses(1, undefined);
    run.world.roleOf = () => 'candidate';
    expect(run.sends(1).messages).toEqual([]);
  });

  it('is not exercised until the replicated log has a configuration', () => {
    const run = new Servers(latestConfiguration).uses(0, [0, 1, 2]).leads(0, 1).append(0, entry(1));
    expect(run.tell('onAppend', id(0), 'audit', 1, membersFrom(1, 0)).sends(0).hasCompared).toBe(false);
    expect(run.append(0, membersFrom(1, 0)).sends(0).hasCompared).toBe(true);
  });

  it('judges only servers that are running', () => {
    const client = 3;
    const run = restart(adopted(), client).when(10).uses(client, [0]).sends(client).becomes(0, 'follower', 2);
    run.world.statusOf = () => null as never;
    expect(run.sends(0).messages).toEqual([]);
  });
});

describe('one-change-at-a-time (thesis, section 4.1)', () => {
  const leading = () => new Servers(oneChangeAtATime, 5).append(0, entry(2)).leads(0, 2);

  it('holds for single-server changes that each wait for the previous one to commit', () => {
    const run = leading()
      .commits(0, 1, 2)
      .append(0, membersFrom(2, 0, 1, 2, 3))
      .commits(0, 2, 2);
    expect(run.append(0, membersFrom(2, 0, 1, 2)).messages).toEqual([]);
  });

  it('is violated before the previous change, or any entry of the term, has committed', () => {
    const hasty = leading()
      .commits(0, 1, 2)
      .append(0, membersFrom(2, 0, 1, 2, 3), membersFrom(2, 0, 1, 2));
    expect(hasty.messages).toEqual([
      'n1, leader of term 2, appended a configuration at index 3 before the previous configuration, at index 2, was committed.',
    ]);
    expect(leading().append(0, membersFrom(2, 0, 1, 2, 3)).messages[0]).toContain(
      'before committing an entry in its own term',
    );
  });

  it('ignores an entry that a leader appends after it has crashed in the same handler', () => {
    const run = leading();
    run.world.down.add(id(0));
    expect(run.append(0, membersFrom(2, 0, 1, 2, 3)).messages).toEqual([]);
  });

  it('is violated by a duplicate member, and by removing two servers at once', () => {
    expect(
      leading()
        .commits(0, 1, 2)
        .append(0, membersFrom(2, 0, 1, 2, 3, 4, 1)).messages[0],
    ).toContain('n2 twice');
    expect(
      leading()
        .commits(0, 1, 2)
        .append(0, membersFrom(2, 0, 1, 2)).messages[0],
    ).toContain('by 2 servers');
  });

  it('does not accept a commit from an earlier term of the same leader', () => {
    const changes = (term: number) =>
      leading()
        .commits(0, 1, term)
        .append(0, membersFrom(2, 0, 1, 2, 3));
    expect(changes(2).messages).toEqual([]);
    expect(changes(1).messages).toHaveLength(1);
  });

  it('counts the addition of a learner as a change', () => {
    const changes = (...members: number[]) =>
      leading()
        .commits(0, 1, 2)
        .append(0, membersFrom(2, 0, 1, 2, 3))
        .commits(0, 2, 2)
        .append(0, { ...membersFrom(2, ...members), learners: [id(4)] });
    expect(changes(0, 1, 2, 3).messages).toEqual([]);
    expect(changes(0, 1, 2).messages).toHaveLength(1);
  });

  it('judges only the configurations that the leader of their term appends to the replicated log', () => {
    const change = membersFrom(2, 0, 1, 2);
    const run = leading().append(0, entry(2)).tell('onAppend', id(0), 'audit', 1, change);
    run.becomes(1, 'follower', 2).append(1, change).leads(2, 1).append(2, change);
    expect(run).toMatchObject({ messages: [], hasCompared: false });
    run.commits(0, 2, 2).append(0, change);
    expect(run).toMatchObject({ messages: [expect.stringContaining('by 2 servers')], hasCompared: true });
  });
});
