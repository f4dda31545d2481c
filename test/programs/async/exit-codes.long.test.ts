import { describe, expect, it } from 'vitest';
import { oneOf, PLAIN_PASS, registerWith, type Settings, sweepCase } from './register.ts';

const SETS_CODE = 'if (!(await keepsWrite())) process.exitCode = 1;';
/** The code is reported once: as one failure, and without a warning. */
const FAILURE = {
  verdict: 'fail',
  remarks: expect.not.stringContaining('warning'),
  failure: expect.stringMatching(/^.*the program ended with process.exitCode 1$/),
};
const IN_DOUBT = {
  verdict: 'inconclusive',
  remarks: expect.stringMatching(/^inconclusive: .*check1 had process.exitCode 1 .*could still change/),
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
const LATE = {
  'a timer': LATE_TIMER,
  'a socket that still receives data': SUBSCRIBER,
  'a pending fetch': deciding("fetch(url + 'silent').catch(decide);"),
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

const TICK = 'setInterval(() => {}, 1000);';
const LEFTOVERS = {
  'an interval': `${SETS_CODE} ${TICK}`,
  'a slow interval': `${SETS_CODE} setInterval(() => {}, 3_600_000);`,
  'a chain of timeouts': `${SETS_CODE} (function tick() { setTimeout(tick, 1000); })();`,
  'a request without a response': `${SETS_CODE} http.get(url + 'silent');`,
};
/** An async function that a script calls at once would be the test, so this one starts later. */
const START_CHECK = '\nfunction startCheck() { return Promise.resolve().then(() => fetch(url)).then(keepsWrite); }';
/** These scripts await nothing, so only an empty event loop shows their end. */
const CALLBACKS = {
  ticks: `keepsWrite().then((isKept) => { if (!isKept) process.exitCode = 1; }); ${TICK}`,
  polls: 'const poll = setInterval(() => keepsWrite().then((isKept) => isKept && clearInterval(poll)), 100);',
  hangs: "http.get(url + (process.env.FORGETS ? 'silent' : ''), (response) => response.resume());",
  waits: 'setTimeout(() => keepsWrite().then(assert), 90_000);',
};

/** The server never answers if it forgets. */
const PATH = "(process.env.FORGETS ? 'silent' : '')";
const SOCKET = `
  const { hostname, port } = new URL(url);
  const socket = (await import('node:net')).connect(port || 80, hostname);
  const ask = (path) => socket.write('GET /' + path + ' HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n');`;
const DRIP = `const drip = setInterval(() => ask(${PATH}), 10_000);`;
const UNAWAITED = {
  http: `await keepsWrite(); http.get(url + ${PATH}, (response) => response.resume());`,
  'a new socket': `${SOCKET} socket.on('data', assert); ask(${PATH});`,
  'a used socket': `${SOCKET} ask(''); await once(socket, 'data');
    await new Promise((resolve) => setTimeout(resolve, 100));
    socket.once('data', assert); ask(${PATH});`,
  'a socket on which it keeps sending': `await keepsWrite(); ${SOCKET} ${DRIP}
    socket.on('data', (data) => (assert(data), clearInterval(drip)));`,
  'a socket with a lasting listener': `${SOCKET} socket.on('data', assert); ask(''); await once(socket, 'data');
    await new Promise((resolve) => setTimeout(resolve, 100));
    ask(${PATH});`,
};
/** The server never ends these streams if it forgets. */
const UNENDED_PATH = "(process.env.FORGETS ? 'unended' : '')";
const CLOSING = `${SOCKET} socket.resume().write('GET /' + ${UNENDED_PATH} + ' HTTP/1.0\\r\\n\\r\\n');`;
const UNENDED = {
  'the end of a response': `await keepsWrite(); http.get(url + ${UNENDED_PATH}, (response) => response.resume().on('end', () => {}));`,
  'the text of a later response': `await keepsWrite(); setTimeout(() => http.get(url + ${UNENDED_PATH}, text), 5000);`,
  'an assertion at the end of a feed': `await keepsWrite();
    http.get(url + (process.env.FORGETS ? 'feed' : ''), (response) => response.resume().on('end', () => assert(true)));`,
  'the text of a fetched feed': `(await fetch(url + (process.env.FORGETS ? 'feed' : ''))).text().then(assert);`,
  'the end of a socket': `${CLOSING} socket.once('end', () => {});`,
  'an assertion when a socket closes': `${CLOSING} socket.on('close', () => assert(true));`,
  'a promise of the end of a socket': `${CLOSING} once(socket, 'end').then(assert);`,
  'the text of a socket': `${CLOSING} text(socket).then(assert);`,
  'a socket to finish': `${CLOSING} (await import('node:stream')).finished(socket, assert.ifError);`,
  'a promise that a socket finishes': `${CLOSING} (await import('node:stream/promises')).finished(socket).then(Boolean);`,
};
const OPEN = {
  'a response that the server keeps feeding': "await keepsWrite(); http.get(url + 'feed', text);",
  'a response whose end has no listener':
    "await keepsWrite(); http.get(url + 'unended', (response) => response.resume());",
  'a socket that it reads in a loop': `${SOCKET} ask('unended'); setTimeout(async () => { for await (const _ of socket); });`,
  'a socket that logs when it closes': `${SOCKET} ask('unended'); socket.resume().on('close', () => console.log('closed'));`,
  'a socket whose lines it reads': `${SOCKET} ask('unended'); (await import('node:readline')).createInterface({ input: socket });`,
  'a heartbeat with random delays':
    'await keepsWrite(); (function beat() { setTimeout(beat, 1000 * Math.random()); })();',
  'a retry whose delay doubles': 'await keepsWrite(); (function retry(ms) { setTimeout(retry, ms, 2 * ms); })(1);',
  'a watchdog that it refreshes': `await keepsWrite(); const watchdog = setTimeout(assert.fail, 600_000);
    setInterval(() => watchdog.refresh(), 1000);`,
  'a watchdog that it replaces': `await keepsWrite(); let watchdog;
    setInterval(() => (clearTimeout(watchdog), watchdog = setTimeout(assert.fail, 600_000)), 1000);`,
};
/** The server feeds the socket, and no listener shows that it leads to an assertion. */
const FED = `const isKept = await keepsWrite(); const verify = () => assert(isKept); ${SOCKET} ask('feed');
  let count = 0; const isLast = () => ++count === 50;`;
const STREAMS = {
  'a later chunk': `${FED} socket.on('data', () => isLast() && (socket.destroy(), verify()));`,
  'the end of a loop': `${FED} (async () => { for await (const _ of socket) if (isLast()) break; verify(); })();`,
  'its closing': `${FED} socket.on('data', () => isLast() && socket.destroy()).on('close', verify.bind(null));`,
};
/** Each gives up after 50 attempts. */
const ATTEMPT = 'let attempts = 0; const isDone = async () => (await keepsWrite()) || assert(++attempts < 50);';
const BOUNDED = {
  'a chain of attempts': `await keepsWrite(); ${ATTEMPT}
    const poll = () => isDone().then((done) => done || setTimeout(poll, 4000)); setTimeout(poll, 4000);`,
  'an interval among many events': `await keepsWrite(); ${ATTEMPT} const busy = setInterval(() => {}, 2);
    const poll = setInterval(() => isDone().then((done) => done && [poll, busy].forEach(clearInterval)), 1000);`,
};
/** The server crashes while it holds the first request, so only a second request can run the callback. */
const GIVES_UP = `const get = (id) => http.get(url + 'held?' + id, { agent: false }, (response) => response.resume()).on('error', () => {});
  await keepsWrite();
  get(1);
  await new Promise((resolve) => setTimeout(resolve, 800));
  if (!process.env.FORGETS) get(2);`;

const CHECK_LATER = 'const isKept = await keepsWrite(); const later = () => setTimeout(() => assert(isKept), 600_000);';
const LATE_CHECKS = {
  'by the test': `${CHECK_LATER} later();`,
  'by a late response': `${CHECK_LATER} http.get(url + 'held', later);`,
  'by another long timeout': `${CHECK_LATER} setTimeout(later, 600_000);`,
  'by a response after a long timeout': `${CHECK_LATER} setTimeout(() => http.get(url + 'held', later), 600_000);`,
};
const IDLE = `${SOCKET} socket.on('data', assert); ask(''); await once(socket, 'data');`;

const SILENT = "http.get(url + 'silent', { agent }, assert.fail)";
const UNREF = ".on('socket', (socket) => socket.unref())";
const AGENT = 'await keepsWrite(); const agent = new http.Agent({ keepAlive: true, maxSockets: 1 });';
/** Node exits with code 0 although these are left. */
const UNREFERENCED = {
  'a request': `${AGENT} ${SILENT}${UNREF};`,
  'a request on a reused socket': `${AGENT} http.get(url, { agent }, (response) => response.resume()); ${SILENT}${UNREF};`,
  'a request with another in its queue': `${AGENT} ${SILENT}${UNREF}; ${SILENT};`,
  'a plain socket': `${SOCKET} socket.on('data', assert.fail).unref(); ask('silent');`,
  'a server': 'await keepsWrite(); http.createServer().listen(9000).unref();',
  'a timeout': 'await keepsWrite(); setTimeout(assert.fail, 86_400_000).unref();',
};
const POLL = `const isKept = await keepsWrite();
  const poll = () => http.get(url + 'held', (response) => response.resume().on('end', () => (assert(isKept), poll())));
  poll();`;
const DAY = 'await keepsWrite(); setTimeout(() => {}, 86_400_000);';
const LATE_DAY = "await keepsWrite(); http.get(url + 'held', () => setTimeout(() => {}, 86_400_000));";
const HEARTBEAT = `await keepsWrite(); ${SOCKET} ${DRIP} socket.on('data', console.log);`;
const SINGLE = {
  heartbeat: HEARTBEAT,
  idle: IDLE,
  poll: POLL,
  day: DAY,
  'late day': LATE_DAY,
  worker: WORKER,
  'gives up': GIVES_UP,
};

const directory = registerWith(
  oneOf({
    ...SINGLE,
    ...LATE_CHECKS,
    ...UNAWAITED,
    ...UNENDED,
    ...OPEN,
    ...STREAMS,
    ...BOUNDED,
    ...UNREFERENCED,
    ...FINAL,
    ...LATE,
    ...EXITING,
    ...LEFTOVERS,
  }),
);
const ofCallbacks = registerWith(oneOf(CALLBACKS).replaceAll('keepsWrite()', 'startCheck()') + START_CHECK);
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
  it.each(Object.keys(LATE))('decides the verdict in the extra time if %s is left', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject(FAILURE);
    expect(await sweep(name)).toEqual(PLAIN_PASS);
  });

  it.each(Object.keys(LEFTOVERS))('is inconclusive if %s outlasts the extra time', async (name) => {
    expect(await sweep(name, { forgets: true })).toMatchObject(IN_DOUBT);
    expect(await sweep(name)).toMatchObject({ verdict: 'pass', remarks: expect.not.stringContaining('warning') });
  });

  it('is inconclusive if a fault ends the test before it exits', async () => {
    const faults = [{ at: '500ms', kill: 'check', for: 'forever' }];
    const remarks = expect.stringContaining('had process.exitCode 1 when a fault ended it');
    expect(await sweep('an interval', { faults, forgets: true })).toMatchObject({ verdict: 'inconclusive', remarks });
    expect(await sweep('an interval', { faults })).toMatchObject({ verdict: 'pass' });
  });

  it("does not fail a worker, and is ignored if 'run.tests' omits the worker", async () => {
    expect(await sweep('worker')).toMatchObject(IN_DOUBT);
    expect(await sweep('worker', { run: { tests: [] } })).toMatchObject({
      verdict: 'pass',
      remarks: expect.not.stringContaining('exitCode'),
    });
  });
});

