import type { ViolationTopics } from '../checkers/property.js';
import { describeFault } from '../faults/describe-fault.js';
import type { Injector } from '../faults/injector.js';
import { redundantAmong } from '../faults/redundant.js';
import { latenciesOf, rangeOf } from '../metrics/availability/operation-latency.js';
import { RECOVERY_TIME, RECOVERY_TIMES } from '../metrics/availability/outage-metrics.js';
import { requestCountsOf } from '../metrics/availability/requests.js';
import { Service } from '../metrics/availability/service.js';
import { caveatsOf } from '../metrics/caveats/caveats.js';
import type { MeasuredRun } from '../metrics/metric.js';
import { omissionsFor } from '../metrics/omissions.js';
import { NEVER } from '../metrics/timeline/periods.js';
import { hostOf } from '../plugin/host-of.js';
import type { Scenario } from '../scenario/scenario.js';
import type { Simulation } from '../sim/simulation.js';
import type { Status } from '../sim/world.js';
import { seedVerdict } from '../verdicts/verdicts.js';
import { examinedIn, ignoredResponses, isOptional } from './checks/examined.js';
import { endsAtKnownFinding, isExpected, isKnown } from './checks/findings.js';
import { asksFor, type Observers } from './checks/observers.js';
import type { PropertyChecker } from './checks/violations.js';
import { explanationOf } from './recording/explanation.js';
import { leadersIn } from './recording/leaders.js';
import { measuredRunOf } from './recording/measured-run.js';
import { NodeNames } from './recording/node-names.js';
import { outageRuleOf } from './recording/outage-rule.js';
import type { FaultEpisode, RunResult, RunViolation } from './result.js';
import { codeWarning, isUndecided, published, type SeedFact } from './verdict/seed-facts.js';

/** The number of time slices in which completed operations are counted. */
const SLICES = 60;

/** A run and everything that observed it. */
export interface ObservedRun {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly simulation: Simulation;
  readonly observers: Observers;
  readonly episodes: Injector['episodes'];
  readonly withoutMetrics: boolean;
  readonly hashPayloads: boolean;
}

type Judged = 'verdict' | 'violations' | 'inconclusive' | 'eventually' | 'marks';

/** The part of a result that is fixed when the run ends, whatever the experiments show. */
export type SealedResult = Omit<RunResult, Judged>;

/** Converts what the observers of a run have measured to plain data. */
export function sealedResultOf(run: ObservedRun): SealedResult {
  const { scenario, simulation, seed, observers } = run;
  const { history } = observers;
  const operations = history.operations;
  const rule = outageRuleOf(scenario, observers.refusals);
  const service = new Service(operations, Math.max(1, simulation.now()), rule, observers.recorder?.timeline().faults);
  const measured = run.withoutMetrics ? null : measuredRunOf(scenario, observers, service);
  const latencies = latenciesOf(service);
  const redundant = redundantAmong(run.episodes);
  // Only successful operations have a latency.
  const ok = latencies.length;
  const fail = service.answered.length - ok;
  return {
    seed,
    hash: simulation.hash.toString(),
    payloadHash: run.hashPayloads ? simulation.payloads.toString() : null,
    events: simulation.events,
    virtualTimeUs: simulation.now(),
    operations: { ok, fail, info: operations.length - ok - fail },
    faults: run.episodes.map((episode) => episodeResult(run, episode, redundant.has(episode))),
    ...(measured === null ? { metrics: {} } : measure(run, measured)),
    latencies,
    latencyRange: rangeOf(latencies),
    answers: service.slices(SLICES),
    outages: (measured?.outages.listed ?? []).map(({ client, ...outage }) => {
      return { client: client === null ? null : simulation.nameOf(client), ...outage };
    }),
  };
}

function marksOf({ scenario, observers }: ObservedRun): readonly string[] {
  // Marks that faults reach are listed only if the scenario asks for them.
  const worldMarks = [...observers.worldMarks.names].filter((name) => asksFor(scenario, name));
  return [...observers.marks.names, ...worldMarks].sort();
}

