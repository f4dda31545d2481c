import { type Divergence, findDivergenceInTurns } from '../../../core/runner/checks/determinism.ts';
import { withFacts } from '../../../core/runner/facts/seed-facts.ts';
import { pluginOf } from '../../../core/runner/plugin.ts';
import { runShifted } from '../../../core/runner/reruns/shift.ts';
import { runSeedInterruptibly } from '../../../core/runner/run.ts';
import type { RunResult, RunViolation } from '../../../core/runner/scenario-result.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import type { Isolation } from '../job.ts';
import type { Rerun } from './rerun-plan.ts';
import type { SeedOutcome } from './run-one.ts';

const DETERMINISM = 'determinism';

/**
 * Makes the reruns of a seed, and adds what they show to its outcome.
 *
 * @param isolation null if the nodes have no variables that they could share
 */
export function* withReruns(
  first: SeedOutcome,
  scenario: Scenario,
  reruns: readonly Rerun[],
  isolation: Isolation | null = null,
): Interruptible<SeedOutcome> {
  let outcome = first;
  for (const rerun of reruns) {
    if (rerun.kind === 'determinism') {
      outcome = yield* withDeterminismChecked(outcome, scenario, rerun.isRequired);
    } else if (rerun.kind === 'shift') {
      outcome = { ...outcome, result: yield* runShifted(scenario, outcome.result, rerun.fraction) };
    } else if (isolation !== null) {
      outcome = yield* withSharingChecked(outcome, isolation);
    }
  }
  return outcome;
}

function* withDeterminismChecked(
  outcome: SeedOutcome,
  scenario: Scenario,
  isRequired: boolean,
): Interruptible<SeedOutcome> {
  const { result } = outcome;
  yield 'events';
  const found = yield* findDivergenceInTurns(scenario, result.seed, isRequired);
  if (found === null) return outcome;
  const description = describe(found, scenario);
  if (isRequired) {
    const divergence = `✖ NONDETERMINISM  ${scenario.name}, seed ${result.seed}: ${description}`;
    return { ...outcome, result: failedBy(found, result), divergence };
  }
  const message = `the run is not deterministic: ${description}\nA seed that fails here may pass when it is run alone`;
  return { ...outcome, result: withFacts(result, [{ kind: 'spot-check-differs', property: DETERMINISM, message }]) };
}

function describe({ event, timeUs, first, second }: Divergence, scenario: Scenario): string {
  return [
    `two runs diverge at event ${event}, ${timeUs} us`,
    `  first run   ${first}`,
    `  second run  ${second}`,
    likelyCause(scenario),
  ].join('\n');
}

function likelyCause({ protocol }: Scenario): string {
  const usual = 'A handler, a property or an option depends on something besides the scenario and the seed.';
  return pluginOf(protocol).causeOfDivergence?.(protocol) ?? usual;
}

/** A nondeterministic seed fails, regardless of the result of its first run. */
function failedBy({ event, timeUs }: Divergence, result: RunResult): RunResult {
  const violation: RunViolation = {
    property: DETERMINISM,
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

/**
 * Reruns a seed with separate variables for every node, and marks the seed as inconclusive if the run changes. The
 * original run then relied on shared memory, and could not happen on separate machines.
 */
function* withSharingChecked(outcome: SeedOutcome, isolation: Isolation): Interruptible<SeedOutcome> {
  const { result } = outcome;
  const options = { strict: true, hashPayloads: true, withoutMetrics: true };
  const alone = (yield* runSeedInterruptibly(isolation.scenario, result.seed, options)).result;
  if (alone.hash === result.hash && alone.payloadHash === result.payloadHash) return outcome;
  const again = (yield* runSeedInterruptibly(isolation.scenario, result.seed, options)).result;
  // If two isolated runs also differ, the cause is nondeterminism instead of shared variables. `--check-determinism`
  // reports that case.
  if (again.payloadHash !== alone.payloadHash) return outcome;
  const names = isolation.changedVariables();
  const message =
    `the run changes if each node has its own top-level variables and static fields${names.length === 0 ? '' : ` (${names.join(', ')})`}. ` +
    'Keep state in the node or on its disk, and use messages to share state between nodes';
  return { ...outcome, result: withFacts(result, [{ kind: 'undecided', property: 'shared-memory', message }]) };
}
