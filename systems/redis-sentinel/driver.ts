// Reports a Sentinel as ready when it knows every replica and every other Sentinel.
import { connect } from 'node:net';
import type { AsyncNode } from 'splitbrain';

function readInfo(): Promise<string> {
  return new Promise((resolve) => {
    let text = '';
    const socket = connect(26379, 'localhost').setEncoding('utf8');
    socket.on('data', (chunk) => {
      text += chunk;
      if (text.endsWith('\r\n\r\n')) socket.destroy();
    });
    socket.on('error', () => {}).on('close', () => resolve(text));
    socket.write('INFO sentinel\r\n');
  });
}

export default async function (node: AsyncNode) {
  const { servers, sentinels } = node.options;
  while (node.incarnation === 1 && !(await readInfo()).includes(`slaves=${servers - 1},sentinels=${sentinels}`))
    await new Promise((resolve) => setTimeout(resolve, 250));
  node.mark('ready');
}
