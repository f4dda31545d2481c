import { describe, expect, it } from 'vitest';
import type { MeasuredRun, MetricsContext } from '../../../src/core/metrics/metric.ts';
import { register } from '../../../src/core/models/register.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { Measurement } from '../../../src/core/runner/recording/measurement.ts';
import type { Listener } from '../../../src/core/sim/listening/listener.ts';
import { ReplicatedLogs } from '../../../src/core/sim/replicated-logs.ts';
import { AppliedCommands } from '../../../src/core/workloads/applied-commands.ts';
import type { ClientOperation } from '../../../src/core/workloads/history-recorder.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { FakeWorld, id } from '../checkers/fake-world.ts';
import { answeredAt, episode, measuredRun, operation, serviceOf } from './runs.ts';

const END = 10_000_000;

type Hearing = { [K in keyof Listener]-?: NonNullable<Listener[K]> };

/** A run that has only the events that a test supplies. */
function measuring(world = new FakeWorld(), protocol: Partial<ProtocolDefinition> = {}) {
  const fail = (message: string) => {
    throw new Error(message);
  };
  const common = new Map<string, Listener>();
  const shared: MetricsContext['shared'] = (name, create) => {
    const known = common.get(name) ?? create(world);
    common.set(name, known);
    return known as ReturnType<typeof create>;
  };
  const measurement = new Measurement({ world, protocol: { ...raft, ...protocol }, model: register, shared }, fail);
  /** Delivers an event to all listeners. */
  function hear<K extends keyof Listener>(timeUs: number, method: K, ...heard: Parameters<Hearing[K]>): void {
    world.time = timeUs;
    for (const listener of [...common.values(), ...measurement.listeners])
      (listener[method] as ((...all: typeof heard) => void) | undefined)?.call(listener, ...heard);
  }
  function samples(given: Partial<MeasuredRun> = {}, operations: readonly ClientOperation[] = []) {
    const service = serviceOf(operations, END);
    return measurement.samples(measuredRun(service, given.episodes, given));
  }
  return { hear, samples };
}

const measured = (given: Partial<MeasuredRun>, operations: readonly ClientOperation[] = []) =>
  measuring().samples(given, operations);

describe('a protocol with a single primary', () => {
  function split() {
    const world = new FakeWorld();
    const { hear, samples } = measuring(world, { leaderRole: 'primary', singleLeader: true });
    const becomesPrimary = (timeUs: number, node: number, epoch: number) => {
      world.roles.set(id(node), { role: 'primary', epoch });
      hear(timeUs, 'onRole', id(node), { role: 'primary', epoch });
    };
    becomesPrimary(0, 0, 4);
    hear(1000, 'onPause', id(0), {});
    hear(1200, 'onSuspect', id(2), { suspect: id(0) });
    becomesPrimary(1500, 1, 5);
    hear(2000, 'onResume', id(0), {});
    hear(2300, 'onRole', id(0), { role: 'backup', epoch: 5 });
    hear(2400, 'onCrash', id(1), { lostWrites: 0 });
    world.time = 3000;
    return samples();
  }

  it('counts split-brain time, excluding the time that one primary is paused', () => {
    expect(split()['split-brain-time']).toEqual([{ value: 300, fault: null }]);
  });

  it('has no split-brain time without a leader role', () => {
    expect(measuring(new FakeWorld(), { leaderRole: null }).samples()).not.toHaveProperty('split-brain-time');
  });
});

