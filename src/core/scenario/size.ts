import { millions, withCommas } from '../base/text/quantities.ts';
import { answerOf } from './answers.ts';
import { offering } from './fixes/fix.ts';
import type { NemesisEntry, Scenario } from './scenario.ts';
import { atStart } from './sections/protocol.ts';
import type { Reading } from './sections/topology.ts';
import { entryOf, type MapTree, type Span, valueAt } from './text/tree.ts';

/**
 * The maximum total number of messages, timeouts, syncs and faults in one run. A run takes about an hour to reach this
 * limit.
 */
export const MOST_EVENTS = 500_000_000;

/** All faults of a nemesis are scheduled at the start, and the runaway guard stops a run with more pending events. */
const MOST_RANDOM_FAULTS = 1_000_000;

/** A lower bound on the size of a run, estimated before it starts. */
export interface Size {
  readonly events: number;
  readonly operations: number;
}

/**
 * Estimates the size of a run from the protocol's idle message rate, if it declares one, and the client operations.
 * Faults, retries and syncs are not included.
 */
export function sizeOf({ protocol, options, nodes, clients, run, network }: Omit<Scenario, 'expect'>): Size {
  const seconds = (run.forUs + run.settleUs) / 1_000_000;
  const operations = clients.workload === null ? 0 : clients.count * rateOf(clients, network.latency.mean) * seconds;
  const idle = answerOf('idleMessages', () => protocol.idleMessages?.(options, nodes.length)) ?? 0;
  return {
    events: Math.round(idle * seconds * (1 - network.loss) + 2 * operations),
    operations: Math.round(operations),
  };
}

/** The assumed minimum response time, regardless of network latency. */
const QUICKEST_ANSWER_US = 1000;

/** Returns one client's operations per second. In a closed loop, the response time limits the configured rate. */
function rateOf({ ratePerSecond, think, isOpen, maelstrom, count }: Scenario['clients'], latencyUs: number): number {
  if (maelstrom !== undefined) return maelstrom.ratePerSecond / Math.max(1, count);
  if (isOpen === true) return ratePerSecond ?? 0;
  const most = 1_000_000 / (Math.max(QUICKEST_ANSWER_US, 2 * latencyUs) + (think?.mean ?? 0));
  return Math.min(ratePerSecond ?? most, most);
}

/** Rejects a scenario whose runs would be aborted at the event limit. */
export function checkSize(root: MapTree, scenario: Omit<Scenario, 'expect'>, { problems }: Reading): void {
  const { events } = sizeOf(scenario);
  if (events <= MOST_EVENTS) return;
  const { nodes, clients, run } = scenario;
  const who = clients.count === 0 ? `${nodes.length} nodes` : `${nodes.length} nodes and ${clients.count} clients`;
  const seconds = Math.round((run.forUs + run.settleUs) / 1_000_000);
  const fits = Math.floor(((run.forUs + run.settleUs) * (MOST_EVENTS / events) - run.settleUs) / 1_000_000);
  const words = `Shorten 'run.for' to ${fits}s, use fewer nodes or clients, or lower the message rate.`;
  problems.error(placeIn(root), `simulating ${who} for ${seconds}s would take at least ${millions(events)} events`, {
    expected: `at most ${millions(MOST_EVENTS)}`,
    fixes: fits > 0 ? [offering(words, { kind: 'set', path: ['run', 'for'], text: `${fits}s` })] : [],
    suggestion: 'Shorten the run, use fewer nodes or clients, or lower the message rate.',
  });
}

/** Rejects a nemesis that draws more faults than a run can hold. */
export function checkNemesisSize(root: MapTree, { nemesis }: Pick<Scenario, 'nemesis'>, { problems }: Reading): void {
  const faults = Math.round(nemesis?.entries.reduce((sum, entry) => sum + meanFaultsOf(entry), 0) ?? 0);
  if (faults <= MOST_RANDOM_FAULTS) return;
  const span = entryOf(root, 'nemesis')?.keySpan ?? atStart(root);
  problems.error(span, `this nemesis would draw about ${withCommas(faults)} faults in each run`, {
    expected: `at most ${withCommas(MOST_RANDOM_FAULTS)}`,
    suggestion: "Lower 'times', raise 'every' or 'gap', or shorten 'run.for'.",
  });
}

function meanFaultsOf({ often, between, lasts }: NemesisEntry): number {
  const spanUs = between.lastUs - between.firstUs;
  if (often.kind === 'times') return often.count;
  if (often.kind === 'every') return spanUs / often.meanUs;
  if (often.kind === 'when' || lasts === null || lasts === 'forever') return 0;
  return spanUs / Math.max(1, lasts.mean + often.gap.mean);
}

/** Returns the source position for the error, which is `run.for` if that field is set, and `nodes` otherwise. */
function placeIn(root: MapTree): Span {
  const run = valueAt(root, 'run');
  const duration = run?.kind === 'map' ? valueAt(run, 'for') : null;
  return (duration ?? valueAt(root, 'nodes'))?.span ?? atStart(root);
}
