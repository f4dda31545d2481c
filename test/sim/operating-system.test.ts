import { describe, expect, it } from 'vitest';
import { constant } from '../../src/sim/random/distributions.js';
import { id, type Ping, ping, Stage } from './harness.js';

/** n1 writes without a sync and sets a timer of its operating system. n2 sends two messages, which arrive at 3 ms. */
function stageWithSystem(): Stage {
  const stage: Stage = new Stage({
    sync: constant(500),
    script: (server) => ({
      start(host) {
        if (server === 1) return host.setTimer('B', 2000);
        const log = host.disk.log<number>('log');
        stage.note(`starts after ${host.previousEnd} with ${log.length} entries`);
        if (host.previousEnd !== null) return;
        log.appendUnforced(1);
        host.operatingSystem!((system) => {
          system.setTimer('A', 4000, 1);
          system.setTimer('A', 9000, 2);
          return {
            keepsWrites: true,
            accepts: (message) => (message as Ping).n === 1,
            onMessage: (from) => system.send(from, ping(3)),
            onTimeout: (_name, timer) => stage.note(`system handles timer ${timer}`),
          };
        });
      },
      timeout(host, timer, key) {
        if (timer === 'A') stage.note(`process handles timer ${key}`);
        else for (const n of [1, 2]) host.send(id(0), ping(n));
      },
    }),
  });
  return stage;
}

describe('an operating system', () => {
  it.each([
    ['kill', 'killed'],
    ['stop', 'stopped'],
  ] as const)('keeps its writes, timers and messages after %s', (fault, end) => {
    const stage = stageWithSystem();
    const { simulation } = stage;
    stage.at(1000, () => simulation.termination[fault](id(0), 1000)).at(6000, () => simulation.restart(id(0)));
    stage.run(10_000);
    expect(stage.lines('starts after').at(-1)).toBe(`6000 starts after ${end} with 1 entries`);
    expect(stage.lines('handles')).toEqual(['4000 system handles timer 1', '9000 process handles timer 2']);
    expect(stage.lines('gets')).toEqual(['3000 n1 gets 1 from n2', '4000 n2 gets 3 from n1']);
    expect(stage.lines('misses')).toEqual(['3000 n1 misses 2: down']);
  });

  it('runs a timer that expired while the killed process was paused', () => {
    const stage = stageWithSystem();
    stage.at(3500, () => stage.simulation.pause(id(0))).at(5000, () => stage.simulation.termination.kill(id(0)));
    expect(stage.run(6000).lines('handles')).toEqual(['5000 system handles timer 1']);
  });

  it.each([false, true])('loses everything in a crash (process killed first: %s)', (isKilled) => {
    const stage = stageWithSystem();
    const { simulation } = stage;
    if (isKilled) stage.at(500, () => simulation.termination.kill(id(0))).at(5000, () => simulation.restart(id(0)));
    stage.at(1000, () => simulation.crash(id(0))).at(6000, () => simulation.restart(id(0)));
    stage.run(10_000);
    expect(stage.lines('starts after').at(-1)).toBe('6000 starts after crash with 0 entries');
    expect([...stage.lines('handles'), ...stage.lines('gets')]).toEqual([]);
  });
});
