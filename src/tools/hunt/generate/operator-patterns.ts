// Patterns of commands that an operator gives. Durations are multiples of the protocol's timeout.
import { RETRY_INTERVAL } from '../../../core/faults/verbs/reconfigure.ts';
import type { Document } from '../../../core/scenario/index.ts';
import type { Pattern, PatternContext } from './pattern.ts';

export const leadershipTransfers: Pattern = ({ time, leader, replicas }) =>
  leader === null
    ? []
    : replicas.map((node) => ({
        reconfigure: { transfer: node },
        once: true,
        every: time.random(3, 4 * replicas.length),
      }));

/**
 * Requests one transfer, possibly to a node that never returns. The operator then retries forever, and each attempt may
 * block the leader for a timeout, so the timeout must be well below the retry interval.
 */
export const oneTransfer: Pattern = ({ draws, time, leader, replicas, from, until }) =>
  leader === null || time.timeoutUs > RETRY_INTERVAL / 2
    ? []
    : [{ at: time.exactly(draws.between(from, until - 0.1)), reconfigure: { transfer: draws.pick(replicas) } }];

/** Adds a node that is already a member, as if an operator had repeated a command. The request must have no effect. */
export const repeatedAddition: Pattern = ({ draws, time, replicas, from, until }) => [
  {
    at: time.exactly(draws.between(from, (from + until) / 2)),
    reconfigure: { add: draws.pick(replicas) },
    expected: 'refused',
  },
];

/** Adds and removes members in quick succession, so that changes overlap with each other and with leader changes. */
export const membershipChanges: Pattern = (context) => {
  const { draws, time, from, until } = context;
  let at = draws.between(from, (from + until) / 2);
  return randomChanges(context, draws.pick([2, 3, 4, 6]), 2).flatMap((change) => {
    at += draws.logBetween(0.01, 4);
    return at < until ? [{ at: time.exactly(at), ...change }] : [];
  });
};

/** Changes several members at the start, so that the majorities of the old and the new membership need not overlap. */
export const earlyChanges: Pattern = (context) => {
  const { draws, time, from } = context;
  return randomChanges(context, draws.pick([2, 3, 4]), 1).map((change, index) => {
    return { at: time.exactly(from + 0.5 + 0.3 * index), ...change };
  });
};

/** Sends membership changes to a leader that has just lost its majority, so that a successor may never see them. */
export const changesInMinority: Pattern = (context) => {
  const { draws, time, leader, replicas, from } = context;
  if (leader === null) return [];
  const at = from + draws.between(1, 3);
  const minority = replicas.length >= 4 && draws.chance(0.6) ? [leader, 'any'] : [leader];
  const changes = randomChanges(context, draws.pick([1, 2, 2, 3]), 1);
  return [
    { at: time.exactly(at), partition: [minority, ['all']], for: time.random(1, 5) },
    ...changes.map((change) => ({ at: time.exactly(at + draws.logBetween(0.02, 0.3)), ...change })),
  ];
};

/** Returns a sequence of changes that leaves at least `fewest` members. */
function randomChanges({ draws, replicas }: PatternContext, count: number, fewest: number): readonly Document[] {
  const prefix = replicas[0]!.replace(/\d+$/, '');
  const members = [...replicas];
  let added = 0;
  return Array.from({ length: count }, () => {
    if (members.length > fewest && draws.chance(0.6)) {
      return { reconfigure: { remove: members.splice(members.indexOf(draws.pick(members)), 1)[0] } };
    }
    added += 1;
    members.push(`${prefix}${replicas.length + added}`);
    return { reconfigure: { add: members.at(-1) } };
  });
}

/** Restarts the servers gracefully, one at a time, as an operator does for an upgrade. */
export const rollingRestarts: Pattern = ({ draws, time, replicas, from, until }) => {
  const faults: Document[] = [];
  const step = draws.between(4, 8);
  for (let at = from + 1; at + step < until; at += step) {
    faults.push({
      at: time.exactly(at),
      stop: replicas[faults.length % replicas.length],
      grace: time.exactly(1),
      for: time.exactly(1.5),
    });
  }
  return faults;
};
