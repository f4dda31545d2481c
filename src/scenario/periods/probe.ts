// A user's node class does not declare its periods, so short runs without clients or faults find them.

import type { Microseconds } from '../../sim/message.js';
import { constant } from '../../sim/random/distributions.js';
import type { Scenario } from '../scenario.js';
import { IdleRun, type TimerHistory } from './idle-run.js';

/** The timers that tick from a server's start. Times are 0 if there is no such timer. */
export interface ServerTimers {
  readonly longestUs: Microseconds;
  /** How long before time 0 the server may start. */
  readonly longestLeadUs: Microseconds;
  /** The period of each timer, by name. */
  readonly periods: ReadonlyMap<string, Microseconds>;
}

/** This many equal intervals show a period, regardless of which handler sets the timer. */
const EQUAL_INTERVALS = 3;
/** A timer with jitter counts as periodic if its intervals differ by at most this factor. A backoff grows faster. */
const JITTER_FACTOR = 2;

export function probeTimers(scenario: Scenario): readonly ServerTimers[] {
  const run = new IdleRun(scenario, []);
  run.observe();
  const periodic = run.timers.flatMap((timer) => {
    const periodUs = periodOf(timer, run.restartedTimers);
    return periodUs > 0 ? [{ ...timer, periodUs }] : [];
  });
  const servers = scenario.nodes.map((_, server) => {
    const own = periodic.filter(({ node, isSetAtStart }) => node === server && isSetAtStart);
    const periods = new Map(own.map(({ name, periodUs }) => [name, periodUs]));
    return { periods, longestUs: Math.max(0, ...periods.values()) };
  });
  const leadsUpTo = (limitUs: Microseconds) => servers.map(({ longestUs }) => Math.min(longestUs, limitUs));
  const longestUs = Math.max(...servers.map((server) => server.longestUs));
  const limits = [...new Set(periodic.map(({ periodUs }) => periodUs))]
    .filter((periodUs) => periodUs <= longestUs)
    .sort((a, b) => b - a);
  const limitUs = limits.find((each) => each === limits.at(-1) || isHarmless(leadsUpTo(each), scenario, run)) ?? 0;
  return servers.map((server) => ({ ...server, longestLeadUs: Math.min(server.longestUs, limitUs) }));
}

/** @param restarted the names of the timers that other handlers have set, as they do with an election timeout */
function periodOf({ name, intervals }: TimerHistory, restarted: ReadonlySet<string>): Microseconds {
  const latest = intervals.slice(-EQUAL_INTERVALS);
  if (latest.length === 0) return 0;
  const [shortestUs, longestUs] = [Math.min(...latest), Math.max(...latest)];
  if (latest.length === EQUAL_INTERVALS && shortestUs === longestUs) return shortestUs;
  return !restarted.has(name) && longestUs <= JITTER_FACTOR * shortestUs ? shortestUs : 0;
}

/**
 * A server hears nothing before time 0. If it started a whole period of a slow timer earlier, such as one for snapshots,
 * that silence could exceed its timeout for heartbeats. It would then do something that it otherwise does not.
 */
function isHarmless(leads: readonly Microseconds[], scenario: Scenario, usual: IdleRun): boolean {
  const phases = leads.map((leadUs) => (leadUs > 0 ? ({ origin: 'start', lead: constant(leadUs) } as const) : null));
  const early = new IdleRun(scenario, phases);
  early.observe();
  return [...early.actions].every((action) => usual.actions.has(action));
}
