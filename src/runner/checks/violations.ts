import type { Moment, PropertyContext, PropertyDefinition, Violation } from '../../checkers/property.js';
import type { Listener } from '../../sim/listening/listener.js';
import type { NodeId } from '../../sim/message.js';
import { presentable } from '../../sim/plain-data.js';
import type { Status, World } from '../../sim/world.js';
import type { HistoryRecorder } from '../../workloads/history-recorder.js';
import { stackWithinRun } from '../stack.js';
import { checkListenerMethods } from './check-listener-methods.js';

/** A violation with the state of every server at that moment. */
export interface RecordedViolation extends Omit<Violation, 'evidence'> {
  readonly status: readonly { readonly name: string; readonly status: Status | null }[];
  /** This list is empty unless the run is recorded, because only counterexamples use the evidence. */
  readonly evidence: readonly Moment[];
}

/**
 * A getter that all contexts share. An inline getter would give each context its own hidden class, and V8 would retain
 * the whole run until a full garbage collection.
 */
const historyAsList = {
  enumerable: true,
  get(this: { readonly events: HistoryRecorder }) {
    return this.events.events;
  },
};

/** The parts of a run that properties check. */
interface Watched extends Pick<PropertyContext, 'world' | 'model' | 'leaderRole' | 'options'> {
  readonly history: HistoryRecorder;
}

/** Runs the properties of one run and keeps the first violation of each. */
export class PropertyChecker {
  readonly violations: RecordedViolation[] = [];
  readonly inconclusive: { readonly property: string; readonly why: string; readonly isVacuous?: true }[] = [];
  /** The listeners that properties and metrics share, by name. */
  private readonly common = new Map<string, Listener>();
  private readonly own: readonly Listener[];
  private readonly world: World;
  private readonly names: readonly string[];
  private readonly isRecorded: boolean;

  constructor(properties: readonly PropertyDefinition[], base: Watched, isRecorded = false) {
    this.world = base.world;
    this.isRecorded = isRecorded;
    this.names = properties.map(({ name }) => name);
    this.own = properties.map((property) => this.create(property, this.contextOf(property, base)));
  }

  /** The properties' listeners, with the shared ones first. */
  get listeners(): readonly Listener[] {
    return [...this.common.values(), ...this.own];
  }

  /** Each property's own listener. */
  get properties(): readonly { readonly name: string; readonly listener: Listener }[] {
    return this.own.map((listener, index) => ({ name: this.names[index]!, listener }));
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

  private contextOf({ name }: PropertyDefinition, base: Watched): PropertyContext {
    // The context is built field by field, because V8 may give a spread copy its own hidden class, which slows every
    // access.
    const { world, model, leaderRole = null, options = {}, history } = base;
    const context: Omit<PropertyContext, 'history'> = {
      world,
      model,
      leaderRole,
      office: leaderRole,
      options,
      events: history,
      shared: (key, create) => this.shared(key, create),
      violate: (nodes, message, atUs = world.now(), evidence = () => [], logIndex) => {
        if (!Array.isArray(nodes) || typeof message !== 'string') {
          throw new Error(
            `the property ${name} calls violate(${typeof nodes}, ${typeof message}): expected a list of nodes and a message string`,
          );
        }
        this.record({
          property: name,
          kind: 'safety',
          nodes: [...new Set<NodeId>(nodes)],
          message,
          atUs,
          evidence,
          logIndex,
        });
      },
      inconclusive: (why, isVacuous) =>
        this.inconclusive.push({ property: name, why, ...(isVacuous === true && { isVacuous }) }),
    };
    return Object.defineProperty(context, 'history', historyAsList) as typeof context &
      Pick<PropertyContext, 'history'>;
  }

  /** Marks every property that has not been violated as undecided, because the run ended early. */
  cutShort(why: string): void {
    for (const property of this.names) {
      if (!this.violations.some((violation) => violation.property === property))
        this.inconclusive.push({ property, why });
    }
  }

  /** Records a violation, unless its property was already violated in this run. */
  record(violation: Violation): void {
    if (this.violations.some(({ property }) => property === violation.property)) return;
    const status = this.world.servers.map((node) => ({ name: this.world.nameOf(node), status: this.statusOf(node) }));
    const evidence = this.isRecorded ? (violation.evidence?.() ?? []) : [];
    this.violations.push({ ...violation, status, evidence });
  }

  /** A buggy node may also throw from `status()`. */
  private statusOf(node: World['servers'][number]): Status | null {
    try {
      const status = presentable(this.world.statusOf(node));
      return typeof status === 'object' ? (status as Status | null) : { status };
    } catch (error) {
      return { status: `failed: ${String(error)}` };
    }
  }
}
