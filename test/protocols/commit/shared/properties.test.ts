import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../../../src/checkers/property.js';
import { abortValidity } from '../../../../src/protocols/commit/shared/properties/abort-validity.js';
import { agreement } from '../../../../src/protocols/commit/shared/properties/agreement.js';
import { appliedIsCommitted } from '../../../../src/protocols/commit/shared/properties/applied-is-committed.js';
import { commitValidity } from '../../../../src/protocols/commit/shared/properties/commit-validity.js';
import { lockedUntilDecided } from '../../../../src/protocols/commit/shared/properties/locked-until-decided.js';
import { preparedIsDurable } from '../../../../src/protocols/commit/shared/properties/prepared-is-durable.js';
import { serializable } from '../../../../src/protocols/commit/shared/properties/serializable.js';
import { stability } from '../../../../src/protocols/commit/shared/properties/stability.js';
import { Termination } from '../../../../src/protocols/commit/shared/properties/termination.js';
import { noneUncertain } from '../../../../src/protocols/commit/three-phase-commit/none-uncertain.js';
import type { Listener } from '../../../../src/sim/listening/listener.js';
import type { World } from '../../../../src/sim/world.js';
import { FakeWorld, id } from '../../../checkers/fake-world.js';

type Feed = (...args: unknown[]) => void;

/** Feeds a scripted run to a property. Node 0 is the coordinator, and nodes 1 to 3 are participants. */
class Story {
  readonly world = new FakeWorld({ servers: 4 });
  readonly said: string[] = [];
  private readonly listeners: Listener[] = [];

  constructor(property: PropertyDefinition) {
    for (const node of [1, 2, 3]) this.world.roles.set(id(node), { role: 'participant', epoch: 0 });
    const shared = new Map<string, Listener>();
    const listener = property.create({
      world: this.world,
      model: null,
      history: [],
      shared: <L extends Listener>(name: string, create: (world: World) => L): L => {
        const known = shared.get(name) ?? create(this.world);
        shared.set(name, known);
        return known as L;
      },
      violate: (_nodes, message) => this.said.push(message),
      inconclusive: () => {
        throw new Error('nothing here runs out');
      },
    });
    this.listeners = [...shared.values(), listener as Listener];
  }

  tell(feed: string, ...args: unknown[]): this {
    this.world.time += 1000;
    for (const listener of this.listeners) (listener as Record<string, Feed | undefined>)[feed]?.(...args);
    return this;
  }

  begin(transaction = 't'): this {
    this.tell('onTransactionBegun', id(0), { transaction, session: 0, sequence: 1 });
    for (const to of [1, 2, 3]) this.tell('onSend', id(0), id(to), { type: 'Execute', transaction });
    return this;
  }

  vote(node: number, vote: string, transaction = 't'): this {
    return this.tell('onSend', id(node), id(0), { type: 'Vote', transaction, vote });
  }

  /** The participant refuses to execute its work. */
  undone(node: number, transaction = 't'): this {
    return this.tell('onSend', id(node), id(0), { type: 'Executed', transaction, done: false });
  }

  /** Makes a decision. A commit is logged and durable by default; an abort is logged only if `durable` is false. */
  decide(node: number, outcome: 'commit' | 'abort', { transaction = 't', durable = true } = {}): this {
    if (outcome === 'commit' || !durable)
      this.world.diskOf(id(node)).log('log').append({ record: outcome, transaction });
    this.tell('onTransactionDecided', id(node), { transaction, outcome });
    return durable ? this.sync(node) : this;
  }

  sync(node: number): this {
    this.world.sync(node);
    return this.tell('onDurable', id(node), 1, true);
  }

  crash(node: number): this {
    const { journal, files } = this.world.diskOf(id(node));
    journal.crash(files);
    return this.tell('onCrash', id(node), { lostWrites: 0 });
  }

  announce(node: number, outcome: 'commit' | 'abort', transaction = 't'): this {
    return this.tell('onSend', id(node), id(1), { type: 'Decision', transaction, outcome });
  }

  unlock(node: number, transaction = 't'): this {
    return this.tell('onTransactionUnlocked', id(node), { transaction });
  }

  access(transaction: string, account: string, mode: 'read' | 'write'): this {
    return this.tell('onTransactionAccessed', id(1), { transaction, account, mode });
  }
}

