// Patterns of faults that bring a cluster into unusual states. Durations are multiples of the protocol's timeout.
import type { ProtocolDefinition } from '../../protocols/kit/definition.js';
import type { Document } from '../../scenario/index.js';
import type { Draws } from '../../sim/random/draws.js';
import { isTolerated } from './fault-entries.js';
import type { Occurrences, Profile } from './profile.js';
import { inUs } from './random-options.js';
import type { Timing } from './timing.js';

export interface PatternContext {
  readonly draws: Draws;
  readonly time: Timing;
  readonly protocol: ProtocolDefinition;
  readonly profile: Profile;
  /** The servers that have the counted role. */
  readonly replicas: readonly string[];
  /** The leader role, or null if no server reports it. */
  readonly leader: string | null;
  /** The interval in which faults start, in timeouts. */
  readonly from: number;
  readonly until: number;
}

/** Returns entries for `nemesis`, or for `faults` if they have an `at` field. */
export type Pattern = (context: PatternContext) => readonly Document[];

/** Replaces the leader again and again, so that nodes keep uncommitted state of several terms. */
export const leaderChurn: Pattern = (context) => {
  const { draws, time, leader, replicas } = context;
  const max = replicas.length >= 5 && draws.chance(0.5) ? 2 : 1;
  return [{ ...outage(context, leader ?? 'any'), every: time.random(0.7, 3), max }];
};

/** Takes out a new leader before or just after it has replicated anything. */
export const shortLeadership: Pattern = (context) => {
  const { draws, time, leader } = context;
  if (leader === null) return [];
  const when = { observe: leader, delay: time.random(0.001, 0.2) };
  return [{ when, chance: percent(draws, 35, 75), ...outage(context, 'sender') }];
};

/**
 * Takes out a node right after it has responded to a client, before its peers have learned the outcome. The successor
 * must then reconstruct the outcome from what a quorum has stored.
 */
export const outageAfterResponse: Pattern = (context) => {
  const { draws, leader, protocol } = context;
  if (protocol.workloads.length === 0) return [];
  const when = { send: 'Reply', ...(leader !== null && { from: leader }), delay: '1us' };
  return [{ when, chance: percent(draws, 20, 90), ...outage(context, 'sender'), max: draws.pick([1, 2]) }];
};

/** Cuts off a leader that has just begun an operation, so that only a minority knows of the operation. */
export const outageAfterRequest: Pattern = (context) => {
  const { draws, leader, protocol, profile } = context;
  if (protocol.workloads.length === 0 || leader === null) return [];
  const when = { deliver: 'Request', to: leader, delay: inUs(draws.logBetween(0.02, 0.5) * profile.responseUs) };
  return [{ when, chance: percent(draws, 10, 50), ...outage(context, 'receiver'), max: 1 }];
};

/** Restarts nodes right after they have voted. A vote is a promise that the node must not forget. */
export const restartsAfterVotes: Pattern = (context) => {
  const { draws, time } = context;
  return someVotes(context).map((send) => {
    const when = { send, delay: time.random(0.0001, 0.01) };
    return { when, chance: percent(draws, 40, 100), ...quickRestart(context, 'sender') };
  });
};

/** Delays votes, so that elections overlap and a candidate receives votes that are out of date. */
export const lateVotes: Pattern = (context) => {
  const { draws, time } = context;
  const delay = time.range(0, draws.logBetween(0.4, 2));
  return someVotes(context).map((send) => ({ when: { send }, chance: percent(draws, 50, 100), message: { delay } }));
};

/** Duplicates votes. This matters only if a quorum needs more than one vote from other nodes. */
export const duplicatedVotes: Pattern = (context) =>
  someVotes(context).map((send) => ({ when: { send }, chance: percent(context.draws, 50, 100), message: 'duplicate' }));

/** Restarts nodes faster than their peers notice, so that a node acts on what it has forgotten. */
export const quickRestarts: Pattern = (context) => [
  { ...quickRestart(context, anyServer(context)), every: context.time.random(0.4, 4) },
];

/** Restarts all nodes, or a majority, at the same moment. No surviving node can then mask lost state. */
export const clusterRestarts: Pattern = (context) => {
  const { draws, time, protocol } = context;
  const restart = quickRestart(context, draws.pick(['all', 'all', 'majority']));
  if (protocol.workloads.length === 0 || draws.chance(0.5)) return [{ ...restart, every: time.random(2, 8) }];
  // A response to a client promises that the operation is durable.
  return [
    { when: { send: 'Reply', delay: time.random(0.0001, 0.01) }, chance: percent(draws, 2, 15), ...restart, max: 1 },
  ];
};

