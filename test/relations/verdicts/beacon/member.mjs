import { BEAT_MS, Beacon, definitionFor } from './beacon.mjs';

/** Takes the library as an argument, because some tests use its source and others its build. */
export function protocolFor(cell, { defineProtocol, Node }) {
  const { check, hasMistake } = cell;

  class Member extends Node {
    starts = this.disk.cell('starts', 0);

    onStart() {
      this.starts.value += 1;
      const isBroken = hasMistake && this.starts.value > 1;
      const host = {
        index: this.id,
        peers: this.peers,
        becomes: (role) => this.becomes(role, { epoch: 1 }),
        judge: (peer, isSuspected) =>
          this.observe(isSuspected ? { kind: 'suspect', suspect: peer } : { kind: 'trust', trusted: peer }),
      };
      this.beacon = new Beacon(host, check, isBroken);
      this.disk.cell('state', 0).value = isBroken ? this.id + 1 : 0;
      if (check === 'all-decided' && !isBroken) this.observe({ kind: 'commit', index: 1, epoch: 1 });
      if (check === 'some-decided') {
        const slot = this.starts.value;
        this.observe({ kind: 'paxos:vote', slot });
        if (!isBroken) this.observe({ kind: 'paxos:learn', slot });
      }
      this.onTickTimeout();
    }

    onTickTimeout() {
      this.mark(this.beacon.isBroken ? 'broken' : 'healthy');
      this.beacon.tick();
      this.broadcast({ type: 'Beat' });
      this.setTimer('Tick', BEAT_MS * 1000);
    }

    onBeat(from) {
      this.beacon.hear(from);
    }

    onRequest(client, { session, sequence }) {
      const value = this.beacon.serve();
      if (value !== null) this.send(client, { type: 'Reply', session, sequence, result: { outcome: 'ok', value } });
    }
  }

  return defineProtocol({
    ...definitionFor(cell),
    node: Member,
    receives: { Beat: true, Request: true },
    timers: { Tick: true },
    disk: ['starts', 'state'],
    isDetector: check.includes('strong'),
    ...(check === 'converged' && { convergesOn: (world, node) => world.diskOf(node).cell('state', 0).value }),
    ...(check === 'all-decided' && { ballots: { role: 'node', messages: ['Beat'] } }),
  });
}
