import type { PropertyDefinition } from '../../checkers/property.ts';
import { genericProperties } from '../../checkers/registry.ts';
import { EffectWatch, expectedEffects } from '../../faults/effects.ts';
import type { FaultEntry } from '../../faults/fault.ts';
import type { FaultWatcher } from '../../faults/injector.ts';
import { faultOf } from '../../faults/traits.ts';
import { type WorldMark, WorldMarks } from '../../faults/world-marks.ts';
import type { MetricsContext } from '../../metrics/metric.ts';
import { decidesOnce } from '../../metrics/protocol/ballots.ts';
import { isBuiltIn } from '../../models/origin.ts';
import { capabilitiesOf } from '../../plugin/capabilities-of.ts';
import type { WireDecoder } from '../../plugin/wire-decoder.ts';
import { hasBuiltInNodes } from '../../protocol/built-in.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import type { Listener } from '../../sim/listening/listener.ts';
import { ReplicatedLogs } from '../../sim/replicated-logs.ts';
import type { Simulation } from '../../sim/simulation.ts';
import type { World } from '../../sim/world.ts';
import { HistoryRecorder } from '../../workloads/history-recorder.ts';
import { finalReadsOf } from '../../workloads/workload.ts';
import { FloodWatch } from '../extra-load.ts';
import { LivenessWatch } from '../liveness/liveness-watch.ts';
import { LostNodes } from '../liveness/lost-nodes.ts';
import { remainingWorld } from '../liveness/remaining-world.ts';
import { type CatchUpGoals, catchUpGoals } from '../recording/catch-up-goals.ts';
import { LostClientMessages } from '../recording/lost-client-messages.ts';
import { Measurement } from '../recording/measurement.ts';
import { RecoveryCounts } from '../recording/recovery-counts.ts';
import { Refusals } from '../recording/refusals.ts';
import { TimelineRecorder } from '../recording/timeline-recorder.ts';
import { TraceRecorder } from '../recording/trace-recorder.ts';
import type { TraceWindow } from '../recording/trace-window.ts';
import { ValueDigest } from '../recording/value-digest.ts';
import { replicasOf } from '../replicas.ts';
import { isOverdue } from '../steps/scheduled-queue.ts';
import { DecisionWatch } from './decision-watch.ts';
import { DefinitionWatch } from './definition-watch.ts';
import { FormationWatch } from './formation-watch.ts';
import { ignoringByzantine } from './ignoring-byzantine.ts';
import type { ProgramChecks } from './program-checks.ts';
import { PropertyChecker } from './property-checker.ts';
import type { Watched } from './property-context.ts';
import { RedirectWatch } from './redirect-watch.ts';

/** All observers of a run. */
export interface Observers {
  /** Runs the safety properties, and collects the violations and facts that any check reports. */
  readonly checker: PropertyChecker;
  readonly history: HistoryRecorder;
  readonly digest: ValueDigest;
  /** The cluster without the nodes that permanent faults have removed. */
  readonly remaining: World;
  /** Null if the nodes are classes. */
  readonly programs: ProgramChecks | null;
  readonly liveness: LivenessWatch;
  readonly measurement: Measurement;
  /** This field is null if the run measures nothing. */
  readonly recorder: TimelineRecorder | null;
  readonly lostClientMessages: LostClientMessages;
  readonly refusals: Refusals | null;
  readonly redundancy: ReplicatedLogs | null;
  readonly marks: MarkSet;
  readonly recoveries: RecoveryCounts | null;
  readonly decision: DecisionWatch;
  readonly formation: FormationWatch;
  readonly redirects: RedirectWatch | null;
  readonly definition: DefinitionWatch;
  readonly worldMarks: WorldMarks;
  readonly effects: EffectWatch;
  readonly trace: TraceRecorder | null;
  readonly listeners: readonly Listener[];
  readonly watchers: readonly FaultWatcher[];
  /**
   * True if a listener may read a message after its delivery. The metrics and properties that are common to all
   * protocols never do so.
   */
  readonly mayKeepMessages: boolean;
}

/** What every observer is built from. */
interface Context {
  readonly scenario: Scenario;
  readonly world: World;
  readonly record: boolean | TraceWindow;
  readonly strict: boolean;
  readonly withoutMetrics: boolean;
  readonly searchBudget: number | undefined;
  /** Returns the simulation, which is built after its observers. */
  readonly simulation: () => Simulation;
  readonly createProgramChecks: (checker: PropertyChecker) => ProgramChecks | null;
  readonly createDecoder: () => WireDecoder | undefined;
}

