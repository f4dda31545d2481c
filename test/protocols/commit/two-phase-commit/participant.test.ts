import { describe, expect, it } from 'vitest';
import { ask, COORDINATOR, decision, execute, prepare, readAll, Site, T } from '../shared/sites.ts';

const participant = (options = {}) => new Site('two-phase participant', options);
/** Creates a participant that has voted yes on withdrawing 30 from account a. */
const inDoubt = (options = {}) => {
  const site = participant(options).receive(0, execute(-30)).receive(0, prepare());
  site.take();
  return site;
};
const balanceOf = (site: Site) => {
  site.receive(0, execute(0, { transaction: '0.9.1', reads: ['a'], incarnation: site.incarnation }));
  const [answer] = site.take();
  return (answer![1] as unknown as { values: { a: number } }).values.a;
};

describe('a two-phase commit participant', () => {
  it('executes, votes, commits and acknowledges', () => {
    const site = participant().receive(0, execute(-30));
    expect(site.told()).toEqual(['Executed to 0']);
    expect(site.receive(0, prepare()).told()).toEqual(['Vote yes to 0']);
    expect(site.records).toEqual(['prepared']);
    expect(site.receive(0, decision('commit')).told()).toEqual(['DecisionAck to 0']);
    expect(site.records).toEqual(['prepared', 'commit']);
    expect(balanceOf(site)).toBe(70);
  });

  it('writes nothing on abort, and does not acknowledge a presumed abort', () => {
    const site = inDoubt().receive(0, decision('abort'));
    expect(site.told()).toEqual([]);
    expect(balanceOf(site)).toBe(100);
  });

  it('acknowledges an abort without presumed abort', () => {
    expect(inDoubt({ presumed: 'nothing' }).receive(0, decision('abort')).told()).toEqual(['DecisionAck to 0']);
  });

  it('votes no on an overdraft and does not wait for the decision', () => {
    const site = participant().receive(0, execute(-101)).receive(0, prepare());
    expect(site.told()).toEqual(['Executed to 0', 'Vote no to 0']);
    expect(site.records).toEqual([]);
    expect(balanceOf(site)).toBe(100);
  });

  it('keeps its locks until the decision', () => {
    const site = inDoubt().receive(0, execute(-10, { transaction: '1.1.1' }));
    expect(site.told()).toEqual([]);
    site.receive(0, decision('commit'));
    expect(site.told()).toEqual(['Executed to 0', 'DecisionAck to 0']);
  });

  it('locks what it reads against writers, but not against other readers', () => {
    const site = participant().receive(0, execute(0, { reads: ['a'] }));
    site.take();
    expect(balanceOf(site)).toBe(100);
    expect(site.receive(0, execute(-10, { transaction: '1.1.1' })).told()).toEqual([]);
  });

  it('aborts a transaction that waits too long for a lock', () => {
    const site = inDoubt()
      .receive(0, execute(-10, { transaction: '1.1.1' }))
      .expire('Lock');
    const [answer] = site.take();
    expect(answer).toEqual([0, expect.objectContaining({ type: 'Executed', transaction: '1.1.1', done: false })]);
  });

  it('keeps an expired transaction that gets its lock from another expired one, and votes yes', () => {
    const site = participant()
      .receive(0, { ...execute(0), changes: { d: -10 } })
      .receive(0, prepare());
    site.receive(0, { ...execute(0, { transaction: '1.1.1' }), changes: { a: -10, d: 10 } });
    site.receive(0, { ...execute(-20, { transaction: '2.1.1' }), initiates: true });
    site.take();
    expect(site.expire('Lock').told()).toEqual(['Vote yes to 0', 'Executed to 0']);
    expect(site.records).toEqual(['prepared', 'prepared']);
  });

  it('may abort unilaterally before it votes', () => {
    const site = participant().receive(0, execute(-30)).expire('Prepare');
    site.take();
    expect(site.receive(0, prepare()).told()).toEqual(['Vote no to 0']);
  });

  it('repeatedly asks the coordinator and the other participants while in doubt', () => {
    const site = inDoubt().expire('Decision');
    expect(site.told()).toEqual(['DecisionRequest to 0', 'DecisionRequest to 2', 'DecisionRequest to 3']);
    expect(site.host.observed).toContainEqual({ kind: 'suspect', suspect: COORDINATOR });
    expect(site.marks).not.toContain('participant-blocked');
    site.expire('Decision');
    expect(site.marks).toContain('participant-blocked');
    expect(inDoubt({ cooperative: false }).expire('Decision').told()).toEqual(['DecisionRequest to 0']);
  });

  it('never decides unilaterally while in doubt', () => {
    const site = inDoubt();
    for (let time = 0; time < 20; time += 1) site.expire('Decision');
    expect(site.records).toEqual(['prepared']);
  });

  it('reports the outcome to other in-doubt participants if it can', () => {
    expect(inDoubt().receive(2, ask).told()).toEqual([]);
    expect(inDoubt().receive(0, decision('commit')).receive(2, ask).told().slice(1)).toEqual(['Decision commit to 2']);
    const unasked = participant().receive(0, execute(-30));
    unasked.take();
    expect(unasked.receive(2, ask).told()).toEqual(['Decision abort to 2']);
    // From then on, it must vote no.
    expect(unasked.receive(0, prepare()).told()).toEqual(['Vote no to 0']);
  });

  it('stays in doubt after a crash, reacquires its locks and immediately asks for the outcome', () => {
    const site = inDoubt().restart();
    expect(site.told()).toContain('DecisionRequest to 0');
    expect(site.receive(0, execute(-10, { transaction: '1.1.1', incarnation: 2 })).told()).toEqual([]);
    site.receive(0, decision('commit'));
    site.take();
    expect(site.receive(0, prepare(2, '1.1.1')).told()).toEqual(['Vote yes to 0']);
  });

  it('reacquires write locks but not read locks after a crash', () => {
    const locks = (change: number) => {
      const site = participant()
        .receive(0, execute(change, { reads: ['a'] }))
        .receive(0, prepare());
      site.restart().receive(0, decision('commit'));
      const kinds = site.host.observed.map(({ kind }) => kind);
      return kinds.filter((kind) => kind === 'transaction:locked' || kind === 'transaction:unlocked');
    };
    expect(locks(-30)).toEqual(['transaction:locked', 'transaction:unlocked']);
    expect(locks(0)).toEqual([]);
  });

  it('redoes committed transactions after a crash', () => {
    const site = inDoubt().receive(0, decision('commit')).restart();
    site.take();
    expect(balanceOf(site)).toBe(70);
    expect(site.receive(0, decision('commit')).told()).toEqual(['DecisionAck to 0']);
    expect(balanceOf(site.restart())).toBe(70);
  });

  it('votes no on work that it lost in a crash, even if Execute is redelivered', () => {
    const site = participant().receive(0, execute(-30)).restart();
    site.take();
    expect(site.receive(0, prepare()).told()).toEqual(['Vote no to 0']);
    site.restart().receive(0, execute(-30));
    site.take();
    expect(site.receive(0, prepare()).told()).toEqual(['Vote no to 0']);
    expect(site.records).toEqual([]);
  });

  it('rejects work addressed to an earlier incarnation and reports the current one', () => {
    const site = participant().receive(0, execute(-30)).expire('Prepare').restart();
    expect(site.receive(0, execute(-30)).take()).toEqual([
      [0, { type: 'Executed', transaction: T, done: false, incarnation: 2, values: {} }],
    ]);
    expect(site.marks).toContain('order-outdated');
    expect(site.receive(0, prepare(2)).told()).toEqual(['Vote no to 0']);
    const initiator = participant({ initiator: 'participant' }).restart();
    initiator.receive(0, { ...execute(-30), initiates: true });
    expect(initiator.told()).toEqual(['Executed to 0']);
    expect(initiator.records).toEqual([]);
  });

  it('ignores an Execute for work that an earlier incarnation prepared', () => {
    const site = inDoubt().restart();
    site.take();
    expect(site.receive(0, execute(-30)).told()).toEqual([]);
    site.receive(0, decision('commit')).take();
    expect(site.receive(0, execute(-30)).told()).toEqual([]);
  });

  it('ignores an Execute that arrives after the abort', () => {
    const site = participant().receive(0, decision('abort')).receive(0, execute(-30));
    expect(site.told()).toEqual([]);
  });

  it('leaves after a read-only vote and never reports an outcome for that transaction', () => {
    const site = participant({ readOnly: true })
      .receive(0, execute(0, { reads: ['a'] }))
      .receive(0, prepare());
    expect(site.told()).toEqual(['Executed to 0', 'Vote read-only to 0']);
    expect(site.records).toEqual([]);
    expect(site.receive(2, ask).told()).toEqual([]);
    expect(site.restart().receive(2, ask).told()).toEqual([]);
  });

  it('decides by itself if it is the only participant', () => {
    const site = participant()
      .receive(0, execute(-30))
      .receive(0, { ...prepare(), onePhase: true });
    expect(site.told()).toEqual(['Executed to 0', 'Vote yes to 0']);
    expect(site.records).toEqual(['committed-alone']);
    expect(balanceOf(site.restart())).toBe(70);
    expect(site.receive(0, ask).told()).toEqual(['Decision commit to 0']);
  });

  it('redirects clients to the coordinator of their session', () => {
    expect(participant().receive(9, readAll).take()).toEqual([
      [9, { type: 'Reply', session: 0, sequence: 1, result: { outcome: 'redirect', hint: COORDINATOR } }],
    ]);
  });
});

