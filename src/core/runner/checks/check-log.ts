// What the checks of one run have reported: violations and other facts.

import { rethrowIfInternal } from '../../base/assert.ts';
import type { Moment, Violation } from '../../checkers/property.ts';
import type { NodeId } from '../../sim/message.ts';
import { presentable } from '../../sim/plain-data.ts';
import type { PendingTimer } from '../../sim/time/timers.ts';
import type { Status, World } from '../../sim/world.ts';
import { severityOf } from '../../verdicts/table.ts';
import { published, type SeedFact } from '../facts/seed-facts.ts';
import type { Extent, RunResult, RunViolation } from '../run-result.ts';
import { isSameFinding } from './findings.ts';

/** A violation with the state of every server at that moment. */
export interface RecordedViolation extends Omit<Violation, 'evidence'> {
  readonly status: readonly { readonly name: string; readonly status: Status | null }[];
  /** This list is empty unless the run is recorded, because only counterexamples use the evidence. */
  readonly evidence: readonly Moment[];
  readonly extent?: Extent;
  /** @internal */
  readonly timers?: RunViolation['timers'];
  /** Orders the violations that have the same time. */
  readonly order: number;
}

/** The nodes and the evidence are used if the fact fails the seed. */
export interface ReportedFact extends SeedFact, Pick<Violation, 'topics' | 'evidence' | 'awaitsNoMessage'> {
  readonly nodes?: readonly NodeId[];
  /** The moment that the violation shows. Default: the present. */
  readonly seen?: Snapshot | undefined;
}

/** The state of every server at one moment. */
export interface Snapshot extends Pick<RecordedViolation, 'atUs' | 'status'> {
  /** @internal */
  readonly timers?: RecordedViolation['timers'];
}

export type TimersOf = (node: NodeId) => readonly PendingTimer[];

/** Keeps the first violation of each finding, and every other fact. */
export class CheckLog {
  readonly violations: RecordedViolation[] = [];
  /** Everything that has been reported, except for the violations. */
  readonly facts: SeedFact[] = [];
  private recorded = 0;
  protected readonly world: World;
  private readonly isRecorded: boolean;
  private readonly timersOf: TimersOf | undefined;

  constructor(world: World, isRecorded: boolean, timersOf?: TimersOf) {
    this.world = world;
    this.isRecorded = isRecorded;
    this.timersOf = timersOf;
  }

  /** The checks that cannot be completed. */
  get inconclusive(): RunResult['inconclusive'] {
    return published(this.facts).inconclusive;
  }

  /** Records a violation, unless the run already has the same finding. */
  record(violation: Violation, seen?: Snapshot): void {
    if (this.violations.some((each) => isSameFinding(each, violation))) return;
    this.violations.push({ ...this.withState(violation), ...seen });
  }

  /** Records a fact as its severity requires. */
  report({ nodes = [], topics = {}, evidence, awaitsNoMessage, seen, ...fact }: ReportedFact): void {
    if (severityOf(fact.kind) !== 'fail') {
      this.facts.push(fact);
      return;
    }
    this.record({ ...fact, kind: 'liveness', nodes, topics, evidence, awaitsNoMessage, atUs: this.world.now() }, seen);
  }

  withdrawFacts(isOutdated: (fact: SeedFact) => boolean): void {
    this.facts.splice(0, this.facts.length, ...this.facts.filter((fact) => !isOutdated(fact)));
  }

  /** Returns what `check` reports to an empty log, and leaves this one as it was. */
  protected withoutRecording(check: () => void): Pick<CheckLog, 'violations' | 'facts'> {
    const violations = this.violations.splice(0);
    const facts = this.facts.splice(0);
    check();
    const reported = { violations: this.violations.splice(0), facts: this.facts.splice(0) };
    this.violations.push(...violations);
    this.facts.push(...facts);
    return reported;
  }

  /** Adds the state that the servers have now. */
  withState(violation: Violation): RecordedViolation {
    const evidence = this.isRecorded ? (violation.evidence?.() ?? []) : [];
    this.recorded += 1;
    const { status, timers } = this.snapshot(violation.kind === 'liveness');
    return { ...violation, status, evidence, timers, order: this.recorded };
  }

  snapshot(needsTimers = true): Snapshot {
    const status = this.world.servers.map((node) => ({ name: this.world.nameOf(node), status: this.statusOf(node) }));
    return {
      atUs: this.world.now(),
      status,
      timers: this.isRecorded && needsTimers ? this.pendingTimers() : undefined,
    };
  }

  private pendingTimers(): RunViolation['timers'] {
    const { world, timersOf } = this;
    return timersOf && Object.fromEntries(world.servers.map((node) => [world.nameOf(node), timersOf(node)]));
  }

  /** A buggy node may also throw from `status()`. */
  private statusOf(node: World['servers'][number]): Status | null {
    // Reports show a server without a status as down.
    if (this.world.isYetToStart?.(node)) return {};
    try {
      const status = presentable(this.world.statusOf(node));
      return typeof status === 'object' ? (status as Status | null) : { status };
    } catch (error) {
      rethrowIfInternal(error);
      return { status: `failed: ${String(error)}` };
    }
  }
}
