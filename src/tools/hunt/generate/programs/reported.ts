// The messages of real servers are opaque, so these strategies aim at the steps that the servers report.

import type { Document } from '../../../../core/scenario/index.ts';
import { SNAPSHOT } from '../../../../programs/index.ts';
import type { BaseScenario } from '../base-scenario.ts';
import {
  busyClients,
  type ClientPattern,
  impatientClients,
  readingClients,
  slowClients,
  steadyClients,
} from '../client-patterns.ts';
import { laggingNode, leaderChurn, shortLeadership } from '../fault-patterns.ts';
import { bridges } from '../network-patterns.ts';
import { outage, type Pattern, type PatternContext, percent, quickRestart } from '../pattern.ts';
import type { Profile } from '../profile.ts';
import type { Strategy } from '../strategies/index.ts';

/** Later writes would repair a replica that is stuck. */
const thenIdle: ClientPattern = (context) => ({ ...impatientClients(context), until: 'settle' });

/** Clients that give up soon on a server, so that several operations reach each side of a short partition. */
const roamingReaders: ClientPattern = (context) => ({
  ...readingClients(context),
  count: 3,
  rate: context.time.rate(10, 30),
  timeout: context.time.exactly(Math.max(0.05, 3 * context.response)),
  retry: { backoff: context.time.range(0.01, 0.05) },
  ask: 'any',
});

/** Isolates one leader after another. The last one returns when the settle phase begins. */
const isolatedLeaders: Pattern = ({ draws, time, leader, from, until }) => {
  const faults: Document[] = [];
  for (let end = until; end > from + 2;) {
    const start = Math.max(from + 0.5, end - draws.between(3, 7));
    faults.unshift({
      at: time.exactly(start),
      isolate: leader,
      ...(end < until && { for: time.exactly(end - start) }),
    });
    end = start - draws.between(1, 3);
  }
  return faults;
};

/** Followers store entries that the leader cannot commit, and that it or its successor sends again. */
const deafLeaders: Pattern = ({ time, leader }) => [
  { block: { from: 'all-members', to: leader }, every: time.random(0.5, 2), for: time.range(0.3, 1.5), max: 1 },
];

/** A log that was repaired wrongly on disk looks right until its server reads it again. */
const finalRestart: Pattern = (context) => [
  { at: context.time.exactly(context.until * 0.95), ...quickRestart(context, 'all') },
];

/** The fraction of the fault phase after which the followers restart. The rest suffices for an election. */
const RESTART_AT = 0.8;

/** Slow round trips keep entries in flight, so most batches end in uncommitted entries. */
const slowCommits: Pattern = ({ time, from }) => [
  { at: time.exactly(from), link: { from: 'all-members', to: 'all-members' }, delay: time.random(0.04, 0.1) },
];

/** The responses of one replica after another arrive too late, so the leader resends entries that they have stored. */
const lateAcknowledgements: Pattern = ({ draws, time, replicas, leader, from, until }) => {
  const start = from + (until - from) / 20;
  const turn = ((until - start) * RESTART_AT) / replicas.length;
  return replicas.map((replica, index) => ({
    at: time.exactly(start + index * turn),
    link: { from: replica, to: leader },
    delay: time.random(0.6, 1.5),
    for: time.exactly(turn * draws.between(0.5, 0.8)),
  }));
};

/** The followers must continue from their own disks, because the leader's copy would hide any damage. */
const restartWithoutLeader: Pattern = (context) => {
  const at = context.time.exactly(context.from + (context.until - context.from) * RESTART_AT);
  return [
    { at, isolate: context.leader },
    { at, ...quickRestart(context, 'all') },
  ];
};

function after({ draws, time }: PatternContext, observe: string, [low, high]: readonly [number, number]): Document {
  // A server also reports while it recovers. If it always failed then, it would never take part again.
  const when = { observe, uptime: time.exactly(0.2), delay: time.random(0.001, 0.05) };
  return { when, chance: percent(draws, low, high) };
}

/** If servers do not report their votes, any of them may have voted for a new leader. */
const restartedVoters: Pattern = (context) =>
  context.profile.programs!.observed!.includes('vote')
    ? [{ ...after(context, 'vote', [50, 100]), ...quickRestart(context, 'sender') }]
    : [{ ...after(context, context.leader!, [50, 100]), ...quickRestart(context, 'follower') }];

const interruptedSnapshots: Pattern = (context) => {
  const fault = context.draws.chance(0.6) ? quickRestart(context, 'sender') : outage(context, context.leader ?? 'any');
  return [{ ...after(context, SNAPSHOT, [50, 100]), ...fault }];
};

/** The kinds of observation that have a strategy of their own, or that promise nothing. */
const NOT_STEPS = ['role', 'vote', SNAPSHOT, 'trust', 'paxos:propose'];

