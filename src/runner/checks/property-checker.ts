import {
  isBuiltIn,
  type Moment,
  type PropertyContext,
  type PropertyDefinition,
  type Violation,
} from '../../checkers/property.js';
import { rethrowIfInternal } from '../../internal-errors/assert.js';
import { customCallbacks, type Listener } from '../../sim/listening/listener.js';
import type { Microseconds, NodeId } from '../../sim/message.js';
import { presentable } from '../../sim/plain-data.js';
import type { PendingTimer } from '../../sim/time/timers.js';
import type { Status, World } from '../../sim/world.js';
import { type FactKind, severityOf } from '../../verdicts/table.js';
import type { HistoryRecorder } from '../../workloads/history-recorder.js';
import type { Extent, RunResult, RunViolation } from '../run-result.js';
import { stackWithinRun } from '../stack.js';
import { isUndecided, published, type SeedFact } from '../verdict/seed-facts.js';
import { isSameFinding } from './findings.js';
import { RunningProperty } from './running-property.js';
import { checkListenerMethods, UserListener } from './user-listener.js';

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

/** A check that did not hold in the run. It is a violation unless the extra time gives it another answer. */
export interface Overdue {
  readonly violation: RecordedViolation;
  /** The time by which the check must hold. A default deadline may lie after the end of the run. */
  readonly dueUs: Microseconds;
  /** The position of a liveness property in `expect.eventually`. */
  readonly expectation?: number;
}

/** The nodes and the evidence are used if the fact fails the seed. */
export interface ReportedFact extends SeedFact, Pick<Violation, 'topics' | 'evidence' | 'awaitsNoMessage'> {
  readonly nodes?: readonly NodeId[];
}

/** The facts that a property reports again if its final check is repeated. */
const REPORTED_BY_PROPERTIES: readonly FactKind[] = ['undecided', 'not-covered'];

const INTERNALS = Symbol('internals');

interface Internals {
  readonly [INTERNALS]: {
    readonly running: RunningProperty;
    readonly history: HistoryRecorder;
    readonly violate: PropertyContext['violate'];
  };
}

function recordedHistory({ [INTERNALS]: { running, history } }: Internals): HistoryRecorder {
  running.readsHistory = true;
  return history;
}

/**
 * Getters that record what a property uses. All contexts share them, because inline getters would give each context its
 * own hidden class, and V8 would retain the whole run until a full garbage collection.
 */
const TRACKED: PropertyDescriptorMap = {
  events: {
    enumerable: true,
    get(this: Internals) {
      return recordedHistory(this);
    },
  },
  history: {
    enumerable: true,
    get(this: Internals) {
      return recordedHistory(this).events;
    },
  },
  violate: {
    enumerable: true,
    get(this: Internals) {
      this[INTERNALS].running.hasViolate = true;
      return this[INTERNALS].violate;
    },
  },
};

/** The parts of a run that properties check. */
interface Watched extends Pick<PropertyContext, 'world' | 'model' | 'leaderRole' | 'options' | 'settleAtUs'> {
  readonly entryServers?: readonly NodeId[] | undefined;
  readonly searchBudget?: number | undefined;
  /** True if the requests come from `steps`, so that a longer run would add no evidence. */
  readonly hasFixedRequests?: boolean;
  readonly history: HistoryRecorder;
  /** Returns how often the state of a node has been read. */
  readonly inspections?: () => number;
  readonly timersOf?: (node: NodeId) => readonly PendingTimer[];
}

/** Runs the properties of one run and keeps the first violation of each finding. */
export class PropertyChecker {
  readonly violations: RecordedViolation[] = [];
  readonly overdue: Overdue[] = [];
  /** The safety properties that a later repair can satisfy, so that they are at first only overdue. */
  repairable: readonly string[] = [];
  /** Everything that has been reported, except for the violations. */
  readonly facts: SeedFact[] = [];
  isCutShort = false;
  /** The listeners that properties and metrics share, by name. */
  private readonly common = new Map<string, Listener>();
  readonly properties: readonly RunningProperty[];
  private recorded = 0;
  private readonly world: World;
  private readonly isRecorded: boolean;
  private readonly timersOf: Watched['timersOf'];

  constructor(properties: readonly PropertyDefinition[], base: Watched, isRecorded = false) {
    this.world = base.world;
    this.isRecorded = isRecorded;
    this.timersOf = base.timersOf;
    this.properties = properties.map((property) => {
      const running = new RunningProperty(property, base.leaderRole ?? null);
      running.listener = this.create(property, this.contextOf(running, base));
      if (!isBuiltIn(property)) running.user = new UserListener(running.listener, base.inspections ?? (() => 0));
      return running;
    });
  }

