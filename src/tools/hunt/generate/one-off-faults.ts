import type { DrawnPlace, FaultDefinition } from '../../../core/faults/definition.ts';
import type { ProtocolDefinition } from '../../../core/protocol/definition.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Microseconds } from '../../../core/sim/message.ts';
import type { Draws } from '../../../core/sim/random/draws.ts';
import { inUs } from './random-options.ts';

/** The context in which faults are generated. */
export interface FaultContext {
  readonly protocol: ProtocolDefinition;
  /** The faults that the protocol is built to survive. */
  readonly faults: readonly FaultDefinition[];
  readonly servers: readonly string[];
  readonly forUs: Microseconds;
  /** Whether the protocol relies on clocks under this scenario's options. */
  readonly reliesOnClocks: boolean;
  /** The factor by which fault durations and delays are multiplied. */
  readonly timeScale: number;
}

const FEWEST = 3;
const MOST = 10;
/**
 * The fraction of fault types that each scenario omits, so that every fault type is also tested in the absence of other
 * types (Groce et al. 2012).
 */
const KIND_OFF = 0.3;
/** The fraction of timed faults that start shortly after the previous fault. */
const CLOSE = 0.4;
/** In scenarios that use event triggers, the fraction of faults that are triggered by an event. */
const AT_EVENTS = 0.6;
/**
 * The probability that a timed fault has the same type as the previous fault. Some bugs appear only after two
 * consecutive crashes or reconfigurations.
 */
const AGAIN = 0.25;
/** The probability that a timed fault targets the leader, if the protocol has one. */
const TARGETS_LEADER = 0.4;
/** The extra weight of clock faults if the protocol relies on clocks. */
const CLOCKS = 5;
const UNTIL_SETTLE = 0.2;

/** Generates a few faults that each fire once. */
export function oneOffFaults(draws: Draws, context: FaultContext, hasEvents: boolean): readonly Document[] {
  const wanted = Math.round(draws.between(FEWEST, MOST));
  const kinds = new Map<string, boolean>();
  const faults: Document[] = [];
  let last: Microseconds | null = null;
  let latest: string | null = null;
  for (let tries = 0; faults.length < wanted && tries < 50; tries += 1) {
    const isEvent = hasEvents && draws.chance(AT_EVENTS);
    const candidate: Candidate | null = isEvent ? eventFault(draws, context) : timedFault(draws, context, latest);
    if (candidate === null) continue;
    const { kind, timing, entry }: Candidate = candidate;
    const isEnabled = kinds.getOrInsertComputed(kind, () => !draws.chance(KIND_OFF));
    if (!isEnabled) continue;
    if (timing !== 'timed') {
      faults.push({ when: timing, ...entry });
      continue;
    }
    const isClose: boolean = last !== null && draws.chance(CLOSE);
    last = isClose
      ? Math.min(context.forUs - 1, last! + context.timeScale * draws.logBetween(100, 400_000))
      : draws.between(0, context.forUs - 1);
    if (!isEvent) latest = kind;
    faults.push({ at: inUs(last), ...entry });
  }
  return faults;
}

interface Candidate {
  /** The fault type, which is used to omit whole categories of faults from a scenario. */
  readonly kind: string;
  readonly timing: 'timed' | Document;
  readonly entry: Document;
}

/** Generates a fault that fires at a fixed time and targets either the leader or an arbitrary node. */
function timedFault(draws: Draws, context: FaultContext, latest: string | null): Candidate | null {
  const same = draws.chance(AGAIN) ? context.faults.find(({ verb }) => verb === latest) : undefined;
  const fault = same ?? choose(draws, context, ({ timed }) => timed);
  if (fault === null) return null;
  const { leaderRole = null } = context.protocol;
  const target = leaderRole !== null && draws.chance(TARGETS_LEADER) ? leaderRole : 'any';
  return { kind: fault.verb, timing: 'timed', entry: entryOf(draws, fault, { ...context, target }) };
}

