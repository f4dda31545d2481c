import { describe, expect, it } from 'vitest';
import { EXTRA_LOAD_SESSIONS } from '../../../../src/core/models/extra-load.ts';
import type { Execute } from '../../../../src/protocols/commit/shared/messages.ts';
import { ask, decision, id, readAll, Site, T, transferWithin } from '../shared/sites.ts';

const coordinator = (options = {}) => new Site('two-phase coordinator', options);
const executed = { type: 'Executed', transaction: T, done: true, incarnation: 1, values: { a: 1 } } as const;
const vote = (way: 'yes' | 'no' | 'read-only') => ({ type: 'Vote', transaction: T, vote: way, values: {} }) as const;
const ack = { type: 'DecisionAck', transaction: T } as const;

/** Creates a coordinator that has sent Prepare to all three participants. */
const voting = (options = {}) => {
  const site = coordinator(options).receive(9, readAll);
  for (const participant of [1, 2, 3]) site.receive(participant, executed);
  site.take();
  return site;
};
const committed = (options = {}) => {
  const site = voting(options);
  for (const participant of [1, 2, 3]) site.receive(participant, vote('yes'));
  return site;
};
const toAll = (what: string) => [1, 2, 3].map((participant) => `${what} to ${participant}`);

describe('a two-phase commit coordinator', () => {
  it('distributes the work, requests votes and announces the decision', () => {
    const site = coordinator().receive(9, readAll);
    expect(site.told()).toEqual(toAll('Execute'));
    site.receive(1, executed).receive(2, executed);
    expect(site.told()).toEqual([]);
    expect(site.receive(3, executed).told()).toEqual(toAll('Prepare'));
    site.receive(1, vote('yes')).receive(2, vote('yes'));
    expect(site.told()).toEqual([]);
    expect(site.receive(3, vote('yes')).told()).toEqual([...toAll('Decision commit'), 'Reply to 9']);
    expect(site.records).toEqual(['commit']);
  });

  it('does not count a vote twice', () => {
    const site = voting().receive(1, vote('yes')).receive(1, vote('yes')).receive(1, vote('yes'));
    expect(site.told()).toEqual([]);
  });

  it('aborts on the first no vote, notifies the other participants and logs nothing', () => {
    const site = voting().receive(2, vote('no'));
    expect(site.told()).toEqual(['Decision abort to 1', 'Decision abort to 3', 'Reply to 9']);
    expect(site.records).toEqual([]);
    expect(site.host.timers.has('Decision')).toBe(false);
  });

  it('forces an abort record and waits for acknowledgements without presumed abort', () => {
    const site = voting({ presumed: 'nothing' }).receive(2, vote('no'));
    expect(site.records).toEqual(['abort']);
    site.take();
    expect(site.receive(1, ack).expire('Decision').told()).toEqual(['Decision abort to 3']);
    site.receive(3, ack);
    expect(site.records).toEqual(['abort', 'end']);
  });

  it('aborts when the votes time out', () => {
    const site = voting().receive(1, vote('yes')).expire('Vote');
    expect(site.told()).toEqual([...toAll('Decision abort'), 'Reply to 9']);
    expect(site.marks).toContain('vote-timeout');
    expect(site.receive(2, vote('yes')).told()).toEqual([]);
  });

  it('aborts when a participant cannot execute its work', () => {
    const site = coordinator().receive(9, readAll);
    site.take();
    expect(site.receive(2, { ...executed, done: false }).told()).toEqual([
      'Decision abort to 1',
      'Decision abort to 3',
      'Reply to 9',
    ]);
  });

  it('addresses work to the latest known incarnation of each participant', () => {
    const site = coordinator().receive(9, readAll);
    const meant = () => site.take().map(([to, message]) => [to, (message as unknown as Execute).incarnation]);
    expect(meant()).toEqual([
      [1, 1],
      [2, 1],
      [3, 1],
    ]);
    site.receive(2, { ...executed, done: false, incarnation: 3 }).receive(2, executed);
    site.take();
    const next = { ...readAll, sequence: 2 };
    site.receive(9, next);
    expect(meant()).toEqual([
      [1, 1],
      [2, 3],
      [3, 1],
    ]);
  });

  it('resends a commit until all have acknowledged it, and then forgets the transaction', () => {
    const site = committed().receive(1, ack);
    site.take();
    expect(site.expire('Decision').told()).toEqual(['Decision commit to 2', 'Decision commit to 3']);
    site.receive(2, ack).receive(3, ack);
    expect(site.records).toEqual(['commit', 'end']);
  });

  it('resends commits after a crash and presumes that other transactions aborted', () => {
    const site = committed().restart();
    expect(site.told()).toEqual(toAll('Decision commit'));
    expect(site.receive(2, ask).told()).toEqual(['Decision commit to 2']);
    const forgetful = voting().restart();
    expect(forgetful.receive(2, ask).told()).toEqual(['Decision abort to 2']);
    expect(forgetful.marks).toContain('abort-presumed');
  });

  it('does not reply to a DecisionRequest while undecided', () => {
    expect(voting().receive(2, ask).told()).toEqual([]);
  });

  it('responds to a retry without a new transaction, even after a crash', () => {
    const site = committed();
    site.take();
    expect(site.receive(9, readAll).told()).toEqual(['Reply to 9']);
    site.restart().take();
    const [answer] = site.receive(9, readAll).take();
    expect(answer![1]).toMatchObject({ result: { outcome: 'ok' } });
    expect(site.take()).toEqual([]);
  });

  it('does not execute a failed command after a crash', () => {
    const site = voting().receive(2, vote('no')).restart();
    const [answer] = site.receive(9, readAll).take();
    expect(answer![1]).toMatchObject({ result: { outcome: 'fail' } });
  });

  it('reruns a command that a crash interrupted, as a new transaction', () => {
    const site = voting().restart().receive(9, readAll);
    const [order] = site.take();
    expect(order![1]).toMatchObject({ type: 'Execute', transaction: '0.1.2' });
    // Messages about the old transaction are ignored.
    expect(site.receive(1, vote('yes')).take()).toEqual([]);
  });

  it('lets the last participant initiate the commit', () => {
    const site = coordinator({ initiator: 'participant' }).receive(9, readAll);
    expect(site.told()).toEqual(['Execute to 2', 'Execute to 3']);
    site.receive(2, executed);
    expect(site.receive(3, executed).told()).toEqual(['Execute to 1']);
    expect(site.receive(1, { ...vote('yes'), values: { d: 1 } }).told()).toEqual(['Prepare to 2', 'Prepare to 3']);
    expect(site.receive(2, vote('yes')).receive(3, vote('yes')).told()).toEqual([
      ...toAll('Decision commit'),
      'Reply to 9',
    ]);
  });

  it('skips the second phase for read-only participants', () => {
    const site = voting({ readOnly: true }).receive(1, vote('read-only')).receive(2, vote('yes'));
    expect(site.receive(3, vote('read-only')).told()).toEqual(['Decision commit to 2', 'Reply to 9']);
    site.receive(2, ack);
    expect(site.records).toEqual(['commit', 'end']);
  });

  it('recovers the newest command of a session, regardless of completion order', () => {
    const site = coordinator({ onePhase: true });
    for (const sequence of [1, 2]) {
      site.receive(9, transferWithin(sequence)).receive(1, { ...executed, transaction: `0.${sequence}.1` });
    }
    for (const sequence of [2, 1]) site.receive(1, { ...vote('yes'), transaction: `0.${sequence}.1` });
    site.restart().take();
    const [answer] = site.receive(9, transferWithin(2)).take();
    expect(answer![1]).toMatchObject({ type: 'Reply', sequence: 2, result: { outcome: 'ok' } });
  });

  it('does not resend the abort of a sole participant if a torn crash loses the end record', () => {
    const site = coordinator({ onePhase: true }).receive(9, transferWithin(1)).receive(1, executed);
    site.receive(1, vote('no'));
    expect(site.records).toEqual(['delegated', 'abort', 'end']);
    site.disk.log('log').truncate(2);
    expect(site.restart().told()).toEqual([]);
    expect(site.records).toEqual(['delegated', 'abort', 'end']);
    expect(site.host.timers.size).toBe(0);
    expect(site.receive(1, ask).told()).toEqual(['Decision abort to 1']);
  });

  it('ignores decisions about the transactions of another coordinator', () => {
    expect(voting().receive(1, decision('abort')).told()).toEqual([]);
  });
});

