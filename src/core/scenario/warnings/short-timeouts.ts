import { duration } from '../../base/text/quantities.ts';
import type { Field } from '../../options/fields.ts';
import type { Microseconds } from '../../sim/message.ts';
import type { Distribution } from '../../sim/random/distribution.ts';
import { withinBounds } from '../../sim/random/distributions.ts';
import type { Scenario } from '../scenario.ts';
import { Problems } from '../text/problem.ts';
import { readGiven } from '../text/section.ts';
import { entryOf, type MapTree, valueAt } from '../text/tree.ts';
import { DELAYS_PER_ROUND_TRIP, factorFor, scaledDefault, type Wait, waitOf } from '../time-scale.ts';
import type { Expanded, Note } from './ignored-settings.ts';

/** Finds the timeouts that can expire before the responses that they wait for usually arrive. */
export function shortTimeouts({ scenario, tree }: Expanded): readonly Note[] {
  if (scenario.protocol.timing === undefined) return [];
  const section = valueAt(tree, 'protocol');
  const shared = section?.kind === 'map' ? shortTimeoutsIn(section, scenario.options, scenario) : [];
  const ofNodes = valueAt(tree, 'options');
  const own = (ofNodes?.kind === 'map' ? ofNodes.entries : []).flatMap(({ value }) => {
    if (value.kind !== 'map') return [];
    const notes = shortTimeoutsIn(value, { ...scenario.options, ...valuesIn(value, scenario) }, scenario);
    return notes.filter(({ at }) => at !== value.span);
  });
  return [...shared, ...own];
}

/** The loader has already reported any mistake in these options. */
function valuesIn(section: MapTree, { protocol }: Scenario): Scenario['options'] {
  return readGiven(section, protocol.options, protocol.name, new Problems());
}

/** A note about an option that the section lacks is placed at the whole section. */
function shortTimeoutsIn(section: MapTree, options: Scenario['options'], scenario: Scenario): readonly Note[] {
  const { protocol, preset } = scenario;
  const timing = protocol.timing!;
  const wait = waitOf(scenario);
  return Object.entries(protocol.options).flatMap(([name, field]) => {
    const timeout = options[name] as Microseconds | Distribution | null;
    const trips = roundTripsOf(field);
    if (timeout === null || (trips === 0 && !timing.coverSyncs?.(options).includes(name))) return [];
    const shortestUs = typeof timeout === 'number' ? timeout : withinBounds(timeout).min;
    const neededUs = trips * wait.networkUs + wait.diskUs;
    if (shortestUs >= neededUs) return [];
    const entry = entryOf(section, name);
    const subject = entry === null && preset !== undefined ? `the preset's '${name}'` : `'${name}'`;
    const value = `${typeof timeout === 'number' ? 'is' : 'starts at'} ${duration(shortestUs)}`;
    return {
      at: entry?.keySpan ?? section.span,
      message: `${subject} ${value}, but must cover ${duration(Math.round(neededUs))} for ${describe(trips, wait)}`,
      suggestion: `Write '${name}: ${scaledDefault(field, factorFor(timing, wait))}'.`,
    };
  });
}

function roundTripsOf({ limitsRoundTrip }: Field): number {
  if (limitsRoundTrip === undefined) return 0;
  return limitsRoundTrip === 'two' ? 2 : 1;
}

/** The syncs are named if they take more than this fraction of the network's time. */
const NOTICEABLE = 0.1;

function describe(trips: number, { delays, networkUs, diskUs }: Wait): string {
  if (trips === 0) return 'two disk syncs';
  if (delays < DELAYS_PER_ROUND_TRIP) return 'a message delay';
  const onNetwork = trips === 1 ? 'a round trip' : 'two round trips';
  return diskUs > NOTICEABLE * networkUs ? `${onNetwork} and two disk syncs` : onNetwork;
}
