import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { project, scenarioOf, simulate } from './simulate.ts';

const PRELUDE = `
import dgram from 'node:dgram';
import { once } from 'node:events';
import http from 'node:http';
import net from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
const host = '127.0.0.1';
const server = http.createServer((req, res) => setTimeout(() => res.end(), Number(req.url.slice(1))));
await once(server.listen(0, host), 'listening');
const { port } = server.address();
process.on('exit', (code) => console.log('exit', code));
const onStop = (action) => process.on('SIGTERM', action);
`;
const SIGNAL = `
if (process.env.SIGNALS_ITSELF) process.kill(process.pid, 'SIGTERM');`;

const CASES = {
  'without a listener': '',
  'that closes its server': `onStop(() => server.close(() => console.log('closed')));`,
  'that calls exit': 'onStop(() => process.exit(3));',
  'that removes its listener and repeats the signal': `
    process.once('SIGTERM', () => {
      console.log('stopping', process.kill(process.pid, 0));
      process.kill(process.pid, 'SIGTERM');
      console.log('survived');
    });`,
  'that passes it on as another signal': `
    process.on('SIGINT', (...signal) => (console.log(...signal), server.close()));
    onStop(() => console.log('sent', process.kill(process.pid, 2)));`,
  'that leaves its server open': `onStop(() => setTimeout(() => (console.log('alive'), process.exit()), 50).unref());`,
  'with a request in flight': `
    http.get({ host, port, path: '/300', agent: false }, (res) => console.log(res.resume().statusCode));
    await once(server, 'request');
    onStop(() => server.close());`,
  'with an idle connection in its agent': `
    await once((await once(http.get({ host, port, path: '/0' }), 'response'))[0].resume(), 'end');
    server.on('connection', (socket) => socket.unref()).closeIdleConnections();
    await sleep(50);
    await once((await once(http.get({ host, port, path: '/0' }), 'response'))[0].resume(), 'end');
    onStop(() => server.unref());`,
  'with more work before the exit': `
    process.once('beforeExit', () => setTimeout(() => console.log('late'), 5));
    onStop(() => server.close());`,
  'with handles that are not referenced': `
    setInterval(() => {}, 10).unref();
    sleep(60_000, null, { ref: false });
    AbortSignal.timeout(60_000);
    dgram.createSocket('udp4').bind(0, host).unref();
    net.createServer().listen(0, host).unref();
    onStop(() => server.close());`,
};

describe('SIGTERM has the same effect as in Node on a program', () => {
  it.each(Object.entries(CASES))('%s', async (_, body) => {
    const directory = project({ 'main.mjs': PRELUDE + body + SIGNAL });
    const env = { SIGNALS_ITSELF: '1' };
    const real = spawnSync(process.execPath, ['main.mjs'], { cwd: directory, env, encoding: 'utf8' });
    const fields = {
      protocol: { main: './main.mjs' },
      faults: [{ at: '200ms', stop: 'n1' }],
      run: { for: '3s', settle: 0 },
    };
    const { output, result } = simulate(await scenarioOf(directory, fields));
    expect([real.stderr, result.violations, result.inconclusive]).toEqual(['', [], []]);
    expect(output).toEqual(real.stdout.split('\n').slice(0, -1));
  });
});

it('a script that kills itself without a `stop` fault fails', async () => {
  const { result } = simulate(await scenarioOf(project({ 'main.ts': "process.kill(process.pid, 'SIGKILL');" })));
  expect(result.violations[0]!.message).toContain('ended itself with SIGKILL');
});

it('a script that opens a udp6 socket is inconclusive', async () => {
  const directory = project({ 'main.ts': "import dgram from 'node:dgram'; dgram.createSocket('udp6').bind(1);" });
  const { result } = simulate(await scenarioOf(directory));
  expect(JSON.stringify(result.inconclusive)).toContain('A udp6 socket is not simulated');
});
