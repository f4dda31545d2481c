import { applyCommand, defineProtocol, earlierResult, emptyState, Node } from 'splitbrain';

class Server extends Node {
  state = emptyState();

  onRequest(client, request) {
    if (this.work('Serve', this.draw(this.options.service), { client, request })) return;
    this.mark('refused');
    this.reply(client, request, { outcome: 'redirect', hint: null });
  }

  onServeTimeout({ client, request }) {
    const result = earlierResult(this.state, request) ?? applyCommand(this.options.model, this.state, request);
    this.reply(client, request, result);
  }

  reply(client, { session, sequence }, result) {
    this.send(client, { type: 'Reply', session, sequence, result });
  }
}

export default defineProtocol({
  name: 'queue',
  about: 'A server with a bounded request queue.',
  node: Server,
  nodes: 1,
  receives: { Request: true },
  timers: { Serve: true },
  capacity: ({ workers, queue }) => ({ workers, queue }),
  options: {
    workers: { kind: 'count', about: 'Concurrent requests.', default: 2, atLeast: 1 },
    queue: { kind: 'count', about: 'The maximum queue length.', default: 5 },
    service: { kind: 'durations', about: 'The service time.', default: '5..15ms' },
  },
  marks: { refused: 'The queue was full.' },
  workloads: ['counter'],
  promises: () => ['linearizable'],
  survives: ['pause'],
});
