import type { Microseconds } from '../sim/message.ts';
import type { Distribution } from '../sim/random/distribution.ts';
import { constant } from '../sim/random/distributions.ts';
import { naturalLog } from '../sim/random/exact-math.ts';
import { drawSome, type RandomStream, randomStream } from '../sim/random/random.ts';
import type { FaultEntry, NemesisEntry, NemesisPlan, Trigger } from './fault.ts';

/** One scheduled firing of a nemesis entry. */
export interface DrawnFault {
  readonly at: Microseconds;
  readonly entry: NemesisEntry;
  /** The duration, if it was drawn together with the time. */
  readonly lasts?: Distribution;
}

/** Draws the times at which the nemesis faults fire in this run. Faults that are triggered by events are excluded. */
export function drawFaults(plan: NemesisPlan | null, seed: string): readonly DrawnFault[] {
  return entriesOf(plan, seed).flatMap(({ entry, pace }) =>
    entry.often.kind === 'gap'
      ? alternating(entry, entry.often.gap, pace, drawsOf(entry, seed))
      : faultTimes(entry, pace, drawsOf(entry, seed)).map((at) => ({ at, entry })),
  );
}

/** Draws faults that alternate with pauses. */
function alternating(entry: NemesisEntry, gap: Distribution, pace: number, random: RandomStream): DrawnFault[] {
  const faults: DrawnFault[] = [];
  for (let at = entry.between.firstUs; at <= entry.between.lastUs;) {
    const lastsUs = Math.max(1, (entry.lasts as Distribution).quantile(random()));
    faults.push({ at, entry, lasts: constant(lastsUs) });
    at += lastsUs + Math.round(gap.quantile(random()) / pace);
  }
  return faults;
}

/** A nemesis fault that fires on events. */
export interface TriggeredFault {
  readonly entry: NemesisEntry;
  readonly trigger: Trigger;
  /** Decides at random whether the fault fires on a matching event. */
  readonly strikes: (now: Microseconds) => boolean;
}

/** The nemesis entries that fire on events in this run. */
export function drawTriggeredFaults(plan: NemesisPlan | null, seed: string): readonly TriggeredFault[] {
  return entriesOf(plan, seed).flatMap(({ entry, pace }) => {
    const { often, between } = entry;
    if (often.kind !== 'when') return [];
    const random = drawsOf(entry, seed);
    const isTime = (now: Microseconds) => now >= between.firstUs && now <= between.lastUs;
    const strikes = (now: Microseconds) => isTime(now) && random() < often.chance * pace;
    return [{ entry, trigger: often.trigger, strikes }];
  });
}

/** Draws how much the links are degraded in this run, from zero to the plan's maximum. */
export function drawNetwork(plan: NemesisPlan | null, seed: string): FaultEntry | null {
  if (plan?.network == null) return null;
  const { atMost, path, verb, subject } = plan.network;
  const random = randomStream(seed, `nemesis ${path}`);
  const modifiers = {
    jitter: Math.round(random() * atMost.jitter),
    loss: random() * atMost.loss,
    duplicate: random() * atMost.duplicate,
  };
  return { path, verb, subject, modifiers, lasts: null, timing: { kind: 'drawn' } };
}

/** Converts a nemesis entry to a scripted fault entry, so that the same code can inject random and scripted faults. */
export function asFaultEntry({ path, verb, subject, modifiers, lasts, stays }: NemesisEntry): FaultEntry {
  // The timing is unused here, because the firing time has already been chosen or the trigger is already registered.
  return { path, verb, subject, modifiers, lasts, ...(stays && { stays }), timing: { kind: 'drawn' } };
}

/**
 * Returns the entries to use for a seed. With `swarm`, each seed gets a random subset of the entries, with randomly
 * scaled frequencies.
 */
function entriesOf(plan: NemesisPlan | null, seed: string): readonly { entry: NemesisEntry; pace: number }[] {
  if (plan === null) return [];
  return plan.swarm ? chooseSwarm(plan, seed) : plan.entries.map((entry) => ({ entry, pace: 1 }));
}

function drawsOf({ path }: NemesisEntry, seed: string): RandomStream {
  return randomStream(seed, `nemesis ${path}`);
}

/**
 * Selects each nemesis entry with probability 1/2 and scales its frequency by a factor between 0.5 and 2 (Groce et al.
 * 2012). At least one nemesis entry is always selected.
 */
function chooseSwarm({ entries }: NemesisPlan, seed: string): readonly { entry: NemesisEntry; pace: number }[] {
  const random = randomStream(seed, 'swarm');
  const drawn = entries.map((entry) => ({ entry, isOn: random() < 0.5, pace: 0.5 + 1.5 * random() }));
  const on = drawn.filter(({ isOn }) => isOn);
  return on.length > 0 ? on : drawSome(random, drawn, 1);
}

function faultTimes({ often, between }: NemesisEntry, pace: number, random: RandomStream): Microseconds[] {
  const { firstUs, lastUs } = between;
  if (often.kind === 'when' || often.kind === 'gap') return [];
  if (often.kind === 'times') {
    const count = Math.max(1, Math.round(often.count * pace));
    return Array.from({ length: count }, () => firstUs + Math.floor(random() * (lastUs - firstUs + 1))).sort(
      (a, b) => a - b,
    );
  }
  const times: Microseconds[] = [];
  let at = firstUs;
  for (;;) {
    at += Math.max(1, Math.round((-naturalLog(1 - random()) * often.meanUs) / pace));
    if (at > lastUs) return times;
    times.push(at);
  }
}
