import { rethrowIfInternal } from '../../base/assert.ts';
import { isBuiltIn, type PropertyContext, type PropertyDefinition, type Violation } from '../../checkers/property.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import type { World } from '../../sim/world.ts';
import type { FactKind } from '../../verdicts/table.ts';
import { isUndecided } from '../facts/seed-facts.ts';
import { Ledger } from '../liveness/ledger.ts';
import { promisedObligation } from '../liveness/obligation.ts';
import { stackWithinRun } from '../stack.ts';
import { CheckLog, type RecordedViolation } from './check-log.ts';
import { isSameFinding } from './findings.ts';
import { contextOf, type Watched } from './property-context.ts';
import { RunningProperty } from './running-property.ts';
import { checkListenerMethods, UserListener } from './user-listener.ts';

/** The facts that a property reports again if its final check is repeated. */
const REPORTED_BY_PROPERTIES: readonly FactKind[] = ['undecided', 'not-covered'];

/** Runs the safety properties of one run. They report to its log, as all other checks do. */
export class PropertyChecker extends CheckLog {
  readonly properties: readonly RunningProperty[];
  readonly ledger: Ledger = new Ledger(this);
  /** The safety properties that a later repair can satisfy, so that they are at first only overdue. */
  repairable: readonly string[] = [];
  isCutShort = false;
  /** The listeners that properties and metrics share, by name. */
  private readonly common = new Map<string, Listener>();

  constructor(properties: readonly PropertyDefinition[], base: Watched, isRecorded = false) {
    super(base.world, isRecorded, base.timersOf);
    this.properties = properties.map((property) => {
      const running = new RunningProperty(property, base.leaderRole ?? null);
      running.listener = this.create(property, contextOf(running, base, this));
      if (!isBuiltIn(property)) running.user = new UserListener(running.listener, base.inspections ?? (() => 0));
      return running;
    });
  }

  /** The violations that the run has if it ends now. */
  get standing(): readonly RecordedViolation[] {
    const standing = [...this.violations];
    for (const { violation } of this.ledger.overdue) {
      if (!standing.some((each) => isSameFinding(each, violation))) standing.push(violation);
    }
    return standing;
  }

  /** Records the violation of a safety property, or enters it in the ledger if a later repair can satisfy that. */
  violate(violation: Violation): void {
    if (this.repairable.includes(violation.property)) {
      const record = this.ledger.open(promisedObligation(violation.property), { kind: 'missed' });
      this.ledger.reportMiss(record, violation);
    } else this.record(violation);
  }

  /** The listeners to which events are sent, with the shared ones first. */
  get listeners(): readonly Listener[] {
    return [...this.common.values(), ...this.properties.map(({ user, listener }) => user?.listener ?? listener)];
  }

  /** The objects that hold the state of the properties, in the order of `listeners`. */
  get states(): readonly Listener[] {
    return [...this.common.values(), ...this.properties.map(({ listener }) => listener)];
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

  withdrawInconclusive(names: readonly string[]): void {
    this.withdrawFacts((fact) => isUndecided(fact) && names.includes(fact.property));
  }

  /** Whether some properties would hold if the run ended now. Nothing is recorded. */
  wouldHold(names: readonly string[]): boolean {
    const { violations, facts } = this.withoutRecording(() => {
      for (const { name, listener } of this.repeatable) if (names.includes(name)) listener.onEnd!();
    });
    return violations.length === 0 && !facts.some(isUndecided);
  }

  /** Repeats the final checks of the history, which has grown since the end of the run. */
  checkHistoryAgain(except: readonly string[] = []): void {
    const closed = [...except, ...this.standing.map(({ property }) => property)];
    const open = this.repeatable.filter(({ name }) => !closed.includes(name));
    const names = open.map(({ name }) => name);
    this.withdrawFacts(({ kind, property }) => REPORTED_BY_PROPERTIES.includes(kind) && names.includes(property));
    for (const { listener } of open) listener.onEnd!();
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
}