  /** The violations that the run has if it ends now. */
  get standing(): readonly RecordedViolation[] {
    const standing = [...this.violations];
    for (const { violation } of this.overdue) {
      if (!standing.some((each) => isSameFinding(each, violation))) standing.push(violation);
    }
    return standing;
  }

  /** The checks that cannot be completed. */
  get inconclusive(): RunResult['inconclusive'] {
    return published(this.facts).inconclusive;
  }

  /** The listeners to which events are sent, with the shared ones first. */
  get listeners(): readonly Listener[] {
    return [...this.common.values(), ...this.properties.map(({ user, listener }) => user?.listener ?? listener)];
  }

  /** The objects that hold the state of the properties, in the order of `listeners`. */
  get states(): readonly Listener[] {
    return [...this.common.values(), ...this.properties.map(({ listener }) => listener)];
  }

  /**
   * Lists the verdicts that users' callbacks returned instead of calling `violate`. If an entry has `isDecisive` set,
   * its property cannot pass.
   */
  get ignoredVerdicts() {
    return this.properties.flatMap(({ name: property, user, hasViolate }) => {
      const ignored = user?.ignoredVerdict ?? null;
      if (ignored === null || this.violations.some((violation) => violation.property === property)) return [];
      return { property, why: ignored.problem, isDecisive: !(ignored.isConstant && hasViolate) };
    });
  }

  /**
   * Lists the callbacks of users' properties that may be misnamed, as `PROPERTY.CALLBACK`. Such a callback was never
   * called, while some custom observation had no listener.
   *
   * @param called the callbacks of the events that occurred
   * @param listeners all listeners of the run
   */
  unusedCallbacks(called: readonly string[], listeners: readonly object[]) {
    const own = this.properties.filter(({ user }) => user !== null);
    if (own.length === 0) return [];
    const custom = customCallbacks(called).filter((method) => method.startsWith('on') && method !== 'onConsoleOutput');
    const unhandled = custom.filter((method) => listeners.every((each) => !(method in each)));
    return own.flatMap((running) => running.unusedCallbacks(called, unhandled));
  }

  /** Returns a shared listener, creating it on first use. */
  shared<T extends Listener>(name: string, create: (world: World) => T): T {
    const known = this.common.get(name);
    if (known !== undefined) return known as T;
    const created = create(this.world);
    this.common.set(name, created);
    return created;
  }

  /** An exception in `create` fails the run, just as an exception in one of the property's callbacks would. */
  private create(property: PropertyDefinition, context: PropertyContext): Listener {
    try {
      const listener: unknown = property.create(context);
      if (typeof listener === 'object' && listener !== null) {
        checkListenerMethods(listener);
        return listener;
      }
      throw new Error(`its create() returns ${String(listener)}, not a listener`);
    } catch (error) {
      rethrowIfInternal(error);
      this.record({
        property: 'exception',
        kind: 'error',
        nodes: [],
        message: `the property ${property.name} could not begin: ${stackWithinRun(error)}`,
        atUs: 0,
      });
      return {};
    }
  }

  private contextOf(running: RunningProperty, base: Watched): PropertyContext {
    const { name } = running;
    const { world, model, leaderRole = null, options = {}, history, searchBudget, entryServers } = base;
    const violate: PropertyContext['violate'] = (
      nodes,
      message,
      atUs = world.now(),
      evidence = () => [],
      logIndex,
      stated,
    ) => {
      if (!Array.isArray(nodes) || typeof message !== 'string') {
        throw new Error(
          `the property ${name} calls violate(${typeof nodes}, ${typeof message}): expected a list of nodes and a message string`,
        );
      }
      const topics = stated ?? (running.user === null ? {} : undefined);
      const involved = [...new Set<NodeId>(nodes)];
      const violation: Violation = {
        property: name,
        kind: 'safety',
        nodes: involved,
        message,
        topics,
        atUs,
        evidence,
        logIndex,
      };
      if (this.repairable.includes(name)) this.defer(violation, { dueUs: atUs });
      else this.record(violation);
    };
    // The context is built field by field, because V8 may give a spread copy its own hidden class, which slows every
    // access.
    const context: Omit<PropertyContext, 'history' | 'violate'> & Internals = {
      world,
      model,
      leaderRole,
      office: leaderRole,
      options,
      searchBudget,
      entryServers,
      settleAtUs: base.settleAtUs,
      shared: (key, create) => {
        const listener = this.shared(key, create);
        running.shared.push(listener);
        return listener;
      },
      inconclusive: (why, isVacuous) => {
        if (isVacuous === true && base.hasFixedRequests) running.lacksRequests = true;
        else this.report({ kind: 'undecided', property: name, message: why, ...(isVacuous === true && { isVacuous }) });
      },
      violateBy: (cause, node, message) => {
        const atUs = world.now();
        const evidence = () => [{ node, atUs }];
        this.record({ property: name, kind: 'safety', cause, nodes: [node], message, atUs, evidence });
      },
      leavesOut: (message) => this.report({ kind: 'not-covered', property: name, message }),
      compared: () => {
        running.whyUnfailable = null;
      },
      [INTERNALS]: { running, history, violate },
    };
    return Object.defineProperties(context, TRACKED) as typeof context & PropertyContext;
  }

