import { describe, expect, it } from 'vitest';
import { AllDecided, allDecided } from '../../../src/core/checkers/liveness/all-decided.ts';
import { FakeWorld, id } from './fake-world.ts';

const window = { id: 1, fromUs: 1_000_000, toUs: 2_000_000 };

function watched(): { readonly world: FakeWorld; readonly monitor: AllDecided } {
  const world = new FakeWorld({ servers: 3 });
  return { world, monitor: new AllDecided(world) };
}

describe('all-decided', () => {
  it('is met when the last running node learns the decision, or immediately if all already know it', () => {
    const { world, monitor } = watched();
    for (const node of [0, 1]) monitor.onCommit(id(node));
    world.time = 1_200_000;
    monitor.onCommit(id(2));
    expect(monitor.end(window)).toEqual({ kind: 'met', tookUs: 200_000 });
    expect(monitor.end({ ...window, fromUs: 1_500_000 })).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('is late while a node has not learned the decision, which it must relearn after a crash', () => {
    const { monitor } = watched();
    for (const node of [0, 1, 2]) monitor.onCommit(id(node));
    monitor.onCrash(id(1));
    expect(monitor.end(window)).toEqual({ kind: 'late', nodes: [1], message: 'n2 has not learned any decision.' });
  });

  it('counts from the first time that a node reports the decision', () => {
    const { world, monitor } = watched();
    for (const node of [0, 1, 2]) monitor.onCommit(id(node));
    world.time = 1_200_000;
    monitor.onCommit(id(2));
    expect(monitor.end(window)).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('applies only to a protocol that declares it, or that has ballots and no log', () => {
    const plain = { name: 'mine', leaderRole: null, replicatedLog: null, liveness: [] };
    const appliesWith = (fields: object) => allDecided.whyNotJudged!({ ...plain, ...fields }) === null;
    const ballots = { role: 'proposer' };
    expect(appliesWith({})).toBe(false);
    expect(appliesWith({ liveness: ['all-decided'] })).toBe(true);
    expect(appliesWith({ ballots })).toBe(true);
    expect(appliesWith({ ballots, replicatedLog: 'log' })).toBe(false);
  });

  it('ignores nodes that are not running', () => {
    const { world, monitor } = watched();
    for (const node of [0, 1]) monitor.onCommit(id(node));
    world.down.add(id(2));
    expect(monitor.end(window).kind).toBe('met');
    for (const node of [0, 1]) world.paused.add(id(node));
    expect(monitor.end(window).kind).toBe('idle');
  });
});