it.each(Object.keys(UNAWAITED))('a finished test is inconclusive if its response on %s never arrives', async (name) => {
  const remarks = expect.stringContaining('got no response to');
  expect(await sweep(name, { forgets: true })).toMatchObject({ verdict: 'inconclusive', remarks });
  expect(await sweep(name)).toMatchObject({ verdict: 'pass' });
});

it.each(Object.keys(UNENDED))('a finished test is inconclusive if it waits in vain for %s', async (name) => {
  const remarks = expect.stringContaining('did not end in the extra time');
  expect(await sweep(name, { forgets: true })).toMatchObject({ verdict: 'inconclusive', remarks });
  expect(await sweep(name)).toEqual(PLAIN_PASS);
});

it.each(Object.keys(OPEN))('a finished test passes if it leaves %s', async (name) => {
  expect(await sweep(name)).toMatchObject({ verdict: 'pass' });
});

it.each(Object.keys(STREAMS))('a finished test checks a stream at %s', async (name) => {
  const run = { tests: ['check'] };
  expect(await sweep(name, { forgets: true, run })).toMatchObject({ verdict: 'fail' });
  expect(await sweep(name, { run })).toMatchObject({ verdict: 'pass' });
});

it.each(Object.keys(BOUNDED))('a finished test that polls with %s fails when it gives up', async (name) => {
  expect(await sweep(name, { forgets: true })).toMatchObject({ verdict: 'fail' });
  expect(await sweep(name)).toEqual(PLAIN_PASS);
});

