import { describe, expect, it } from 'vitest';
import type { LivenessContext } from '../../../../../src/core/checkers/liveness/property.ts';
import {
  blockingTermination,
  nonBlockingTermination,
  Termination,
} from '../../../../../src/protocols/commit/shared/properties/termination.ts';
import { FakeWorld, id } from '../../../../core/checkers/fake-world.ts';
import { CLIENT } from './story.ts';

describe('ac5-termination', () => {
  const WINDOW = { id: 1, fromUs: 1_000_000, toUs: 3_000_000 };
  const watch = (mayBlock: boolean, lostForGood: readonly number[] = []) => {
    const world = new FakeWorld({ servers: 4, instantDisks: true });
    world.declaredRoles = ['coordinator'];
    const remaining = { servers: world.servers.filter((node) => !lostForGood.includes(node)) };
    const property = mayBlock ? blockingTermination : nonBlockingTermination;
    const monitor = property.create({ world, remaining } as unknown as LivenessContext) as Termination;
    const log = (node: number, record: string) => {
      const entry = { record, transaction: 't', coordinator: 0, participants: [1, 2, 3] };
      world.diskOf(id(node)).log('log').append(entry);
      monitor.onAppend(id(node), 'log', 1, entry);
    };
    const prepare = (node: number) => log(node, 'prepared');
    const decide = (node: number) => monitor.onTransactionDecided(id(node), { transaction: 't', outcome: 'abort' });
    const end = () => {
      world.time = WINDOW.toUs;
      return monitor.end(WINDOW).kind;
    };
    const begin = () => {
      world.time = WINDOW.fromUs;
      monitor.begin(WINDOW);
    };
    return { world, monitor, log, decide, prepare, begin, end };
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
    expect(monitor.end(WINDOW)).toEqual({ kind: 'idle' });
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
    expect(gone.monitor.end(WINDOW)).toEqual({ kind: 'idle' });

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

  it.each([
    [WINDOW.fromUs, 'late'],
    [WINDOW.fromUs + 1, 'idle'],
  ])('requires a decision only of a doubt that had the whole window (since %i: %s)', (votedUs, kind) => {
    const { world, prepare, begin, end } = watch(true);
    begin();
    world.time = votedUs;
    prepare(1);
    expect(end()).toBe(kind);
  });

  it.each([
    [WINDOW.fromUs, 'late'],
    [WINDOW.fromUs + 1, 'idle'],
  ])('excuses blocking only if the coordinator restarts within the window (at %i: %s)', (restartUs, kind) => {
    const { world, monitor, prepare, begin, end } = watch(true);
    prepare(1);
    begin();
    world.time = restartUs;
    monitor.onRestart(id(0));
    expect(end()).toBe(kind);
  });

  it.each([
    ['commit', 'idle'],
    ['abort', 'idle'],
    ['pre-commit', 'late'],
  ])('ends a doubt after a crash only if the log has a decision (%s: %s)', (record, kind) => {
    const { monitor, log, prepare, begin, end } = watch(true);
    prepare(1);
    log(1, record);
    for (const node of [1, CLIENT]) monitor.onCrash(id(node));
    begin();
    expect(end()).toBe(kind);
  });

  it.each([
    ['prepared', 'met'],
    ['committed-alone', 'idle'],
  ])('is exercised only by a decision that ends a doubt (%s: %s)', (record, kind) => {
    const { log, decide, begin, end } = watch(true);
    log(1, record);
    begin();
    decide(1);
    expect(end()).toBe(kind);
  });

  it('is not met by an earlier decision while a running participant is blocked', () => {
    const { world, prepare, decide, begin, end } = watch(true);
    prepare(1);
    prepare(2);
    decide(1);
    world.down.add(id(0));
    begin();
    expect(end()).toBe('idle');
    world.down.add(id(2));
    begin();
    expect(end()).toBe('met');
  });

  it('has no evidence about two-phase commit once every coordinator is lost for good', () => {
    const outcome = (mayBlock: boolean, lost: number) => {
      const { prepare, decide, begin, end } = watch(mayBlock, [lost]);
      prepare(1);
      begin();
      decide(1);
      return end();
    };
    expect(outcome(true, 0)).toBe('idle');
    expect(outcome(true, 3)).toBe('met');
    expect(outcome(false, 0)).toBe('met');
  });

  it.each([
    [0, 'late'],
    [5, 'idle'],
  ])(
    'requires three-phase commit to decide if only the coordinator has stayed up (since %i: %s)',
    (restartUs, kind) => {
      const { world, monitor, prepare, decide, begin, end } = watch(false);
      monitor.onTransactionBegun(id(0), { transaction: 't', session: 0, sequence: 1 });
      world.time = restartUs;
      monitor.onRestart(id(0));
      decide(2);
      world.time = 10;
      prepare(1);
      world.time = 20;
      monitor.onRestart(id(1));
      world.down.add(id(2)).add(id(3));
      begin();
      expect(end()).toBe(kind);
    },
  );

  it.each([
    [true, 'late'],
    [false, 'idle'],
  ])('relies on a coordinator that restarted before a vote only if it had decided (%s: %s)', (hasDecided, kind) => {
    const { world, monitor, prepare, decide, begin, end } = watch(false);
    world.roles.set(id(0), { role: 'coordinator', epoch: 0 });
    monitor.onTransactionBegun(id(0), { transaction: 't', session: 0, sequence: 1 });
    if (hasDecided) decide(0);
    world.time = 5;
    monitor.onRestart(id(0));
    world.time = 10;
    prepare(1);
    world.time = 20;
    monitor.onRestart(id(1));
    world.down.add(id(2)).add(id(3));
    begin();
    expect(end()).toBe(kind);
  });

  it('is met by a decision if the scenario gives no server the role of coordinator', () => {
    const { world, prepare, decide, begin, end } = watch(true, [0]);
    world.declaredRoles = [];
    prepare(1);
    begin();
    decide(1);
    expect(end()).toBe('met');
  });

  it('measures overlapping windows separately', () => {
    const { world, monitor, prepare, decide, begin, end } = watch(true);
    const later = { id: 2, fromUs: 2_000_000, toUs: 4_000_000 };
    prepare(1);
    begin();
    monitor.begin(later);
    expect(end()).toBe('late');
    world.time = 3_500_000;
    decide(1);
    expect(monitor.end(later)).toEqual({ kind: 'met', tookUs: 1_500_000 });
  });

  it.each<[string, (run: ReturnType<typeof watch>) => unknown, string]>([
    ['is down', ({ world }) => world.down.add(id(0)), 'down or unreachable'],
    ['is cut off', ({ world }) => world.cut(0, 1), 'down or unreachable'],
    ['has restarted', ({ monitor }) => monitor.onRestart(id(0)), 'down for a part'],
  ])('names a running participant that it excuses because the coordinator %s', (_, fault, reason) => {
    const run = watch(true);
    run.begin();
    run.prepare(1);
    run.world.time = WINDOW.toUs;
    fault(run);
    expect(run.monitor.end(WINDOW)).toEqual({ kind: 'idle', exemption: expect.stringMatching(`n2.*${reason}`) });
    run.world.down.add(id(1));
    run.begin();
    expect(run.monitor.end(WINDOW)).toEqual({ kind: 'idle' });
  });

  it('names no excuse for a doubt that began within the window, after a restart of the coordinator', () => {
    const { world, monitor, prepare, begin } = watch(true);
    begin();
    world.time = WINDOW.toUs;
    monitor.onRestart(id(0));
    prepare(1);
    expect(monitor.end(WINDOW)).toEqual({ kind: 'idle' });
  });
});
