import { hostOf } from '../../protocols/kit/host.js';
import { type Divergence, findDivergenceInTurns } from '../../runner/checks/determinism.js';
import type { RunResult, RunViolation } from '../../runner/result.js';
import { runSeedInterruptibly, type SeedRun } from '../../runner/run.js';
import type { Interruptible } from '../../runner/turns.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { World } from '../../sim/world.js';
import { ChatterWatch } from './chatter-watch.js';

/** How each seed of a sweep is run. */
export interface SeedOptions {
  readonly strict: boolean;
  readonly checkDeterminism: boolean;
  readonly record?: boolean;
  readonly withoutMetrics?: boolean;
  /** See `RunOptions`. */
  readonly awaitsRepairs?: boolean | undefined;
}

/** The outcome of one seed. Node states are removed from its violations; a recorded rerun provides them if needed. */
export interface SeedOutcome extends SeedRun {
  /** Describes where two runs of the seed diverged, if determinism was checked. */
  readonly divergence: string | null;
  /** Describes a divergence that a determinism spot check found. Such a divergence does not fail the seed. */
  readonly doubt: string | null;
}

/** Runs one seed. Reruns it for comparison if determinism is being checked, or if `isSample` asks for a spot check. */
export function* runOne(
  scenario: Scenario,
  seed: number,
  { strict, checkDeterminism, record = false, withoutMetrics = false, awaitsRepairs }: SeedOptions,
  isSample = false,
  warn?: (message: string) => void,
): Interruptible<SeedOutcome> {
  const observer =
    warn && hostOf(scenario.protocol).runsExecutables ? (world: World) => new ChatterWatch(world, warn) : undefined;
  const options = { strict, hashPayloads: strict, record, withoutMetrics, awaitsRepairs, observer };
  const { result: ran, record: recorded } = yield* runSeedInterruptibly(scenario, seed, options);
  const result = { ...ran, violations: ran.violations.map((violation) => ({ ...violation, status: {} })) };
  const isAsked = checkDeterminism || isFirstOfPrograms(scenario, seed);
  const isCompared = isAsked || (isSample && needsSpotCheck(scenario));
  if (isCompared) yield 'events';
  const parted = isCompared ? yield* findDivergenceInTurns(scenario, seed, isAsked) : null;
  if (parted === null) return { result, record: recorded, divergence: null, doubt: null };
  const description = describe(parted, scenario, seed);
  if (!isAsked) return { result, record: recorded, divergence: null, doubt: `⚠ ${description}\n${MAY_PASS_ALONE}` };
  return { result: failedBy(parted, result), record: recorded, divergence: `✖ ${description}`, doubt: null };
}

const MAY_PASS_ALONE = 'A seed that fails in this sweep may pass when it is run alone.';

/**
 * Whether a sweep checks determinism by default. Runs in real time are not checked, because they are not expected to be
 * deterministic. Confined programs are not checked either, because they are always deterministic and a comparison would
 * need twice the memory.
 */
function needsSpotCheck({ protocol, options }: Scenario): boolean {
  return !protocol.keepsRealTime?.(options) && !protocol.confinesPrograms?.();
}

/**
 * External programs may depend on the wall clock, threads or hash order. Running the first seed twice detects most of
 * this nondeterminism. A native server rarely diverges and is slow, so only the spot check of a long sweep repeats it.
 */
function isFirstOfPrograms(scenario: Scenario, seed: number): boolean {
  const isExternal = hostOf(scenario.protocol).kind === 'external';
  return isExternal && needsSpotCheck(scenario) && scenario.run.seeds[0]?.first === seed;
}

function describe({ event, timeUs, first, second }: Divergence, scenario: Scenario, seed: number): string {
  return [
    `NONDETERMINISM  ${scenario.name}, seed ${seed}: two runs diverge at event ${event}, ${timeUs} us`,
    `  first run   ${first}`,
    `  second run  ${second}`,
    likelyCause(scenario),
  ].join('\n');
}

function likelyCause({ protocol }: Scenario): string {
  const { kind, runsExecutables } = hostOf(protocol);
  if (kind === 'server' && !protocol.confinesPrograms?.())
    return (
      'A native program may have executed RDRAND or RDSEED, which splitbrain cannot intercept. ' +
      'Make it use getrandom or /dev/urandom instead. A real file that changed between the runs has the same effect.'
    );
  return runsExecutables
    ? 'The program depends on something besides its messages and its seed, such as a clock, threads, ' +
        'its own randomness, or map or set order.'
    : 'A handler, a property or an option depends on something besides the scenario and the seed.';
}

/** A nondeterministic seed fails, regardless of the result of its first run. */
function failedBy({ event, timeUs }: Divergence, result: RunResult): RunResult {
  const violation: RunViolation = {
    property: 'determinism',
    kind: 'error',
    expected: false,
    atUs: timeUs,
    nodes: [],
    message: `two runs of this seed diverge at event ${event}. Standard error shows both versions of the event.`,
    status: {},
  };
  const violations = [...result.violations, violation].sort((a, b) => a.atUs - b.atUs);
  return { ...result, verdict: 'fail', violations };
}