/** Adds what the checks have examined and found, in the run and in its continuation. */
export function resultOfRun(run: ObservedRun, sealed: SealedResult): RunResult {
  const { scenario, simulation, observers } = run;
  const { judge, liveness } = observers;
  const inOrder = [...judge.standing].sort((a, b) => a.atUs - b.atUs || a.order - b.order);
  const violations = inOrder.map((each) => violationResult(run, each));
  const { idle, ...examined } = examinedIn(scenario, simulation, observers, run.episodes);
  const facts = published([...reportedFacts(run, violations, idle), ...idle]);
  const verdict = seedVerdict({ violations, inconclusive: facts.inconclusive });
  const recoveries = observers.recoveries?.counts ?? {};
  const { suggested } = liveness.excuses;
  const explanation = explanationOf(run, sealed, violations);
  const { loadedCode } = simulation.programs;
  return {
    ...sealed,
    verdict,
    violations,
    ...facts,
    ...examined,
    marks: marksOf(run),
    ...(verdict !== 'pass' && { digest: observers.digest.of(observers.history.eventsInTime) }),
    ...(verdict !== 'pass' && loadedCode.size > 0 && { loadedCode: [...loadedCode] }),
    eventually: windowsOf(run, violations),
    ...(violations.length === 0 && resumptionOf(run, sealed)),
    ...(explanation !== null && { explanation }),
    ...(Object.keys(recoveries).length > 0 && { recoveries }),
    ...(suggested !== null && !violations.some(isExpectedStop) && { mayStop: suggested }),
  };
}

/** The first answer in the continuation of a run that ended during a recovery. As for `recovery-time`, writes come first. */
function resumptionOf({ scenario, observers }: ObservedRun, sealed: SealedResult): Pick<RunResult, 'resumedUs'> {
  if (!sealed.metrics[RECOVERY_TIME]?.some(({ value }) => value === null)) return {};
  const rule = outageRuleOf(scenario, observers.refusals);
  const later = observers.history.operations.filter(
    ({ endedUs }) => endedUs === null || endedUs > sealed.virtualTimeUs,
  );
  const writes = later.filter(rule.isWrite);
  const answers = (writes.length > 0 ? writes : later).filter(rule.isAnswer);
  const resumedUs = answers.reduce((first, { endedUs }) => Math.min(first, endedUs!), NEVER);
  return resumedUs === NEVER ? {} : { resumedUs };
}

/** Collects the facts of the nodes, the checks and the experiments. */
function reportedFacts(
  { scenario: { protocol }, simulation, observers }: ObservedRun,
  violations: readonly RunViolation[],
  idle: readonly SeedFact[],
): readonly SeedFact[] {
  const { judge, liveness, definition } = observers;
  // If the run ended early, an optional property that had nothing to examine is not listed as inconclusive.
  const isUnused = (name: string) =>
    (hostOf(protocol).hasOptionalChecks || isOptional(name, protocol)) &&
    idle.some(({ property }) => property === name) &&
    judge.properties.some((each) => each.name === name && each.user === null);
  // A sweep is inconclusive if all its seeds end at a known finding; see `Findings`.
  const needsNoVerdict = (name: string) => endsAtKnownFinding({ violations }) || (judge.isCutShort && isUnused(name));
  const ignoredVerdicts = judge.ignoredVerdicts.map(
    ({ property, why, isDecisive }): SeedFact =>
      isDecisive ? { kind: 'undecided', property, message: why } : codeWarning(`the property ${property}: ${why}`),
  );
  return [
    ...simulation.facts.all,
    ...judge.facts.filter((fact) => !(isUndecided(fact) && needsNoVerdict(fact.property))),
    ...ignoredResponses(observers),
    ...observers.formation.facts,
    ...liveness.facts,
    ...(observers.redirects?.facts ?? []),
    ...[...definition.warnings(), ...liveness.warnings].map(codeWarning),
    ...ignoredVerdicts,
    ...simulation.warnings.map(codeWarning),
  ];
}

