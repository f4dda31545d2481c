// A program that awaits nothing may still have callbacks to run, and they may have assertions.

import { instant } from '../../core/base/text/quantities.ts';
import { TESTS } from '../../core/plugin/check-names.ts';
import type { ExtraTime } from '../../core/runner/extra-time/extra-time.ts';
import type { Wait } from '../../core/runner/extra-time/goal.ts';
import { idleFact, type SeedFact } from '../../core/runner/facts/seed-facts.ts';
import type { ProgramEnd } from '../../core/runner/run-result.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { hashText } from '../../core/sim/hash.ts';
import type { Listener } from '../../core/sim/listening/listener.ts';
import type { Microseconds, NodeId } from '../../core/sim/message.ts';
import type { Simulation } from '../../core/sim/simulation.ts';
import {
  callbackKeyOf,
  LateCallbacks,
  type Pending,
  type PendingResponse,
  USUAL_TIMEOUT_US,
} from './late-callbacks.ts';

/** Intervals that send nothing for this long are not polling, and sockets that receive nothing are idle. */
const QUIET_US = 10_000_000;
/** A test that polls usually gives up within this time. */
const USUAL_POLLING_US = 60_000_000;
/** Polling goes on beyond its usual time only while that is cheap. Most intervals are heartbeats, which check nothing. */
const MOST_EVENTS_FOR_POLLING = 2000;

/** Gives the timers and requests that the tests of one run have left behind the extra time. */
export class LeftoverWork implements Listener {
  /** What the wait has shown. It is reported last, because later goals withdraw what is undecided about tests. */
  facts: readonly SeedFact[] = [];
  private readonly lastSendUs: Microseconds[] = [];
  private readonly lastReceiptUs: Microseconds[] = [];
  private readonly simulation: () => Simulation;

  constructor(simulation: () => Simulation) {
    this.simulation = simulation;
  }

  onSend(from: NodeId): void {
    this.lastSendUs[from] = this.simulation().now();
  }

  onDeliver(_: NodeId, to: NodeId): void {
    this.lastReceiptUs[to] = this.simulation().now();
  }

  /** Whether a script has done its work, and would exit if it cleared its intervals. */
  isOnlyTicking(node: NodeId): boolean {
    const simulation = this.simulation();
    const isQuiet = simulation.now() - (this.lastSendUs[node] ?? 0) >= QUIET_US;
    return isQuiet && simulation.programsOf(node)[0]?.progress().hasOnlyIntervals === true;
  }

