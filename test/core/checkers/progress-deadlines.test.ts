import { describe, expect, it } from 'vitest';
import { Progress } from '../../../src/core/checkers/liveness/progress.ts';
import { register } from '../../../src/core/models/register.ts';
import type { DropReason } from '../../../src/core/sim/listening/listener.ts';
import { id } from './fake-world.ts';
import { LivenessTrial, WINDOW } from './liveness-trial.ts';

const SERVER = id(0);
const C1 = id(3);
const C2 = id(4);
const TIMEOUT_US = 300;

/** Two clients whose `cas` operations may stop. The window runs from 1000 to 2000, so each client may wait for 1000. */
class Clients extends LivenessTrial<Progress> {
  constructor({ hasWrittenLimit = true } = {}) {
    const mayStop = ({ f }: { readonly f: string }) => f === 'cas';
    const context = { model: register, mayStop, clientTimeoutUs: TIMEOUT_US, hasWrittenLimit, leaderRole: 'leader' };
    super((own) => new Progress(own), context);
  }

  ask(timeUs: number, f: string, client = C1): this {
    return this.when(timeUs).emit('onInvoke', client, { process: client, f, key: 'x' });
  }

  read(timeUs: number, client = C1): this {
    return this.ask(timeUs, 'read', client);
  }

  write(timeUs: number): this {
    return this.ask(timeUs, 'write');
  }

  respond(timeUs: number, client = C1): this {
    return this.when(timeUs).emit('onOk', client, { process: client });
  }

  giveUp(timeUs: number): this {
    return this.when(timeUs).emit('onInfo', C1, { process: C1 });
  }

  drop(timeUs: number, { from = C1, to = SERVER, reason = 'loss' as DropReason } = {}): this {
    return this.when(timeUs).emit('onDrop', from, to, {}, reason);
  }

  /** A further fault starts, or the run ends. */
  cut(timeUs: number): this {
    this.when(timeUs).monitor.cutShort(WINDOW);
    return this;
  }
}

// What the first client is doing when the window opens.
const idle = () => new Clients().begin();
const reading = (options = {}) => new Clients(options).read(500).begin();

const met = (tookUs: number) => ({ kind: 'met', tookUs });
const dueAt = (untilUs: number) => ({ kind: 'pending', untilUs });
const LATE = { kind: 'late', nodes: [C1], message: expect.any(String) };
const IN_DOUBT = { ...LATE, doubt: expect.any(String) };

describe('the limit of progress', () => {
  it('is met if every request gets a response in time, and measures the slowest', () => {
    expect(reading().read(1200, C2).respond(1500, C2).respond(1800).end()).toEqual(met(800));
    expect(reading().respond(1100).read(1200).respond(1900).end()).toEqual(met(700));
  });

  it('is missed by a request without a response, which the message names with the leader', () => {
    const run = new Clients().write(500).begin();
    run.world.roles.set(id(1), { role: 'leader', epoch: 4 });
    expect(run.end()).toEqual({ ...LATE, message: 'no response since the start for c1 (write of x); leader: n2 (4).' });
  });

  it('names the latest response of the same kind', () => {
    const run = new Clients().write(100).respond(100_000).read(200_000).respond(300_000).write(400_000).begin();
    expect(run.end()).toMatchObject({ message: 'no response since 0.100 s for c1 (write of x).' });
  });

  it('names the responses around a late wait, and none that followed it', () => {
    const run = new Clients().write(100).respond(900).write(950).begin();
    expect(run.respond(300_000).write(400_000).respond(500_000).end(600_000)).toMatchObject({
      message: expect.stringMatching(
        /^no response since 0\.00\d+ s for c1 \(write of x\), until one arrived at 0\.300 s\.$/,
      ),
    });
  });

  it('is missed by a response that is late by any time', () => {
    expect(reading().respond(2000).end()).toEqual(met(1000));
    expect(reading().respond(2001).end(2001)).toEqual(LATE);
  });

  it('covers a request at the end of the window, but none after it', () => {
    expect(idle().read(2000).end()).toEqual(dueAt(3000));
    expect(idle().read(2001).end(2001).kind).toBe('idle');
  });

  it('is next due for the client that has waited longest', () => {
    expect(idle().read(1200).read(1400, C2).end()).toEqual(dueAt(2200));
    expect(idle().read(1200).read(1400, C2).respond(1500).end()).toEqual(dueAt(2400));
  });

  it('is met by a failure only if the state machine refused the operation', () => {
    const failing = (refused: boolean) => reading().when(2000).emit('onFail', C1, { process: C1, refused });
    expect(failing(true).end().kind).toBe('met');
    expect(failing(false).end().kind).toBe('late');
  });

  it('does not cover a request that ended before the window, or a client that is lost for good', () => {
    expect(new Clients().read(500).giveUp(900).begin().end().kind).toBe('idle');
    expect(reading().lose(C1).end().kind).toBe('idle');
    expect(reading().lose(C2).end().kind).toBe('late');
  });

  it('judges overlapping windows independently', () => {
    const run = reading();
    const second = { id: 2, fromUs: 1500, toUs: 3500 };
    run.when(1500).monitor.begin(second);
    expect(run.end().kind).toBe('late');
    expect(run.respond(2500).when(3500).monitor.end(second)).toEqual(met(1000));
  });
});

