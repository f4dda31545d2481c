// @ts-check
// Runs one command line after another, for warm-process.ts. A command ends when the event loop is empty, as it does in a
// process of its own. If the command may have left state behind, this process exits as the binary would.
import { readSync, writeSync } from 'node:fs';
import { createRequire } from 'node:module';

/** @type {typeof import('../../src/cli/precompiled.ts')} */
const { importBuilt, loaded } = createRequire(import.meta.url)('../../dist/precompiled.cjs');
const { main } = /** @type {typeof import('../../src/cli/main.ts')} */ (await importBuilt('cli.js'));

const REQUESTS_FD = 3;
const RESPONSES_FD = 4;

/** The chunks that load executables and async programs. They keep caches and child processes. */
const PROGRAM_CHUNK = /^chunks\/(programs|load)-.{8}\.js$/;

/** After a large run, splitbrain tunes V8 to save memory, which would slow all later commands. */
const MAX_RESIDENT_KB = 400 * 1024;

const home = process.cwd();
const firstConsole = globalThis.console;
const firstExitListeners = process.listenerCount('exit');
let isFinished = false;

/** @returns {{ args: string[], directory: string } | null} null if the test process has ended */
function nextRequest() {
  let received = Buffer.alloc(0);
  while (!received.includes('\n')) {
    const chunk = Buffer.alloc(4096);
    const length = readSync(REQUESTS_FD, chunk);
    if (length === 0) return null;
    received = Buffer.concat([received, chunk.subarray(0, length)]);
  }
  return JSON.parse(String(received));
}

async function runNext() {
  const request = nextRequest();
  if (request === null) process.exit();
  isFinished = false;
  process.chdir(request.directory);
  await main(request.args);
  isFinished = true;
}

function isReusable() {
  // `containUserCode` replaces the console before it loads a user's file.
  const hasLoadedUserCode = globalThis.console !== firstConsole;
  // Without bytecode, Node loads the chunks, and there is no list of them.
  const mayHaveLoadedPrograms = loaded.size === 0 || [...loaded.keys()].some((chunk) => PROGRAM_CHUNK.test(chunk));
  const needsCleanUp = process.listenerCount('exit') > firstExitListeners;
  const isLarge = process.resourceUsage().maxRSS > MAX_RESIDENT_KB;
  return isFinished && !hasLoadedUserCode && !mayHaveLoadedPrograms && !needsCleanUp && !isLarge;
}

process.on('beforeExit', () => {
  if (!isReusable()) return;
  const code = process.exitCode;
  process.exitCode = undefined;
  process.chdir(home);
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners('error');
  writeSync(RESPONSES_FD, `${code} ready\n`);
  setImmediate(runNext);
});
setImmediate(runNext);