  wait({ scenario, simulation, limits, episodes }: ExtraTime, programs: readonly ProgramEnd[]): Wait {
    // A script that uses only callbacks is of unknown kind until it ends. If there are clients, it is probably a worker.
    const mayCheck = ({ kind, isFinished, hasReported }: ProgramEnd) =>
      kind === 'test' ? isFinished : kind === 'unknown' && !hasReported && scenario.clients.count === 0;
    const ends = programs.filter(mayCheck);
    const endOf = (node: NodeId) => ends.find((end) => end.node === simulation.nameOf(node));
    const progressOf = (node: NodeId) => (simulation.isUp(node) ? simulation.programsOf(node)[0]?.progress() : null);
    const isBusy = (node: NodeId) => {
      const { hasPendingWork = false, hasOpenSocket = false, isFinished = false } = progressOf(node) ?? {};
      return hasPendingWork || (hasOpenSocket && isFinished);
    };
    const hasOnlyIdleSockets = (node: NodeId) =>
      simulation.now() - (this.lastReceiptUs[node] ?? 0) >= QUIET_US && !progressOf(node)?.hasPendingWork;
    const nodes = simulation.servers.filter((node) => endOf(node) !== undefined && isBusy(node));
    const tests = nodes.filter((node) => endOf(node)!.isFinished);

    // A fault can lose a request or its response, and a correct test may give up on it. Its callback must still run once.
    const hasFaults = episodes.length > 0;
    const pending: Pending = {
      timeouts: () =>
        nodes.flatMap((node) => {
          const callbacks = new Map(progressOf(node)?.timeouts);
          return simulation.pendingTimersOf(node).flatMap(({ about, deadline }) => {
            const id = about as number;
            return callbacks.has(id) ? { node, id, deadline, callback: String(callbacks.get(id)) } : [];
          });
        }),
      responses: () =>
        tests
          .flatMap((node) => (progressOf(node)?.awaitedResponses ?? []).map((each) => ({ node, ...each })))
          .filter(({ hasCallbackRun }) => !hasFaults || !hasCallbackRun),
    };
    // An interval or a chain of timeouts may be a poll that gives up, and a stream may end. The last callback may start a check.
    const pollingEndUs = (pollingUs: Microseconds) =>
      simulation.now() + Math.max(limits.giveUpUs, tests.length > 0 ? pollingUs + limits.recoveryPeriodUs : 0);
    const usualEndUs = pollingEndUs(USUAL_POLLING_US);
    const latestEndUs = pollingEndUs(USUAL_TIMEOUT_US);
    const mostEvents = simulation.events + MOST_EVENTS_FOR_POLLING;
    const hasPollingEnded = () =>
      simulation.now() >= latestEndUs ||
      (simulation.events > mostEvents && (simulation.now() > usualEndUs || nodes.every(hasOnlyIdleSockets)));
    const callbacks = new LateCallbacks(simulation, pending, limits.recoveryPeriodUs);
    return {
      limitUs: latestEndUs - simulation.now() + callbacks.limitUs,
      isReached: () => !nodes.some(isBusy) || (hasPollingEnded() && callbacks.haveHadTheirTime()),
      facts: (_, atUs) => {
        const unfired = callbacks.unfiredTimeouts().find(({ node }) => tests.includes(node));
        const missing = callbacks.missingResponses();
        const describeMissing = ({ node, name, isEnd, callback }: PendingResponse) => {
          const test = simulation.nameOf(node);
          const fact = doubt(scenario, isEnd ? describeStream(test, name) : describeRequest(test, name));
          return hasFaults ? idleFact('callback', `${TESTS}.${hashText(test + callback)}`, fact.message) : fact;
        };
        if (unfired !== undefined)
          this.facts = [doubt(scenario, describeTimeout(simulation.nameOf(unfired.node), unfired.deadline))];
        else this.facts = (hasFaults ? distinctCallbacks(missing) : missing.slice(0, 1)).map(describeMissing);
        const named = (unfired ?? (hasFaults ? undefined : missing[0]))?.node;
        return tests
          .filter((node) => node !== named && isBusy(node))
          .slice(0, 1)
          .map((node) => {
            const message = `${simulation.nameOf(node)} had finished, but had not exited at ${instant(atUs)}. Its later callbacks did not run`;
            return { kind: 'not-covered', property: TESTS, message };
          });
      },
    };
  }
}

function distinctCallbacks(responses: readonly PendingResponse[]): readonly PendingResponse[] {
  return [...new Map(responses.map((each) => [callbackKeyOf(each), each])).values()];
}

function describeRequest(name: string, request: string): string {
  return (
    `${name} had finished, but got no response to ${request} in the extra time, so its callback never ran. ` +
    'Await or abort the request, or call unref() on its socket'
  );
}

function describeStream(name: string, stream: string): string {
  return (
    `${name} had finished, but ${stream} did not end in the extra time, so its callback never ran. ` +
    'Await its end, destroy or abort it, or call unref() on its socket'
  );
}

function describeTimeout(name: string, deadlineUs: Microseconds): string {
  return (
    `${name} left a timeout that is due at ${instant(deadlineUs)}, so its callback never ran. ` +
    "If the callback checks something, increase 'run.settle'. Otherwise, clear the timeout or call unref() on it"
  );
}

/** Without `run.tests`, it is only a guess that the program is a test. */
function doubt({ run }: Scenario, problem: string): SeedFact {
  const advice = run.tests ? '' : ". If the program is not a test, list the roles of the tests in 'run.tests'";
  return { kind: 'test-in-doubt', property: TESTS, message: problem + advice };
}