type Parts = Omit<Observers, 'listeners' | 'watchers' | 'mayKeepMessages'> & {
  readonly lostNodes: LostNodes;
  readonly goals: CatchUpGoals | null;
};

export function observersOf(context: Context): Observers {
  const checks = checksOf(context);
  const parts = { ...checks, ...measuresOf(context, checks), trace: traceOf(context), ...watchesOf(context, checks) };
  return {
    ...parts,
    listeners: listenersInOrder(context, parts),
    watchers: watchersInOrder(context, parts),
    mayKeepMessages: mayKeepMessages(context.scenario, parts),
  };
}

type Checks = Pick<Parts, 'history' | 'checker' | 'lostNodes' | 'remaining' | 'liveness'>;

/** Creates the observers that decide the verdict. */
function checksOf({ scenario, world, record, simulation, searchBudget }: Context): Checks {
  const { protocol, clients } = scenario;
  const history = new HistoryRecorder(world);
  const finalServers = () => (clients.keepsServerInFinale ? [] : replicasOf(scenario, world));
  const watched: Watched = {
    world,
    model: clients.workload?.model ?? null,
    leaderRole: protocol.leaderRole,
    options: scenario.options,
    history,
    inspections: () => simulation().inspections,
    searchBudget,
    needsEvidence: record !== false,
    hasFixedRequests: Boolean(clients.stepClients),
    finalReads: clients.commands === undefined ? finalReadsOf(clients) : [],
    settleAtUs: scenario.run.forUs,
    timersOf: (node) => simulation().pendingTimersOf(node),
    entryServers: capabilitiesOf(protocol).usesDrivers ? finalServers() : undefined,
  };
  const checker = new PropertyChecker(checkedProperties(scenario), watched, record !== false);
  const lostNodes = new LostNodes(world);
  const remaining = remainingWorld(world, lostNodes);
  return { history, checker, lostNodes, remaining, liveness: new LivenessWatch(world, remaining, scenario, checker) };
}

/** Creates the observers that give the metrics. */
function measuresOf(
  { scenario, world, withoutMetrics }: Context,
  { checker, lostNodes }: Checks,
): Pick<Parts, 'measurement' | 'recorder' | 'refusals' | 'redundancy' | 'goals'> {
  const { protocol, clients, options } = scenario;
  const model = clients.workload?.model ?? null;
  const shared: MetricsContext['shared'] = (name, create) => checker.shared(name, create);
  const fail = (message: string) =>
    checker.record({ property: 'exception', kind: 'error', nodes: [], message, atUs: world.now() });
  const measurement = new Measurement({ world, protocol, model, shared }, fail, withoutMetrics);
  if (withoutMetrics) return { measurement, recorder: null, refusals: null, redundancy: null, goals: null };
  const redundancy =
    protocol.replicatedLog === null
      ? null
      : new ReplicatedLogs(
          world,
          protocol.replicatedLog,
          replicasOf(scenario, world),
          (all) => protocol.copies?.(options, all) ?? all,
          (node) => lostNodes.has(node),
        );
  const goals = redundancy && catchUpGoals(redundancy, world, lostNodes);
  return {
    measurement,
    recorder: new TimelineRecorder(world, protocol, (fault) => goals?.aimAfter(fault)),
    refusals: protocol.transactions === undefined ? null : new Refusals(),
    redundancy,
    goals,
  };
}

function traceOf({ scenario, world, record, simulation, strict, createDecoder }: Context): TraceRecorder | null {
  const { protocol, clients, options } = scenario;
  const model = clients.workload?.model ?? null;
  const bodyOf = protocol.clientBodies?.(options, model);
  if (record === false) return null;
  const window = typeof record === 'object' ? record : null;
  const isTimerOverdue = () => isOverdue(simulation().current, simulation().core.queue);
  const isBuiltInCode = hasBuiltInNodes(protocol) && (model === null || isBuiltIn(model));
  const protection = strict ? 'strict' : isBuiltInCode ? 'built-in' : 'none';
  return new TraceRecorder(world, protocol.nodeFields, window, protection, bodyOf, createDecoder(), isTimerOverdue);
}

/** Creates the observers whose findings explain or qualify a result. */
function watchesOf({ scenario, world, simulation, createProgramChecks }: Context, { checker }: Checks) {
  const { protocol } = scenario;
  return {
    marks: new MarkSet(),
    definition: new DefinitionWatch(world, protocol),
    worldMarks: new WorldMarks(),
    effects: new EffectWatch(
      (node) => world.isDown(node),
      (node) => simulation().hasQuit(node),
      capabilitiesOf(protocol).runsExecutables,
    ),
    digest: new ValueDigest(),
    recoveries: protocol.observes?.length ? new RecoveryCounts(world, protocol.leaderRole!) : null,
    programs: createProgramChecks(checker),
    lostClientMessages: new LostClientMessages(world),
    decision: new DecisionWatch(world),
    formation: new FormationWatch(world, scenario),
    redirects: RedirectWatch.of(world, scenario),
  } satisfies Partial<Parts>;
}