describe('recovery', () => {
  const operations = [answeredAt(500_000), answeredAt(3_000_000), answeredAt(3_100_000), answeredAt(9_000_000)];
  const other = episode({ id: 0, startUs: 1_000_000, endUs: 1_500_000 });
  const leader = episode({ id: 1, startUs: 3_000_100, endUs: 3_050_000 });

  it('is censored if no later request completes', () => {
    const late = episode({ startUs: 9_500_000, endUs: 9_600_000 });
    const waiting = [...operations, operation(null, { invokedUs: 9_550_000 })];
    expect(measured({ episodes: [late] }, waiting)['recovery-time.other']).toEqual([
      { value: null, fault: 0, observedUs: 500_000, period: { fromUs: 9_500_000, untilUs: END } },
    ]);
    // Without a request after the fault there is nothing to measure.
    expect(measured({ episodes: [late] }, operations)).not.toHaveProperty('recovery-time.other');
  });

  it('is not measured without clients', () => {
    expect(measured({ episodes: [episode({})] })).not.toHaveProperty('recovery-time.other');
  });

  it('makes a fault tolerated if it is within the bound and the run is safe', () => {
    const asked = operations.with(1, operation('ok', { invokedUs: 1_000_000, endedUs: 3_000_000 }));
    const late = asked.with(2, operation('ok', { invokedUs: 3_000_100, endedUs: 3_100_100 }));
    const tolerance = (given: Partial<MeasuredRun>) =>
      measured({ episodes: [other, leader], ...given }, late)['fault-tolerance']!.map(({ value }) => value);
    expect(tolerance({})).toEqual([1, 1]);
    expect(tolerance({ boundUs: 1_999_999 })).toEqual([0, 1]);
    expect(tolerance({ boundUs: 99_999 })).toEqual([0, 0]);
    expect(tolerance({ unsafe: true })).toEqual([0, 0]);
  });

  it('is not required if no client noticed the fault', () => {
    const tolerance = (operations: readonly ClientOperation[], given: Partial<MeasuredRun> = {}) =>
      measured({ episodes: [other], ...given }, operations)['fault-tolerance']!.map(({ value }) => value);
    const before = answeredAt(500_000);
    // The next request came long after the bound and completed at once.
    expect(tolerance([before, answeredAt(9_000_000)])).toEqual([1]);
    expect(tolerance([before, operation('ok', { invokedUs: 8_800_000, endedUs: 9_000_000 })])).toEqual([1]);
    // A client waited throughout.
    const waiting = operation('ok', { invokedUs: 999_000, endedUs: 9_000_000 });
    expect(tolerance([before, waiting, answeredAt(9_000_000)])).toEqual([0]);
    expect(tolerance([before, operation(null, { invokedUs: 999_000 })])).toEqual([0]);
    expect(tolerance([before, answeredAt(9_000_000)], { unsafe: true })).toEqual([0]);
  });
});

describe('outages of a whole run', () => {
  it('have a sample for the run and one for each client, without any fault', () => {
    const client = id(4);
    const operations = [
      ...[1, 2, 3].map((at) => answeredAt(at * 1_000_000)),
      operation('ok', { client, invokedUs: 4_000_000, endedUs: 7_000_000 }),
      answeredAt(5_000_000),
    ];
    const metrics = measured({}, operations);
    expect(metrics['longest-outage']).toMatchObject([{ value: 2_000_000, fault: null }]);
    expect(metrics['client-outage']).toMatchObject([
      { value: 10, fault: null },
      { value: 3_000_000, fault: null },
    ]);
    expect(measured({})).not.toHaveProperty('longest-outage');
  });
});

describe('redundancy', () => {
  it('runs from the start of a fault until every member holds what was committed at its end', () => {
    const world = new FakeWorld();
    const logs = new ReplicatedLogs(world, 'log');
    const append = (node: number) => {
      world.diskOf(id(node)).log('log').append('a');
      world.sync(node);
      logs.onDurable(id(node));
    };
    append(0);
    append(1);
    logs.onCommit(id(0), { index: 1, epoch: 1 });
    world.time = 2000;
    logs.aim(0, world.servers);
    logs.aim(1, [id(0), id(1)]);
    world.time = 2600;
    append(2);
    const episodes = [episode({ id: 0 }), episode({ id: 1 }), episode({ id: 2 })];
    expect(measured({ caughtUp: logs.reached, episodes })['redundancy-time']).toMatchObject([
      { value: 1600, fault: 0 },
      { value: 1000, fault: 1 },
      { value: null, fault: 2, observedUs: 9_999_000 },
    ]);
  });
});