describe('a client that gives up', () => {
  const blockedWrite = () => idle().write(1100).giveUp(1400);

  it('hides no stall of its writes behind a quick read', () => {
    const run = blockedWrite().read(1400).respond(1410).write(1410);
    expect(run.end(2110)).toEqual(LATE);
    expect(blockedWrite().read(1400).respond(1410).write(1410).respond(1420).end()).toEqual(met(310));
  });

  it('goes on waiting with a request of the other kind, but only until its first response', () => {
    expect(blockedWrite().read(1400).end(2100)).toEqual(LATE);
    const served = idle().read(1010).respond(1020).write(1100).giveUp(1400);
    expect(served.read(1400).end(2100).kind).toBe('pending');
  });

  it('passes its wait on only under a written limit, and neither to another client nor to what may stop', () => {
    const byDefault = new Clients({ hasWrittenLimit: false }).begin().write(1100).giveUp(1400);
    expect(byDefault.read(1400).end(2100).kind).toBe('pending');
    expect(blockedWrite().read(1400, C2).end(2100).kind).toBe('pending');
    expect(blockedWrite().ask(1400, 'cas').write(1500).respond(1510).end(2100)).toEqual(dueAt(2400));
  });

  it('is not blamed for its pause, unless its next request gets no response either', () => {
    expect(blockedWrite().write(1900).respond(1950).end()).toEqual(met(350));
    expect(blockedWrite().write(1900).end()).toEqual(dueAt(2600));
    expect(blockedWrite().write(1900).giveUp(2100).end(2100)).toEqual(LATE);
  });

  it('is not blamed for its pause if the network loses that request', () => {
    expect(blockedWrite().write(1900).drop(1900).giveUp(2200).end(2200).kind).toBe('pending');
  });

  it('leaves a written limit in doubt if it does not ask again in time', () => {
    expect(blockedWrite().end().kind).toBe('pending');
    expect(blockedWrite().write(2200).respond(2210).end(3000)).toEqual(IN_DOUBT);
    expect(blockedWrite().cut(2200).end(2200)).toEqual(IN_DOUBT);
    expect(blockedWrite().write(2050).respond(2060).end(3000)).toEqual(met(310));
  });

  it('leaves no doubt about a default limit, or if its request preceded the window', () => {
    const byDefault = new Clients({ hasWrittenLimit: false }).begin().write(1100).giveUp(1400);
    expect(byDefault.write(2200).respond(2210).end(3000)).toEqual(met(310));
    expect(reading().giveUp(1100).cut(2200).end(2200).kind).toBe('idle');
  });
});

