import { asDuration } from '../../../core/base/text/written-durations.ts';
import type { Field } from '../../../core/options/fields.ts';
import { capabilitiesOf } from '../../../core/plugin/capabilities-of.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import type { BaseScenario } from './base-scenario.ts';

/** The probability that an individual option is changed, independently of the other options. */
const OWN = 0.4;
/**
 * The probability that an option with a fixed set of choices is changed. This probability is higher than for other
 * options, because many bugs exist in only one mode of a protocol.
 */
const OWN_CHOICE = 0.7;
/** The probability that all durations are scaled by the same factor, and the range of that factor. */
const PACED = 0.5;
const PACES = [0.2, 1.5] as const;

/**
 * Chooses random non-default options. If liveness is checked, timeouts are not shortened, because no protocol
 * guarantees progress with timeouts below the network latency.
 *
 * @param mayScale whether all durations may be scaled by a common factor
 */
export function randomOptions(
  draws: Draws,
  protocol: ProtocolDefinition,
  checksLiveness: boolean,
  mayScale = !checksLiveness,
): Readonly<Record<string, unknown>> {
  if (capabilitiesOf(protocol).runsExecutables) return {};
  const { options, isDetector } = protocol;
  const pace = mayScale && draws.chance(PACED) ? draws.logBetween(...PACES) : 1;
  const chosen = Object.entries(options).flatMap(([name, field]) => {
    const isOwn = draws.chance(field.kind === 'choice' ? OWN_CHOICE : OWN);
    if (!isOwn && (pace === 1 || !isTime(field))) return [];
    // In a failure detector, options that specify a count also act as timeouts.
    if (checksLiveness && isDetector === true && field.kind === 'count') return [];
    const value = isTime(field) ? randomDuration(draws, field, pace, isOwn, checksLiveness) : randomValue(draws, field);
    return value === undefined ? [] : [[name, value] as const];
  });
  return Object.fromEntries(chosen);
}

/** Omits options that apply only with a different value of another option. */
export function effective(options: Document, { scenario }: BaseScenario): Document {
  const all = { ...scenario.options, ...options };
  const applies = (name: string) =>
    Object.entries(scenario.protocol.options[name]!.onlyWith ?? {}).every(([other, values]) =>
      values.includes(all[other] as string),
    );
  return Object.fromEntries(Object.entries(options).filter(([name]) => applies(name)));
}

type Time = Extract<Field, { kind: 'duration' | 'durations' }>;

function isTime(field: Field): field is Time {
  return field.kind === 'duration' || field.kind === 'durations';
}

function randomValue(draws: Draws, field: Field): unknown {
  switch (field.kind) {
    case 'flag':
      return !field.default;
    case 'choice': {
      const others = field.of.filter((value) => value !== field.default);
      return others.length === 0 ? undefined : draws.pick(others);
    }
    case 'count': {
      const low = Math.max(1, field.atLeast ?? 1);
      const usual = field.default ?? 0;
      const value = Math.round(draws.logBetween(low, Math.max(low, usual > 8 ? usual : 30)));
      return Math.min(field.atMost ?? value, value);
    }
    case 'share':
      return `${Math.round(draws.between(50, 100))}%`;
    default:
      return undefined;
  }
}

const UNITS: Readonly<Record<string, number>> = { us: 1, ms: 1000, s: 1_000_000 };

/** Chooses a random multiple of the option's default duration. An option that is disabled by default is enabled. */
function randomDuration(
  draws: Draws,
  field: Time,
  pace: number,
  isOwn: boolean,
  checksLiveness: boolean,
): string | undefined {
  const range = /^(\d+)(?:\.\.(\d+))?(us|ms|s)?$/.exec(field.default ?? '');
  if (range === null) return undefined;
  const [, low, high, unit = 'ms'] = range;
  if (Number(low) === 0 && high === undefined) return isOwn ? inUs(draws.logBetween(20_000, 300_000)) : undefined;
  const factor = UNITS[unit]! * pace * (isOwn ? draws.logBetween(checksLiveness ? 1 : 0.5, 2) : 1);
  const from = inUs(Number(low) * factor);
  if (high === undefined) return from;
  // A narrow timeout range causes split votes, and a wide range keeps a deposed leader active for longer.
  const spread = (Number(high) - Number(low)) * (isOwn && !checksLiveness ? draws.logBetween(0.1, 3) : 1);
  return `${from}..${inUs((Number(low) + spread) * factor)}`;
}

/** Formats a duration for a scenario file. */
export function inUs(timeUs: number): string {
  return asDuration(Math.max(1, Math.round(timeUs)));
}
