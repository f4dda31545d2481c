import { expect, it } from 'vitest';
import { project, scenarioOf, simulate } from '../async/simulate.ts';

/** Returns the seconds that an upload of 100 KB takes at 10 KB/s. Headers add 6% to the 10 seconds of data. */
async function uploadSeconds(fault: object, beforeWriting: string, byte = 120): Promise<number> {
  const directory = project({
    'server.ts': `import net from 'node:net'; net.createServer((socket) => socket.resume()).listen(7000);`,
    'client.ts': `import fs from 'node:fs'; import net from 'node:net';
      const socket = net.connect(7000, 'server1', () => {
        const start = Date.now();
        ${beforeWriting}
        socket.end(Buffer.alloc(100_000, ${byte})).on('end', () => console.log((Date.now() - start) / 1000)).resume();
      });`,
  });
  const faults = [{ at: '0s', link: { from: 'client1', to: 'server1' }, rate: '10KB/s', for: '60s', ...fault }];
  const protocol = { main: { server: './server.ts', client: './client.ts' } };
  const fields = { protocol, faults, disk: { sync: '5ms' }, run: { for: '60s' } };
  return Number(simulate(await scenarioOf(directory, fields)).output[0]);
}

it.each([
  ['on an otherwise healthy link', 11, {}, ''],
  ['with a round trip above the minimum timeout', 13, { delay: '600ms' }, ''],
  ['with loss', 13, { loss: '5%' }, ''],
  ['after a synchronous sync', 11, {}, `fs.writeFileSync('file', 'x', { flush: true });`],
])('an upload takes the time that the bandwidth allows, %s', async (_, limit, fault, beforeWriting) => {
  const seconds = await uploadSeconds(fault, beforeWriting);
  expect(seconds).toBeGreaterThan(10);
  expect(seconds).toBeLessThan(limit);
});

it('an upload of zeros takes as long as one of letters', async () => {
  expect(await uploadSeconds({}, '', 0)).toBe(await uploadSeconds({}, ''));
});

it('a lost segment is sent again soon after the limit has ended, and not when its queue would have drained', async () => {
  expect(await uploadSeconds({ loss: '20%', for: '2s' }, '')).toBeLessThan(4);
});