describe('a response that a fault may have lost', () => {
  const UNANSWERED = {
    verdict: 'inconclusive',
    remarks: expect.stringContaining('in every seed, check1 had finished'),
  };
  const crash = { at: '500ms', crash: 'server', for: '10ms' };

  it.each(['http', 'a new socket', 'a used socket', 'the end of a response'])(
    'is inconclusive if no seed has it on %s',
    async (name) => {
      const faults = [{ at: '0ms', pause: 'server', for: '10ms' }];
      expect(await sweep(name, { forgets: true, faults })).toMatchObject(UNANSWERED);
      expect(await sweep(name, { faults })).toMatchObject({ verdict: 'pass' });
    },
  );

  it('passes if its callback has run for another request', async () => {
    expect(await sweep('gives up', { forgets: true, faults: [crash] })).toMatchObject(UNANSWERED);
    expect(await sweep('gives up', { faults: [crash] })).toMatchObject({ verdict: 'pass' });
  });

  it('passes if its callback has run in another seed', async () => {
    const settings = { forgets: true, faults: [{ ...crash, at: '1..59s' }], run: { for: '60s' } };
    const seeds = [1, 2, 3, 4, 5, 6];
    const single = await Promise.all(seeds.map((seed) => sweep('gives up', { ...settings, seeds: [seed] })));
    expect(single).toContainEqual(expect.objectContaining(UNANSWERED));
    expect(await sweep('gives up', { ...settings, seeds })).toMatchObject({ verdict: 'pass' });
  });
});

