import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import { presentable } from '../../../core/sim/plain-data.ts';
import { notationOf } from '../../../report/counterexample/notation.ts';
import { prepareDiagnosis } from '../../../report/diagnosis/index.ts';
import { fileWindowsIn } from '../../../report/processes/find-windows.ts';
import { isLock } from '../../../report/processes/stacks.ts';
import type { Job } from '../job.ts';
import { hasStacks, stacksAt } from '../programs/inspect.ts';
import { findWeakestCrash } from '../programs/weakest-crash.ts';
import { inspectWindows } from '../programs/windows.ts';
import { type Dependence, findDependence } from '../shrink/decisive.ts';
import type { Explanation, Failure } from './failure.ts';
import { explainMissedBound } from './missed-bound.ts';
import { recordFailure } from './record-failure.ts';

/**
 * Reruns the first failing seed with recording enabled. The job first yields the events that led to the violation. The
 * job then performs a slower search for the faults that the failure depends on, and yields the explanation again with
 * those faults included, and once more with the stacks at interrupted file operations.
 * Nothing is yielded if no single run shows the failure.
 */
export const explainJob: Job<Failure & { readonly strict: boolean }, Explanation, void> = function* (subject, input) {
  const { scenario } = subject;
  const { first, missed, strict } = input;
  if (first === null) {
    yield 'judgement';
    const explanation = explainMissedBound(scenario, missed, strict);
    if (explanation !== null) yield presentable(explanation) as Explanation;
    return;
  }
  const again = yield* recordFailure(scenario, first, strict);
  const ofProperty = again.result.violations.filter(({ property }) => property === first.violation.property);
  // A stored result may have no cause.
  const found = ofProperty.find(({ cause }) => cause === first.violation.cause) ?? ofProperty[0] ?? null;
  // Only the first run can say how long the stall has lasted.
  const isSameStall = found?.kind === 'liveness' && found.atUs === first.violation.atUs;
  const violation = isSameStall ? { ...found, message: first.violation.message } : found;
  const isGone = violation === null && first.violation.property !== 'determinism';
  const trace = again.record?.trace ?? [];
  const { kind, atUs } = violation ?? first.violation;
  // A test that fails when a timer expires may have given up on a deadlocked server.
  const mayHaveTimedOut =
    kind === 'error' &&
    capabilitiesOf(scenario.protocol).runsExecutables &&
    trace.some((row) => row.kind === 'timeout' && row.timeUs === atUs && first.violation.nodes.includes(row.node!));
  const needsStacks = (kind === 'liveness' || mayHaveTimedOut) && hasStacks(scenario);
  const all = needsStacks ? yield* stacksAt(scenario, first.seed, strict, atUs) : undefined;
  const stacks = mayHaveTimedOut ? all?.filter(({ waits }) => waits?.some(isLock)) : all;
  const { leaderRole } = scenario.protocol;
  const diagnose = prepareDiagnosis(trace, violation ?? first.violation, leaderRole, notationOf(scenario));
  const explanationWith = ({ decisive, needs }: Dependence) => {
    const diagnosis = diagnose(needs?.faults ?? [], needs?.isComplete);
    const windows = fileWindowsIn(trace, violation ?? first.violation, decisive);
    return {
      ...(presentable({ ...diagnosis, decisive, violation, isGone }) as Explanation),
      ...(needs && { needs }),
      ...(stacks && { stacks }),
      ...(windows.length > 0 && { windows }),
    };
  };
  const short = explanationWith({ decisive: null, needs: null });
  yield short;
  const { document, registry } = subject;
  const plan = { document, scenario, registry, seed: first.seed, strict };
  const weakest = yield* findWeakestCrash(plan, again);
  if (weakest !== null) yield { ...short, weakest };
  const dependence = yield* findDependence(plan, again);
  const full = { ...(dependence.needs === null ? short : explanationWith(dependence)), ...(weakest && { weakest }) };
  yield full;
  if (full.windows !== undefined)
    yield { ...full, windows: yield* inspectWindows(scenario, first.seed, strict, full.windows) };
};
