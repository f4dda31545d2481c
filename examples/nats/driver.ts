// Keeps the set of the g-set workload in a JetStream stream with three replicas. Each element has its own subject.
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AsyncNode } from 'splitbrain';

interface Response {
  readonly seq?: number;
  readonly config?: object;
  readonly cluster?: { readonly leader?: string };
  readonly state?: { readonly subjects?: Record<string, number> };
}

/** Sends one request in NATS's text protocol to the server on this node. Returns null if no response arrives. */
function request(subject: string, payload: unknown): Promise<Response | null> {
  return new Promise((resolve) => {
    const inbox = `inbox.${crypto.randomUUID()}`;
    const body = JSON.stringify(payload);
    const socket = connect(4222, 'localhost').setEncoding('utf8');
    const timer = setTimeout(() => socket.destroy(), 1000);
    let received = '';
    socket.write(
      `CONNECT {"verbose":false}\r\nSUB ${inbox} 1\r\nPUB ${subject} ${inbox} ${body.length}\r\n${body}\r\n`,
    );
    socket.on('data', (text) => {
      received += text;
      const response = /^MSG .*\r\n(.*)\r\n/m.exec(received)?.[1];
      if (response === undefined) return;
      resolve(JSON.parse(response));
      socket.end();
    });
    socket.on('error', () => {});
    socket.on('close', () => {
      clearTimeout(timer);
      resolve(null);
    });
  });
}

export default async function (node: AsyncNode) {
  node.serve(async ({ f, value }) => {
    if (f === 'add') {
      const acknowledgement = await request(`set.${value}`, value);
      return acknowledgement?.seq ? { outcome: 'ok', value: null } : { outcome: 'unknown' };
    }
    const info = await request('$JS.API.STREAM.INFO.SET', { subjects_filter: '>' });
    if (!info?.cluster?.leader) return { outcome: 'redirect', hint: null };
    const subjects = Object.keys(info.state?.subjects ?? {});
    return { outcome: 'ok', value: subjects.map((subject) => Number(subject.slice('set.'.length))) };
  });

  // Creating a stream is idempotent. If the cluster has lost the stream, the final reads find it empty.
  const stream = { name: 'SET', subjects: ['set.*'], num_replicas: 3, storage: 'file' };
  while (node.name === 'n1' && !(await request('$JS.API.STREAM.CREATE.SET', stream))?.config) await sleep(100);
}
