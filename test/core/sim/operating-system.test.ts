import { describe, expect, it } from 'vitest';
import { constant } from '../../../src/core/sim/random/distributions.ts';
import { id, Stage } from './harness.ts';

/** The first process of n1 writes one entry without a sync. Each process notes what it finds. */
function stageWith(keepsWrites: boolean): Stage {
  let boots = 0;
  const stage: Stage = new Stage({
    servers: 1,
    sync: constant(500),
    script: () => ({
      start(host) {
        const log = host.disk.log<number>('log');
        const { boot } = host.operatingSystem!(() => ({ keepsWrites, boot: ++boots }));
        stage.note(`process ${host.incarnation} of boot ${boot} after ${host.previousEnd} finds ${log.length}`);
        if (host.previousEnd === null) log.appendUnforced(1);
      },
    }),
  });
  return stage;
}

describe('an operating system', () => {
  it.each([
    ['kill', true, 'killed finds 1'],
    ['stop', true, 'stopped finds 1'],
    ['kill', false, 'killed finds 0'],
  ] as const)('outlives %s (keepsWrites: %s)', (fault, keepsWrites, expected) => {
    const stage = stageWith(keepsWrites);
    const { simulation } = stage;
    stage.at(1000, () => simulation.termination[fault](id(0), 1000)).at(6000, () => simulation.restart(id(0)));
    expect(stage.run(10_000).lines('finds').at(-1)).toBe(`6000 process 2 of boot 1 after ${expected}`);
  });

  it.each([false, true])('loses its writes in a crash (process killed first: %s)', (isKilled) => {
    const stage = stageWith(true);
    const { simulation } = stage;
    if (isKilled) stage.at(500, () => simulation.termination.kill(id(0))).at(5000, () => simulation.restart(id(0)));
    stage.at(1000, () => simulation.crash(id(0))).at(6000, () => simulation.restart(id(0)));
    expect(stage.run(10_000).lines('finds').at(-1)).toBe('6000 process 2 of boot 2 after crash finds 0');
  });
});
