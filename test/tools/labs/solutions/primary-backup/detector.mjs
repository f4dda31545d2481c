import { Node } from 'splitbrain';

const TIMEOUT = 500_000;

export default class Detector extends Node {
  suspected = new Set();

  onStart() {
    for (const peer of this.peers) this.setTimer('Silence', TIMEOUT, peer);
    this.onBeatTimeout();
  }

  onBeatTimeout() {
    this.broadcast({ type: 'Heartbeat' });
    this.setTimer('Beat', 100_000);
  }

  onHeartbeat(from) {
    if (this.suspected.delete(from)) this.observe({ kind: 'trust', trusted: from });
    this.setTimer('Silence', TIMEOUT, from);
  }

  onSilenceTimeout(peer) {
    this.suspected.add(peer);
    this.observe({ kind: 'suspect', suspect: peer });
  }
}