const delegated = (options = {}) => {
  const site = coordinator({ onePhase: true, ...options })
    .receive(9, transferWithin(1))
    .receive(1, executed);
  site.take();
  return site;
};

describe('a coordinator that loses power just after its messages', () => {
  const SLOW = { instant: false };

  it('keeps a commit', () => {
    expect(committed(SLOW).losePower().records).toEqual(['commit']);
  });

  it('keeps an abort that is not presumed', () => {
    const site = voting({ ...SLOW, presumed: 'nothing' }).receive(2, vote('no'));
    expect(site.losePower().told()).toEqual(toAll('Decision abort'));
  });

  it('does not execute a command whose failure it has reported', () => {
    expect(voting(SLOW).receive(2, vote('no')).losePower().receive(9, readAll).told()).toEqual(['Reply to 9']);
  });

  it('does not reuse its incarnation', () => {
    expect(voting(SLOW).losePower().incarnation).toBe(2);
  });
});

describe('a delegated decision', () => {
  it('needs a sole participant', () => {
    expect(voting({ onePhase: true }).receive(1, vote('yes')).told()).toEqual([]);
  });

  it('is delegated in Prepare exactly if the coordinator has logged that', () => {
    for (const onePhase of [true, false]) {
      const site = coordinator({ onePhase }).receive(9, transferWithin(1)).receive(1, executed);
      expect(site.take().at(-1)).toMatchObject([1, { type: 'Prepare', onePhase }]);
      expect(site.records).toEqual(onePhase ? ['delegated'] : []);
    }
  });

  describe.each([
    ['a timeout', () => delegated().expire('Vote')],
    ['a power failure', () => delegated({ instant: false }).losePower()],
  ])('after %s', (_, interrupted) => {
    it.each([
      ['commit', 'ok'],
      ['abort', 'fail'],
    ] as const)('is left to the participant, which may %s', (decided, outcome) => {
      const site = interrupted().receive(9, transferWithin(1)).receive(1, ask);
      expect(site.told()).toEqual(['DecisionRequest to 1']);
      expect(site.receive(1, decision(decided)).take()).toMatchObject([[9, { result: { outcome } }]]);
      expect(site.receive(1, vote('no')).receive(1, ask).told()).toEqual([`Decision ${decided} to 1`]);
    });
  });
});

