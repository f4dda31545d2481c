// A durable register on one server, which ignores all requests while it warms up after a restart.
import { applyCommand, defineProtocol, earlierResult, emptyState, Node } from 'splitbrain';

class Server extends Node {
  state = this.disk.cell('state', emptyState());
  hasStarted = this.disk.cell('hasStarted', false);
  readyAt = 0;

  onStart() {
    if (this.hasStarted.value) this.readyAt = this.now() + this.options.warmUp;
    this.hasStarted.value = true;
  }

  onRequest(client, request) {
    const isIgnored = this.options.servesReads ? request.operation.f !== 'read' : true;
    if (isIgnored && this.now() < this.readyAt) return;
    const state = this.state.value;
    const result = earlierResult(state, request) ?? applyCommand(this.options.model, state, request);
    this.state.value = state;
    this.send(client, { type: 'Reply', session: request.session, sequence: request.sequence, result });
  }
}

export default defineProtocol({
  name: 'warm-up',
  about: 'A register that is slow to restart.',
  node: Server,
  nodes: 1,
  receives: { Request: true },
  timers: {},
  disk: ['state', 'hasStarted'],
  options: {
    warmUp: { kind: 'duration', about: 'How long requests are ignored after a restart.', default: '5s' },
    servesReads: { kind: 'flag', about: 'Whether reads are served meanwhile.', default: false },
  },
  workloads: ['register'],
  promises: () => ['linearizable'],
  liveness: ['progress'],
});