describe('ac1-agreement', () => {
  const story = () => new Story(agreement).begin();

  it('rejects a commit and an abort of the same transaction, in either order', () => {
    const { said } = story().decide(1, 'commit').decide(2, 'abort');
    expect(said).toEqual([expect.stringMatching(/^transaction t: n2 committed at .*, but n3 aborted at/)]);
    expect(story().decide(2, 'abort').decide(1, 'commit').said).toHaveLength(1);
  });

  it('checks each transaction separately', () => {
    expect(story().decide(1, 'commit').decide(2, 'abort', { transaction: 'u' }).said).toEqual([]);
  });

  it('also applies to the coordinator', () => {
    expect(story().decide(0, 'commit').decide(1, 'abort').said).toHaveLength(1);
    expect(story().decide(1, 'commit').decide(0, 'abort').said).toHaveLength(1);
  });

  it('leaves reversed decisions to the stability property', () => {
    expect(story().decide(0, 'commit').decide(1, 'commit').crash(0).announce(0, 'abort').said).toEqual([]);
  });

  it('counts a commit once it is durable or has been sent', () => {
    const unsynced = () => story().decide(1, 'commit', { durable: false });
    expect(unsynced().decide(2, 'abort').said).toEqual([]);
    expect(unsynced().decide(2, 'abort').sync(1).said).toHaveLength(1);
    expect(unsynced().crash(1).decide(1, 'abort').decide(2, 'abort').said).toEqual([]);
    expect(unsynced().announce(1, 'commit').crash(1).decide(2, 'abort').said).toHaveLength(1);
  });

  it('counts an abort once it is durable or has been sent', () => {
    const unsynced = () => story().decide(1, 'abort', { durable: false });
    expect(unsynced().decide(2, 'commit').said).toEqual([]);
    expect(unsynced().decide(2, 'commit').sync(1).said).toHaveLength(1);
    expect(unsynced().crash(1).decide(1, 'commit').decide(2, 'commit').said).toEqual([]);
    expect(unsynced().announce(1, 'abort').crash(1).decide(2, 'commit').said).toHaveLength(1);
    expect(unsynced().vote(1, 'no').crash(1).decide(2, 'commit').said).toHaveLength(1);
    expect(unsynced().undone(1).crash(1).decide(2, 'commit').said).toHaveLength(1);
  });

  it('counts an unforced decision once a participant that voted yes releases its locks', () => {
    const aborted = () => story().vote(1, 'yes').decide(1, 'abort', { durable: false });
    expect(aborted().decide(2, 'commit').said).toEqual([]);
    expect(aborted().unlock(1).decide(2, 'commit').said).toHaveLength(1);
    expect(aborted().decide(2, 'commit').unlock(1).said).toHaveLength(1);
    expect(aborted().unlock(1).crash(1).decide(2, 'commit').said).toHaveLength(1);
    expect(aborted().unlock(1).crash(1).decide(1, 'abort').decide(2, 'abort').said).toEqual([]);
  });

  it('does not count a forced decision that a crash loses, even if the locks were released', () => {
    const decided = () => story().vote(1, 'yes').decide(1, 'commit', { durable: false });
    const unlocked = () => decided().tell('onAppend', id(1), 'log', 1, {}, true).unlock(1);
    expect(unlocked().crash(1).decide(2, 'abort').said).toEqual([]);
    expect(unlocked().sync(1).decide(2, 'abort').said).toHaveLength(1);
  });

  it('ignores read-only participants', () => {
    expect(story().vote(2, 'read-only').decide(1, 'commit').decide(2, 'abort').said).toEqual([]);
  });
});

describe('ac2-commit-validity', () => {
  const story = () => new Story(commitValidity).begin();

  it('requires a unanimous vote', () => {
    expect(story().vote(1, 'yes').vote(2, 'yes').vote(3, 'yes').decide(0, 'commit').said).toEqual([]);
    expect(story().vote(1, 'yes').vote(2, 'read-only').vote(3, 'yes').decide(0, 'commit').said).toEqual([]);
    expect(story().vote(1, 'yes').vote(2, 'no').decide(0, 'commit').said).toEqual([
      'n1 committed transaction t, but n3 voted no and n4 has not voted.',
    ]);
  });

  it('treats no and read-only votes as final', () => {
    const agreed = () => story().vote(1, 'yes').vote(3, 'yes');
    expect(agreed().vote(2, 'no').vote(2, 'yes').decide(0, 'commit').said).toHaveLength(1);
    expect(agreed().undone(2).vote(2, 'yes').decide(0, 'commit').said).toHaveLength(1);
    expect(agreed().vote(2, 'yes').vote(2, 'no').decide(0, 'commit').said).toHaveLength(1);
    expect(agreed().vote(2, 'read-only').vote(2, 'no').decide(0, 'commit').said).toEqual([]);
    expect(agreed().vote(2, 'read-only').undone(2).decide(0, 'commit').said).toEqual([]);
  });

  it('treats a commit by a participant as its vote, and allows any abort', () => {
    expect(story().vote(2, 'yes').vote(3, 'yes').decide(1, 'commit').said).toEqual([]);
    expect(story().vote(1, 'yes').decide(0, 'abort').said).toEqual([]);
  });
});

