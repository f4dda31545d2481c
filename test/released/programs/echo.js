// echo.js
import { defineProtocol, Node } from 'splitbrain';
import { completedOnce } from './completed-once.js';

export class Echo extends Node {
  round = 1;

  onStart() {
    this.ping();
  }

  ping() {
    const next = this.nodes[(this.id + 1) % this.nodes.length];
    this.send(next, { type: 'Ping', round: this.round });
    this.setTimer('Retry', this.options.retry);
  }

  onPing(from, { round }) {
    this.send(from, { type: 'Pong', round });
  }

  onPong(_from, { round }) {
    if (round !== this.round) return; // Ignore late and duplicate responses.
    this.observe({ kind: 'echo:completed', round });
    this.round += 1;
    this.ping();
  }

  onRetryTimeout() {
    this.mark('retried');
    this.ping();
  }
}

export default defineProtocol({
  name: 'echo',
  about: 'Nodes ping each other and retry after a timeout.',
  nodes: 3,
  node: Echo,
  receives: { Ping: true, Pong: true },
  timers: { Retry: true },
  options: { retry: { kind: 'duration', about: 'The retry timeout.', default: '20ms' } },
  marks: { retried: 'A ping timed out.' },
  properties: [completedOnce],
});