describe('a delayed or duplicate message', () => {
  it('counts as a vote only if it is one', () => {
    expect(
      voting().receive(1, executed).receive(1, ack).receive(2, vote('yes')).receive(3, vote('yes')).told(),
    ).toEqual([]);
  });

  it('does not reverse a commit', () => {
    const site = committed();
    site.take();
    site
      .receive(1, vote('no'))
      .receive(2, { ...executed, done: false })
      .expire('Vote');
    expect(site.receive(3, ask).told()).toEqual(['Decision commit to 3']);
  });

  it('does not reverse an abort', () => {
    const site = voting().expire('Vote');
    site.take();
    for (const participant of [1, 2, 3]) site.receive(participant, vote('yes'));
    expect(site.receive(3, ask).told()).toEqual(['Decision abort to 3']);
  });

  it('does not run a command again', () => {
    expect(voting().receive(9, readAll).told()).toEqual([]);
    const site = committed().receive(9, transferWithin(2));
    site.take();
    expect(site.receive(9, readAll).told()).toEqual(['Reply to 9']);
  });
});

describe('a session', () => {
  it('has only one coordinator, so that no other runs a retry', () => {
    const asks = (session: number) => {
      const request = { ...transferWithin(1), session };
      return coordinator({ coordinators: [id(0), id(4)] }).receive(9, request);
    };
    expect(asks(1).take()).toMatchObject([[9, { result: { outcome: 'redirect', hint: 4 } }]]);
    expect(asks(2).told()).toEqual(['Execute to 1']);
  });

  it('does not run its latest command again after an earlier one has finished', () => {
    const site = voting().receive(9, transferWithin(2)).receive(2, vote('no'));
    site.take();
    expect(site.receive(9, transferWithin(2)).told()).toEqual([]);
  });

  it('of a flood runs an overtaken command, but not a duplicate of the latest one', () => {
    const flood = (sequence: number) => ({ ...transferWithin(sequence), session: EXTRA_LOAD_SESSIONS });
    const site = coordinator().receive(9, flood(2));
    site.take();
    expect(site.receive(9, flood(2)).told()).toEqual([]);
    expect(site.receive(9, flood(1)).told()).toEqual(['Execute to 1']);
  });

  it('returns the logged result of a delegated read after a restart', () => {
    const site = coordinator();
    const record = { transaction: T, session: 0, sequence: 1, participants: [1], value: { a: 1 } };
    site.disk.log('log').append({ record: 'delegated', ...record });
    site.restart().receive(1, decision('commit')).take();
    expect(site.receive(9, readAll).take()).toMatchObject([[9, { result: { value: { a: 1 } } }]]);
  });

  it('recovers a commit that followed a failure', () => {
    const site = voting().receive(2, vote('no')).receive(9, transferWithin(2));
    for (const message of [executed, vote('yes')]) site.receive(1, { ...message, transaction: '0.2.1' });
    site.restart().take();
    expect(site.receive(9, transferWithin(2)).take()).toMatchObject([[9, { result: { outcome: 'ok' } }]]);
  });
});

describe('a transaction that a participant initiates', () => {
  const initiated = () =>
    coordinator({ initiator: 'participant' })
      .receive(9, readAll)
      .receive(2, { ...executed, incarnation: 2, values: { b: 2 } })
      .receive(3, { ...executed, values: { c: 3 } })
      .receive(1, { ...vote('yes'), values: { a: 1 } });

  it('lets only the last participant vote early, and asks the incarnations that executed the rest', () => {
    expect(initiated().take()).toMatchObject([
      [2, { initiates: false }],
      [3, { initiates: false }],
      [1, { initiates: true }],
      [2, { type: 'Prepare', incarnation: 2 }],
      [3, { type: 'Prepare', incarnation: 1 }],
    ]);
  });

  it('returns what every participant has read, and ignores a vote after the decision', () => {
    const site = initiated().receive(2, vote('yes')).receive(3, vote('yes'));
    expect(site.take().at(-1)).toMatchObject([9, { result: { value: { a: 1, b: 2, c: 3 } } }]);
    expect(site.receive(2, vote('no')).told()).toEqual([]);
  });
});