describe('ac3-abort-validity', () => {
  const story = () => new Story(abortValidity);

  it('requires a reason for an abort by the coordinator', () => {
    expect(story().begin().vote(1, 'yes').decide(0, 'abort').said).toHaveLength(1);
    expect(story().begin().vote(1, 'no').decide(0, 'abort').said).toEqual([]);
    expect(story().begin().undone(2).decide(0, 'abort').said).toEqual([]);
    expect(story().begin().decide(0, 'commit').said).toEqual([]);
    // An abort by a participant is checked through the coordinator's decision.
    expect(story().begin().decide(1, 'abort').said).toEqual([]);
  });

  it.each([
    ['a crash', ['onCrash', id(2), { lostWrites: 0 }]],
    ['a pause', ['onPause', id(2), {}]],
    ['a lost message', ['onDrop', id(0), id(1), {}, 'loss']],
    ['a timeout of a server', ['onTimeout', id(0), 'Vote']],
  ] as const)('accepts %s after the start of the transaction as a reason', (_, [feed, ...args]) => {
    expect(
      story()
        .begin()
        .tell(feed, ...args)
        .decide(0, 'abort').said,
    ).toEqual([]);
    expect(
      story()
        .tell(feed, ...args)
        .begin()
        .decide(0, 'abort').said,
    ).toHaveLength(1);
  });

  it('does not accept a client timeout as a reason', () => {
    expect(story().begin().tell('onTimeout', id(4), 'Attempt').decide(0, 'abort').said).toHaveLength(1);
  });
});

describe('ac4-stability', () => {
  const story = () => new Story(stability).begin();

  it('rejects a reversed decision, even across restarts', () => {
    expect(story().decide(0, 'commit').crash(0).announce(0, 'abort').said).toHaveLength(1);
    expect(story().decide(1, 'abort').crash(1).decide(1, 'commit').said).toHaveLength(1);
    expect(story().announce(0, 'commit').announce(0, 'commit').decide(0, 'commit').said).toEqual([]);
    expect(story().decide(0, 'commit').decide(1, 'abort').said).toEqual([]);
  });

  it('counts a decision that was sent before it was durable', () => {
    const told = story().decide(0, 'commit', { durable: false }).announce(0, 'commit');
    expect(told.crash(0).announce(0, 'abort').said).toHaveLength(1);
    expect(story().decide(0, 'commit', { durable: false }).crash(0).announce(0, 'abort').said).toEqual([]);
  });
});

describe('prepared-is-durable', () => {
  const recorded = (record: string, durable: boolean, transaction = 't') => {
    const story = new Story(preparedIsDurable).begin();
    story.world.diskOf(id(1)).log('log').append({ record, transaction, writes: {} });
    return durable ? story.sync(1) : story;
  };

  it('requires the prepare record to be durable before the yes vote is sent', () => {
    expect(recorded('prepared', true).vote(1, 'yes').said).toEqual([]);
    expect(recorded('prepared', false).vote(1, 'yes').said).toEqual([
      expect.stringMatching(/^n2 voted yes on transaction t before its prepare record was durable/),
    ]);
  });

  it('does not accept any other record', () => {
    expect(recorded('prepared', true, 'u').vote(1, 'yes').said).toHaveLength(1);
    expect(recorded('prepared', true).vote(2, 'yes').said).toHaveLength(1);
  });

  it('accepts the one-phase commit record of a sole participant', () => {
    expect(recorded('committed-alone', true).vote(1, 'yes').said).toEqual([]);
    expect(recorded('committed-alone', false).vote(1, 'yes').said).toHaveLength(1);
  });

  it('accepts a yes vote even if an abort record follows the prepare record', () => {
    const aborted = recorded('prepared', true);
    aborted.world.diskOf(id(1)).log('log').append({ record: 'abort', transaction: 't' });
    expect(aborted.sync(1).vote(1, 'yes').said).toEqual([]);
  });

  it('requires the prepare record to have every account that the commit writes', () => {
    const story = new Story(preparedIsDurable).begin();
    story.world
      .diskOf(id(1))
      .log('log')
      .append({ record: 'prepared', transaction: 't', writes: { a: 1 } });
    const access = (account: string, mode: string) =>
      story.tell('onTransactionAccessed', id(1), { transaction: 't', account, mode }).said;
    story.sync(1).vote(1, 'yes').decide(1, 'commit');
    expect([...access('a', 'write'), ...access('b', 'read')]).toEqual([]);
    expect(access('b', 'write')).toEqual([expect.stringMatching(/^n2 wrote b .* prepare record lacks that write/)]);
  });

  it('requires no record for no and read-only votes', () => {
    expect(new Story(preparedIsDurable).begin().vote(1, 'no').vote(2, 'read-only').said).toEqual([]);
  });
});

