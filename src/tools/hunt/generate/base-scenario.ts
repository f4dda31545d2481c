import { type LivenessProperty, usualWithinUs } from '../../../core/checkers/liveness/property.ts';
import type { FaultDefinition } from '../../../core/faults/definition.ts';
import { crash } from '../../../core/faults/verbs/crash.ts';
import { equalJson, isRecord } from '../../../core/models/json.ts';
import type { Json } from '../../../core/models/model.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import { type Document, loadScenarios, type Registry } from '../../../core/scenario/index.ts';
import { type LivenessChecks, livenessChecks } from '../../../core/scenario/liveness-checks.ts';
import { withExpectationsOf } from '../../../core/scenario/load.ts';
import type { EventuallyExpectation, Scenario } from '../../../core/scenario/scenario.ts';
import { hasDeadline, hasDefaultLimit } from '../../../core/scenario/sections/eventually.ts';
import { drawnFrom } from '../../../core/scenario/sections/topology.ts';
import { withScaledDefaults } from '../../../core/scenario/time-scale.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Subject } from '../../../operations/jobs/subject.ts';
import { GENERATED } from '../../../operations/jobs/subject.ts';
import { countWastedFaults } from './wasted-faults.ts';
import { type WrittenLimits, writtenLimitsOf } from './written-faults.ts';

const KEPT_EXPECTATIONS = ['always', 'never', 'known', 'mayStop', 'implied', 'calmLatency', 'calmSync', 'leastWait'];

/** The part of a scenario that the user wrote, which all generated scenarios share. */
export class BaseScenario {
  readonly fixed: Document;
  readonly registry: Registry;
  /** The path from which a protocol file is resolved. */
  readonly file: string;
  /** The fixed fields, with defaults for all other fields. */
  readonly scenario: Scenario;
  /** The warnings that the fixed fields cause. */
  readonly warnings: ReadonlySet<string>;
  /** The liveness properties that the user has listed. The user's time bounds do not suit generated scenarios. */
  readonly listedLiveness: readonly EventuallyExpectation[];
  /** Null if the user has written no faults. */
  readonly limits: WrittenLimits | null;
  private readonly hasWrittenSettle: boolean;
  private readonly tooShort = new Map<Microseconds, boolean>();
  private readonly clusters = new Map<string, Scenario['nodes']>();

  constructor(document: Document, file: string, registry: Registry) {
    this.file = file;
    this.registry = registry;
    this.hasWrittenSettle = isRecord(document.run) && document.run.settle !== undefined;
    this.fixed = fixedIn(this.withNeedsOfBug(this.withListedProperties(document)));
    const { scenarios, problems, warnings } = this.load(this.fixed);
    if (scenarios[0] === undefined) throw new Error(problems.map(({ message }) => message).join('; '));
    this.scenario = scenarios[0];
    const { clients, protocol, nodes } = this.scenario;
    // The programs of an application know their servers, so further nodes would be unused or separate stores.
    if (clients.from !== undefined || this.hasTiers)
      this.fixed = { nodes: drawnFrom({ protocol, servers: nodes }).length, ...this.fixed };
    const listed =
      isRecord(document.expect) && 'eventually' in document.expect ? this.load(document).scenarios[0] : undefined;
    const { eventually = [], violated = [] } = listed?.expect ?? {};
    this.listedLiveness = eventually.filter((each) => violated.every(({ property }) => property !== each.property));
    this.warnings = new Set(warnings.map(({ message }) => message));
    this.limits = writtenLimitsOf(this.scenario, (fields) => this.accepts(fields));
    if (this.limits?.keepsCluster) {
      const founders = nodes.filter(({ joins }) => !joins);
      this.fixed = { nodes: drawnFrom({ protocol, servers: founders }).length, ...this.fixed };
    }
  }

  static of({ document, source, registry }: Subject): BaseScenario {
    return new BaseScenario(document, source.file, registry);
  }

  /** A fault outside the protocol's model needs a list of properties, and `violated` is not among the fixed fields. */
  private withListedProperties(document: Document): Document {
    const { expect } = document;
    if (!isRecord(expect) || expect.violated === undefined || this.load(fixedIn(document)).scenarios.length > 0)
      return document;
    return { ...document, expect: { always: 'all', ...expect } };
  }

