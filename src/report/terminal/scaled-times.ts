import { duration } from '../../core/base/text/quantities.ts';
import { asDuration, asRange } from '../../core/base/text/written-durations.ts';
import type { Scenario } from '../../core/scenario/scenario.ts';
import { flow, printable, wrap } from './text.ts';

/** Clients with the same timeout are listed by name up to this number, and counted beyond it. */
const MOST_NAMES = 3;

/** Lists the default times that the scenario's network or disks have changed. The first item says why. */
export function scaledTimesOf(scenario: Scenario): readonly string[] {
  const [first, ...others] = [...scaledOptions(scenario), ...clientTimeouts(scenario)];
  return first === undefined ? [] : [`${reasonOf(scenario)}: ${first}`, ...others];
}

/** Formats the scaled times of a report's scenarios. Variants that differ in them are named. */
export function scaledTimeLines(scenarios: readonly Scenario[], columns: number): readonly string[] {
  const groups = Map.groupBy(scenarios, (scenario) => scaledTimesOf(scenario).join());
  return [...groups.values()].flatMap(([scenario, ...others]) => {
    const [first, ...rest] = scaledTimesOf(scenario!);
    if (first === undefined) return [];
    const more = others.length === 0 ? '' : ` and ${others.length} more`;
    const whose = groups.size === 1 ? '' : `in ${printable(scenario!.variant ?? scenario!.name)}${more}, `;
    return flow([whose + first, ...rest], ' · ', columns).flatMap((line) => wrap(line, columns));
  });
}

/** The same lines for a report that wraps its own text. */
export function scaledTimeNotes(results: readonly { readonly scenario: Scenario }[]): readonly string[] {
  const scenarios = results.map(({ scenario }) => scenario);
  return scaledTimeLines(scenarios, Number.POSITIVE_INFINITY);
}

function reasonOf({ timeScale, protocol, options }: Scenario): string {
  if (timeScale === undefined || Object.keys(timeScale.defaults).length === 0) return 'defaults scaled';
  const { factor, roundTripUs } = timeScale;
  if (roundTripUs === null) return `defaults scaled ${factor}x`;
  const wait = protocol.timing?.delays?.(options) === 1 ? 'a delay' : 'a round trip';
  return `defaults scaled ${factor}x for ${wait} of ${duration(Math.round(roundTripUs))}`;
}

function scaledOptions({ timeScale, protocol, options, nodes }: Scenario): readonly string[] {
  const roles = nodes.map(({ role }) => role);
  const unused = protocol.timing?.unused?.(options, roles) ?? [];
  const hasEffect = (name: string) =>
    !unused.includes(name) &&
    Object.entries(protocol.options[name]!.onlyWith ?? {}).every(([other, values]) =>
      values.includes(options[other] as string),
    );
  return Object.entries(timeScale?.defaults ?? {}).flatMap(([name, value]) =>
    hasEffect(name) ? `${name} ${value}` : [],
  );
}

function clientTimeouts({ clients }: Scenario): readonly string[] {
  const { hasScaledTimeout, timeoutUs, timeoutsUs, stepClients } = clients;
  if (!hasScaledTimeout || stepClients) return [];
  if (timeoutsUs === undefined) return [`clients.timeout ${asDuration(timeoutUs)}`];
  const byValue = Map.groupBy(timeoutsUs.keys(), (index) => rangeOf(timeoutsUs[index]!));
  return [...byValue].map(([value, indexes]) => {
    const names = indexes.map((index) => `c${index + 1}`);
    const whose = names.length > MOST_NAMES ? `${names.length} clients` : names.join(', ');
    return `clients.timeout ${value}${byValue.size === 1 ? '' : ` (${whose})`}`;
  });
}

function rangeOf(byServerUs: readonly number[]): string {
  const [leastUs, mostUs] = [Math.min(...byServerUs), Math.max(...byServerUs)];
  return leastUs === mostUs ? asDuration(leastUs) : `${asRange(leastUs, mostUs)} depending on the server`;
}