function stepsOf({ programs }: Profile): readonly string[] {
  return (programs?.observed ?? []).filter((kind) => !NOT_STEPS.includes(kind));
}

/** Interrupts a server right after a step, such as a promise or a decision, before the others know of it. */
const interruptedSteps: Pattern = (context) => {
  const { draws, profile } = context;
  const fault = draws.chance(0.5) ? quickRestart(context, 'sender') : outage(context, 'sender');
  const observe = draws.pick(stepsOf(profile));
  return [{ ...after(context, observe, [10, 60]), ...(draws.chance(0.5) && { when: { observe } }), ...fault, max: 1 }];
};

const deposedWriter: Strategy = {
  name: 'deposed-writer',
  faults: [[isolatedLeaders, 1]],
  clients: [[thenIdle, 1]],
  length: [8, 20],
  liveness: 'healed',
};

const repairedLogs: Strategy = {
  name: 'repaired-logs',
  faults: [
    [leaderChurn, 1],
    [deafLeaders, 0.7],
    [shortLeadership, 0.5],
    [finalRestart, 1],
  ],
  clients: [
    [impatientClients, 1],
    [busyClients, 1],
  ],
  length: [10, 24],
  liveness: 'healed',
};

const resentEntries: Strategy = {
  name: 'resent-entries',
  faults: [
    [slowCommits, 1],
    [lateAcknowledgements, 1],
    [restartWithoutLeader, 1],
  ],
  clients: [[impatientClients, 1]],
  sizes: [3],
  length: [20, 30],
  liveness: 'healed',
};

const contestedVotes: Strategy = {
  name: 'contested-votes',
  faults: [
    [restartedVoters, 1],
    [bridges, 0.7],
    [leaderChurn, 1],
    [shortLeadership, 0.5],
  ],
  clients: [[steadyClients, 1]],
  liveness: 'none',
};

const snapshots: Strategy = {
  name: 'snapshots',
  faults: [
    [laggingNode, 1],
    [interruptedSnapshots, 1],
    [finalRestart, 0.5],
  ],
  clients: [
    [thenIdle, 1],
    [busyClients, 1],
  ],
  length: [10, 24],
  liveness: 'healed',
};

const reportedSteps: Strategy = {
  name: 'reported-steps',
  faults: [
    [interruptedSteps, 1],
    [interruptedSteps, 0.5],
    [bridges, 0.3],
  ],
  clients: [[steadyClients, 1]],
  length: [8, 20],
  liveness: 'healed',
};

/**
 * A follower that restarts may start an election at once, so the isolated leader has a successor before any of its own
 * timeouts has expired.
 */
const restartBesideIsolation: Pattern = (context) => {
  const { draws, time, leader, from, until } = context;
  const faults: Document[] = [];
  for (let start = from + draws.between(0.2, 0.5); start + 1 < until; start += draws.between(2, 3)) {
    const at = time.exactly(start);
    faults.push({ at, isolate: leader, for: time.random(1, 1.5) }, { at, ...quickRestart(context, 'follower') });
  }
  return faults;
};

/** Each leader returns with entries that nobody else has, just when its successor is cut off. */
const leadersInTurn: Pattern = ({ draws, time, leader, from, until }) => {
  const faults: Document[] = [];
  for (let start = from + 1; start + 1 < until;) {
    const length = draws.between(1.5, 3);
    faults.push({ at: time.exactly(start), isolate: leader, for: time.exactly(length) });
    start += length;
  }
  return faults;
};

const hastySuccessor: Strategy = {
  name: 'hasty-successor',
  faults: [[restartBesideIsolation, 1]],
  clients: [[roamingReaders, 1]],
  prefersFastHardware: true,
  sizes: [3],
  length: [2, 4],
  liveness: 'none',
};

const alternatingLeaders: Strategy = {
  name: 'alternating-leaders',
  faults: [[leadersInTurn, 1]],
  clients: [[slowClients, 1]],
  prefersFastHardware: true,
  sizes: [3],
  length: [10, 16],
  liveness: 'none',
};

/** Returns the strategies that suit what the probe saw, in the order of their turns. */
export function reportedStrategies(profile: Profile, { scenario }: BaseScenario): readonly Strategy[] {
  const observed = profile.programs?.observed;
  if (observed === undefined) return [];
  // The probe may be too short to see a snapshot.
  const mayRestore = observed.includes('apply') && scenario.protocol.observes?.includes(SNAPSHOT);
  return [
    ...(profile.hasLeader ? [deposedWriter, repairedLogs, contestedVotes, resentEntries] : []),
    ...(profile.hasLeader && profile.cost !== undefined ? [hastySuccessor, alternatingLeaders] : []),
    ...(mayRestore ? [snapshots] : []),
    ...(stepsOf(profile).length > 0 ? [reportedSteps] : []),
  ];
}
