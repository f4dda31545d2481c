import { LOST_WRITES } from '../../metrics/availability/lost-writes.js';
import { misleadingMetrics } from '../../metrics/misleading.js';
import { TESTS } from '../checks/tests.js';
import type { Diagnostic, ScenarioResult } from '../result.js';
import { blindSpotsOf } from './blind-spots.js';
import { idleFaults } from './idle-faults.js';
import { missingEvidence } from './missing-evidence.js';
import { seedCount, withCommas } from './wording.js';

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
  /** Problems that the caller reported because the runs do not show them, such as lost seeds. */
  readonly reported: readonly Diagnostic[];
}

/** Lists what a scenario did not check, or checked in a way that its author probably did not intend. */
export function diagnosticsOf(facts: Facts, circumstances: RunConditions): readonly Diagnostic[] {
  const all = [
    ...circumstances.reported,
    ...missingSeeds(facts, circumstances),
    ...realTime(facts),
    ...idleFaults(
      facts.scenario,
      { fired: facts.evidence.fired, neverFired: facts.neverFired },
      {
        seeds: facts.seeds.run,
        isPartial: circumstances.seedsArePartial,
        hasFailed: facts.seeds.failed > 0,
      },
    ),
    ...undecided(facts),
    ...facts.evidence.findings.diagnostics(
      facts.scenario.expect,
      circumstances.seedsArePartial && !circumstances.isOneSeed,
    ),
    ...facts.evidence.examined.tests.diagnostics(facts.scenario),
    ...withoutEvidence(facts, circumstances),
    ...turnedOff(facts),
    ...(circumstances.seedsArePartial ? [] : [...misleading(facts), ...blindSpotsOf(facts)]),
    ...scenarioWarnings(facts),
    ...protocolWarnings(facts),
  ];
  return circumstances.denyWarnings ? deniedWarnings(all) : all;
}

/** Turns warnings into failures, as `--deny-warnings` asks. */
export function deniedWarnings(all: readonly Diagnostic[]): readonly Diagnostic[] {
  return all.map((each) => (each.severity === 'warning' ? { ...each, severity: 'fail' } : each));
}

function missingSeeds({ seeds: { planned, run } }: Facts, { fewerWillDo }: RunConditions): readonly Diagnostic[] {
  if (run >= planned) return [];
  const message = `${withCommas(planned - run)} of ${seedCount(planned)} did not run`;
  return [{ code: 'seeds-not-run', severity: fewerWillDo && run > 0 ? 'note' : 'inconclusive', message, line: null }];
}

function realTime({ scenario: { protocol, options } }: Facts): readonly Diagnostic[] {
  if (protocol.keepsRealTime?.(options) !== true) return [];
  const message = 'the nodes run in real time, so running the same seed again may give a different result';
  return [{ code: 'real-time', severity: 'note', message, line: null }];
}

function withoutEvidence(
  { scenario, seeds, expectations, evidence }: Facts,
  { seedsArePartial, isOneSeed }: RunConditions,
): readonly Diagnostic[] {
  if (seeds.run === 0 || seeds.passed < seeds.run) return [];
  const hasVerdict = expectations.some(({ kind, verdict }) => {
    return verdict !== 'not-judged' || (seedsArePartial && kind !== 'always' && kind !== 'eventually');
  });
  const idleDefaults = expectations
    .filter(({ verdict, line }) => verdict === 'not-judged' && line === null)
    .map(({ name, detail }) => [name, detail] as const);
  const gaps = missingEvidence(
    { scenario, examined: evidence.examined, hasVerdict, idleDefaults },
    seedsArePartial && !isOneSeed,
  );
  // If the user selected one seed, a warning becomes a note as long as some expectation has a verdict. A property that
  // had nothing to check in this seed may have something to check in other seeds.
  return gaps.map((gap) =>
    isOneSeed && gap.severity === 'warning' && hasVerdict ? { ...gap, severity: 'note' } : gap,
  );
}

function turnedOff({ scenario: { expect }, evidence }: Facts): readonly Diagnostic[] {
  if (expect.turnedOff === undefined) return [];
  const lost = evidence.samples.of(LOST_WRITES).statistics('count').max ?? 0;
  const losses =
    lost === 0
      ? ''
      : `; up to ${withCommas(lost)} acknowledged ${lost === 1 ? 'write was' : 'writes were'} lost in a seed`;
  const message =
    'these properties were not checked, because the options do not guarantee them: ' +
    `${expect.turnedOff.join(', ')}${losses}`;
  return [{ code: 'nothing-checked', severity: 'note', message, line: null }];
}

/**
 * Returns one diagnostic per reason rather than per property, because a single exception makes every property
 * inconclusive.
 */
function undecided({ evidence }: Facts): readonly Diagnostic[] {
  const byReason = new Map<string, string[]>();
  for (const [property, { why, seeds, lowest }] of evidence.undecided) {
    const where = seeds === 1 ? `seed ${lowest}` : `${seedCount(seeds)}, first in seed ${lowest}`;
    const reason = `${property === TESTS ? 'did not finish' : 'not checked'} in ${where}: ${why}`;
    byReason.set(reason, [...(byReason.get(reason) ?? []), property]);
  }
  return [...byReason].map(([reason, properties]) => {
    return { code: 'undecided', severity: 'inconclusive', message: `${properties.join(', ')} ${reason}`, line: null };
  });
}

function misleading({ scenario, evidence: { samples } }: Facts): readonly Diagnostic[] {
  return misleadingMetrics({
    bounds: scenario.expect.metrics,
    statistics: (metric, unit) => samples.of(metric).statistics(unit),
  }).map((remark) => ({ code: 'scenario', ...remark, line: null }));
}

function scenarioWarnings({ scenario }: Facts): readonly Diagnostic[] {
  // A variant may set a fault to 0 on purpose, as the control for the other variants.
  const isControl = scenario.variant !== null;
  return (scenario.warnings ?? []).map(({ message, suggestion, flag, file, line, isNote, base, code }) => ({
    code: 'scenario',
    severity: isNote ? 'note' : code === 'zero-fault' && !isControl ? 'inconclusive' : 'warning',
    message: `${flag === null ? '' : `${flag}: `}${base ? `${file}:${line}: ` : ''}${message}${suggestion === null ? '' : `. ${suggestion}`}`,
    line: flag === null ? (base?.extendsLine ?? line) : null,
  }));
}

function protocolWarnings({ evidence }: Facts): readonly Diagnostic[] {
  return (evidence.warnings ?? []).map((message) => ({ code: 'protocol', severity: 'warning', message, line: null }));
}
