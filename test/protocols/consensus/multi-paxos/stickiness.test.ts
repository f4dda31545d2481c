import { describe, expect, it } from 'vitest';
import type { Promised } from '../../../../src/protocols/consensus/multi-paxos/messages.ts';
import { hardCase } from '../../../core/runner/scenario-of.ts';
import { ballot, command, ReplicaByHand } from './replica.ts';

const MIN_TIMEOUT = 150_000;

const prepare = { type: 'Prepare', ballot: ballot(7, 2), first: 1 } as const;
const heartbeat = { type: 'Heartbeat', ballot: ballot(1, 1), chosen: 0 } as const;
const accept = { type: 'Accept', ballot: ballot(1, 1), first: 1, commands: [command(1)] } as const;

const promised = (replica: ReplicaByHand) => replica.taken<Promised>('Promise', 2).length === 1;

describe('a replica with an active leader', () => {
  it.each([heartbeat, accept])('ignores candidates until the minimum leader timeout has passed', (word) => {
    const replica = new ReplicaByHand().receive(1, word);
    replica.host.time = MIN_TIMEOUT - 1;
    replica.receive(2, prepare);
    expect(promised(replica)).toBe(false);
    expect(replica.marked('prepare-disregarded')).toBe(true);
    expect(replica.status).toMatchObject({ leader: 1, ballot: ballot(1, 1) });
    replica.host.time = MIN_TIMEOUT;
    expect(promised(replica.receive(2, prepare))).toBe(true);
  });

  it('still rejects a candidate whose ballot is below its promise', () => {
    const replica = new ReplicaByHand().receive(1, heartbeat).receive(2, { ...prepare, ballot: ballot(0, 2) });
    expect(replica.taken('Rejected', 2)).toHaveLength(1);
  });

  it('accepts candidates once it has timed out on its leader', () => {
    const replica = new ReplicaByHand().receive(1, heartbeat);
    replica.replica.onLeaderTimeout();
    expect(promised(replica.receive(2, prepare))).toBe(true);
  });
});

describe('candidates are accepted', () => {
  it('by a replica that has restarted or has promised another candidate', () => {
    expect(promised(new ReplicaByHand().receive(1, heartbeat).restart().receive(2, prepare))).toBe(true);
    const replica = new ReplicaByHand().receive(3, { ...prepare, ballot: ballot(6, 3) });
    expect(promised(replica.receive(2, prepare))).toBe(true);
  });

  it('by a leader only if it has lost contact with a majority', () => {
    const replica = new ReplicaByHand().elected();
    for (const from of [3, 4]) replica.receive(from, { type: 'HeartbeatReply', ballot: ballot(1, 0) });
    replica.host.time = MIN_TIMEOUT - 1;
    expect(promised(replica.receive(2, prepare))).toBe(false);
    expect(replica.status.role).toBe('leader');
    replica.receive(3, { type: 'HeartbeatReply', ballot: ballot(1, 0) });
    replica.host.time = MIN_TIMEOUT;
    expect(promised(replica.receive(2, prepare))).toBe(true);
    expect(replica.status.role).toBe('follower');
  });
});

describe('a leader rejected by a replica that was partitioned', () => {
  const refusal = { type: 'Rejected', ballot: ballot(1, 0), promised: ballot(5, 4) } as const;

  it('starts a higher ballot immediately if it still has a majority', () => {
    const replica = new ReplicaByHand().elected();
    replica.taken('Prepare');
    replica.receive(4, refusal);
    expect(replica.status).toMatchObject({ role: 'candidate', ballot: ballot(6, 0) });
  });

  it('waits for another leader if it has lost its majority', () => {
    const replica = new ReplicaByHand().elected();
    replica.host.time = MIN_TIMEOUT;
    expect(replica.receive(4, refusal).status.role).toBe('follower');
  });

  it('receives promises from its followers', () => {
    const replica = new ReplicaByHand().receive(1, heartbeat).receive(1, { ...prepare, ballot: ballot(6, 1) });
    expect(replica.taken('Promise')).toHaveLength(1);
  });
});

it('a follower that receives no messages does not depose the leader', () => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const { trace, result } = hardCase(
      seed,
      'protocol: multi-paxos',
      'nodes: 3',
      'network: { latency: 5..15ms }',
      'run: { for: 6s, settle: 3s }',
      'faults: [{ at: 2s, block: { from: [n1, n2], to: n3 }, for: forever }, { at: 500ms, pause: n3, for: 700ms }]',
    );
    expect(result.violations).toEqual([]);
    expect(
      trace.filter(({ kind, role, timeUs }) => kind === 'role' && role === 'leader' && timeUs > 2_000_000),
    ).toEqual([]);
    expect(result.metrics['available-time']![0]!.value).toBeGreaterThan(0.85);
  }
});