  /** Adds the fields that a planted bug needs. A scenario that configures single nodes is left as it is. */
  private withNeedsOfBug(document: Document): Document {
    if (document.bug === undefined || document.options !== undefined) return document;
    const needs = this.load(fixedIn(document)).scenarios[0]?.bug?.huntedWith;
    if (needs === undefined) return document;
    const sections = Object.entries(needs).map(([key, fields]) => [key, { ...fields, ...(document[key] as Document) }]);
    const completed: Document = { ...document, ...Object.fromEntries(sections) };
    return this.load(fixedIn(completed)).scenarios.length > 0 ? completed : document;
  }

  load(document: Document) {
    const { file, registry } = this;
    const loaded = loadScenarios({ file, text: JSON.stringify(document), registry, ...GENERATED });
    return this.hasWrittenSettle ? loaded : { ...loaded, scenarios: loaded.scenarios.map(withDefaultSettle) };
  }

  /** Loads a document that only adds expectations without a deadline to that of `scenario`. */
  withExpectations(scenario: Scenario, document: Document): Scenario {
    const input = {
      file: this.file,
      text: JSON.stringify(document),
      registry: this.registry,
      ...GENERATED,
    };
    // The shorthands of programs may affect their expectations, and their runs cost far more than a load.
    const reused = capabilitiesOf(scenario.protocol).runsExecutables ? null : withExpectationsOf(input, scenario);
    return reused ?? this.load(document).scenarios[0]!;
  }

  /** Merges the fixed fields into generated ones, section by section. Fixed values take precedence. */
  complete(generated: Document): Document {
    const sections = Object.keys(generated).flatMap((key) => {
      const [one, other] = [generated[key], this.fixed[key]];
      return isRecord(one) && isRecord(other) ? [[key, { ...one, ...other }] as const] : [];
    });
    const document: Document = { ...generated, ...this.singleServer, ...this.fixed, ...Object.fromEntries(sections) };
    return { ...document, run: { ...(document.run as Document), seeds: '1..1' } };
  }

  /** The field of `run` that keeps the default times from growing with a network or a disk that is slow on purpose. */
  get fixedTimeScale(): Document {
    if (!this.scenario.isScalable) return {};
    return { timeScale: `${this.scenario.timeScale?.factor ?? 1}x` };
  }

  /** The protocol with the defaults that apply to the fixed fields. */
  get scaledProtocol(): ProtocolDefinition {
    const { protocol, timeScale } = this.scenario;
    return { ...protocol, options: withScaledDefaults(protocol.options, timeScale) };
  }

  /**
   * Returns `{ nodes: 1 }` if the protocol is defined for one server, and no fields otherwise. Several servers of such
   * a protocol would be independent systems.
   */
  get singleServer(): Document {
    return this.scenario.protocol.nodes === 1 ? { nodes: 1 } : {};
  }

  /** Whether the nodes are an application with several roles. A system's configuration, in contrast, suits any size. */
  get hasTiers(): boolean {
    const { protocol } = this.scenario;
    return (
      capabilitiesOf(protocol).hasTests &&
      Object.keys(protocol.roles ?? {}).length > 1 &&
      !this.sets('protocol', 'system')
    );
  }

  /** Whether every scenario has a single server, which is a program that must survive crashes. */
  get isOneDurableProgram(): boolean {
    const { nodes, protocol } = this.scenario;
    const isAlone = this.fixed.nodes !== undefined && nodes.length === 1;
    return isAlone && capabilitiesOf(protocol).runsExecutables && protocol.survives.includes(crash.verb);
  }

  /** Whether the user has set a field of a section, such as `timeout` of `clients`. */
  sets(section: string, field: string): boolean {
    const fields = this.fixed[section];
    return isRecord(fields) && fields[field] !== undefined;
  }

  /** Whether the user has written `eventually: []`. */
  get skipsLiveness(): boolean {
    return this.sets('expect', 'eventually');
  }

  /** The liveness properties of a generated scenario. Its options may give up a guarantee that the user has listed. */
  checksOf({ protocol, options, clients }: Scenario): LivenessChecks {
    const hasHistory = clients.count > 0 || clients.from !== undefined;
    const names = this.listedLiveness.map(({ property }) => property);
    const { listed } = livenessChecks({ protocol, options: this.scenario.options, hasHistory }, names);
    return livenessChecks({ protocol, options, hasHistory }, listed);
  }

  /** Whether the protocol or the user requires a liveness property of a generated scenario. */
  declares(name: string, scenario: Scenario): boolean {
    const { promised, listed } = this.checksOf(scenario);
    return promised.includes(name) || listed.includes(name);
  }

  lists(name: string): boolean {
    return this.listedLiveness.some(({ property }) => property === name);
  }

  /** Whether the user has written a `within` for a property, which may be `forever`. */
  statesLimit(name: string): boolean {
    return this.listedLiveness.some((each) => each.property === name && !hasDefaultLimit(each));
  }

