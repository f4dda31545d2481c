import { Node } from 'splitbrain';

/** Polls its peers and counts the rounds without a response. */
export default class Detector extends Node {
  missed = new Map(this.peers.map((peer) => [peer, 0]));

  onStart() {
    this.setTimer('Round', Math.floor(this.random() * 50_000));
  }

  onRoundTimeout() {
    for (const [peer, rounds] of this.missed) {
      this.missed.set(peer, rounds + 1);
      if (rounds + 1 === 12) this.observe({ kind: 'suspect', suspect: peer });
    }
    this.broadcast({ type: 'Probe' });
    this.setTimer('Round', 50_000);
  }

  onProbe(from) {
    this.send(from, { type: 'Alive' });
  }

  onAlive(from) {
    if (this.missed.get(from) >= 12) this.observe({ kind: 'trust', trusted: from });
    this.missed.set(from, 0);
  }
}
