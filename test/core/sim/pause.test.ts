import { describe, expect, it } from 'vitest';
import type { Host } from '../../../src/core/sim/node.ts';
import { constant } from '../../../src/core/sim/random/distributions.ts';
import { id, ping, type Script, Stage } from './harness.ts';

/** Sets up two nodes, pauses n1 from 1 ms to 10 ms, and records what n1 does. */
function paused(script: Partial<Script>, other: Script = {}, setting: { latencyUs?: number; fifo?: boolean } = {}) {
  const stage: Stage = new Stage({
    sync: constant(500),
    link: { latency: constant(setting.latencyUs ?? 1000), fifo: setting.fifo ?? false },
    script: (server) => (server === 0 ? script : other),
  });
  stage.at(1000, () => stage.simulation.pause(id(0)));
  stage.at(10_000, () => stage.simulation.resume(id(0)));
  return stage;
}

/** Returns a script that sends n1 a message at each of these times, numbered by its time. */
function sending(...times: readonly number[]): Script {
  const rest = [...times];
  const wait = (host: Host) => {
    if (rest.length > 0) host.setTimer('A', rest[0]! - host.now());
  };
  return {
    start: wait,
    timeout: (host) => {
      host.send(id(0), ping(rest.shift()!));
      wait(host);
    },
  };
}

describe('a paused process', () => {
  it('fires an expired timer when it resumes, even if its clock has begun to drift meanwhile', () => {
    const stage = paused({ start: (host) => host.setTimer('A', 3000) });
    stage.at(5000, () => stage.simulation.hardware.driftClock(id(0), 0.01));
    stage.run(20_000);
    expect(stage.log.filter((line) => line.includes('n1 timer'))).toEqual(['10000 n1 timer A']);
  });

  it('handles nothing, then processes messages and timers in arrival order when it resumes', () => {
    const stage = paused(
      {
        start: (host) => {
          host.setTimer('A', 3000);
          host.setTimer('B', 5000);
        },
      },
      sending(1500, 3500, 5500),
    );
    stage.run(20_000);
    expect(stage.log.filter((line) => /n1 (gets|timer)/.test(line))).toEqual([
      '10000 n1 gets 1500 from n2',
      '10000 n1 timer A',
      '10000 n1 gets 3500 from n2',
      '10000 n1 timer B',
      '10000 n1 gets 5500 from n2',
    ]);
  });

  it('completes its syncs, and on resuming handles them first, then sends held messages, then processes its inbox', () => {
    const order: string[] = [];
    const stage = paused(
      {
        start: (host) => host.setTimer('A', 800),
        timeout: (host) => {
          host.disk.cell('cell', 0).value = 1;
          host.send(id(1), ping(7));
        },
        durable: () => order.push(`durable at ${stage.simulation.now()}`),
        ping: (_host, _from, n) => order.push(`gets ${n}`),
      },
      sending(2000),
    );
    stage.at(1400, () => order.push(`durable is ${stage.simulation.diskOf(id(0)).cell('cell', 0).durable}`));
    stage.run(20_000);
    expect(order).toEqual(['durable is 1', 'durable at 10000', 'gets 2000']);
    expect(stage.lines('sends 7')).toEqual(['10000 n1 sends 7 to n2']);
    expect(stage.log.indexOf('10000 n1 sends 7 to n2')).toBeLessThan(stage.log.indexOf('10000 n1 gets 2000 from n2'));
  });

  it('drops a timer expiry if an earlier inbox message resets or cancels the timer', () => {
    const stage = paused(
      {
        start: (host) => {
          host.setTimer('A', 3000);
          host.setTimer('B', 3000);
        },
        ping: (host) => {
          host.setTimer('A', 2000);
          host.cancelTimer('B');
        },
      },
      sending(1500),
    );
    stage.run(20_000);
    expect(stage.lines('timer').filter((line) => line.includes('n1'))).toEqual(['12000 n1 timer A']);
  });

  it('drops a timer expiry if onDurable resets the timer', () => {
    const writer = paused({
      start: (host) => {
        host.setTimer('A', 900);
        host.setTimer('B', 3000);
      },
      timeout: (host, timer) => {
        if (timer === 'A') host.disk.cell('cell', 0).value = 1;
      },
      durable: (host) => host.setTimer('B', 4000),
    });
    writer.run(20_000);
    expect(writer.lines('timer B')).toEqual(['14000 n1 timer B']);
  });

  it('keeps inbox messages even if their link is blocked later', () => {
    const stage = paused({}, sending(2000));
    stage.at(5000, () => stage.simulation.block(id(1), id(0)));
    stage.run(20_000);
    expect(stage.lines('n1 gets')).toEqual(['10000 n1 gets 2000 from n2']);
  });

  it('loses its inbox in a crash, and starts when both holds have ended', () => {
    const stage = paused({ start: (host) => host.setTimer('A', 3000) }, sending(2000, 9500));
    stage.at(5000, () => stage.simulation.crash(id(0)));
    stage.at(6000, () => stage.simulation.restart(id(0)));
    stage.run(20_000);
    expect(stage.lines('starts again')).toEqual(['10000 n1 starts again (2)']);
    expect(stage.lines('n1 gets')).toEqual(['10500 n1 gets 9500 from n2']);
    expect(stage.lines('n1 timer')).toEqual(['13000 n1 timer A']);
  });

  it('resumes when the last of several pauses ends', () => {
    const stage = paused({}, sending(2000));
    stage.at(5000, () => stage.simulation.pause(id(0)));
    stage.at(12_000, () => stage.simulation.resume(id(0)));
    stage.run(20_000);
    expect(stage.lines('n1 gets')).toEqual(['12000 n1 gets 2000 from n2']);
  });

  it('handles its backlog before messages that arrive at the instant it resumes', () => {
    // The second message arrives at exactly 10 ms, and was in flight before n1 resumed.
    const stage = paused({}, sending(3000, 5000), { latencyUs: 5000, fifo: true });
    stage.run(20_000);
    expect(stage.lines('n1 gets')).toEqual(['10000 n1 gets 3000 from n2', '10000 n1 gets 5000 from n2']);
  });

  it('is neither up nor down', () => {
    const stage = paused({});
    const seen: unknown[] = [];
    const look = () => {
      const { simulation } = stage;
      seen.push([simulation.isUp(id(0)), simulation.isPaused(id(0)), simulation.isDown(id(0))]);
    };
    stage.at(500, look).at(5000, look).at(15_000, look).run(20_000);
    expect(seen).toEqual([
      [true, false, false],
      [false, true, false],
      [true, false, false],
    ]);
  });
});
