import { AllTheSame } from '../../checkers/liveness/converged.ts';
import type { LivenessMonitor, Window, WindowOutcome } from '../../checkers/liveness/monitor.ts';
import { progress } from '../../checkers/liveness/progress.ts';
import type { LivenessProperty } from '../../checkers/liveness/property.ts';
import type { EventuallyExpectation } from '../../scenario/scenario.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { CheckLog } from '../checks/check-log.ts';
import { idleFact, isStop, type SeedFact } from '../facts/seed-facts.ts';
import { leftOutBy } from './left-out.ts';
import type { Obligation } from './obligation.ts';

/** An entry of `eventually`, with the property that it names and the monitor that checks it in this run. */
export interface Check {
  /** Its position in `allLiveness`, which begins with the entries of `expect.eventually`. */
  readonly index: number;
  readonly entry: EventuallyExpectation;
  readonly property: LivenessProperty;
  readonly monitor: LivenessMonitor;
  readonly obligation: Obligation;
}

/** Whether a check applies only because of other fields of the protocol's definition. */
export function isDerived({ obligation, property }: Check): boolean {
  return obligation.source === 'implied' && property.followsFrom !== undefined;
}

/** Calls the monitors of a run, which may be a user's code, and remembers what they have exempted. */
export class Checks {
  readonly all: readonly Check[];
  /** The entry whose monitor is being called. It stays set if that monitor throws. */
  active: EventuallyExpectation | null = null;
  private readonly world: World;
  private readonly checker: CheckLog;
  /** The first exemption that each property has made. */
  private readonly exemptions = new Map<string, string>();
  /** The note on the lost nodes that each property has ignored. */
  private readonly leftOut = new Map<string, string>();
  /** Why each property could not have failed. The reason is null once a window could have. */
  private readonly unfailable = new Map<string, string | null>();
  private readonly waived = new Map<string, string>();
  private readonly copies = new Map<number, Window>();
  private windowCount = 0;

  constructor(all: readonly Check[], world: World, checker: CheckLog) {
    this.all = all;
    this.world = world;
    this.checker = checker;
  }

  get warnings(): readonly string[] {
    return this.all.flatMap(({ monitor }) => (monitor instanceof AllTheSame ? (monitor.warning ?? []) : []));
  }

  get facts(): readonly SeedFact[] {
    // A permanent outage has its own note, which says more.
    const hasStopped = (name: string) => this.checker.facts.some((fact) => isStop(fact) && fact.property === name);
    const ofMonitors = [...this.exemptions].filter(([name]) => name !== progress.name || !hasStopped(name));
    const exempted = [...new Map([...ofMonitors, ...this.leftOut])].map(
      ([property, message]): SeedFact => ({ kind: 'may-stop', subject: 'role', property, message }),
    );
    const unfailable = [...this.unfailable, ...this.waived].flatMap(([property, why]) =>
      why === null ? [] : idleFact('comparison', property, why),
    );
    return [...exempted, ...unfailable];
  }

  newWindowId(): number {
    this.windowCount += 1;
    return this.windowCount - 1;
  }

  begin({ entry, monitor }: Check, window: Window): void {
    this.active = entry;
    monitor.begin(this.copyOf(window));
    this.active = null;
  }

  /** A monitor from a protocol file can return any value. An invalid outcome fails the run. */
  outcomeOf({ entry, monitor }: Check, window: Window, method: 'end' | 'stillHolds' = 'end'): WindowOutcome {
    this.active = entry;
    const outcome = monitor[method]!(this.copyOf(window));
    this.active = null;
    const { property } = entry;
    if (isOutcome(outcome, window)) {
      const exemption = 'exemption' in outcome ? outcome.exemption : undefined;
      if (typeof exemption === 'string' && !this.exemptions.has(property)) this.exemptions.set(property, exemption);
      if (method === 'end') this.noteWhetherUnfailable(property, outcome);
      return outcome;
    }
    const expected =
      "{ kind: 'met', tookUs }, { kind: 'late', nodes, message }, { kind: 'pending', untilUs } or { kind: 'idle' }";
    const message = `${method}() of the monitor ${property} returned ${JSON.stringify(outcome)}; expected ${expected}`;
    this.checker.record({ property: 'exception', kind: 'error', nodes: [], message, atUs: this.world.now() });
    return { kind: 'idle' };
  }

  private noteWhetherUnfailable(property: string, outcome: WindowOutcome): void {
    if ('whyUnfailable' in outcome) this.unfailable.getOrInsert(property, outcome.whyUnfailable!);
    else this.unfailable.set(property, null);
  }

  /** Records that a property demands nothing in this run, whatever the outcomes of its windows are. */
  waive(property: string, why: string): void {
    this.waived.set(property, why);
  }

  /** A monitor may change its window, or use it as a key, so it gets the same copy until the deadline moves. */
  private copyOf(window: Window): Window {
    const copy = this.copies.getOrInsertComputed(window.id, () => ({ ...window }));
    if (copy.toUs !== window.toUs) this.copies.set(window.id, { ...copy, toUs: window.toUs });
    return this.copies.get(window.id)!;
  }

  /** The end of a window as its monitor has left it. */
  endOf({ id }: Window): Microseconds {
    return this.copies.get(id)!.toUs;
  }

  /** Names the nodes that the properties have ignored because they are not among the `remaining` ones. */
  noteLeftOut(remaining: World): void {
    for (const { entry } of this.all) {
      const note = leftOutBy(entry.property, this.world, remaining);
      if (note !== null) this.leftOut.set(entry.property, note);
    }
  }
}

function isOutcome(outcome: WindowOutcome | undefined, { toUs }: Window): boolean {
  if (outcome?.kind === 'met') return Number.isFinite(outcome.tookUs);
  if (outcome?.kind === 'late') return Array.isArray(outcome.nodes) && typeof outcome.message === 'string';
  return outcome?.kind === 'idle' || (outcome?.kind === 'pending' && outcome.untilUs > toUs);
}
