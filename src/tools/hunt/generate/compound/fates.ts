// A fate is what happens to one type of message throughout a run: it is lost, late or duplicated, or a fault hits its
// sender or its receiver. Durations are multiples of the protocol's timeout.
import type { Document } from '../../../../core/scenario/index.ts';
import { messageTypes, type Pattern, type PatternContext, percent, quickRestart } from '../pattern.ts';
import * as faults from './node-faults.ts';

type Fate = (context: PatternContext, type: string) => readonly Document[];

function isRare({ profile }: PatternContext, type: string): boolean {
  return !profile.messages.frequent.includes(type);
}

const lost: Fate = ({ draws }, send) => [{ when: { send }, chance: percent(draws, 25, 70), message: 'drop' }];

const late: Fate = (context, send) => {
  const { draws, time } = context;
  const chance = isRare(context, send) ? percent(draws, 35, 80) : percent(draws, 15, 60);
  return [{ when: { send }, chance, message: { delay: time.range(0, draws.logBetween(1.5, 8)) } }];
};

/** One copy may arrive in time, and the other long after it. */
const duplicated: Fate = ({ draws, time }, type) => {
  const delay = time.range(0, draws.logBetween(0.5, 8));
  return [
    { when: { send: type }, chance: percent(draws, 50, 100), message: 'duplicate' },
    { when: { deliver: type }, chance: percent(draws, 20, 45), message: { delay } },
  ];
};

/** The message arrives when its receiver next enters the same role, for example in its next term. */
const held: Fate = ({ draws, leader }, deliver) =>
  leader === null ? [] : [{ when: { deliver }, chance: percent(draws, 15, 50), message: 'hold' }];

const DISTURBANCES = [
  [late, 5],
  [lost, 3],
  [duplicated, 2],
  [held, 1],
] as const;

/** Loses, delays or duplicates some types of message. Most of them have the same fate. */
export const disturbedMessages: Pattern = (context) => {
  const { draws } = context;
  const fraction = draws.between(0.25, 0.9);
  const usual = draws.weighted(DISTURBANCES);
  return messageTypes(context)
    .filter(() => draws.chance(fraction))
    .flatMap((type) => (draws.chance(0.6) ? usual : draws.weighted(DISTURBANCES))(context, type));
};

/**
 * Restarts the receivers of some types of message just before they handle them, or the senders just after. A quick
 * restart hardly delays the cluster, so one scenario can have many.
 */
export const restartsAtMessages: Pattern = (context) => {
  const { draws, time, profile } = context;
  // With both in one scenario, few exchanges of messages would finish.
  const isAtReceiver = draws.chance(0.7);
  // A candidate that restarts has no use for a vote.
  const types = messageTypes(context).filter((type) => !isAtReceiver || !profile.votes.includes(type));
  return types.flatMap((type) => {
    const isFrequent = !isRare(context, type);
    if (!draws.chance(isFrequent ? 0.15 : 0.8)) return [];
    const fault = isAtReceiver
      ? { when: { deliver: type }, restart: 'receiver' }
      : { when: { send: type, delay: time.random(0.0001, 0.02) }, ...quickRestart(context, 'sender') };
    const chance = isFrequent ? percent(draws, 2, 15) : percent(draws, 70, 100);
    return [{ ...fault, chance, cooldown: time.random(0.1, 1) }];
  });
};

const INTERRUPTIONS = [
  [faults.isolation, 3],
  [faults.crash, 3],
  [faults.restart, 2],
  [faults.totalLoss, 1],
  [faults.pause, 1],
] as const;

/** Answers an event with a fault. The cooldown lets the cluster recover in between. */
function interruption(context: PatternContext, when: Document, node: string, isRareEvent: boolean) {
  const { draws, time } = context;
  const entries = draws.weighted(INTERRUPTIONS)(context, node, time.range(0.8, draws.between(1.2, 2.5)));
  // The entries of one fault must fire together.
  const chance = entries.length > 1 ? '100%' : isRareEvent ? percent(draws, 30, 90) : percent(draws, 10, 50);
  const cooldown = time.random(isRareEvent ? 1 : 2, 4);
  return entries.map((entry): Document => ({ when, chance, cooldown, ...entry }));
}

/** Interrupts the sender or the receiver of one type of message. A rare type probably belongs to a recovery. */
export const interruptedMessage: Pattern = (context) => {
  const { draws, time, profile } = context;
  const types = messageTypes(context);
  if (types.length === 0) return [];
  const type = draws.weighted(types.map((each) => [each, profile.messages.rare.includes(each) ? 4 : 1] as const));
  const [when, node] = draws.pick<readonly [Document, string]>([
    [{ sent: type }, 'sender'],
    [{ deliver: type }, draws.pick(['sender', 'receiver'])],
    [{ deliver: type, delay: time.random(0.0001, 0.05) }, draws.pick(['sender', 'receiver'])],
  ]);
  // The next message often repairs the effect of a late one, unless a fault comes first.
  const lateness = draws.chance(0.4) ? draws.pick([late, duplicated])(context, type) : [];
  return [...lateness, ...interruption(context, when, node, isRare(context, type))];
};

/** Interrupts a node at a step that is no message between servers: an election, a mark, a write or a response. */
export const interruptedStep: Pattern = (context) => {
  const { draws, time, protocol, profile, leader } = context;
  const { frequent, rare } = profile.writes;
  const response = { send: 'Reply', ...(leader !== null && { from: leader }) };
  const groups: (readonly [when: Document, isRare: boolean])[][] = [
    leader === null ? [] : [[{ observe: leader }, true]],
    Object.keys(protocol.marks).map((mark) => [{ mark }, true]),
    [...frequent, ...rare].map((write) => [{ write }, rare.includes(write)]),
    protocol.workloads.length > 0 ? [[response, false]] : [],
  ];
  const possible = groups.filter((group) => group.length > 0);
  if (possible.length === 0) return [];
  const [event, isRareEvent] = draws.pick(draws.pick(possible));
  const delay = draws.chance(0.5) ? '1us' : time.random(0.002, 0.2);
  return interruption(context, { ...event, delay }, 'sender', isRareEvent);
};