describe('lost writes', () => {
  const world = () => new FakeWorld({ servers: 2 });
  const apply = (commands: AppliedCommands, node: number, index: number, sequence: number) =>
    commands.onApply(id(node), { index, session: 0, sequence, duplicate: false });
  const acknowledged = [1, 2].map((sequence) => operation('ok', { sequence }));

  it('are acknowledged commands that no live replica has applied at the end', () => {
    const here = world();
    const { hear, samples } = measuring(here);
    const applies = (node: number, index: number, sequence: number) =>
      hear(0, 'onApply', id(node), { index, session: 0, sequence, duplicate: false });
    applies(0, 1, 1);
    applies(0, 2, 2);
    applies(1, 1, 1);
    expect(samples({}, acknowledged)['lost-writes']).toEqual([{ value: 0, fault: null }]);
    here.down.add(id(0));
    expect(samples({}, acknowledged)['lost-writes']).toEqual([
      { value: 1, fault: null, firstLost: "c2's write x1 1, acknowledged at 0.000 s" },
    ]);
  });

  it('exclude reads, rejected operations and unknown outcomes', () => {
    const others = [operation('ok', { f: 'read' }), operation('fail', { f: 'cas' }), operation('info')];
    expect(measured({}, others)['lost-writes']).toEqual([{ value: 0, fault: null }]);
  });

  it('account for a replica that restarts empty and one that installs a snapshot', () => {
    const here = world();
    const commands = new AppliedCommands(here);
    apply(commands, 0, 1, 1);
    apply(commands, 0, 2, 2);
    commands.onRestore(id(1), { index: 2 });
    commands.onCrash(id(0));
    expect(commands.lostAmong(acknowledged)).toHaveLength(0);
    commands.onCrash(id(1));
    expect(commands.lostAmong(acknowledged)).toHaveLength(2);
  });

  it('are zero if a replica restores its own snapshot, or that of a replica that has since crashed', () => {
    const here = world();
    const commands = new AppliedCommands(here);
    apply(commands, 0, 1, 1);
    apply(commands, 0, 2, 2);
    commands.onCrash(id(0));
    commands.onRestore(id(1), { index: 1 });
    expect(commands.lostAmong(acknowledged)).toHaveLength(1);
    commands.onRestore(id(0), { index: 2 });
    expect(commands.lostAmong(acknowledged)).toHaveLength(0);
  });

  it('exclude a command that is overwritten on one replica but held by another', () => {
    const here = world();
    const commands = new AppliedCommands(here);
    apply(commands, 0, 1, 1);
    apply(commands, 0, 2, 2);
    apply(commands, 0, 2, 3);
    expect(commands.lostAmong(acknowledged)).toHaveLength(1);
    apply(commands, 1, 2, 2);
    expect(commands.lostAmong(acknowledged)).toHaveLength(0);
  });
});

describe('the cost of an operation', () => {
  it('counts messages between servers, heartbeats, and syncs that delayed a message', () => {
    const world = new FakeWorld();
    const { hear, samples } = measuring(world, { isHeartbeat: ({ type }) => type === 'Beat' });
    const client = world.clients[0]!;
    for (let index = 0; index < 6; index += 1) hear(0, 'onSend', id(0), id(1), { type: index < 2 ? 'Beat' : 'Append' });
    hear(0, 'onSend', client, id(0), { type: 'Request' });
    hear(0, 'onSend', id(0), client, { type: 'Reply' });
    hear(0, 'onDurable', id(0), 2, true);
    hear(0, 'onDurable', id(0), 1, false);
    const metrics = samples({}, [operation('ok'), operation('fail'), operation('info')]);
    expect(metrics['messages-per-operation']).toEqual([{ value: 3, fault: null }]);
    expect(metrics['heartbeats-per-operation']).toEqual([{ value: 1, fault: null }]);
    expect(metrics['syncs-per-operation']).toEqual([{ value: 0.5, fault: null }]);
  });

  it('is infinite if no operation completed', () => {
    expect(measured({}, [operation('info')])['messages-per-operation']).toEqual([{ value: null, fault: null }]);
  });
});
