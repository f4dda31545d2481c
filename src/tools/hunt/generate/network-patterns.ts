// Patterns of faults that hit links and messages. Durations are multiples of the protocol's timeout.
import type { Document } from '../../../core/scenario/index.ts';
import {
  declaredMessages,
  messageTypes,
  outageLength,
  type Pattern,
  percent,
  quickRestart,
  randomName,
  someVotes,
} from './pattern.ts';

/** Delays votes, so that elections overlap and a candidate receives votes that are out of date. */
export const lateVotes: Pattern = (context) => {
  const { draws, time } = context;
  const delay = time.range(0, draws.logBetween(0.4, 2));
  return someVotes(context).map((send) => ({ when: { send }, chance: percent(draws, 50, 100), message: { delay } }));
};

/** Delivers votes at the start of their receiver's next election, before it hears from anyone else. */
export const heldVotes: Pattern = (context) =>
  someVotes(context).map((deliver) => ({ when: { deliver }, chance: percent(context.draws, 40, 70), message: 'hold' }));

/** Duplicates votes. This matters only if a quorum needs more than one vote from other nodes. */
export const duplicatedVotes: Pattern = (context) =>
  someVotes(context).map((send) => ({ when: { send }, chance: percent(context.draws, 50, 100), message: 'duplicate' }));

/**
 * Makes the candidates in the first election compete for the vote of a node that keeps restarting. At startup all logs
 * are equal, so every candidate can win. The votes stay in flight for long enough that each candidate can start an
 * election.
 */
export const contestedStart: Pattern = (context) => {
  const { draws, time, profile } = context;
  const send = profile.votes.at(-1) ?? someVotes(context)[0];
  if (send === undefined) return [];
  const held = draws.logBetween(0.3, 1);
  return [
    { at: '0s', partition: 'bridge' },
    { when: { send }, chance: '100%', message: { delay: time.range(held / 2, held) } },
    { when: { send, delay: time.random(0.005, 0.05) }, chance: '100%', ...quickRestart(context, 'sender') },
  ];
};

/** Delays, drops or duplicates the messages of one type. A delayed message may arrive after a leader change. */
export const messageFaults: Pattern = (context) => {
  const { draws, time } = context;
  const type = randomName(draws, context.profile.messages, declaredMessages(context));
  if (type === null) return [];
  const message = draws.weighted<unknown>([
    [{ delay: time.range(0, draws.logBetween(0.5, 8)) }, 4],
    ['drop', 2],
    ['duplicate', 1],
  ]);
  return [{ when: { send: type.name }, chance: percent(draws, type.isRare ? 20 : 5, 70), message }];
};

/** Loses most messages of one type, so that one step of the protocol reaches only some nodes while the others succeed. */
export const lossByType: Pattern = (context) => {
  const { draws, profile } = context;
  const types = profile.messages.frequent.length > 0 ? profile.messages.frequent : messageTypes(context);
  return types.length === 0
    ? []
    : [{ when: { send: draws.pick(types) }, chance: percent(draws, 45, 75), message: 'drop' }];
};

/**
 * Delays recovery messages, so that they are resent and the originals arrive late. A recovery message is any message,
 * other than a vote, that a healthy cluster does not send.
 */
export const lateRecoveryMessages: Pattern = (context) => {
  const { draws, time, profile } = context;
  const all = messageTypes(context);
  const rare = all.filter((type) => !profile.messages.frequent.includes(type));
  const recovery = rare.filter((type) => !profile.messages.rare.includes(type) || profile.votes.length === 0);
  const chosen = recovery.length > 0 ? recovery.filter(() => draws.chance(0.7)) : all.filter(() => draws.chance(0.4));
  const delay = time.range(0, draws.between(2, 4));
  return chosen.map((send) => ({ when: { send }, chance: percent(draws, 40, 70), message: { delay } }));
};

/** Loses so many messages that most rounds reach only some nodes, and have to be repeated. */
export const heavyLoss: Pattern = ({ draws, time, until }) => [
  { at: '0s', link: { from: 'all', to: 'all' }, loss: percent(draws, 20, 50), for: time.exactly(until) },
];

/** Makes links slow and lets them duplicate messages, so that copies arrive long after the original. */
export const slowLinks: Pattern = ({ draws, time }) => {
  const link = draws.pick([
    { from: { any: 1 }, to: { any: 1 } },
    { from: { any: 1 }, to: 'all' },
    { from: 'all', to: 'all' },
  ]);
  const duplicate = draws.chance(0.5) ? { duplicate: percent(draws, 10, 80) } : {};
  const delay = time.range(0, draws.logBetween(0.3, 6));
  return [{ link, delay, ...duplicate, every: time.random(1.5, 5), for: time.range(0.2, 1.5), max: 1 }];
};

/**
 * Holds back the messages to or from the leader, and then cuts it off while those messages are still in flight. They
 * arrive after a successor has been elected. The cut is total loss, because a blocked link also drops messages in flight.
 */
export const lateMessages: Pattern = ({ draws, time, leader, replicas, from, until }) => {
  const [held, cut] = [draws.logBetween(0.3, 1.2), draws.between(3, 7)];
  const direction = draws.weighted([
    ['inbound', 3],
    ['outbound', 1],
  ]);
  const faults: Document[] = [];
  for (let at = from + draws.between(0.5, 1.5); at + held + cut < until; at += held + cut + draws.between(1, 2)) {
    const node = leader ?? draws.pick(replicas);
    const [inbound, outbound] = [
      { from: 'all', to: node },
      { from: node, to: 'all' },
    ];
    faults.push(
      {
        at: time.exactly(at),
        link: direction === 'inbound' ? inbound : outbound,
        delay: time.range(0, cut),
        for: time.exactly(held),
      },
      ...[inbound, outbound].map((link) => ({
        at: time.exactly(at + held),
        link,
        loss: '100%',
        for: time.exactly(cut),
      })),
    );
  }
  return faults;
};

/** Cuts single links, so that nodes disagree about which nodes are reachable. */
export const cutLinks: Pattern = (context) => {
  const { draws, time, leader } = context;
  const one = { any: 1 };
  const ends = draws.weighted<Document>([
    [{ from: one, to: one }, 4],
    [{ from: leader, to: one }, leader === null ? 0 : 2],
    [{ from: 'all', to: leader ?? one }, 1],
  ]);
  return [{ block: ends, every: time.random(0.7, 2.5), for: outageLength(context), max: 2 }];
};

/** Keeps two nodes or groups apart most of the time, while a node in the middle hears from both. */
export const bridges: Pattern = ({ draws, time }) => [
  { partition: 'bridge', every: time.exactly(0.1), for: time.range(1.5, draws.between(2, 5)), max: 1 },
];

export const partitions: Pattern = ({ draws, time, replicas }) => {
  const ring = replicas.length >= 5 ? ['majorities-ring'] : [];
  const partition = draws.pick(['bridge', 'majority-minority', 'halves', 'random', ...ring]);
  return [{ partition, every: time.random(0.2, 2), for: time.range(1, draws.logBetween(2, 8)), max: 1 }];
};
