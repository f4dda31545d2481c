import { Worker } from 'node:worker_threads';

/** The file descriptor on which a grader process reports its CPU time, in milliseconds, one number per line. */
export const CPU_FD = 4;
/** The heap limit does not cover buffers, so the process also ends at this size. */
const MOST_BYTES = 560 * 2 ** 20;
const INTERVAL_MS = 50;

/** The thread's code is a string because the bundle has no separate file for it. */
const meter = `
const { writeSync } = require('node:fs');
setInterval(() => {
  if (process.memoryUsage.rss() > ${MOST_BYTES}) process.kill(process.pid, 'SIGABRT');
  const { user, system } = process.cpuUsage();
  try {
    writeSync(${CPU_FD}, Math.round((user + system) / 1000) + '\\n');
  } catch (error) {
    if (error.code === 'EPIPE') process.kill(process.pid, 'SIGKILL');
  }
}, ${INTERVAL_MS});`;

/**
 * Reports this process's CPU time from a second thread, which keeps running if a submission blocks the main thread. The
 * thread also ends the process if its parent has died.
 */
export function startCpuMeter(): void {
  new Worker(meter, { eval: true, env: {}, execArgv: [] }).unref();
}
