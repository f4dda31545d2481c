import { describe, expect, it } from 'vitest';
import { eventualStrongAccuracy } from '../../../src/core/checkers/liveness/eventual-strong-accuracy.ts';
import type { LivenessMonitor } from '../../../src/core/checkers/liveness/monitor.ts';
import type { LivenessContext, LivenessSubject } from '../../../src/core/checkers/liveness/property.ts';
import { amongDetectors } from '../../../src/core/checkers/liveness/reported-suspicions.ts';
import {
  type StrongCompleteness,
  strongCompleteness,
} from '../../../src/core/checkers/liveness/strong-completeness.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { FakeWorld, id } from './fake-world.ts';

const WINDOW = { id: 1, fromUs: 100, toUs: 200 };
const END_OF_RUN_US = 300;

class WorldWithPeers extends FakeWorld {
  peersOf(node: NodeId): readonly NodeId[] {
    return this.servers.filter((other) => this.declaredRoles[other] === this.declaredRoles[node]);
  }
}

/** Feeds the suspicions of three servers to a liveness property. */
class Detectors {
  readonly world = new WorldWithPeers();
  readonly monitor: LivenessMonitor;

  constructor(create: (context: LivenessContext) => LivenessMonitor, losesMessages = false) {
    this.monitor = create({ world: this.world, leaderRole: 'leader', losesMessages } as unknown as LivenessContext);
  }

  when(timeUs: number): this {
    this.world.time = timeUs;
    return this;
  }

  suspects(observer: number, subject: number): this {
    this.monitor.onSuspect!(id(observer), { suspect: id(subject) });
    return this;
  }

  trusts(observer: number, subject: number): this {
    this.monitor.onTrust!(id(observer), { trusted: id(subject) });
    return this;
  }

  crash(node: number): this {
    this.world.down.add(id(node));
    this.monitor.onCrash!(id(node), { lostWrites: 0 });
    return this;
  }

  restart(node: number): this {
    this.world.down.delete(id(node));
    this.monitor.onRestart?.(id(node), { incarnation: 2 });
    return this;
  }

  begin(): this {
    this.when(WINDOW.fromUs).monitor.begin(WINDOW);
    return this;
  }

  end() {
    return this.when(WINDOW.toUs).monitor.end(WINDOW);
  }

  endOfRun() {
    return this.when(END_OF_RUN_US).monitor.stillHolds!(WINDOW);
  }
}