/** The trace and the history come first, so that they already have the event at which a check fails. */
function listenersInOrder({ scenario, world }: Context, parts: Parts): readonly Listener[] {
  const { liveness, checker, measurement, redundancy, recorder, worldMarks } = parts;
  const honest = (listener: Listener) => (mayLie(scenario) ? ignoringByzantine(listener, world) : listener);
  return [
    parts.trace,
    parts.history,
    parts.digest,
    parts.marks,
    parts.definition,
    worldMarks,
    ...[...liveness.listeners, ...checker.listeners, ...measurement.listeners].map(honest),
    needsEffects(scenario) ? parts.effects : null,
    parts.recoveries,
    ...(parts.programs?.observers ?? []),
    redundancy && honest(redundancy),
    ...(recorder?.listeners.map(honest) ?? []),
    parts.refusals as Listener | null,
    asksFor(scenario, 'extra-request-handled') ? new FloodWatch(worldMarks.names) : null,
    scenario.network.loss > 0 ? parts.lostClientMessages : null,
    decidesOnce(scenario.protocol) ? parts.decision : null,
    parts.formation,
    parts.redirects,
  ].filter((listener) => listener !== null);
}

/** `lostNodes` comes first, because the other watchers query it. */
function watchersInOrder({ scenario }: Context, parts: Parts): readonly FaultWatcher[] {
  const { lostNodes, goals } = parts;
  return [
    lostNodes,
    parts.trace,
    parts.recorder,
    goals,
    parts.liveness,
    parts.worldMarks,
    parts.formation,
    parts.recoveries,
    needsEffects(scenario) ? parts.effects : null,
    parts.programs?.faultWatcher ?? null,
  ].filter((watcher) => watcher !== null);
}

function mayKeepMessages({ protocol }: Scenario, { trace, checker, liveness }: Parts): boolean {
  if (trace !== null || protocol.metrics !== undefined) return true;
  const ofSafety = checker.properties
    .filter(({ definition }) => !genericProperties.includes(definition))
    .flatMap(({ listener, shared }) => [listener, ...shared]);
  return [...ofSafety, ...liveness.ofProtocol].some(({ onSend, onDeliver, onDrop }) => onSend ?? onDeliver ?? onDrop);
}

/** Whether a fault may turn out to have no effect. A program may also exit before a fault can stop it. */
function needsEffects({ protocol, faults, nemesis }: Scenario): boolean {
  const mayBeIdle = (entry: FaultEntry) => capabilitiesOf(protocol).hasTests || expectedEffects(entry) !== null;
  return nemesis !== null || faults.some(mayBeIdle);
}

/** Returns true if any fault in a scenario can make nodes Byzantine. */
function mayLie({ faults, nemesis }: Scenario): boolean {
  return [...faults, ...(nemesis?.entries ?? [])].some(
    (entry) => (faultOf(entry).lies?.(entry.modifiers) ?? []).length > 0,
  );
}

/** Whether a scenario lists a coverage mark under `sometimes` or `never`. */
export function asksFor({ expect }: Scenario, mark: WorldMark): boolean {
  return [...expect.sometimes, ...expect.never].some((expectation) => expectation.mark === mark);
}

/** Returns the safety properties that a scenario expects to hold or to be violated. */
export function checkedProperties({ protocol, expect }: Scenario): readonly PropertyDefinition[] {
  const always = expect.always.filter(({ isJudged }) => isJudged);
  const names = new Set([...always, ...expect.violated].map(({ property }) => property));
  const called = (name: string) => (property: PropertyDefinition) => property.name === name;
  const watched = new Set(expect.eventually.map(({ property }) => property));
  return [...names].flatMap((name) => {
    const property = protocol.properties.find(called(name)) ?? genericProperties.find(called(name));
    if (property !== undefined) return [property];
    // A liveness property that is expected to be violated is checked by its monitor.
    if (watched.has(name)) return [];
    throw new Error(`${protocol.name} has no property called ${name}`);
  });
}

/** The coverage marks that the run reached. */
class MarkSet implements Listener {
  readonly names = new Set<string>();

  onMark(_node: unknown, { name }: { readonly name: string }): void {
    this.names.add(name);
  }
}