describe('a further fault, or the end of the run', () => {
  const served = () => idle().read(1100).respond(1110);

  it('ends the wait for a routine request, and covers no further one of its kind', () => {
    expect(served().read(1400).cut(1500).end(3000)).toEqual(met(10));
    expect(served().cut(1500).read(1600).end(3000)).toEqual(met(10));
  });

  it('leaves a request in doubt that has already timed out', () => {
    expect(served().read(1200).cut(1500).end(2200)).toEqual(IN_DOUBT);
  });

  it('leaves a kind in doubt that has had no response', () => {
    expect(served().write(1490).cut(1500).end(2490)).toEqual(IN_DOUBT);
    expect(served().cut(1500).write(1600).end(2600)).toEqual(IN_DOUBT);
  });

  it('does not excuse a client that has had no response at all', () => {
    expect(idle().read(1490).cut(1500).end(2490)).toEqual(LATE);
  });

  it('takes no response as a recovery that was in flight when the first fault started', () => {
    const early = (beginsWithFault: boolean) => new Clients().read(500).begin({ beginsWithFault }).respond(1010);
    expect(early(true).read(1490).cut(1500).end(2490)).toEqual(LATE);
    expect(early(false).read(1490).cut(1500).end(2490)).toEqual(met(10));
  });

  it('takes a response as a recovery if its request followed the start of the fault', () => {
    const run = new Clients().begin({ beginsWithFault: true }).read(1100).respond(1110);
    expect(run.read(1490).cut(1500).end(2490)).toEqual(met(10));
  });

  it('blames a client without any response, although another has had one', () => {
    expect(served().write(1490).read(1490, C2).cut(1500).end(2490)).toEqual({ ...LATE, nodes: [C1, C2] });
  });

  it('keeps waiting for a client that has given up on a request of the window', () => {
    expect(idle().write(1100).giveUp(1400).cut(1500).write(1600).end(2300)).toEqual(LATE);
  });

  it('lets a postponed deadline end at once if it no longer waits for anything', () => {
    expect(served().read(1990).when(2010).monitor.cutShort(WINDOW)).toBe(true);
    expect(served().write(1990).when(2010).monitor.cutShort(WINDOW)).toBe(false);
    expect(served().when(1990).monitor.cutShort(WINDOW)).toBe(false);
  });
});

describe('an operation that may stop', () => {
  it('waives the deadline instead of missing it, and the outcome says so', () => {
    const exemption = expect.stringContaining("for c1, because 'expect.mayStop' waives the deadline");
    expect(new Clients().ask(500, 'cas').begin().end()).toEqual({ kind: 'idle', exemption });
    expect(idle().ask(1100, 'cas').respond(2200).end(2200)).toEqual({ kind: 'idle', exemption });
    expect(idle().ask(1100, 'cas').respond(1200).end()).toEqual(met(100));
  });

  it('leaves the whole time to the next request', () => {
    expect(idle().ask(1100, 'cas').giveUp(1400).write(1500).end(2499)).toEqual(dueAt(2500));
  });
});

describe('a dropped message', () => {
  const byDefault = () => reading({ hasWrittenLimit: false });

  it.each(['loss', 'corrupt'] as const)('gives its client one more timeout (%s)', (reason) => {
    expect(byDefault().drop(1100, { reason }).end()).toEqual(dueAt(2300));
    expect(byDefault().drop(1100, { reason, from: SERVER, to: C1 }).end()).toEqual(dueAt(2300));
  });

  it('extends a written limit only after the first response', () => {
    expect(reading().drop(1100).end()).toEqual(LATE);
    expect(reading().respond(1100).read(1200).drop(1200).end()).toEqual(dueAt(2500));
  });

  it('gives no time if a partition dropped it, or if it belongs to other nodes', () => {
    for (const drop of [{ reason: 'blocked' as const }, { from: C2 }, { from: id(1) }])
      expect(byDefault().drop(1100, drop).end()).toEqual(LATE);
  });

  it('counts overlapping timeouts once', () => {
    expect(byDefault().drop(1100).drop(1200).end()).toEqual(dueAt(2400));
    expect(byDefault().drop(1100).drop(1500).end()).toEqual(dueAt(2600));
  });
});

it('a missed window goes on measuring until its clients are served', () => {
  const run = reading();
  run.end();
  expect(run.monitor.waitsIn(WINDOW.id).waiting).toMatchObject([{ request: { client: C1, f: 'read' } }]);
  expect(run.respond(5000).monitor.waitsIn(WINDOW.id)).toEqual({ waiting: [], slowestUs: 4000 });
});
