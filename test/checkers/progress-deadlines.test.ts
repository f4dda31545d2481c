import { describe, expect, it } from 'vitest';
import { ProgressDespiteLoss } from '../../src/checkers/liveness/progress.js';
import type { DropReason } from '../../src/sim/listening/listener.js';
import { id } from './fake-world.js';
import { LivenessTrial, WINDOW } from './liveness-trial.js';

const SERVER = id(0);
const C1 = id(3);
const C2 = id(4);
const TIMEOUT_US = 300;

/** Two clients whose writes may stop. The window runs from 1000 to 2000, so each client may wait for 1000. */
class Clients extends LivenessTrial<ProgressDespiteLoss> {
  constructor() {
    super((context) => new ProgressDespiteLoss(context, TIMEOUT_US), { mayStop: ({ f }) => f === 'write' });
  }

  read(timeUs: number, client = C1): this {
    return this.when(timeUs).emit('onInvoke', client, { f: 'read', key: 'x' });
  }

  write(timeUs: number): this {
    return this.when(timeUs).emit('onInvoke', C1, { f: 'write', key: 'x' });
  }

  respond(timeUs: number, client = C1): this {
    return this.when(timeUs).emit('onOk', client);
  }

  giveUp(timeUs: number): this {
    return this.when(timeUs).emit('onInfo', C1);
  }

  drop(timeUs: number, { from = C1, to = SERVER, reason = 'loss' as DropReason } = {}): this {
    return this.when(timeUs).emit('onDrop', from, to, {}, reason);
  }

  heldUpAt(timeUs: number) {
    return this.when(timeUs).monitor.heldUp(WINDOW);
  }

  get waivedUs(): number | undefined {
    return this.monitor.waivedUs.get(C1);
  }
}

// What the first client is doing when the window opens.
const idle = () => new Clients().begin();
const reading = () => new Clients().read(500).begin();
const writing = () => new Clients().write(500).begin();

const met = (tookUs: number) => ({ kind: 'met', tookUs });
const dueAt = (untilUs: number) => ({ kind: 'pending', untilUs });

describe('the deadline of progress', () => {
  it('covers a request at the end of the window, but none after it', () => {
    expect(idle().read(2000).end()).toEqual(dueAt(3000));
    expect(idle().read(2001).end(2001).kind).toBe('idle');
  });

  it('does not move if a client gives up and sends another request', () => {
    expect(reading().giveUp(1400).read(1500).end().kind).toBe('late');
    expect(reading().giveUp(1400).read(1500).respond(1600).end()).toEqual(met(600));
  });

  it('is next due for the client that has waited longest', () => {
    expect(idle().read(1200).read(1400, C2).end()).toEqual(dueAt(2200));
    expect(idle().read(1200).read(1400, C2).respond(1500).end()).toEqual(dueAt(2400));
  });

  it('is met by the first response of each client', () => {
    expect(reading().respond(1100).read(1200).respond(1900).end()).toEqual(met(100));
  });

  it('is met by a failure only if the state machine refused the operation', () => {
    expect(reading().emit('onFail', C1, { refused: true }).end().kind).toBe('met');
    expect(reading().emit('onFail', C1, { refused: false }).end().kind).toBe('late');
  });

  it('is not met by a response that precedes the request', () => {
    expect(idle().respond(1100).read(1200).end()).toEqual(dueAt(2200));
    expect(idle().read(1100).respond(1200).end()).toEqual(met(100));
  });

  it('does not cover a client that gave up before the window', () => {
    expect(new Clients().read(500).giveUp(900).begin().end().kind).toBe('idle');
    expect(reading().giveUp(1100).end().kind).toBe('late');
  });

  it('does not cover a client that is lost for good', () => {
    expect(reading().lose(C1).end().kind).toBe('idle');
    expect(reading().lose(C2).end().kind).toBe('late');
  });
});

describe('a request that precedes a fault', () => {
  const interrupted = () => new Clients().read(500).begin({ beginsWithFault: true });

  it('needs a second response, but no third', () => {
    expect(interrupted().respond(1100).read(1200).end()).toEqual(dueAt(2200));
    expect(interrupted().respond(1100).read(1200).respond(1400).read(1500).end()).toEqual(met(200));
  });

  it('counts towards the slowest response', () => {
    expect(interrupted().respond(1700).read(1800).respond(1900).end()).toEqual(met(700));
  });

  it('keeps its deadline if the client gives up', () => {
    expect(interrupted().giveUp(1100).read(1200).end().kind).toBe('late');
    expect(interrupted().giveUp(1100).read(1200).respond(1300).end()).toEqual(met(300));
  });
});

