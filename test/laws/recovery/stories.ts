// Short scenarios that each built-in protocol survives. Their options bring the protocol's rarer messages and timers into play.

import type { Fields } from '../model/scenario.ts';

export interface Story {
  readonly protocol: string;
  readonly options?: Fields;
  readonly nodes?: number | Fields;
  /** These replace the fields of the usual clients. */
  readonly clients?: Fields;
  readonly faults: readonly Fields[];
}

type Setup = Pick<Story, 'options' | 'nodes' | 'clients'>;

const crash = (target: unknown, lasts = '600ms') => [{ at: '700ms', crash: target, for: lasts }];
const isolate = (target: string) => [{ at: '700ms', isolate: target, for: '600ms' }];

function storiesOf(protocol: string, setup: Setup, ...plots: readonly Fields[][]): Story[] {
  return plots.map((faults) => ({ protocol, ...setup, faults }));
}

/** Paxos decides within milliseconds, so its faults come at once. */
function paxos(setup: Setup, ...plots: readonly Fields[][]): Story[] {
  return storiesOf('paxos', setup, ...plots.map((faults) => faults.map((fault) => ({ ...fault, at: '1ms' }))));
}

/** A fault must outlast the detector's timeouts. */
function detector(protocol: string, setup: Setup): Story[] {
  return storiesOf(protocol, setup, crash('n1', '2s'), crash('n1', 'forever'));
}

/** The coordinator crashes when it has decided, and its participants are in doubt. */
const IN_DOUBT = {
  when: { observe: 'transaction:decided', node: 'coordinator1', nth: 10 },
  crash: 'coordinator1',
  for: '600ms',
};

function commit(protocol: string): Story[] {
  const twoCoordinators = { nodes: { coordinator: 2, participant: 2 } };
  return [
    ...storiesOf(protocol, { nodes: 2 }, crash('participant1'), [IN_DOUBT]),
    ...storiesOf(protocol, twoCoordinators, crash('coordinator1')),
  ];
}

const THREE = { nodes: 3 };
const ADDITION = { at: '1500ms', reconfigure: { add: 'n4' } };

export const MAIN_STORIES: readonly Story[] = [
  ...paxos(THREE, crash('n1'), crash('n3'), crash('all'), isolate('n1'), isolate('n3')),
  ...paxos({ nodes: { proposer: 2, acceptor: 3, learner: 1 } }, crash('proposer1'), isolate('learner1')),

  ...storiesOf('raft', THREE, crash('leader'), isolate('leader'), crash('all'), crash('leader', 'forever')),
  ...storiesOf('raft', THREE, [...crash('follower'), ADDITION], [{ at: '700ms', stop: 'leader', for: '600ms' }]),
  ...storiesOf('raft', { ...THREE, options: { snapshotEvery: 3, trailingEntries: 0 } }, crash('follower')),
  ...storiesOf('raft', { ...THREE, clients: { count: 0 } }, crash('leader')),

  ...commit('two-phase-commit'),
  ...storiesOf('two-phase-commit', { nodes: 2 }, isolate('participant1')),

  ...storiesOf('primary-backup', {}, crash('primary'), crash('n2'), crash('view1'), isolate('primary')),
  ...storiesOf('primary-backup', { options: { detector: 'phi-accrual', failback: true } }, isolate('n1')),
  ...storiesOf('primary-backup', { options: { detector: 'swim', lease: '50ms' } }, crash('primary')),
  ...storiesOf(
    'primary-backup',
    { nodes: { replica: 2, 'view-service': 3 }, options: { backups: 1 } },
    crash({ all: 'view-service' }),
  ),

  ...detector('heartbeat', THREE),
  ...storiesOf('heartbeat', THREE, isolate('n1')),
  ...detector('heartbeat', { ...THREE, options: { mode: 'ping' } }),
  ...detector('heartbeat', { ...THREE, options: { timeout: '250ms' } }),
];

export const OTHER_STORIES: readonly Story[] = [
  ...storiesOf('multi-paxos', THREE, crash('leader'), isolate('follower')),
  ...storiesOf('zab', THREE, crash('leader'), isolate('follower')),
  ...storiesOf('pbft', {}, crash('primary')),
  ...commit('three-phase-commit'),
  ...storiesOf('chain-replication', {}, crash('head'), crash('tail')),
  ...storiesOf('quorum-replication', THREE, crash('n1')),
  ...storiesOf('multi-primary', THREE, crash('n1'), isolate('n1')),
  ...storiesOf('hash-ring', { nodes: 4 }, crash('n1')),
  ...storiesOf('checkpointing', {}, crash('n1')),
  ...storiesOf('load-balancer', {}, crash('server1'), crash('balancer1')),
  ...detector('phi-accrual', THREE),
  ...detector('swim', THREE),
  ...detector('diagnosis', {}),
];