function isExpectedStop({ kind, expected }: RunViolation): boolean {
  return kind === 'liveness' && expected;
}

/** A property has a window that is null if, and only if, it is violated in the run or in its continuation. */
function windowsOf(
  { scenario, observers: { liveness } }: ObservedRun,
  violations: readonly RunViolation[],
): RunResult['eventually'] {
  const names = scenario.expect.eventually.map(({ property }) => property);
  const late = names.filter((_, index) => liveness.outcomes[index]!.includes(null));
  return names.map((name, index) => {
    const outcomes = liveness.outcomes[index]!;
    if (!violations.some(({ property }) => property === name)) return outcomes.filter((each) => each !== null);
    return late.includes(name) ? outcomes : [...outcomes, null];
  });
}

function measure(
  { scenario, episodes, observers: { measurement } }: ObservedRun,
  run: MeasuredRun,
): Pick<RunResult, 'metrics' | 'omitted' | 'caveats' | 'requests' | 'leaders'> {
  const metrics = measurement.samples(run);
  const omitted = omissionsFor(scenario.expect.metrics)
    .map(({ name, measure }) => [name, measure(run, measurement.context, metrics)] as const)
    .filter(([, values]) => values.length > 0);
  const boundsUs = scenario.expect.metrics.flatMap(({ metric, atMost }) =>
    RECOVERY_TIMES.includes(metric) && atMost !== null ? Math.round(atMost * 1_000) : [],
  );
  const caveats = caveatsOf(run, boundsUs);
  const entries = new Map(episodes.map(({ id, entry }) => [id, entry]));
  const requests = requestCountsOf(run, ({ id, isRandom }) => (isRandom ? 'random' : describeFault(entries.get(id)!)));
  const leaders = leadersIn(scenario, run.timeline.terms);
  return {
    metrics,
    ...(omitted.length > 0 && { omitted: Object.fromEntries(omitted) }),
    ...(caveats.length > 0 && { caveats }),
    ...(requests.length > 0 && { requests }),
    ...(leaders !== null && { leaders }),
  };
}

function violationResult(
  { simulation, scenario }: ObservedRun,
  violation: PropertyChecker['violations'][number],
): RunViolation {
  const names = new NodeNames(simulation, scenario.protocol.nodeFields);
  const { property, kind, nodes, atUs, message, cause, status, evidence, logIndex, awaitsNoMessage } = violation;
  const known = isKnown(violation, scenario.expect);
  const moments = evidence.map((each) => ({ node: simulation.nameOf(each.node), atUs: each.atUs }));
  return {
    property,
    kind,
    expected: isExpected(violation, scenario.expect),
    ...(known && { known }),
    ...(cause !== undefined && { cause }),
    atUs,
    nodes: nodes.map((node) => simulation.nameOf(node)),
    message,
    status: Object.fromEntries(
      status.map(({ name, status: fields }) => [name, fields && (names.within(fields) as Status)]),
    ),
    ...(violation.topics && { topics: names.within(violation.topics) as ViolationTopics }),
    ...(moments.length === 0 ? {} : { evidence: moments }),
    ...(Number.isSafeInteger(logIndex) ? { logIndex: logIndex! } : {}),
    ...(violation.timers && { timers: violation.timers }),
    ...(violation.extent && { extent: violation.extent }),
    ...(awaitsNoMessage ? { awaitsNoMessage } : {}),
  };
}

function episodeResult(
  { simulation, observers }: ObservedRun,
  episode: Injector['episodes'][number],
  isRedundant: boolean,
): FaultEpisode {
  const { id, entry, nodes, startUs, endUs, waitedUs, match } = episode;
  const names = nodes.map((node) => simulation.nameOf(node));
  const isIdle = observers.effects.hadNoEffect(episode) || simulation.deployments.wasSkipped(id);
  const result = { id, entry: entry.path, verb: entry.verb, nodes: names, startUs, endUs, waitedUs };
  if (isIdle || isRedundant) Object.assign(result, { noEffect: true });
  if (match !== null && entry.timing.kind === 'drawn') Object.assign(result, { match });
  return result;
}