  /** The time that a property's definition or the user's scenario allows for it. */
  leastWithinUs(property: LivenessProperty): Microseconds {
    const entries = this.listedLiveness.filter((each) => each.property === property.name && hasDeadline(each));
    return Math.max(usualWithinUs(property), ...entries.map(({ withinUs }) => withinUs));
  }

  /** Whether a hunt may choose what clients do. With `clients.from`, the user's programs choose. */
  get generatesClients(): boolean {
    return this.scenario.protocol.workloads.length > 0 && this.scenario.clients.from === undefined;
  }

  get fixedFaults(): readonly Document[] {
    return Array.isArray(this.fixed.faults) ? this.fixed.faults : [];
  }

  /** The lengths of the two phases of a run, or null for a length that may be generated. */
  get fixedRun(): { readonly forUs: Microseconds | null; readonly settleUs: Microseconds | null } {
    const { forUs, settleUs } = this.scenario.run;
    return { forUs: this.sets('run', 'for') ? forUs : null, settleUs: this.sets('run', 'settle') ? settleUs : null };
  }

  /** Whether the written faults fit into the scenario's own fault phase, but not into one of this length. */
  needsMoreThan(forUs: Microseconds): boolean {
    if (this.fixedFaults.length === 0 || forUs >= this.scenario.run.forUs) return false;
    return this.tooShort.getOrInsertComputed(forUs, () => !this.accepts({ run: { for: `${forUs}us` } }));
  }

  private accepts(generated: Document): boolean {
    return this.validated(this.complete(generated)) !== null;
  }

  /** Returns null if the scenario wastes a fault, or has an error or a new warning, and so is outside the fault model. */
  validated(document: Document): Scenario | null {
    const { scenarios, warnings } = this.load(document);
    const [scenario] = scenarios;
    if (scenario === undefined || countWastedFaults(scenario) > countWastedFaults(this.scenario)) return null;
    return warnings.every(({ message }) => this.warnings.has(message)) ? scenario : null;
  }

  /** The faults that a protocol is designed to tolerate. */
  faultsOf({ survives, cooperates }: ProtocolDefinition): readonly FaultDefinition[] {
    return this.registry.faults.filter(
      ({ verb, needsProtocol }) => survives.includes(verb) && (needsProtocol !== true || cooperates.includes(verb)),
    );
  }

  /** Whether the protocol relies on clocks if these options are added to the fixed ones. */
  reliesOnClocks(options: Document): boolean {
    return (this.scenario.protocol.needsTime?.({ ...this.scenario.options, ...options }) ?? null) !== null;
  }

  /** The names of the servers in a cluster of the document's size. */
  serversOf(document: Document): readonly string[] {
    return this.clusterOf(document).map(({ name }) => name);
  }

  /** Like `serversOf`, but without secondary roles such as a coordinator. */
  replicasOf(document: Document): readonly string[] {
    const { countedRole } = this.scenario.protocol;
    return this.clusterOf(document)
      .filter(({ role, joins }) => !joins && (role === null || role === (countedRole ?? role)))
      .map(({ name }) => name);
  }

  clusterOf({ nodes }: Document): Scenario['nodes'] {
    const key = JSON.stringify(nodes);
    const cluster = this.clusters.get(key) ?? (this.load({ ...this.fixed, nodes }).scenarios[0] ?? this.scenario).nodes;
    this.clusters.set(key, cluster);
    return cluster;
  }
}

/** A remedy must not ask the user to remove a `run.settle` that the hunt has generated. */
function withDefaultSettle(scenario: Scenario): Scenario {
  return { ...scenario, run: { ...scenario.run, hasDefaultSettle: true } };
}

/** Removes the seeds, and the expectations that depend on a particular scenario. `eventually: []` is kept. */
function fixedIn({ run, expect, ...rest }: Document): Document {
  const { seeds: _seeds, seed: _seed, ...lengths } = (run ?? {}) as Document;
  const kept = Object.entries((expect ?? {}) as Document).flatMap(([kind, value]) => {
    if (kind === 'never' && Array.isArray(value)) return [[kind, value.filter((mark) => mark.in !== 'this-scenario')]];
    const isKept = kind === 'eventually' ? equalJson(value as Json, []) : KEPT_EXPECTATIONS.includes(kind);
    return isKept ? [[kind, value]] : [];
  });
  return { ...rest, run: lengths, ...(kept.length === 0 ? {} : { expect: Object.fromEntries(kept) }) };
}