it.each(Object.keys(UNREFERENCED))('a finished test passes if it has called unref() on %s', async (name) => {
  expect(await sweep(name, { run: { tests: ['check'] } })).toEqual(PLAIN_PASS);
});

it('the callback of a long poll runs, and the poll may then repeat', async () => {
  expect(await sweep('poll', { forgets: true })).toMatchObject({ verdict: 'fail' });
  expect(await sweep('poll')).toMatchObject({ verdict: 'pass' });
});

it.each(['day', 'late day', 'http'])(
  "the report on the leftover of '%s' advises 'run.tests' only if that is not set",
  async (name) => {
    const guessed = await sweep(name, { forgets: true });
    const declared = await sweep(name, { forgets: true, run: { tests: ['check'] } });
    expect(guessed.remarks).toContain('run.tests');
    expect(declared.remarks).toContain('its callback never ran');
    expect(declared.remarks).not.toContain('run.tests');
  },
);

it.each(Object.keys(LATE_CHECKS))('a check runs in a timeout of ten minutes that is set %s', async (name) => {
  expect(await sweep(name, { forgets: true })).toMatchObject({ verdict: 'fail' });
  expect(await sweep(name)).toMatchObject({ verdict: 'pass' });
});

it('a finished test passes if it keeps sending heartbeats that get no response', async () => {
  const remarks = expect.stringContaining('had not exited');
  expect(await sweep('heartbeat', { forgets: true })).toMatchObject({ verdict: 'pass', remarks });
});

it('a finished test passes if its leftover socket has had its response', async () => {
  expect(await sweep('idle')).toMatchObject({ verdict: 'pass' });
});

it.each([
  ['ticks', 'inconclusive'],
  ['polls', 'inconclusive'],
  ['hangs', 'inconclusive'],
  ['waits', 'fail'],
])('a script with only callbacks that %s passes only if its check has held', async (name, verdict) => {
  expect(await sweepCase(ofCallbacks, name, { forgets: true })).toMatchObject({ verdict });
  expect(await sweepCase(ofCallbacks, name)).toMatchObject({ verdict: 'pass' });
});

it('names the intervals that keep a listed test of callbacks from finishing', async () => {
  const run = { tests: ['check'] };
  const remarks = expect.stringContaining('had only intervals left');
  expect(await sweepCase(ofCallbacks, 'ticks', { run })).toMatchObject({ verdict: 'inconclusive', remarks });
  expect(await sweepCase(ofCallbacks, 'polls', { run })).toMatchObject({ verdict: 'pass' });
});
