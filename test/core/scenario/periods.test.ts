// The phases of a user's node class. test/laws/timer-phases has those of the built-in protocols.
import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { hasTimerPhases, longestPeriodOf } from '../../../src/core/scenario/periods/periods.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';

const SEEDS = Array.from({ length: 40 }, (_, index) => index + 1);
const MONITOR = 1;
const PERIOD_US = 200_000;
const SNAPSHOT_US = 60_000_000;

/** Sends its first heartbeat after one period, and checks for silence once per period. */
class Poller extends Node<{ type: 'Beat' }, { timeout: number }> {
  private heardUs = 0;

  override onStart(): void {
    this.heardUs = this.now();
    this.setTimer('Tick', PERIOD_US);
  }

  onBeat(_from: NodeId): void {
    this.heardUs = this.now();
  }

  onTickTimeout(): void {
    this.setTimer('Tick', PERIOD_US);
    for (const peer of this.peers) this.send(peer, { type: 'Beat' });
    if (this.id === MONITOR && this.now() - this.heardUs > this.options.timeout) this.mark('suspected');
  }

  onAnswerTimeout(): void {
    this.mark('suspected');
  }

  onSlowTimeout(): void {
    this.setTimer('Slow', SNAPSHOT_US);
  }
}

class WithSnapshots extends Poller {
  override onStart(): void {
    super.onStart();
    this.setTimer('Slow', SNAPSHOT_US);
  }
}

/** Waits briefly for a first heartbeat, as a node does that calls an election at its start. */
class Impatient extends Poller {
  override onStart(): void {
    super.onStart();
    this.broadcast({ type: 'Beat' });
    this.setTimer('Answer', PERIOD_US / 10);
  }

  override onBeat(from: NodeId): void {
    super.onBeat(from);
    this.cancelTimer('Answer');
  }
}

/** Takes 0 for "never", as code that has only seen real clocks may. */
class NeedsPositiveClock extends Poller {
  override onStart(): void {
    super.onStart();
    if (this.now() < 0 || this.wallClock() < 0) this.mark('suspected');
  }
}

/** Assumes that a heartbeat has just been sent whenever one arrives. */
class NeedsLockstep extends Poller {
  private tickedUs: number | null = null;

  override onTickTimeout(): void {
    super.onTickTimeout();
    this.tickedUs = this.now();
  }

  override onBeat(from: NodeId): void {
    super.onBeat(from);
    if (this.tickedUs === null || this.now() - this.tickedUs > PERIOD_US / 4) this.mark('suspected');
  }
}

/** Sends a heartbeat in each round, and suspects a peer that has sent none when the round ends. */
class InRounds extends Poller {
  private hasHeard = false;

  override onStart(): void {
    this.hasHeard = false;
    this.broadcast({ type: 'Beat' });
    this.setTimer('Tick', PERIOD_US);
  }

  override onBeat(): void {
    this.hasHeard = true;
  }

  override onTickTimeout(): void {
    if (!this.hasHeard) this.mark('suspected');
    this.onStart();
  }
}

/** Reports each tick, so that a property can time them. */
class Reporting extends Poller {
  override onStart(): void {
    this.onTickTimeout();
  }

  override onTickTimeout(): void {
    this.observe({ kind: 'tick:sent' });
    this.setTimer('Tick', PERIOD_US);
  }
}

function load(node: typeof Poller, timeout: string, rest = '', run = '') {
  const protocol = defineProtocol({
    name: 'poller',
    about: 'Polls for silence.',
    node,
    nodes: 2,
    options: { timeout: { kind: 'duration', about: 'the longest silence', default: timeout } },
    receives: { Beat: true },
    timers: { Tick: true, Slow: true, Answer: true },
    marks: { suspected: 'a node was silent for too long' },
  } as never);
  return scenarioOf(`network: { latency: 2..6ms }\nrun: { for: 5s, settle: 0, ${run} }\n${rest}`, protocol);
}

function seedsThatSuspect(...settings: Parameters<typeof load>): number {
  const scenario = load(...settings);
  return SEEDS.filter((seed) => recorded(scenario, seed).result.marks.includes('suspected')).length;
}

describe("a user's detector that polls", () => {
  const PAUSE = 'faults: [{ at: 2..3s, pause: n1, for: 900ms }]';

  it.each([Poller, WithSnapshots])('notices a pause near its timeout in some phases: %o', (node) => {
    expect(seedsThatSuspect(node, '1s', PAUSE)).toBeGreaterThan(0);
    expect(seedsThatSuspect(node, '1s', PAUSE, 'start: 0')).toBe(0);
  });

  it.each([
    ['a long timeout', Poller, '1s'],
    ['a timeout of less than two periods', Poller, '250ms'],
    ['a short timeout for its first message', Impatient, '1s'],
    ['a slow timer beside its heartbeats', WithSnapshots, '1s'],
  ])('suspects nobody at the start, with %s', (_, node, timeout) => {
    expect(seedsThatSuspect(node, timeout)).toBe(0);
  });

  it.each([InRounds, Reporting])('keeps the whole first interval if it depends on that: %o', (node) => {
    expect(hasTimerPhases(load(node, '1s'))).toBe(false);
    expect(seedsThatSuspect(node, '1s')).toBe(0);
  });

  it('has a phase in each seed, even if its timeout is tight', () => {
    const scenario = load(Poller, '250ms');
    const firstTicks = SEEDS.map((seed) => recorded(scenario, seed).trace.find(({ kind }) => kind === 'send')!.timeUs);
    expect(new Set(firstTicks).size).toBe(SEEDS.length);
  });

  it('shows that it depends on timers that are in step', () => {
    expect(seedsThatSuspect(NeedsLockstep, '1s')).toBeGreaterThan(SEEDS.length / 2);
    expect(seedsThatSuspect(NeedsLockstep, '1s', '', 'start: 0')).toBe(0);
  });

  it('has the period of its slowest timer', () => {
    expect([Poller, WithSnapshots].map((node) => longestPeriodOf(load(node, '1s')))).toEqual([PERIOD_US, SNAPSHOT_US]);
  });
});

it("gives a user's class its phases without a negative clock", () => {
  const scenario = load(NeedsPositiveClock, '1s');
  expect(hasTimerPhases(scenario)).toBe(true);
  expect(SEEDS.flatMap((seed) => recorded(scenario, seed).result.marks)).not.toContain('suspected');
});