describe('an operation that may stop', () => {
  it('waives the deadline instead of missing it', () => {
    const [writer, reader] = [writing(), reading()];
    expect(writer.end().kind).toBe('idle');
    expect(writer.waivedUs).toBe(2000);
    expect(reader.end().kind).toBe('late');
    expect(reader.waivedUs).toBeUndefined();
  });

  it('leaves the whole time to the next request, if the wait began with it', () => {
    expect(writing().giveUp(1400).read(1500).end()).toEqual(dueAt(2500));
    expect(idle().write(1100).giveUp(1400).read(1500).end()).toEqual(dueAt(2500));
  });

  it('extends an earlier wait only by its own duration', () => {
    const run = reading().giveUp(1200).write(1300).giveUp(1500).read(1600);
    expect(run.end()).toEqual(dueAt(2200));
    expect(run.end(2200).kind).toBe('late');
  });

  it('waives nothing for a client that has had its response', () => {
    expect(reading().respond(1100).write(1200).giveUp(1500).waivedUs).toBeUndefined();
    expect(reading().giveUp(1100).write(1200).giveUp(1500).waivedUs).toBe(2000);
  });

  it('waives nothing if it begins after the window', () => {
    expect(idle().write(2001).giveUp(2100).waivedUs).toBeUndefined();
    expect(idle().write(2000).giveUp(2100).waivedUs).toBe(3000);
  });

  it('needs no waiver if a response meets the first deadline after all', () => {
    const thirdWrite = () => writing().giveUp(1200).write(1300).giveUp(1500).write(1600);
    expect(thirdWrite().respond(2000).waivedUs).toBeUndefined();
    expect(thirdWrite().respond(2001).waivedUs).toBe(2000);
  });
});

describe('a dropped message', () => {
  it.each(['loss', 'corrupt'] as const)('gives its client one more timeout (%s)', (reason) => {
    expect(reading().drop(1100, { reason }).end()).toEqual(dueAt(2300));
    expect(reading().drop(1100, { reason, from: SERVER, to: C1 }).end()).toEqual(dueAt(2300));
  });

  it('gives no time if a partition dropped it, or if it belongs to other nodes', () => {
    expect(reading().drop(1100, { reason: 'blocked' }).end().kind).toBe('late');
    expect(reading().drop(1100, { from: C2 }).end().kind).toBe('late');
    expect(
      reading()
        .drop(1100, { from: id(1) })
        .end().kind,
    ).toBe('late');
  });

  it('counts overlapping timeouts once', () => {
    expect(reading().drop(1100).drop(1200).end()).toEqual(dueAt(2400));
    expect(reading().drop(1100).drop(1500).end()).toEqual(dueAt(2600));
  });

  it('gives only the part of its timeout that lies in the window', () => {
    expect(new Clients().read(500).drop(900).begin().end()).toEqual(dueAt(2200));
    expect(new Clients().read(500).drop(600).begin().respond(1400).end()).toEqual(met(400));
  });

  it('changes nothing for a client that is not waiting', () => {
    expect(idle().drop(1100).end().kind).toBe('idle');
    expect(reading().respond(1400).drop(1500).end()).toEqual(met(400));
  });
});

describe('at the end of a run, lost messages have held up a client', () => {
  it('only if its original deadline has passed', () => {
    const run = reading().drop(1100).drop(1500);
    expect(run.heldUpAt(1999)).toBeNull();
    expect(run.heldUpAt(2000)).toMatchObject({ nodes: [C1], dueUs: 2600 });
  });

  it('only if they have moved that deadline', () => {
    expect(new Clients().read(500).drop(700).begin().heldUpAt(2000)).toBeNull();
    expect(new Clients().read(500).drop(701).begin().heldUpAt(2000)).toMatchObject({ dueUs: 2001 });
  });

  it('only if it still needs a response', () => {
    expect(reading().drop(1100).heldUpAt(2000)).not.toBeNull();
    expect(reading().drop(1100).respond(1500).heldUpAt(2000)).toBeNull();
    expect(reading().drop(1100).lose(C1).heldUpAt(2000)).toBeNull();
    expect(writing().drop(1100).heldUpAt(2000)).toBeNull();
  });

  it('until the last such client is due', () => {
    const run = reading().read(1100, C2).drop(1200).drop(1200, { from: C2 });
    expect(run.heldUpAt(2100)).toMatchObject({ nodes: [C1, C2], dueUs: 2400 });
  });
});

describe('the longest wait', () => {
  it('continues if a client gives up, and ends with a response', () => {
    expect(reading().giveUp(1100).read(1200).respond(1300).monitor.longestWaitUs).toBe(800);
    expect(reading().respond(1100).read(1200).respond(1300).monitor.longestWaitUs).toBe(600);
  });

  it('leaves out a response in the extra time', () => {
    expect(reading().respond(3000).emit('onEnd').monitor.longestWaitUs).toBe(2500);
    expect(reading().emit('onEnd').respond(3000).monitor.longestWaitUs).toBe(0);
  });
});

it('a client has recovered in the extra time only if its own response follows the end of the run', () => {
  const { monitor } = reading().respond(2001);
  expect(monitor.hasResponseAfter(C1, 2000)).toBe(true);
  expect(monitor.hasResponseAfter(C1, 2001)).toBe(false);
  expect(monitor.hasResponseAfter(C2, 2000)).toBe(false);
});
