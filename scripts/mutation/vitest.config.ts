// Runs in Vitest's main thread, which stays responsive while a mutant keeps the tests' thread in an endless loop.
import { defineConfig } from 'vitest/config';
import { nativeSource } from '../../test/native-source.ts';
import { CHANNEL, cpuSeconds, type Request } from './messages.ts';

const POLL_MS = 250;
const RUNNER = 'scripts/mutation/runner.ts';

const channel = new BroadcastChannel(CHANNEL);
const exit = () => process.kill(process.pid, 'SIGKILL');
let deadline = Infinity;

process.on('message', (request: Request) => {
  deadline = cpuSeconds() + request.limit;
  channel.postMessage(request);
});
channel.onmessage = (event) => process.send!((event as MessageEvent).data);
process.on('disconnect', exit);
setInterval(() => {
  if (cpuSeconds() > deadline) exit();
}, POLL_MS);

export default defineConfig({
  plugins: [nativeSource()],
  test: {
    runner: RUNNER,
    // Vitest starts a runner only if it has a file for it.
    include: [RUNNER],
    pool: 'threads',
    maxConcurrency: 1,
    testTimeout: 600_000,
    hookTimeout: 600_000,
    silent: true,
  },
});