describe('applied-is-committed', () => {
  const applied = (...records: string[]) => {
    const story = new Story(appliedIsCommitted);
    const log = story.world.diskOf(id(1)).log('log');
    for (const record of records) log.append({ record, transaction: 't' });
    return story.tell('onApply', id(1), { index: records.length, session: 0, sequence: 1, duplicate: false }).said;
  };

  it('requires a commit record for every applied transaction', () => {
    expect(applied('prepared', 'commit')).toEqual([]);
    expect(applied('committed-alone')).toEqual([]);
    expect(applied('prepared', 'abort')).toEqual([
      'transaction t was applied on n2, but its log record is "abort", not "commit".',
    ]);
    expect(applied('prepared')).toHaveLength(1);
  });
});

describe('locked-until-decided', () => {
  /** Node 1 has prepared a write to account a. */
  const prepared = () => {
    const story = new Story(lockedUntilDecided).begin();
    const entry = { record: 'prepared', transaction: 't', writes: { a: 1 } };
    story.world.diskOf(id(1)).log('log').append(entry);
    return story.tell('onAppend', id(1), 'log', 1, entry);
  };

  it('rejects access to the write set of a prepared transaction, even after a crash', () => {
    expect(prepared().access('u', 'a', 'read').said).toEqual([
      'on n2, transaction u read a while transaction t was prepared to write that account and was still undecided.',
    ]);
    expect(prepared().access('u', 'a', 'write').said).toHaveLength(1);
    expect(prepared().sync(1).crash(1).access('u', 'a', 'read').said).toHaveLength(1);
  });

  it('allows access to other accounts, after the decision, and after the record is lost', () => {
    expect(prepared().access('u', 'b', 'write').access('t', 'a', 'write').said).toEqual([]);
    expect(prepared().decide(1, 'abort').access('u', 'a', 'read').said).toEqual([]);
    expect(prepared().crash(1).access('u', 'a', 'read').said).toEqual([]);
  });
});

describe('serializable', () => {
  const story = () => new Story(serializable);
  const commit = (told: Story, ...transactions: string[]) => {
    for (const transaction of transactions) told.decide(0, 'commit', { transaction });
    return told.said;
  };

  it('accepts a serializable execution', () => {
    const told = story().access('t', 'a', 'read').access('t', 'a', 'write').access('u', 'a', 'read');
    expect(commit(told.access('u', 'b', 'write').access('v', 'b', 'read'), 't', 'u', 'v')).toEqual([]);
  });

  it('rejects a lost update', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'read');
    const said = commit(told.access('t', 'a', 'write').access('u', 'a', 'write'), 't', 'u');
    expect(said).toHaveLength(1);
    expect(said[0]).toMatch(/^these conflicts form a cycle, so no serial order exists: .* account a .*; .* account a/);
  });

  it('rejects a read of half a transfer', () => {
    const told = story().access('r', 'a', 'read').access('t', 'a', 'write').access('t', 'b', 'write');
    expect(commit(told.access('r', 'b', 'read'), 't', 'r')).toHaveLength(1);
  });

  it('finds a cycle of three transactions', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'write').access('u', 'b', 'read');
    told.access('v', 'b', 'write').access('v', 'c', 'read').access('t', 'c', 'write');
    expect(commit(told, 't', 'u', 'v')).toHaveLength(1);
  });

  it('ignores reads that a participant lost in a crash before voting', () => {
    const read = (vote: boolean) => {
      const told = story().access('t', 'a', 'read');
      return (vote ? told.vote(1, 'yes') : told).access('u', 'a', 'write').crash(1).access('t', 'a', 'read');
    };
    expect(commit(read(false), 't', 'u')).toEqual([]);
    expect(commit(read(true), 't', 'u')).toHaveLength(1);
    const late = story().access('u', 'a', 'write').access('t', 'a', 'read').access('t', 'b', 'read').crash(1);
    expect(commit(late.access('t', 'b', 'write').access('u', 'b', 'write'), 't', 'u')).toHaveLength(0);
    const elsewhere = story().access('t', 'a', 'read').crash(2).access('u', 'a', 'write').access('t', 'a', 'read');
    expect(commit(elsewhere, 't', 'u')).toHaveLength(1);
  });

  it('ignores uncommitted transactions', () => {
    const told = story().access('t', 'a', 'read').access('u', 'a', 'read');
    told.access('t', 'a', 'write').decide(1, 'abort', { transaction: 'u' });
    expect(commit(told, 't')).toEqual([]);
  });
});