describe('strong-completeness', () => {
  const cluster = () => new Detectors(strongCompleteness.create);
  /** n3 is down, and only n1 suspects it so far. */
  const crashed = () => cluster().crash(2).suspects(0, 2).begin();

  it('requires every running node to suspect a crashed one, and measures the slowest', () => {
    expect(crashed().end()).toMatchObject({ kind: 'late', nodes: [1, 2] });
    expect(crashed().when(130).suspects(1, 2).end()).toEqual({ kind: 'met', tookUs: 30 });
    expect(crashed().crash(1).end()).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('needs a node that is down at both ends of the window, and another that is up', () => {
    expect(cluster().begin().crash(2).end().kind).toBe('idle');
    expect(crashed().restart(2).end().kind).toBe('idle');
    expect(crashed().crash(0).crash(1).end().kind).toBe('idle');
  });

  it('does not count a suspicion that was withdrawn, or lost in a crash', () => {
    expect(crashed().suspects(1, 2).trusts(1, 0).end().kind).toBe('met');
    expect(crashed().suspects(1, 2).trusts(1, 2).end().kind).toBe('late');
    expect(crashed().suspects(1, 2).crash(1).restart(1).end().kind).toBe('late');
  });

  it('lets a suspicion be repeated after the window, but not interrupted', () => {
    const suspected = () => crashed().when(WINDOW.toUs).suspects(1, 2).when(250);
    expect(suspected().suspects(1, 2).endOfRun().kind).toBe('met');
    expect(suspected().trusts(1, 2).suspects(1, 2).endOfRun().kind).toBe('late');
  });

  it('judges an observer with a later deadline by that deadline, if the run reaches it', () => {
    const dueAt = (run: Detectors, dueUs: number) =>
      (run.when(END_OF_RUN_US).monitor as StrongCompleteness).stillHolds(WINDOW, new Map([[id(1), dueUs]])).kind;
    expect(dueAt(crashed().when(250).suspects(1, 2), 250)).toBe('met');
    expect(dueAt(crashed().when(251).suspects(1, 2), 250)).toBe('late');
    expect(dueAt(crashed(), END_OF_RUN_US)).toBe('late');
    expect(dueAt(crashed(), END_OF_RUN_US + 1)).toBe('met');
  });

  it.each(['hasLied', 'isLying'])('requires nothing of a Byzantine observer (%s)', (method) => {
    const withLiar = (liar: number) => {
      const run = crashed();
      Object.assign(run.world, { [method]: (node: NodeId) => node === liar });
      return run.end().kind;
    };
    expect(withLiar(1)).toBe('met');
    expect(withLiar(0)).toBe('late');
  });
});

describe('eventual-strong-accuracy', () => {
  const cluster = (losesMessages = false) => new Detectors(eventualStrongAccuracy.create, losesMessages);

  it('requires a false suspicion to end within the window, and measures when it does', () => {
    const wrong = () => cluster().when(50).suspects(1, 2);
    expect(wrong().begin().end()).toMatchObject({ kind: 'late', nodes: [1, 2], evidence: [{ node: 1, atUs: 50 }] });
    expect(wrong().begin().when(130).trusts(1, 2).end()).toEqual({ kind: 'met', tookUs: 30 });
    expect(wrong().trusts(1, 2).begin().end()).toEqual({ kind: 'met', tookUs: 0 });
  });

  it('rejects even a brief false suspicion after the window', () => {
    const errsAt = (timeUs: number) => cluster().begin().when(timeUs).suspects(0, 1).trusts(0, 1).endOfRun();
    expect(errsAt(WINDOW.toUs)).toEqual({ kind: 'met', tookUs: 100 });
    expect(errsAt(WINDOW.toUs + 1)).toMatchObject({ kind: 'late', nodes: [0, 1] });
  });

  it.each<[string, string, (world: FakeWorld) => unknown]>([
    ['met', 'the suspect is down', (world) => world.down.add(id(1))],
    ['met', 'the observer is paused', (world) => world.paused.add(id(0))],
    ['met', 'the link to the suspect is blocked', (world) => world.blocked.add('0-1')],
    ['met', 'the link from the suspect is blocked', (world) => world.blocked.add('1-0')],
    ['late', 'only a third node is down', (world) => world.down.add(id(2))],
  ])('is %s after a suspicion while %s', (kind, _, fault) => {
    const run = cluster().begin();
    fault(run.world);
    expect(run.suspects(0, 1).end().kind).toBe(kind);
    expect(run.when(250).trusts(0, 1).suspects(0, 1).endOfRun().kind).toBe(kind);
  });

  it('needs two running nodes and a network that stops losing messages', () => {
    expect(cluster(true).begin().suspects(0, 1).end().kind).toBe('idle');
    expect(cluster().begin().crash(1).crash(2).end().kind).toBe('idle');
    expect(cluster().begin().crash(2).end().kind).toBe('met');
  });
});

it.each([strongCompleteness, eventualStrongAccuracy])(
  '$name applies to detectors, and to protocols that declare it',
  ({ name, whyNotJudged }) => {
    const applies = (isDetector: boolean, ...liveness: readonly string[]) =>
      whyNotJudged!({ name: 'gossip', isDetector, liveness } as LivenessSubject) === null;
    expect(applies(true)).toBe(true);
    expect(applies(false, name)).toBe(true);
    expect(applies(false, 'progress')).toBe(false);
  },
);

describe('programs that report suspicions', () => {
  const completeness = () => new Detectors((context) => amongDetectors(strongCompleteness, context));
  const accuracy = () =>
    new Detectors((context) => amongDetectors(eventualStrongAccuracy, context, { needsTrust: true }));

  it('must be complete once any of them has reported', () => {
    const crashed = () => completeness().crash(2).begin();
    expect(crashed().end().kind).toBe('idle');
    expect(crashed().suspects(0, 2).end().kind).toBe('late');
    expect(crashed().suspects(0, 2).suspects(1, 2).end().kind).toBe('met');
  });

  it('must be accurate only if they also report trust', () => {
    const wrong = () => accuracy().begin().suspects(0, 1);
    expect(wrong().end().kind).toBe('idle');
    expect(wrong().trusts(0, 2).end().kind).toBe('late');
    expect(wrong().trusts(0, 1).end().kind).toBe('met');
  });

  it('are not judged while they watch only their leader', () => {
    const run = accuracy().begin();
    run.monitor.onRole!(id(0), { role: 'leader', epoch: 1 });
    expect(run.trusts(1, 0).suspects(2, 0).end().kind).toBe('idle');
    expect(run.trusts(1, 2).end().kind).toBe('late');
  });

  it('need not include a role that neither watches nor is watched', () => {
    const outcome = (role: string, run: Detectors) => {
      run.world.declaredRoles = ['member', role, 'member'];
      return run.crash(2).begin().suspects(0, 2).end().kind;
    };
    expect(outcome('proxy', completeness())).toBe('met');
    expect(outcome('proxy', completeness().crash(1))).toBe('met');
    expect(outcome('member', completeness().crash(1))).toBe('late');
  });

  it('need not suspect a node that was already down when they restarted', () => {
    const outcome = (run: Detectors) => run.begin().suspects(0, 2).end().kind;
    const client = 3;
    expect(outcome(completeness().crash(1).crash(2).restart(1))).toBe('met');
    expect(outcome(completeness().crash(1).restart(1).crash(2).restart(client))).toBe('late');
  });

  it('are not taken to suspect such a node after it has returned', () => {
    const run = accuracy().trusts(0, 1).crash(1).crash(2).restart(1).restart(2).begin();
    expect(run.end().kind).toBe('met');
    expect(run.suspects(1, 2).end().kind).toBe('late');
  });
});
