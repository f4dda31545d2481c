import { setInterval as every, setImmediate as immediate, scheduler, setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { outcomes } from './support.mjs';

/** Counts the calls of a timer. Node runs timers in the order of their deadlines, so the count does not depend on speed. */
async function callsAfter(start) {
  let calls = 0;
  await start(() => (calls += 1));
  await sleep(20);
  return calls;
}

async function warningsOf(action) {
  const names = [];
  const listener = ({ name }) => names.push(name);
  process.on('warning', listener);
  action();
  await immediate();
  process.off('warning', listener);
  return names;
}

const aborted = { signal: AbortSignal.abort() };

export default outcomes({
  'clearTimeout of an immediate': () => callsAfter((count) => clearTimeout(setImmediate(count))),
  'clearInterval of a timeout': () => callsAfter((count) => clearInterval(setTimeout(count, 1))),
  'clearImmediate of an immediate': () => callsAfter((count) => clearImmediate(setImmediate(count))),
  'clear by a number': () => callsAfter((count) => clearTimeout(Number(setTimeout(count, 1)))),
  'clear by a string': () => callsAfter((count) => clearTimeout(`${setTimeout(count, 1)}`)),
  'clear by numbers that no timer has given out': () =>
    callsAfter((count) => {
      const known = Number(setTimeout(() => {}, 1));
      setTimeout(count, 1);
      for (let id = known + 1; id < known + 5; id += 1) clearTimeout(id);
    }),
  'clear of other values': () => [null, undefined, {}, 'a'].map((value) => clearTimeout(value)),
  'refresh after it has fired': () => callsAfter((count) => sleep(10, setTimeout(count, 1)).then((t) => t.refresh())),
  'refresh after a clear by number': () =>
    callsAfter((count) => {
      const timer = setTimeout(count, 1);
      clearTimeout(Number(timer));
      timer.refresh();
    }),
  'an interval that clears itself': () =>
    callsAfter((count) =>
      setInterval(function () {
        count();
        clearInterval(this);
      }, 1),
    ),
  'the order of equal timeouts': async () => {
    const order = [];
    for (const each of [1, 2, 3]) setTimeout(() => order.push(each), 5);
    await sleep(10);
    return order;
  },
  hasRef: () => [setTimeout(() => {}), setImmediate(() => {})].map((t) => [t.hasRef(), t.unref().hasRef()]),
  'the members of an immediate': () => ['refresh', 'close', 'ref'].map((name) => typeof setImmediate(() => {})[name]),
  'the names of the classes': () => [setTimeout(() => {}), setImmediate(() => {})].map((t) => t.constructor.name),
  'a delay that overflows': () => warningsOf(() => setTimeout(() => {}, 2 ** 31)),
  'an infinite interval': () => warningsOf(() => clearInterval(setInterval(() => {}, Number.POSITIVE_INFINITY))),
  'a delay that is a bigint': () => void setTimeout(() => {}, 1n),
  'a delay that is a string': () => callsAfter((count) => setTimeout(count, '1')),
  'setTimeout without a function': () => setTimeout('code', 1),
  'setImmediate without a function': () => setImmediate(),
  'nextTick without a function': () => process.nextTick(1),
  'queueMicrotask without a function': () => queueMicrotask({}),
  'sleep for a string': () => sleep('5'),
  'sleep for null': () => sleep(null),
  'sleep without a delay': () => sleep(undefined, 1),
  'sleep with null for options': () => sleep(1, 1, null),
  'sleep with a controller for a signal': () => sleep(1, 1, { signal: new AbortController() }),
  'sleep with a number for ref': () => sleep(1, 1, { ref: 0 }),
  'sleep with an aborted signal': () => sleep(1, 1, aborted),
  'an invalid sleep rejects, and does not throw': () => sleep('5').catch(() => 'rejected'),
  'an immediate with an aborted signal': () => immediate(1, aborted),
  'an immediate that is aborted later': () => {
    const controller = new AbortController();
    const promise = immediate(1, { signal: controller.signal });
    controller.abort();
    return promise;
  },
  'an interval of a string': () => every('5').next(),
  'an interval with an aborted signal': () => every(1, 1, aborted).next(),
  'scheduler.wait for a string': () => scheduler.wait('1'),
  'promisify(setTimeout) with a value': () => promisify(setTimeout)(1, 'value'),
  'promisify(setTimeout) with an aborted signal': () => promisify(setTimeout)(1, 1, aborted),
  'promisify(setImmediate) with an aborted signal': () => promisify(setImmediate)(1, aborted),
  'AbortSignal.timeout of a string': () => void AbortSignal.timeout('5'),
  'AbortSignal.timeout of a negative number': () => void AbortSignal.timeout(-1),
  'AbortSignal.timeout of a fraction': () => void AbortSignal.timeout(1.5),
});