describe('ac5-termination', () => {
  const WINDOW = { id: 1, fromUs: 1_000_000, toUs: 3_000_000 };
  const watch = (mayBlock: boolean) => {
    const world = new FakeWorld({ servers: 4, instantDisks: true });
    const monitor = new Termination(world, { mayBlock });
    const prepare = (node: number) => {
      const entry = { record: 'prepared', transaction: 't', coordinator: 0, participants: [1, 2, 3] };
      world.diskOf(id(node)).log('log').append(entry);
      monitor.onAppend(id(node), 'log', 1, entry);
    };
    const end = () => {
      world.time = WINDOW.toUs;
      return monitor.end(WINDOW).kind;
    };
    const begin = () => {
      world.time = WINDOW.fromUs;
      monitor.begin(WINDOW);
    };
    return { world, monitor, prepare, begin, end };
  };

  it('reports the slowest decision and the participants that never decided', () => {
    const { world, monitor, prepare, begin } = watch(true);
    prepare(1);
    begin();
    world.time = 1_400_000;
    monitor.onTransactionDecided(id(1), { transaction: 't', outcome: 'abort' });
    world.time = WINDOW.toUs;
    expect(monitor.end(WINDOW)).toEqual({ kind: 'met', tookUs: 400_000 });
    prepare(2);
    world.time = 4_000_000;
    monitor.begin({ ...WINDOW, id: 2, fromUs: 4_000_000, toUs: 5_000_000 });
    expect(monitor.end({ id: 2, fromUs: 4_000_000, toUs: 5_000_000 })).toMatchObject({ kind: 'late', nodes: [2] });
  });

  it('is met if everything was decided before the window, and idle if nothing was in doubt', () => {
    const { world, monitor, prepare, begin, end } = watch(false);
    begin();
    expect(end()).toBe('idle');
    world.time = 100_000;
    prepare(1);
    prepare(2);
    monitor.onTransactionDecided(id(1), { transaction: 't', outcome: 'abort' });
    begin();
    world.down.add(id(0)).add(id(3));
    expect(end()).toBe('late');
    monitor.onTransactionDecided(id(2), { transaction: 't', outcome: 'abort' });
    begin();
    expect(monitor.end(WINDOW)).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('allows two-phase commit, but not three-phase commit, to block while the coordinator is down', () => {
    for (const mayBlock of [true, false]) {
      const { world, prepare, begin, end } = watch(mayBlock);
      prepare(1);
      world.down.add(id(0));
      begin();
      expect(end()).toBe(mayBlock ? 'idle' : 'late');
    }
  });

  it('allows three-phase commit to block after a total failure until all sites have recovered', () => {
    const { world, monitor, prepare, begin, end } = watch(false);
    prepare(1);
    world.time = 10;
    for (const node of [0, 1, 2, 3]) monitor.onCrash(id(node));
    for (const node of [0, 1, 3]) monitor.onRestart(id(node));
    world.down.add(id(2));
    begin();
    expect(end()).toBe('idle');
    world.down.delete(id(2));
    begin();
    expect(end()).toBe('late');
  });

  it('does not count a crashed site or a restarted coordinator as having stayed up', () => {
    const gone = watch(false);
    gone.world.down.add(id(0));
    gone.prepare(1);
    gone.world.time = 10;
    for (const node of [1, 2, 3]) gone.monitor.onCrash(id(node));
    for (const node of [1, 2, 3]) gone.monitor.onRestart(id(node));
    gone.begin();
    expect(gone.end()).toBe('idle');

    const back = watch(false);
    back.monitor.onTransactionBegun(id(0), { transaction: 't', session: 0, sequence: 1 });
    back.world.time = 5;
    back.monitor.onRestart(id(0));
    back.world.time = 10;
    back.prepare(1);
    back.world.time = 20;
    for (const node of [1, 2]) back.monitor.onRestart(id(node));
    back.world.down.add(id(3));
    back.begin();
    expect(back.end()).toBe('idle');
  });

  it('ignores participants that are down', () => {
    const { world, prepare, begin, end } = watch(true);
    prepare(1);
    world.down.add(id(1));
    begin();
    expect(end()).toBe('idle');
  });

  it('ignores a yes vote that a crash lost before it was durable', () => {
    const world = new FakeWorld({ servers: 4 });
    const monitor = new Termination(world, { mayBlock: true });
    const entry = { record: 'prepared', transaction: 't', coordinator: 0, participants: [1, 2, 3] };
    const { journal, files } = world.diskOf(id(1));
    world.diskOf(id(1)).log('log').append(entry);
    monitor.onAppend(id(1), 'log', 1, entry);
    journal.crash(files);
    monitor.onCrash(id(1));
    world.time = WINDOW.fromUs;
    monitor.begin(WINDOW);
    expect(monitor.end(WINDOW).kind).toBe('idle');
  });

  it('treats a participant as in doubt again if a crash loses its decision', () => {
    const world = new FakeWorld({ servers: 4 });
    const monitor = new Termination(world, { mayBlock: true });
    const { journal, files } = world.diskOf(id(1));
    const log = world.diskOf(id(1)).log('log');
    const entry = { record: 'prepared', transaction: 't', coordinator: 0, participants: [1, 2, 3] };
    log.append(entry);
    monitor.onAppend(id(1), 'log', 1, entry);
    journal.startSync([]);
    journal.endSync([]);
    log.append({ record: 'abort', transaction: 't' });
    monitor.onTransactionDecided(id(1), { transaction: 't', outcome: 'abort' });
    world.time = 500_000;
    journal.crash(files);
    monitor.onCrash(id(1));
    world.time = WINDOW.fromUs;
    monitor.begin(WINDOW);
    world.time = WINDOW.toUs;
    expect(monitor.end(WINDOW)).toMatchObject({ kind: 'late', message: expect.stringContaining('since 0.500 s') });
  });

  it('counts a participant as restarted if it restarts between its own vote and a later one', () => {
    const { world, monitor, prepare, begin, end } = watch(false);
    world.down.add(id(0));
    const vote = (node: number, votedUs: number, restartedUs: number) => {
      world.time = votedUs;
      prepare(node);
      world.time = restartedUs;
      monitor.onCrash(id(node));
      monitor.onRestart(id(node));
    };
    vote(1, 100_000, 200_000);
    vote(2, 300_000, 400_000);
    vote(3, 500_000, 600_000);
    begin();
    expect(end()).toBe('idle');
  });

  it('is not required of two-phase commit while the coordinator is unreachable or has just restarted', () => {
    for (const trouble of ['none', 'cut', 'back'] as const) {
      const { world, monitor, prepare, begin, end } = watch(true);
      prepare(1);
      begin();
      if (trouble === 'cut') world.cut(0, 1);
      world.time = 2_900_000;
      if (trouble === 'back') monitor.onRestart(id(0));
      expect(end()).toBe(trouble === 'none' ? 'late' : 'idle');
    }
  });
});

describe('none-uncertain (Bernstein, Hadzilacos & Goodman 1987, section 7.5)', () => {
  const write = (story: Story, node: number, record: string) =>
    story.tell('onAppend', id(node), 'log', 1, { record, transaction: 't' });
  const prepared = () => {
    const story = new Story(noneUncertain).begin();
    for (const node of [1, 2, 3]) write(story, node, 'prepared').vote(node, 'yes');
    for (const node of [1, 2]) write(story, node, 'pre-commit');
    return story;
  };

  it('is violated by a commit while a surviving participant is uncertain', () => {
    expect(prepared().decide(1, 'commit').said).toEqual([
      'transaction t: n2 committed while n4, which voted yes and stayed up, was still uncertain.',
    ]);
  });

  it('holds if all are pre-committed, the uncertain participant crashed, or the outcome is abort', () => {
    expect(write(prepared(), 3, 'pre-commit').decide(1, 'commit').said).toEqual([]);
    expect(prepared().crash(3).decide(1, 'commit').said).toEqual([]);
    expect(prepared().decide(1, 'abort').said).toEqual([]);
  });
});
