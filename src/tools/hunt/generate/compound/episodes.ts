// An episode is a fault, and up to two more that overlap it. Each of those follows after a gap, or interrupts the
// cluster's reaction. Durations are multiples of the protocol's timeout.
import type { Document } from '../../../../core/scenario/index.ts';
import { WRITING_CYCLE } from '../client-patterns.ts';
import { countsTowardsLimit } from '../fault-entries.ts';
import type { Pattern, PatternContext } from '../pattern.ts';
import * as faults from './node-faults.ts';

type Weighted<Item> = readonly (readonly [item: Item, weight: number])[];

interface Step {
  readonly fault: faults.NodeFault;
  /** The focus is the node that the episode's first fault hits. */
  readonly target: 'focus' | 'other' | 'party';
  /** The event that starts the step, or null if it starts after a gap. */
  readonly when: Document | null;
}

/** These leave the node in touch with part of the cluster, so that the nodes disagree about its failure. */
const PARTIAL: Weighted<faults.NodeFault> = [
  [faults.cutLink, 8],
  [faults.oneWayCut, 1],
  [faults.slowLinks, 2],
];
const CUTS: Weighted<faults.NodeFault> = [
  [faults.isolation, 3],
  [faults.totalLoss, 2],
];
const COMPLETE: Weighted<faults.NodeFault> = [
  ...CUTS,
  [faults.crash, 3],
  [faults.restart, 3],
  [faults.pause, 1],
  [faults.suspension, 3],
];

/** The probability that the step after a partial failure cuts the same node off completely. */
const SPREADS = 0.65;
/** An episode waits this long for the cluster's reaction. */
const REACTION_WINDOW = 1.8;
/** The least time from the last fault of an episode to the next episode. */
const SHORTEST_REST = 1.8;

/** The events with which a cluster reacts to a fault. */
function reactionsOf({ profile: { messages, votes }, leader }: PatternContext): Weighted<Document> {
  return [
    ...messages.rare.map((deliver) => [{ deliver }, votes.includes(deliver) ? 1 : 4] as const),
    ...(leader === null ? [] : [[{ observe: leader, delay: '1us' }, 1] as const]),
  ];
}

function laterStep(context: PatternContext, completesCut: boolean): Step {
  const { draws } = context;
  const reactions = reactionsOf(context);
  const when = reactions.length > 0 && draws.chance(0.5) ? draws.weighted(reactions) : null;
  if (completesCut) return { fault: draws.weighted(CUTS), target: 'focus', when };
  const target = when !== null && draws.chance(0.7) ? 'party' : draws.pick(['focus', 'other'] as const);
  return { fault: draws.weighted(COMPLETE), target, when };
}

function randomSteps(context: PatternContext, partialProbability: number): readonly Step[] {
  const { draws } = context;
  const isPartial = draws.chance(partialProbability);
  const first: Step = { fault: draws.weighted(isPartial ? PARTIAL : COMPLETE), target: 'focus', when: null };
  const later = Array.from({ length: draws.pick([0, 1, 1, 1, 1, 2]) }, (_, index) =>
    laterStep(context, index === 0 && isPartial && draws.chance(SPREADS)),
  );
  return [first, ...later];
}

/** Any server, including one with a secondary role such as a coordinator. */
function randomServer({ draws, replicas, stoppable }: PatternContext): string {
  const secondary = stoppable.filter((server) => !replicas.includes(server));
  return draws.pick(secondary.length > 0 && draws.chance(0.4) ? secondary : replicas);
}

function targetOf(context: PatternContext, { target, when }: Step, focus: string): string {
  const { draws, leader } = context;
  if (target === 'focus') return focus;
  if (target === 'party') return when?.deliver === undefined ? 'sender' : draws.pick(['sender', 'receiver']);
  return leader !== null && focus !== leader && draws.chance(0.6) ? leader : randomServer(context);
}

function timingOf({ time, protocol, until }: PatternContext, entry: Document, { when }: Step, at: number): Document {
  const start = time.exactly(at);
  if (when !== null) {
    const end = time.exactly(Math.min(until, at + REACTION_WINDOW));
    // The cooldown lets the step fire only once.
    return { when, chance: '100%', between: [start, end], cooldown: time.exactly(2 * REACTION_WINDOW) };
  }
  // Only a nemesis keeps to the number of faulty nodes that the protocol tolerates.
  return countsTowardsLimit(entry, protocol) ? { times: 1, between: [start, start] } : { at: start };
}

/** Returns the entries of one episode, and the time of its last step. */
function episode(context: PatternContext, steps: readonly Step[], focus: string, start: number, gap: number) {
  const { draws, time, until } = context;
  const entries: Document[] = [];
  let at = start;
  for (const [index, step] of steps.entries()) {
    if (index > 0) at += step.when !== null ? 0.01 : index === 1 ? gap : randomGap(context);
    if (at + 0.1 >= until) break;
    const lasts = time.exactly(draws.chance(0.1) ? draws.between(0.2, 1) : draws.between(1.4, 2.5));
    for (const entry of step.fault(context, targetOf(context, step, focus), lasts))
      entries.push({ ...timingOf(context, entry, step, at), ...entry });
  }
  return { entries, lastAt: at };
}

interface Series {
  /** The probabilities that an episode begins with a partial failure, and that it begins at the leader. */
  readonly partialProbability: number;
  readonly leaderProbability: number;
  /** Returns the start of the next episode, given the time of the latest fault and the gap until the second step. */
  next(lastAt: number, gap: number): number;
}

/**
 * Fills the fault phase with episodes. Some bugs need a repetition, so several episodes have the same steps, and one
 * server is hit more often than the others.
 */
function episodes(
  context: PatternContext,
  { partialProbability, leaderProbability, next }: Series,
): readonly Document[] {
  const { draws, leader, from, until } = context;
  const usualSteps = randomSteps(context, partialProbability);
  const usualServer = randomServer(context);
  const all: Document[] = [];
  for (let lastAt = from - SHORTEST_REST + 0.2; ;) {
    const gap = randomGap(context);
    const start = next(lastAt, gap);
    if (start + 1 >= until) return all;
    const server = draws.chance(0.5) ? usualServer : randomServer(context);
    const focus = leader !== null && draws.chance(leaderProbability) ? leader : server;
    const steps = draws.chance(0.3) ? usualSteps : randomSteps(context, partialProbability);
    const drawn = episode(context, steps, focus, start, gap);
    all.push(...drawn.entries);
    lastAt = drawn.lastAt;
  }
}

export const episodesUnderLoad: Pattern = (context) =>
  episodes(context, {
    partialProbability: 0.4,
    leaderProbability: 0.6,
    next: (lastAt) => lastAt + context.draws.between(SHORTEST_REST, 3),
  });

/**
 * Begins each episode while `periodicWriters` only read, so that they write again with its second step. A node that
 * has lost a link then misses no write and can win an election, so partial failures matter most.
 */
export const episodesWhileIdle: Pattern = (context) => {
  const { time } = context;
  const period = (time.us(WRITING_CYCLE.mixed) + time.us(WRITING_CYCLE.readOnly)) / time.timeoutUs;
  return episodes(context, {
    partialProbability: 0.7,
    leaderProbability: 0.9,
    next: (lastAt, gap) => Math.ceil((lastAt + SHORTEST_REST + gap) / period) * period - gap,
  });
};

/** Most steps begin about when the cluster notices the previous one. */
function randomGap({ draws }: PatternContext): number {
  return draws.chance(0.15) ? draws.logBetween(0.01, 0.4) : draws.between(0.5, 1.1);
}