describe('a participant that loses power just after its reply', () => {
  const SLOW = { instant: false };

  it('keeps the record of a yes vote', () => {
    expect(inDoubt(SLOW).losePower().records).toEqual(['prepared']);
  });

  it.each([
    ['commit', 'abort'],
    ['abort', 'nothing'],
  ] as const)('keeps the %s that it has acknowledged (presumed: %s)', (outcome, presumed) => {
    const site = inDoubt({ ...SLOW, presumed }).receive(0, decision(outcome));
    expect(site.losePower().records).toEqual(['prepared', outcome]);
  });

  it('keeps a commit that it has decided alone', () => {
    const site = participant(SLOW)
      .receive(0, execute(-30))
      .receive(0, { ...prepare(), onePhase: true });
    expect(balanceOf(site.losePower())).toBe(70);
  });

  it('does not reuse its incarnation', () => {
    expect(participant(SLOW).receive(0, execute(-30)).losePower().incarnation).toBe(2);
  });
});

describe('a participant that has voted yes', () => {
  it('does not vote no on a duplicate Prepare, before or after the commit', () => {
    expect(inDoubt().receive(0, prepare()).told()).toEqual([]);
    expect(inDoubt().receive(0, decision('commit')).restart().receive(0, prepare()).told()).toEqual([]);
  });

  it('does not abort when its wait for Prepare would have ended', () => {
    expect(inDoubt().expire('Prepare').records).toEqual(['prepared']);
  });

  it.each([
    ['commit', 70],
    ['abort', 100],
  ] as const)('recovers the decision to %s', (outcome, balance) => {
    const site = inDoubt().receive(0, decision(outcome)).restart();
    expect(site.receive(2, ask).told()).toEqual([`Decision ${outcome} to 2`]);
    expect(balanceOf(site)).toBe(balance);
  });

  it('does not apply a duplicate commit over a later transaction', () => {
    const later = '1.1.1';
    const site = inDoubt()
      .receive(0, decision('commit'))
      .receive(0, execute(-10, { transaction: later }));
    site.receive(0, prepare(1, later)).receive(0, decision('commit', later)).receive(0, decision('commit')).take();
    expect(balanceOf(site)).toBe(60);
    expect(site.receive(2, ask).told()).toEqual(['Decision commit to 2']);
  });

  it('has committed if it is the only participant', () => {
    const site = participant()
      .receive(0, execute(-30))
      .receive(0, { ...prepare(), onePhase: true });
    expect(site.receive(0, ask).told().at(-1)).toBe('Decision commit to 0');
  });

  it('never reverses its commit', () => {
    const site = inDoubt().receive(0, decision('commit')).receive(2, decision('abort'));
    expect(site.receive(3, ask).told().at(-1)).toBe('Decision commit to 3');
  });

  it('has prepared its writes, even if readers may leave early', () => {
    expect(inDoubt({ readOnly: true }).records).toEqual(['prepared']);
  });
});

it('a participant votes no on work that is still waiting for a lock, and never executes it', () => {
  const site = inDoubt().receive(0, execute(-10, { transaction: '1.1.1' }));
  expect(site.receive(0, prepare(1, '1.1.1')).told()).toEqual(['Vote no to 0']);
  expect(site.receive(0, decision('commit')).told()).toEqual(['DecisionAck to 0']);
});

it('a read-only participant sends its reads with an early vote, and never votes again', () => {
  const order = { ...execute(0, { reads: ['a'] }), initiates: true };
  const site = participant({ readOnly: true }).receive(0, order);
  expect(site.take()).toMatchObject([[0, { vote: 'read-only', values: { a: 100 } }]]);
  expect(site.receive(0, order).receive(0, prepare()).told()).toEqual([]);
});

it('a participant that has voted read-only does not abort when its wait for Prepare would have ended', () => {
  const site = participant({ readOnly: true })
    .receive(0, execute(0, { reads: ['a'] }))
    .receive(0, prepare());
  site.take();
  expect(site.expire('Prepare').receive(2, ask).told()).toEqual([]);
});