/**
 * Restarts the whole cluster right after a response, or a node right after a message that it sent with unsynced
 * writes. The second fault never fires for a node that waits for its disk.
 */
export const restartsBeforeSync: Pattern = (context) => {
  const { draws, time, profile, protocol } = context;
  const type = randomName(draws, profile.messages, declaredMessages(context));
  if (protocol.workloads.length > 0 && (type === null || draws.chance(0.6))) {
    const when = { send: 'Reply', ...(context.leader !== null && { from: context.leader }), delay: '1us' };
    return [{ when, chance: percent(draws, 20, 60), ...quickRestart(context, 'all'), max: 1 }];
  }
  return [...new Set([...someVotes(context), ...(type === null ? [] : [type.name])])].map((send) => {
    const when = { send, unsynced: true, delay: time.random(0.0001, 0.03) };
    return { when, chance: percent(draws, 30, 100), ...quickRestart(context, 'sender') };
  });
};

/** Interrupts a node at a step of the protocol: a disk write, a message or a coverage mark. */
export const faultAtStep: Pattern = (context) => {
  const { draws, time } = context;
  const step = randomStep(context);
  if (step === null) return [];
  const { when, chance, isMessage } = step;
  const delay = draws.chance(0.6) ? { delay: time.random(0.0002, 0.05) } : {};
  const target = draws.weighted([
    ['sender', 6],
    ['receiver', isMessage ? 2 : 0],
    [context.leader ?? 'any', 1],
  ]);
  const fault = draws.chance(0.6) ? quickRestart(context, target) : { ...outage(context, target), max: 1 };
  return [{ when: { ...when, ...delay }, chance, ...fault }];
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

/**
 * Makes the first election a contest for one node that keeps restarting. At startup all logs are equal, so every
 * candidate can win, and the votes stay in flight for long enough to give each candidate its turn.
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

export const partitions: Pattern = ({ draws, time, replicas }) => {
  const ring = replicas.length >= 5 ? ['majorities-ring'] : [];
  const partition = draws.pick(['bridge', 'majority-minority', 'halves', 'random', ...ring]);
  return [{ partition, every: time.random(0.2, 2), for: time.range(1, draws.logBetween(2, 8)), max: 1 }];
};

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

/** Pauses the leader, or cuts it off from some or all nodes, so that it overlaps with its successor. */
export const deposedLeader: Pattern = ({ draws, time, leader }) => {
  const target = leader ?? 'any';
  const fault = draws.weighted<Document>([
    [{ isolate: target }, 3],
    [{ pause: target }, 2],
    [{ partition: [[target], ['any']] }, 2],
  ]);
  return [{ ...fault, every: time.random(0.5, 2), for: time.range(1.2, draws.between(2, 5)), max: 1 }];
};

/** Lets a node fall so far behind that it needs a state transfer. */
export const laggingNode: Pattern = (context) => {
  const { draws, time } = context;
  return [{ ...outage(context, 'any'), every: time.random(1, 4), for: time.range(2, draws.between(3, 8)), max: 1 }];
};

/**
 * Lets a node fall behind, and disturbs it while it catches up. State transfers are rare in a healthy cluster, and write
 * several things that belong together.
 */
export const interruptedCatchUp: Pattern = (context) => catchUp(context, context.draws.pick(context.replicas), 0.5);

/** Lets the last replica lose messages while it catches up. The strategy then stops another one. */
export const lossyCatchUp: Pattern = (context) => catchUp(context, context.replicas.at(-1)!, 1);

function catchUp(context: PatternContext, node: string, lossProbability: number): readonly Document[] {
  const { draws, time, profile, protocol, leader, from, until } = context;
  const lag = Math.min(draws.between(1.5, 6), (until - from) * 0.6);
  const start = draws.between(from / 2, Math.max(from, until - lag - 2));
  const back = start + lag;
  const file = randomName(draws, profile.writes, protocol.disk);
  const faults: Document[] = [{ at: time.exactly(start), ...outage(context, node), for: time.exactly(lag) }];
  if (draws.chance(lossProbability)) {
    const loss = percent(draws, 30, 80);
    faults.push({ at: time.exactly(back), link: { from: 'all', to: node }, loss, for: time.random(0.5, 2) });
  }
  if (file !== null && draws.chance(0.7)) {
    faults.push({
      when: { write: file.name, node },
      between: [time.exactly(back), time.exactly(back + 1.5)],
      chance: percent(draws, 30, 80),
      ...quickRestart(context, node),
      torn: true,
    });
  }
  if (leader !== null && draws.chance(0.4))
    faults.push({ at: time.exactly(back + draws.logBetween(0.05, 1)), ...outage(context, leader) });
  return back + 1.5 < until ? faults : [];
}

/** Suspends the leader together with its clock, as a migration of its virtual machine does. */
export const suspendedLeader: Pattern = ({ draws, time, leader, replicas, from, until }) => {
  const faults: Document[] = [];
  const length = draws.between(1.5, 3);
  for (let at = from + draws.between(0.5, 1.5); at + length < until; at += length + draws.between(1, 2)) {
    const node = leader ?? draws.pick(replicas);
    faults.push(
      { at: time.exactly(at), clock: node, jump: `-${time.exactly(length)}` },
      { at: time.exactly(at), isolate: node, for: time.exactly(length + 0.5) },
      { at: time.exactly(at), pause: node, for: time.exactly(length) },
    );
  }
  return faults;
};

export const clockJumps: Pattern = ({ draws, time, leader }) => {
  const most = time.random(0.5, 8);
  return [{ clock: draws.pick(['any', leader ?? 'any']), jump: `-${most}..${most}`, every: time.random(0.3, 2) }];
};

export const stalledDisks: Pattern = (context) => {
  const { time, protocol } = context;
  if (protocol.disk.length === 0) return [];
  return [{ disk: anyServer(context), stall: true, every: time.random(1, 4), for: time.range(0.1, 2), max: 1 }];
};

export const byzantineNodes: Pattern = ({ draws, time, protocol: { lies = {} }, leader }) =>
  Object.keys(lies)
    .filter(() => draws.chance(0.7))
    .map((lie) => ({
      byzantine: draws.pick(['any', leader ?? 'any']),
      [lie]: true,
      every: time.random(0.1, 2),
      for: time.range(1, 12),
    }));

/** Makes a node unavailable for about as long as a failover takes. */
function outage(context: PatternContext, target: string): Document {
  const fault = context.draws.weighted<Document>([
    [{ isolate: target }, 10],
    [{ crash: target, torn: true }, 5],
    [{ pause: target }, 2],
    [{ kill: target }, 1],
    [{ stop: target }, 1],
  ]);
  return { ...(isTolerated(fault, context.protocol) ? fault : { crash: target }), for: outageLength(context) };
}

function outageLength({ draws, time }: PatternContext): string {
  return time.range(draws.logBetween(0.4, 1.2), draws.logBetween(1.2, 3.2));
}

function quickRestart({ draws, time }: PatternContext, target: string): Document {
  return { crash: target, ...(draws.chance(0.5) && { torn: true }), for: time.range(0.002, draws.pick([0.02, 0.08])) };
}

/** A random selector skips nodes with a secondary role, such as a coordinator, so these roles are named. */
function anyServer({ draws, protocol: { roles = {}, countedRole } }: PatternContext): string {
  const secondary = Object.keys(roles).filter((role) => role !== countedRole && roles[role]! > 0);
  return countedRole !== undefined && secondary.length > 0 && draws.chance(0.4) ? draws.pick(secondary) : 'any';
}

/** If no election was observed, any message that is rare in a healthy cluster may be a vote. */
function someVotes({ draws, profile: { votes, messages } }: PatternContext): readonly string[] {
  if (votes.length > 0)
    return votes.filter((_, index) => (index === votes.length - 1 ? draws.chance(0.85) : draws.chance(0.5)));
  return messages.rare.length === 0 ? [] : [draws.pick(messages.rare)];
}

function randomStep(context: PatternContext) {
  const { draws, profile, protocol } = context;
  const [event, name] = draws.weighted([
    [[draws.pick(['write', 'durable']), randomName(draws, profile.writes, protocol.disk)], 3],
    [[draws.pick(['send', 'send', 'deliver']), randomName(draws, profile.messages, declaredMessages(context))], 4],
    [['mark', randomName(draws, { frequent: [], rare: [] }, Object.keys(protocol.marks))], 1],
  ] as const);
  if (name === null) return null;
  const chance = name.isRare ? percent(draws, 15, 80) : percent(draws, 1, 15);
  return { when: { [event]: name.name }, chance, isMessage: event === 'send' || event === 'deliver' };
}

/** Requests of clients and operators are not messages between servers. */
function declaredMessages({ protocol }: PatternContext): readonly string[] {
  return Object.keys(protocol.receives).filter((type) => !['Request', 'Reply', 'Reconfigure'].includes(type));
}

/** Prefers observed names, because a name that is only declared may need options that are not set. */
function randomName(draws: Draws, { frequent, rare }: Occurrences, declared: readonly string[]) {
  const names = [...frequent, ...rare, ...rare, ...declared];
  if (names.length === 0) return null;
  const name = draws.pick(names);
  return { name, isRare: !frequent.includes(name) };
}

function percent(draws: Draws, low: number, high: number): string {
  return `${Math.round(draws.logBetween(low, high))}%`;
}
