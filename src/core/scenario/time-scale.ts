// The default times of a built-in protocol suit one data centre. On a slower network or disk, those that the scenario
// does not write are multiplied by one factor.

import { asDuration, asRange } from '../base/text/written-durations.ts';
import type { Field } from '../options/fields.ts';
import type { Timing } from '../protocol/timing.ts';
import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import { type Cluster, Distances } from './distances.ts';
import { defaultOf } from './fields/leaf.ts';
import { optionsInUse } from './options-in-use.ts';
import type { Scenario, TimeScale } from './scenario.ts';
import { asksForDefault } from './sections/default-option.ts';
import { type MapTree, valueAt } from './text/tree.ts';

/** What a timeout waits for, as the means of the scenario's settings. */
export interface Wait {
  /** The number of message delays in `networkUs`. */
  readonly delays: number;
  readonly networkUs: Microseconds;
  readonly diskUs: Microseconds;
}

export const DELAYS_PER_ROUND_TRIP = 2;
const SYNCS_PER_ROUND_TRIP = 2;

export function waitOf(cluster: Cluster & Pick<Scenario, 'disk'>): Wait {
  const { timing } = cluster.protocol;
  const delays = timing?.delays?.(cluster.options) ?? DELAYS_PER_ROUND_TRIP;
  return {
    delays,
    networkUs: (delays * new Distances(cluster).neededUs()) / DELAYS_PER_ROUND_TRIP,
    diskUs: (timing?.syncs ?? SYNCS_PER_ROUND_TRIP) * cluster.disk.sync.mean,
  };
}

/** Returns the least whole factor with which the defaults suit the wait. */
export function factorFor({ suitedRoundTripUs }: Timing, { networkUs, diskUs }: Wait): number {
  return Math.max(1, Math.ceil((networkUs + diskUs) / suitedRoundTripUs));
}

/**
 * Returns null if the scenario keeps the protocol's defaults.
 *
 * @param scenario the result of assembling `root` with those defaults
 */
export function timeScaleOf(scenario: Scenario, root: MapTree): TimeScale | null {
  if (!scenario.isScalable) return null;
  const { protocol, run } = scenario;
  const timing = protocol.timing!;
  const wait = waitOf(scenario);
  const factor = run.timeScale ?? factorFor(timing, wait);
  if (factor === 1) return null;
  const written = writtenOptions(scenario, root);
  const ofNodes = optionsInUse({ options: {} }, scenario).flatMap(Object.keys);
  const hasWrittenTimeout = [...written, ...ofNodes].some((name) => timing.timeouts.includes(name));
  const names = [...timing.timeouts, ...(hasWrittenTimeout ? [] : (timing.intervals ?? []))];
  const defaults = names.flatMap((name) => {
    const own = Math.min(factor, highestFactorOf(name, written, scenario));
    const value = written.includes(name) || own <= 1 ? null : scaledDefault(protocol.options[name]!, own);
    return value === null ? [] : [[name, value] as const];
  });
  const roundTripUs = run.timeScale === undefined ? wait.networkUs + wait.diskUs : null;
  return { factor, roundTripUs, defaults: Object.fromEntries(defaults) };
}

/** A timeout that runs within a written one grows no more than the scenario has lengthened that one. */
function highestFactorOf(name: string, written: readonly string[], scenario: Scenario): number {
  const { protocol, options } = scenario;
  const outer = protocol.timing!.within?.[name];
  if (outer === undefined) return Number.POSITIVE_INFINITY;
  const inUse = optionsInUse({ options: written.includes(outer) ? options : {} }, scenario);
  const writtenUs = inUse.flatMap((each) => (each[outer] as Microseconds | undefined) ?? []);
  return Math.floor(Math.min(...writtenUs) / (defaultOf(protocol.options[outer]!) as Microseconds));
}

function writtenOptions({ protocol }: Scenario, root: MapTree): readonly string[] {
  const section = valueAt(root, 'protocol');
  const entries = section?.kind === 'map' ? section.entries : [];
  return entries.filter((entry) => !asksForDefault(entry, protocol.options)).map(({ key }) => key);
}

/** Returns null for an option that is off by default. */
export function scaledDefault(field: Field, factor: number): string | null {
  const value = defaultOf(field) as number | Distribution | null;
  if (!value) return null;
  const scaled = (timeUs: Microseconds) => Math.ceil(timeUs * factor);
  return typeof value === 'number' ? asDuration(scaled(value)) : asRange(scaled(value.min), scaled(value.max));
}

/** Returns the declarations of a protocol's options, with the defaults that apply in the scenario. */
export function withScaledDefaults(
  fields: Readonly<Record<string, Field>>,
  scale: TimeScale | undefined,
): Readonly<Record<string, Field>> {
  if (scale === undefined) return fields;
  const scaled = Object.entries(scale.defaults).map(([name, value]) => [name, { ...fields[name], default: value }]);
  return { ...fields, ...Object.fromEntries(scaled) };
}
