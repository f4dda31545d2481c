import { expect, it } from 'vitest';
import { project, scenarioOf, simulate } from '../async/simulate.ts';
import { isSupported } from './scenarios.ts';

const BYTES = 800_000;
const BYTES_PER_SECOND = 100_000;

const sink = `import net from 'node:net';
  net.createServer((socket) => {
    const start = Date.now();
    let [bytes, last, longestGap] = [0, start, 0];
    socket.on('data', (data) => {
      [bytes, longestGap, last] = [bytes + data.length, Math.max(longestGap, Date.now() - last), Date.now()];
    });
    socket.on('end', () => console.log(JSON.stringify({ bytes, seconds: (Date.now() - start) / 1000, longestGap })));
  }).listen(7000);`;

it.runIf(isSupported).each([
  ['exits', '', []],
  ['is killed', 'sleep 100', [{ at: '1s', kill: 'sender', for: 'forever' }]],
])('the send buffer of a process that %s crosses the link at its rate', async (_, rest, faults) => {
  const script = `head -c ${BYTES} /dev/zero >/dev/tcp/sink/7000; ${rest}`;
  const scenario = await scenarioOf(project({ 'sink.mjs': sink }), {
    protocol: {
      speaks: 'sockets',
      run: { sink: './sink.mjs', sender: { run: ['bash', '-c', script], after: 'sink' } },
    },
    nodes: undefined,
    network: { bandwidth: `${BYTES_PER_SECOND / 1000}KB/s` },
    faults,
    run: { for: '12s', settle: '1s', tests: [] },
  });
  const { bytes, seconds, longestGap } = JSON.parse(simulate(scenario).output[0]!);
  expect(bytes).toBe(BYTES);
  expect(seconds).toBeGreaterThan(BYTES / BYTES_PER_SECOND);
  expect(longestGap).toBeLessThan(500);
});
