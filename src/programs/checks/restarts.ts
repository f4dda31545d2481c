// A program that fails after every start is running for most of the time, so its state at the end shows nothing.

import { instant } from '../../core/base/text/quantities.ts';
import type { ExtraTime } from '../../core/runner/extra-time/extra-time.ts';
import type { Wait } from '../../core/runner/extra-time/goal.ts';
import type { SeedFact } from '../../core/runner/facts/seed-facts.ts';
import type { LastFailure } from '../../core/sim/process/service-manager.ts';

/** A program has recovered once it has run this many times as long as the process that failed. */
const LIFETIMES = 2;

/** Waits until the programs that their restart policy has started again stop failing. */
export function recentRestarts({ simulation, limits }: ExtraTime): Wait | null {
  const { lastFailures } = simulation.serviceManager;
  const { recoveryPeriodUs, giveUpUs } = limits;
  const timeOf = ({ atUs }: LastFailure) => atUs - simulation.originUs;
  const isRecent = (failure: LastFailure) =>
    simulation.now() < timeOf(failure) + failure.delayUs + Math.max(recoveryPeriodUs, LIFETIMES * failure.lifetimeUs);
  const failing = () => [...lastFailures].filter(([, failure]) => isRecent(failure));
  if (failing().length === 0) return null;
  const fromUs = simulation.now();
  const factOf = ([name, failure]: readonly [string, LastFailure]): SeedFact => {
    const message =
      `${name} keeps restarting: it failed again at ${instant(timeOf(failure))}, after the run had ended. ` +
      `If this exit is intended, list its code in 'exitCodes'. ${failure.message}`;
    return { kind: 'undecided', subject: 'node', property: `restart of ${name}`, message };
  };
  return {
    limitUs: giveUpUs,
    isReached: () => failing().length === 0,
    // A program that has not failed in the whole extra time has recovered, however long it ran before.
    facts: () =>
      failing()
        .filter(([, failure]) => timeOf(failure) > fromUs)
        .map(factOf),
  };
}