  /** Records a fact as its severity requires. */
  report({ nodes = [], topics = {}, evidence, awaitsNoMessage, ...fact }: ReportedFact): void {
    if (severityOf(fact.kind) !== 'fail') {
      this.facts.push(fact);
      return;
    }
    this.record({ ...fact, kind: 'liveness', nodes, topics, evidence, awaitsNoMessage, atUs: this.world.now() });
  }

  /** Keeps the first miss of each expectation for the extra time. */
  defer(violation: Violation, due: Omit<Overdue, 'violation'>): void {
    const isSame = (each: Overdue) => each.expectation === due.expectation && isSameFinding(each.violation, violation);
    if (!this.overdue.some(isSame)) this.overdue.push({ violation: this.withState(violation), ...due });
  }

  /** Notes that an overdue check has been answered. */
  close(overdue: Overdue): void {
    remove(this.overdue, (each) => each === overdue);
  }

  /** Records an overdue check as a violation, whose message may say more than was known at its deadline. */
  confirm({ violation }: Overdue, message: string): void {
    this.violations.push(message === violation.message ? violation : { ...violation, message });
  }

  withdrawInconclusive(names: readonly string[]): void {
    remove(this.facts, (fact) => isUndecided(fact) && names.includes(fact.property));
  }

  /** Whether some properties would hold if the run ended now. Nothing is recorded. */
  wouldHold(names: readonly string[]): boolean {
    const saved = this.reports.map((list) => list.splice(0));
    for (const { name, listener } of this.repeatable) if (names.includes(name)) listener.onEnd!();
    const holds = this.violations.length === 0 && !this.facts.some(isUndecided);
    for (const [index, list] of this.reports.entries()) list.splice(0, list.length, ...saved[index]!);
    return holds;
  }

  /** Repeats the final checks of the history, which has grown since the end of the run. */
  checkHistoryAgain(except: readonly string[] = []): void {
    const closed = [...except, ...this.standing.map(({ property }) => property)];
    const open = this.repeatable.filter(({ name }) => !closed.includes(name));
    const names = open.map(({ name }) => name);
    remove(this.facts, ({ kind, property }) => REPORTED_BY_PROPERTIES.includes(kind) && names.includes(property));
    for (const { listener } of open) listener.onEnd!();
  }

  private get reports(): readonly { readonly property: string }[][] {
    return [this.violations, this.facts];
  }

  /** The final check of a user's property may rely on being called only once. */
  private get repeatable(): readonly RunningProperty[] {
    return this.properties.filter(
      ({ user, readsHistory, listener }) => user === null && readsHistory && listener.onEnd,
    );
  }

  /** Marks every property that has not been violated as undecided, because the run ended early. */
  cutShort(why: string): void {
    this.isCutShort = true;
    for (const { name: property } of this.properties) {
      if (!this.standing.some((violation) => violation.property === property))
        this.report({ kind: 'undecided', property, message: why });
    }
  }

  /** Records a violation, unless the run already has the same finding. */
  record(violation: Violation): void {
    if (this.violations.some((each) => isSameFinding(each, violation))) return;
    this.violations.push(this.withState(violation));
  }

  private withState(violation: Violation): RecordedViolation {
    const status = this.world.servers.map((node) => ({ name: this.world.nameOf(node), status: this.statusOf(node) }));
    const evidence = this.isRecorded ? (violation.evidence?.() ?? []) : [];
    this.recorded += 1;
    const timers = this.isRecorded && violation.kind === 'liveness' ? this.pendingTimers() : undefined;
    return { ...violation, status, evidence, timers, order: this.recorded };
  }

  private pendingTimers(): RunViolation['timers'] {
    const { world, timersOf } = this;
    return timersOf && Object.fromEntries(world.servers.map((node) => [world.nameOf(node), timersOf(node)]));
  }

  /** A buggy node may also throw from `status()`. */
  private statusOf(node: World['servers'][number]): Status | null {
    try {
      const status = presentable(this.world.statusOf(node));
      return typeof status === 'object' ? (status as Status | null) : { status };
    } catch (error) {
      rethrowIfInternal(error);
      return { status: `failed: ${String(error)}` };
    }
  }
}

function remove<Report>(reports: Report[], isOutdated: (report: Report) => boolean): void {
  reports.splice(0, reports.length, ...reports.filter((report) => !isOutdated(report)));
}
