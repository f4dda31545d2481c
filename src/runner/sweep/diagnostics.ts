import { describeFault } from '../../faults/describe-fault.js';
import { expectedEffects } from '../../faults/effects.js';
import { needsHistory } from '../checks/unsuccessful-operations.js';
import type { Diagnostic, ScenarioResult } from '../result.js';

type Facts = Pick<ScenarioResult, 'scenario' | 'seeds' | 'expectations' | 'neverFired' | 'evidence'>;

/** How a scenario was run. */
export interface RunConditions {
  /** Only some of the scenario's seeds ran, as in a shard or a replay. */
  readonly seedsArePartial: boolean;
  /** The user selected a single seed, so no other seed can supply a successful operation. */
  readonly isOneSeed?: boolean;
  /** True if a time budget ended the sweep, in which case the seeds that ran are enough for a verdict. */
  readonly fewerWillDo: boolean;
  readonly denyWarnings: boolean;
  /** Problems that only the caller can see, such as lost seeds. */
  readonly reported: readonly Diagnostic[];
}

/** Lists what a scenario did not check, or checked in a way that its author probably did not intend. */
export function diagnosticsOf(facts: Facts, circumstances: RunConditions): readonly Diagnostic[] {
  const all = [
    ...circumstances.reported,
    ...missingSeeds(facts, circumstances),
    ...realTime(facts),
    ...neverFired(facts, circumstances),
    ...withoutEffect(facts, circumstances),
    ...undecided(facts),
    ...noSuccessfulOperation(facts, circumstances),
    ...nothingChecked(facts),
    ...scenarioWarnings(facts),
    ...protocolWarnings(facts),
  ];
  if (!circumstances.denyWarnings) return all;
  return all.map((each) => (each.severity === 'warning' ? { ...each, severity: 'fail' } : each));
}

function missingSeeds({ seeds: { planned, run } }: Facts, { fewerWillDo }: RunConditions): readonly Diagnostic[] {
  if (run >= planned) return [];
  const message = `${withCommas(planned - run)} of ${seedCount(planned)} did not run`;
  return [{ code: 'seeds-not-run', severity: fewerWillDo && run > 0 ? 'note' : 'inconclusive', message, line: null }];
}

function realTime({ scenario: { protocol, options } }: Facts): readonly Diagnostic[] {
  if (protocol.keepsRealTime?.(options) !== true) return [];
  const message = 'in real time: a seed does not repeat its run, so another run may give a different result';
  return [{ code: 'real-time', severity: 'note', message, line: null }];
}

function neverFired(facts: Facts, { seedsArePartial }: RunConditions): readonly Diagnostic[] {
  const { scenario, seeds } = facts;
  // The fault might have fired in seeds that did not run. If only one seed ran, it is possible that no node held the
  // fault's target role in that seed.
  const severity = seedsArePartial ? 'note' : seeds.run === 1 ? 'warning' : 'inconclusive';
  const where = seeds.run === 1 ? 'this seed' : `any of ${seedCount(seeds.run)}`;
  return facts.neverFired.map((path) => {
    const entry = [...scenario.faults, ...(scenario.nemesis?.entries ?? [])].find((each) => each.path === path);
    const fault = entry === undefined ? path : `${path} (${describeFault(entry)})`;
    return { code: 'never-fired', severity, message: `never fired: ${fault}, in ${where}`, line: null };
  });
}

function withoutEffect(
  { scenario, seeds, evidence }: Facts,
  { seedsArePartial }: RunConditions,
): readonly Diagnostic[] {
  const where = seeds.run === 1 ? 'this seed' : `any of ${seedCount(seeds.run)}`;
  return scenario.faults.flatMap((entry) => {
    const fired = evidence.fired.get(entry.path);
    if (fired === undefined || fired.withoutEffect < fired.episodes) return [];
    const reason = expectedEffects(entry)?.missing ?? 'it changed nothing';
    const message = `${entry.path} (${describeFault(entry)}) had no effect in ${where}: ${reason}`;
    return { code: 'no-effect', severity: seedsArePartial ? 'note' : 'warning', message, line: null };
  });
}

interface OperationCounts {
  readonly seeds: Pick<Facts['seeds'], 'run' | 'passed'>;
  readonly evidence: Pick<Facts['evidence'], 'operations'>;
}

/** A history without a successful operation satisfies every consistency model. */
export function noSuccessfulOperation(
  { scenario, seeds, evidence }: Pick<Facts, 'scenario'> & OperationCounts,
  { seedsArePartial, isOneSeed }: Pick<RunConditions, 'seedsArePartial' | 'isOneSeed'>,
): readonly Diagnostic[] {
  const { all, ok } = evidence.operations;
  if (all === 0 || ok > 0 || seeds.passed < seeds.run) return [];
  const severity = seedsArePartial && !isOneSeed ? 'note' : needsHistory(scenario) ? 'inconclusive' : 'warning';
  const message = `no client operation succeeded (${withCommas(all)} were invoked), so the history shows nothing`;
  return [{ code: 'nothing-checked', severity, message, line: null }];
}

/**
 * Returns one diagnostic per reason rather than per property, because a single exception makes every property
 * inconclusive.
 */
function undecided({ evidence }: Facts): readonly Diagnostic[] {
  const byReason = new Map<string, string[]>();
  for (const [property, { why, seeds, lowest }] of evidence.undecided) {
    const where = seeds === 1 ? `seed ${lowest}` : `${seedCount(seeds)}, first in seed ${lowest}`;
    const reason = `not checked in ${where}: ${why}`;
    byReason.set(reason, [...(byReason.get(reason) ?? []), property]);
  }
  return [...byReason].map(([reason, properties]) => {
    return { code: 'undecided', severity: 'inconclusive', message: `${properties.join(', ')} ${reason}`, line: null };
  });
}

function nothingChecked({ expectations, seeds }: Facts): readonly Diagnostic[] {
  if (expectations.length > 0 || seeds.passed === 0) return [];
  const message = 'nothing is checked: the scenario has no properties and no expectations';
  return [{ code: 'nothing-checked', severity: 'warning', message, line: null }];
}

function scenarioWarnings({ scenario }: Facts): readonly Diagnostic[] {
  return (scenario.warnings ?? []).map(({ message, suggestion, flag, file, line, isNote, base }) => ({
    code: 'scenario',
    severity: isNote ? 'note' : 'warning',
    message: `${flag === null ? '' : `${flag}: `}${base ? `${file}:${line}: ` : ''}${message}${suggestion === null ? '' : `. ${suggestion}`}`,
    line: flag === null ? (base?.extendsLine ?? line) : null,
  }));
}

function protocolWarnings({ evidence }: Facts): readonly Diagnostic[] {
  return (evidence.warnings ?? []).map((message) => ({ code: 'protocol', severity: 'warning', message, line: null }));
}

function seedCount(seeds: number): string {
  return seeds === 1 ? '1 seed' : `${withCommas(seeds)} seeds`;
}

function withCommas(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ',');
}
