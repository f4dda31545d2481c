// A test that is still running at the end of a run may need more time, or may hang because of a fault.

import { instant } from '../../core/base/text/quantities.ts';
import { TESTS } from '../../core/plugin/check-names.ts';
import type { ExtraTime } from '../../core/runner/extra-time/extra-time.ts';
import { type Condition, continueUntil } from '../../core/runner/extra-time/goal.ts';
import { continuedUntil, explanationOf, waiverOf } from '../../core/runner/extra-time/stop-wording.ts';
import { LEAST_HORIZON_US } from '../../core/runner/extra-time/time-limits.ts';
import type { Answer } from '../../core/runner/liveness/ledger.ts';
import { promisedObligation, type Stop } from '../../core/runner/liveness/obligation.ts';
import type { ProgramEnd } from '../../core/runner/run-result.ts';
import type { Interruptible } from '../../core/runner/turns.ts';
import type { NodeId } from '../../core/sim/message.ts';
import { hasFinished, placeOf } from './tests.ts';

/** Waits for the tests that had not finished when the run ended. */
export function* awaitTests(run: ExtraTime, programs: readonly ProgramEnd[]): Interruptible<readonly Answer[]> {
  const { scenario, simulation } = run;
  const { giveUpUs } = run.limits;
  // The horizon outlasts a test's own timers, such as the five minutes after which `fetch` throws and hides a hang.
  const waitUs = Math.max(LEAST_HORIZON_US, giveUpUs);
  // A test that is down may still be waiting for the roles that start before it.
  const mayStart = simulation.serviceManager.describeStuck().length > 0;
  const waiting = programs.filter(({ isFinished, endedBy }) => !isFinished && (endedBy === undefined || mayStart));
  const idOf = ({ node }: ProgramEnd) => scenario.nodes.findIndex(({ name }) => name === node) as NodeId;
  const known = waiting.filter(({ kind }) => kind === 'test').map(idOf);
  // A program of unknown kind is a test if it finishes in the control. If there are clients, it is probably a worker.
  const possible = waiting.filter(
    ({ kind, isLoaded }) => kind === 'test' || (!isLoaded && scenario.clients.count === 0),
  );
  if (possible.length === 0) return [];

  const endUs = simulation.now();
  const isRunning = (node: NodeId) => !hasFinished(simulation, node);
  yield* continueUntil(run, finishing(run, known), giveUpUs);
  const open = possible.map(idOf).filter(isRunning);
  const control = run.canContinue && open.length > 0 ? yield* run.control() : null;
  if (control !== null) yield* continueUntil(control, finishing(control, known.filter(isRunning)), giveUpUs);
  const owed = open.filter((node) => control !== null && hasFinished(control.simulation, node));
  yield* continueUntil(run, finishing(run, owed), endUs + waitUs - simulation.now());
  if (simulation.now() === endUs || !run.canContinue) return [];

  const obligation = promisedObligation(TESTS);
  const hanging = owed.find((node) => isRunning(node) && simulation.isUp(node));
  if (hanging === undefined) {
    if ([...known, ...owed].some(isRunning)) return [];
    const now = instant(simulation.now());
    const message = `the tests finished only at about ${now}, after the run had ended. Metrics do not cover that time`;
    return [{ obligation, evidence: [{ kind: 'recovered' }], report: { message } }];
  }
  const name = simulation.nameOf(hanging);
  const isDeclared = run.waivers.coversNode('servers', hanging) || run.waivers.coversNode('clients', hanging);
  const stop: Stop = { kind: 'stopped', isDeclared, tolerance: run.tolerance };
  const record = { obligation, evidence: [stop] };
  const place = placeOf(simulation.programsOf(hanging)[0]!);
  const sentences = [
    `${name} hangs: it was still waiting ${place}, although the run was ${continuedUntil(run)}`,
    'It finishes without the faults',
    ...explanationOf(run, record, known.includes(hanging) ? [] : [{ servers: [name] }]),
  ];
  const message = waiverOf(run, record, name) ?? sentences.join('. ');
  // The program's stack says what it waits for, which its last messages may not.
  return [{ ...record, report: { message, nodes: [hanging], awaitsNoMessage: true } }];
}

function finishing({ simulation }: ExtraTime, tests: readonly NodeId[]): Condition {
  return { isReached: () => tests.every((node) => hasFinished(simulation, node)) };
}