/** A fault that is triggered by an event, or that targets a particular role. */
function eventFault(draws: Draws, context: FaultContext): Candidate | null {
  const { protocol, faults } = context;
  const { disk, heldRoles, leaderRole, receives, roles = {}, marks } = protocol;
  const named = [...new Set([...heldRoles, ...Object.keys(roles)])];
  const ofMessages = faults.filter(({ subject, drawn }) => subject === 'message' && drawn !== undefined);
  // Operator requests are not messages between the protocol's nodes.
  const types = Object.keys(receives).filter((type) => type !== 'Reconfigure');
  const faultAt = (target: string, timing: Candidate['timing'], kind: string): Candidate | null => {
    const fault = choose(draws, context, ({ aimed }) => aimed);
    return fault && { kind: `${fault.verb} ${kind}`, timing, entry: entryOf(draws, fault, { ...context, target }) };
  };
  // Some behaviour occurs only if a message comes from a particular role or goes to a particular node.
  const isBetweenRoles = draws.chance(0.4);
  const parties = () =>
    isBetweenRoles ? { [draws.pick(['from', 'to'])]: draws.pick([...named, ...context.servers]) } : {};
  const nth = Math.round(draws.logBetween(1, isBetweenRoles ? 10 : 60));
  const leader = leaderRole ?? (named.length > 0 ? draws.pick(named) : 'any');
  const moments: readonly (readonly [() => Candidate | null, number])[] = [
    [() => faultAt('sender', { [draws.pick(['write', 'durable'])]: draws.pick(disk), nth }, 'write'), disk.length && 3],
    [
      () => {
        const fault = draws.pick(ofMessages);
        const send = draws.pick(types);
        // Dropping or delaying one message type to one node produces stale messages.
        const which = draws.chance(0.2) ? { to: draws.pick(context.servers), every: true } : { nth, ...parties() };
        return {
          kind: fault.verb,
          timing: { send, ...which },
          entry: fault.drawn!.entry(draws, { ...context, target: '' }),
        };
      },
      ofMessages.length && types.length && 4,
    ],
    [
      () => {
        const type = draws.pick(types);
        // Requests come from clients, which cannot crash.
        const isRequest = type === 'Request';
        const timing = { [draws.pick(['send', 'deliver'])]: type, nth, ...(isRequest ? {} : parties()) };
        return faultAt(isRequest ? 'receiver' : draws.pick(['sender', 'receiver']), timing, 'message');
      },
      types.length && 3,
    ],
    [
      () => {
        const observe = draws.pick([...heldRoles, 'restart', 'crash']);
        const timing = {
          observe,
          nth: Math.round(draws.logBetween(1, 8)),
          delay: inUs(context.timeScale * draws.logBetween(100, 100_000)),
        };
        return faultAt(draws.pick(['sender', 'any', leader]), timing, 'observation');
      },
      2,
    ],
    [
      () => {
        const delay = draws.chance(0.5) ? { delay: inUs(context.timeScale * draws.logBetween(100, 100_000)) } : {};
        const timing = { mark: draws.pick(Object.keys(marks)), nth: Math.round(draws.logBetween(1, 8)), ...delay };
        return faultAt(draws.pick(['sender', 'sender', 'any', leader]), timing, 'mark');
      },
      Object.keys(marks).length && 2,
    ],
    [() => faultAt(named.length === 0 || draws.chance(0.7) ? leader : draws.pick(named), 'timed', 'role'), 3],
  ];
  return draws.weighted(moments)();
}

function choose(
  draws: Draws,
  { faults, reliesOnClocks }: FaultContext,
  weight: (drawn: NonNullable<FaultDefinition['drawn']>) => number,
): FaultDefinition | null {
  const choices = faults.flatMap((fault) => {
    if (fault.drawn === undefined) return [];
    const often = reliesOnClocks && fault.section === 'clocks' ? CLOCKS : 1;
    return [[fault, weight(fault.drawn) * often] as const];
  });
  const possible = choices.filter(([, each]) => each > 0);
  return possible.length === 0 ? null : draws.weighted(possible);
}

/** Builds the scenario entry for a fault, with a random duration unless the fault is instantaneous. */
function entryOf(
  draws: Draws,
  { drawn, momentary, momentaryWith = [] }: FaultDefinition,
  place: DrawnPlace & FaultContext,
): Document {
  const entry = drawn!.entry(draws, place);
  const isOver = momentary || momentaryWith.some((name) => entry[name] !== undefined);
  return isOver || draws.chance(UNTIL_SETTLE)
    ? entry
    : { ...entry, for: inUs(place.timeScale * draws.logBetween(5000, 1_500_000)) };
}
