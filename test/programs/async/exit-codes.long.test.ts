import { describe, expect, it } from 'vitest';
import { oneOf, PLAIN_PASS, registerWith, type Settings, sweepCase } from './register.js';

const SETS_CODE = 'if (!(await keepsWrite())) process.exitCode = 1;';
/** The code is reported once: as one failure, and without a warning. */
const FAILURE = {
  verdict: 'fail',
  remarks: expect.not.stringContaining('warning'),
  failure: expect.stringMatching(/^.*the program ended with process.exitCode 1$/),
};
const WARNING = {
  verdict: 'pass',
  remarks: expect.stringMatching(/^warning: .*check1 had process.exitCode 1 .*could still change/),
};

/** The checker fails by default. `decide` resets its code if the server has kept the write. */
const deciding = (when: string) => `
  process.exitCode = 1;
  const isKept = await keepsWrite();
  const decide = () => { if (isKept) process.exitCode = 0; };
  ${when}`;
const LATE_TIMER = deciding('setTimeout(decide, 3000);');
const SUBSCRIBER = deciding(`
  const [feed] = await once(http.get(url + 'feed'), 'response');
  let count = 0;
  feed.on('data', () => ++count === 10 && feed.destroy()).on('close', decide);`);

const FINAL = {
  'an idle keep-alive socket': SETS_CODE,
  'a listener for SIGTERM': `process.on('SIGTERM', () => {}); ${SETS_CODE}`,
  'the timer of an AbortSignal': `
    async function main() {
      const signal = AbortSignal.timeout(30_000);
      await fetch(url, { method: 'PUT', body: '7', signal });
      assert.equal(await (await fetch(url, { signal })).text(), '7');
    }
    main().catch(() => { process.exitCode = 1; });`,
};
const PROVISIONAL = {
  'a timer': LATE_TIMER,
  'a socket that still receives data': SUBSCRIBER,
  'a pending fetch': deciding("fetch(url + 'silent').then(decide);"),
  'a listener for exit': deciding("process.on('exit', decide);"),
  'a listener for beforeExit': deciding("process.on('beforeExit', decide);"),
};
/** `fetch` leaves no socket that keeps the checker alive, so it exits as soon as its timer has fired. */
const LATE_EXIT = `
  await (await fetch(url, { method: 'PUT', body: '7' })).text();
  const isKept = (await (await fetch(url)).text()) === '7';
  setTimeout(() => { if (!isKept) process.exitCode = 1; }, 4000);`;
const EXITING = { 'no listener': LATE_EXIT, 'an idle listener': `${LATE_EXIT} process.on('exit', () => {});` };
const WORKER = "await call('GET'); setInterval(() => { process.exitCode = 1; }, 200);";

const directory = registerWith(oneOf({ ...FINAL, ...PROVISIONAL, ...EXITING, worker: WORKER }));
const sweep = (name: string, settings?: Settings) => sweepCase(directory, name, settings);

describe('a final exit code', () => {
  it.each(Object.keys(FINAL))('decides the verdict although %s is left', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject(FAILURE);
    expect(await sweep(name)).toEqual(PLAIN_PASS);
  });

  it.each(Object.keys(EXITING))('is reported once if a finished test with %s exits late', async (name) => {
    const run = { tests: ['check'] };
    expect(await sweep(name, { run, forgets: true })).toMatchObject(FAILURE);
    expect(await sweep(name, { run })).toMatchObject({ verdict: 'pass' });
  });

  it('can be a known finding, by its text', async () => {
    const knowing = (text: string) => sweep('an idle keep-alive socket', { forgets: true, expect: { known: [text] } });
    expect(await knowing('process.exitCode')).toMatchObject({
      verdict: 'inconclusive',
      remarks: expect.stringContaining('every seed ended at a known finding'),
    });
    expect(await knowing('connection refused')).toMatchObject(FAILURE);
  });
});

describe('an exit code that may still change', () => {
  it.each(Object.keys(PROVISIONAL))('is named, and does not fail a correct system, if %s is left', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject(WARNING);
    expect(await sweep(name)).toMatchObject(WARNING);
  });

  it.each([
    ["'run.tests' awaits the timer", 'a timer', { tests: ['check'] }],
    ['the run outlasts the stream', 'a socket that still receives data', { for: '5s' }],
  ])('decides the verdict if %s', async (_, name, run) => {
    expect(await sweep(name, { run, forgets: true })).toMatchObject(FAILURE);
    expect(await sweep(name, { run })).toEqual(PLAIN_PASS);
  });

  it("does not fail a worker, and is ignored if 'run.tests' omits the worker", async () => {
    expect(await sweep('worker')).toMatchObject(WARNING);
    expect(await sweep('worker', { run: { tests: [] } })).toMatchObject({
      verdict: 'pass',
      remarks: expect.not.stringContaining('exitCode'),
    });
  });
});
