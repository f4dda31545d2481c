// Patterns of faults that hit nodes. Durations are multiples of the protocol's timeout.
import { FILE_EVENTS } from '../../../core/faults/trigger-watch.ts';
import type { Document } from '../../../core/scenario/index.ts';
import {
  declaredMessages,
  messageTypes,
  outage,
  type Pattern,
  type PatternContext,
  percent,
  quickRestart,
  randomName,
  someVotes,
} from './pattern.ts';
import { inUs } from './random-options.ts';

/** Replaces the leader again and again, so that nodes keep uncommitted state of several terms. */
export const leaderChurn: Pattern = (context) => {
  const { draws, time, leader, replicas } = context;
  const max = replicas.length >= 5 && draws.chance(0.5) ? 2 : 1;
  return [{ ...outage(context, leader ?? 'any'), every: time.random(0.7, 3), max }];
};

/** Makes a new leader unavailable before or just after it starts to replicate. */
export const shortLeadership: Pattern = (context) => {
  const { draws, time, leader } = context;
  if (leader === null) return [];
  const when = { observe: leader, delay: time.random(0.001, 0.2) };
  return [{ when, chance: percent(draws, 35, 75), ...outage(context, 'sender') }];
};

/**
 * Makes a node unavailable right after it has responded to a client, before its peers have learned the outcome. The
 * successor must then reconstruct the outcome from what a quorum has stored.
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

/** Cuts off each leader right after its election or its first response. Its messages in flight are lost too. */
export const shortestTerms: Pattern = ({ draws, time, leader }) => {
  const cut = { isolate: 'sender', for: time.range(1, 2.2), max: 1 };
  return [
    { when: { observe: leader, delay: time.exactly(0.001) }, chance: percent(draws, 45, 65), ...cut },
    { when: { send: 'Reply', from: leader, delay: '1us' }, chance: percent(draws, 70, 100), ...cut },
  ];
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

/** Cuts the leader off from its peers, for long enough that its successor completes several operations. */
export const isolatedLeader: Pattern = ({ time, leader }) => [
  { isolate: leader ?? 'any', every: time.random(0.5, 1.5), for: time.range(3, 6), max: 1 },
];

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

/** Lets a node fall so far behind that it needs a state transfer. */
export const laggingNode: Pattern = (context) => {
  const { draws, time } = context;
  return [{ ...outage(context, 'any'), every: time.random(1, 4), for: time.range(2, draws.between(3, 8)), max: 1 }];
};

/** Makes one node after another unavailable, each for long enough to miss some writes. */
export const briefOutages: Pattern = (context) => [
  { ...outage(context, 'any'), every: context.time.random(0.7, 1.5), max: 1 },
];

/** Keeps a replica unavailable for most of the run, so that timeouts and estimates grow. */
export const longOutage: Pattern = (context) => {
  const { draws, time, replicas, from, until } = context;
  const start = from + draws.between(0.5, 2);
  const length = until - start - draws.between(1, 2);
  if (length <= 1) return [];
  const whole = { at: time.exactly(start), for: time.exactly(length) };
  // The buffers of a paused process overflow, so it receives only the first messages that were sent to it.
  const overflow = { at: time.exactly(start + 0.3), for: time.exactly(length - 0.3) };
  const faultsAt = draws.pick<(node: string) => readonly Document[]>([
    (node) => [{ crash: node, ...whole }],
    (node) => [{ isolate: node, ...whole }],
    (node) => [
      { pause: node, ...whole },
      { isolate: node, ...overflow },
    ],
  ]);
  return faultsAt(draws.pick(replicas));
};

/**
 * Lets a node fall behind, and injects faults while it catches up. State transfers are rare in a healthy cluster, and
 * they make several writes that must be consistent with each other.
 */
export const interruptedCatchUp: Pattern = (context) => catchUp(context, context.draws.pick(context.replicas), 0.5);

/**
 * Makes the last replica lag, and drops messages while it catches up. The `neededReplica` strategy then disables
 * another replica, so that clients depend on the last one.
 */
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

/**
 * Restarts nodes before their peers notice the crash, so that a node continues to take part after it has lost state.
 */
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

/** Restarts nodes right after they have voted. A vote is a promise that the node must not forget. */
export const restartsAfterVotes: Pattern = (context) => {
  const { draws, time } = context;
  return someVotes(context).map((send) => {
    const when = { send, delay: time.random(0.0001, 0.01) };
    return { when, chance: percent(draws, 40, 100), ...quickRestart(context, 'sender') };
  });
};

/** Restarts the whole cluster right after a response, which promises that the operation is durable. */
export const restartsAfterResponse: Pattern = (context) => {
  const when = { send: 'Reply', ...(context.leader !== null && { from: context.leader }), delay: '1us' };
  return [{ when, chance: percent(context.draws, 20, 60), ...quickRestart(context, 'all'), max: 1 }];
};

/**
 * Restarts a node right after it sends a message while it has unsynced writes. A node that syncs before it sends is not
 * restarted.
 */
export const restartsAfterUnsyncedMessages: Pattern = (context) => {
  return messageTypes(context).map((send) => {
    const when = { send, unsynced: true, delay: '1us' };
    return { when, chance: percent(context.draws, 15, 100), ...quickRestart(context, 'sender') };
  });
};

/** Crashes nodes in the middle of the writes of one step, so that only the first of them survive. */
export const tornWrites: Pattern = (context) => {
  const { draws, profile, protocol } = context;
  const file = randomName(draws, profile.writes, protocol.disk);
  if (file === null) return [];
  const chance = file.isRare ? percent(draws, 30, 70) : percent(draws, 5, 30);
  return [{ when: { write: file.name }, chance, ...quickRestart(context, 'sender'), torn: true }];
};

/**
 * Crashes or kills a node shortly after it changes a directory or shortens a file. Such a change is a step of a log
 * rotation, a snapshot or a compaction, and the next steps take a few syncs, as does a request that depends on them.
 */
export const restartsAfterFileChanges: Pattern = (context) => {
  const { draws, time, from } = context;
  const first = draws.pick(['create', ...FILE_EVENTS]);
  // A server also changes files while it recovers. If it always crashed then, it would never come under load.
  const interruptsRecovery = draws.chance(0.2);
  const uptime = interruptsRecovery ? {} : { uptime: time.exactly(from + 2) };
  return FILE_EVENTS.filter((event) => event === first || draws.chance(0.7)).map((event) => {
    const when = { [event]: '*', ...uptime, ...(draws.chance(0.85) && { delay: time.random(0.02, 0.4) }) };
    const { for: downtime, ...crash } = quickRestart(context, 'sender');
    const fault = draws.chance(0.8) ? crash : { kill: 'sender' };
    const chance = interruptsRecovery ? percent(draws, 5, 20) : percent(draws, 50, 100);
    return { when, chance, ...fault, for: downtime, max: 1 };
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

/**
 * Crashes a node after it has sent only some of the messages of one step, and keeps it down for long enough that the
 * other nodes react to the crash.
 */
export const interruptedBroadcasts: Pattern = (context) => {
  const { draws, time, profile } = context;
  const type = randomName(draws, profile.messages, draws.chance(0.3) ? declaredMessages(context) : []);
  if (type === null) return [];
  return [
    { when: { send: type.name }, chance: percent(draws, 20, 40), crash: 'sender', for: time.range(2, 7), max: 1 },
  ];
};

export const clockJumps: Pattern = ({ draws, time, leader }) => {
  const most = time.random(0.5, 8);
  return [{ clock: draws.pick(['any', leader ?? 'any']), jump: `-${most}..${most}`, every: time.random(0.3, 2) }];
};

/** Makes a client's clock jump, if servers see that clock. */
export const clientClockJumps: Pattern = ({ draws, time, protocol }) => {
  if (protocol.datesRequests !== true || draws.chance(0.5)) return [];
  const most = time.random(1, 8);
  return [{ clock: 'c1', jump: `-${most}..${most}`, every: time.random(0.5, 2) }];
};

export const stalledDisks: Pattern = (context) => {
  const { time, protocol } = context;
  if (protocol.disk.length === 0) return [];
  return [{ disk: anyServer(context), stall: true, every: time.random(1, 4), for: time.range(0.1, 2), max: 1 }];
};

/** Gives one replica a slower disk than the others, from the start until the faults end. */
export const slowerDisk: Pattern = ({ draws, time, protocol, replicas }) => {
  if (protocol.disk.length === 0) return [];
  return [{ at: '0s', disk: draws.pick(replicas), sync: time.ofHardware.random(0.02, 0.08) }];
};

/** Makes one node Byzantine from the start, before other faults can reach the protocol's limit on faulty nodes. */
export const byzantineNodes: Pattern = ({ draws, time, protocol: { lies = {} } }) => {
  const names = Object.keys(lies);
  if (names.length === 0) return [];
  const chosen = Object.fromEntries(
    [draws.pick(names), ...names.filter(() => draws.chance(0.15))].map((lie) => [lie, true]),
  );
  return draws.chance(0.7)
    ? [{ byzantine: 'any', ...chosen, times: 1, between: ['0s', '0s'] }]
    : [{ byzantine: 'any', ...chosen, every: time.random(0.1, 2), for: time.range(1, 12), max: 1 }];
};

/** A random selector skips nodes with a secondary role, such as a coordinator, so these roles are named. */
function anyServer({ draws, protocol: { roles = {}, countedRole } }: PatternContext): string {
  const secondary = Object.keys(roles).filter((role) => role !== countedRole && roles[role]! > 0);
  return countedRole !== undefined && secondary.length > 0 && draws.chance(0.4) ? draws.pick(secondary) : 'any';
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
