import { describe, expect, it } from 'vitest';
import { appendEntries, CLIENT, entry, id, type Options, request, requestVote, Server, stored } from './server.ts';

const READ = request(9, { f: 'read', value: null });

const hasReplied = (server: Server) => server.taken('Reply').length > 0;
const readsAlone = (server: Server) => hasReplied(server.receive(CLIENT, READ));

/** Delivers the followers' replies to the latest round. By default, they complete a majority and have the whole log. */
function confirm(
  server: Server,
  { followers = [1, 2], round = server.raft.round, index = server.raft.log.length } = {},
) {
  for (const follower of followers) server.receive(follower, stored(server.raft.currentTerm.value, index, round));
  return server;
}

describe('a read index (thesis, section 6.4)', () => {
  const options = { reads: 'read-index', checkQuorum: true };
  const reading = () => confirm(new Server({ options }).elected()).receive(CLIENT, READ);

  it('needs a majority to confirm the leader', () => {
    const server = reading();
    expect(hasReplied(confirm(server, { followers: [1, 1] }))).toBe(false);
    expect(hasReplied(confirm(server, { followers: [2] }))).toBe(true);
    expect(server.terms).toHaveLength(1);
  });

  it('is not confirmed by a round that began before the read', () => {
    expect(hasReplied(confirm(reading(), { followers: [3, 4], round: 1 }))).toBe(false);
  });

  it('does not answer a later read together with an earlier one', () => {
    const server = reading().receive(CLIENT, { ...READ, sequence: 10 });
    expect(confirm(server, { round: 2 }).taken('Reply')).toMatchObject([{ sequence: 9 }]);
    expect(confirm(server, { round: 3 }).taken('Reply')).toMatchObject([{ sequence: 10 }]);
  });

  it.each([false, true])('waits for the commit of an entry of the current term (textbook: %s)', (textbook) => {
    const server = new Server({ term: 1, log: [entry(1, 5)], options: { ...options, textbook } }).elected();
    expect(hasReplied(confirm(server.receive(CLIENT, READ), { index: 1 }))).toBe(false);
    expect(confirm(server).taken('Reply')).toMatchObject([{ result: { value: 5 } }]);
  });

  it('is dropped by a leader that steps down', () => {
    const server = confirm(new Server({ options }).elected().receive(CLIENT, READ), { index: 0 });
    expect(hasReplied(server.receive(1, appendEntries(2, [1, 1], [], 1)))).toBe(false);
  });

  it('is never used for a write', () => {
    expect(reading().receive(CLIENT, request(10)).terms).toHaveLength(2);
  });
});

const LEASES = { reads: 'lease', checkQuorum: true, clockDrift: 0.2 };

describe('a lease (thesis, section 6.4.1)', () => {
  const elected = (options: Options = {}) => new Server({ options: { ...LEASES, ...options } }).elected();

  it('runs from the sending of a round, and allows for a slow leader and a fast follower', () => {
    // While the leader's clock counts 100 ms at a rate of 0.8, a follower's counts its timeout of 150 ms at 1.2.
    const leased = () => confirm(elected().at(40_000));
    expect(readsAlone(leased().at(99_999))).toBe(true);
    expect(readsAlone(leased().at(100_000))).toBe(false);
  });

  it('is renewed only by a majority', () => {
    const renewedBy = (...followers: number[]) => {
      const server = confirm(elected()).at(50_000);
      server.raft.onHeartbeatTimeout();
      return confirm(server, { followers }).at(120_000);
    };
    expect(readsAlone(renewedBy(1))).toBe(false);
    expect(readsAlone(renewedBy(1, 2))).toBe(true);
  });

  it('is not granted unless followers withhold their votes', () => {
    expect(readsAlone(confirm(elected({ checkQuorum: false })))).toBe(false);
  });

  it('allows no read before an entry of the current term is committed', () => {
    const server = confirm(elected(), { index: 0 });
    expect(readsAlone(server)).toBe(false);
    expect(hasReplied(confirm(server))).toBe(true);
  });

  it('ends for the rest of the term with a TimeoutNow, even if the transfer is aborted', () => {
    const server = confirm(elected()).receive(0, { type: 'Reconfigure', change: 'transfer', node: id(1) });
    server.raft.onTransferTimeout();
    server.raft.onHeartbeatTimeout();
    expect(readsAlone(confirm(server))).toBe(false);
  });

  it('ends with the term', () => {
    const server = confirm(elected());
    expect(server.status.lease).toBe(true);
    expect(server.receive(1, appendEntries(2, [1, 1])).status.lease).toBeUndefined();
    expect(server.elected().status.lease).toBeUndefined();
  });
});

describe('a server withholds its vote while a lease may be valid', () => {
  const started = () => new Server({ options: { ...LEASES, failoverOnDisconnect: true } });
  const following = () =>
    started()
      .at(1_000_000)
      .receive(1, appendEntries(1, [0, 0]));
  const votes = (server: Server, transfer = false) =>
    server.receive(2, { ...requestVote(5, 9, 4), transfer }).status.votedFor === 2;

  it('for the minimum election timeout after a heartbeat', () => {
    expect(votes(following().at(1_149_999))).toBe(false);
    expect(votes(following().at(1_150_000))).toBe(true);
  });

  it('for the minimum election timeout after a restart', () => {
    expect(votes(started().at(149_999))).toBe(false);
    expect(votes(started().at(150_000))).toBe(true);
  });

  it("even if the leader's connection closes", () => {
    const server = following();
    server.raft.onConnectionReset(id(1));
    expect(votes(server)).toBe(false);
  });

  it('if it is the leader', () => {
    expect(votes(started().at(1_000_000).elected())).toBe(false);
  });

  it('unless the leader has asked for the election', () => {
    expect(votes(following(), true)).toBe(true);
  });
});

describe('the quorum check (thesis, section 6.2)', () => {
  it('deposes a leader unless a majority has replied since the previous check', () => {
    const server = new Server({ options: { checkQuorum: true } }).elected();
    expect(server.host.timers.get('Quorum')).toBe(300_000);
    confirm(server.at(300_000)).raft.onQuorumTimeout();
    expect(server.status.role).toBe('leader');
    confirm(server.at(600_000), { followers: [1] }).raft.onQuorumTimeout();
    expect(server.status).toMatchObject({ role: 'follower', leader: null });
  });
});
