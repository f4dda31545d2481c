import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { sampled } from '../../size.ts';
import { oneOf, registerWith } from './register.ts';
import { scenarioOf, simulate } from './simulate.ts';

const PLAIN_PASS = { verdict: 'pass', messages: [] };

const EXIT_CODES = {
  'sets it after a lost write': 'if (!(await keepsWrite())) process.exitCode = 1;',
  'resets it after a kept write': 'process.exitCode = 1; if (await keepsWrite()) process.exitCode = 0;',
};
const LATE_CHECKS = {
  'a promise': 'keepsWrite().then(assert);',
  'a timer': 'const isKept = await keepsWrite(); setTimeout(() => assert(isKept), 5000);',
  'a timeout of ten minutes': 'const isKept = await keepsWrite(); setTimeout(() => assert(isKept), 600_000);',
  'a long poll': "const isKept = await keepsWrite(); http.get(url + 'held', () => assert(isKept));",
  'a later chunk on a socket': `const isKept = await keepsWrite(); let count = 0;
    const socket = (await import('node:net')).connect(3000, 'server');
    socket.on('data', () => ++count === 50 && (socket.destroy(), assert(isKept)));
    socket.write('GET /feed HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n');
    await sim.sleep(1000);`,
  'a subscription through a package': `const isKept = await keepsWrite(); let count = 0;
    const socket = (await import('feed')).subscribe(() => ++count === 10 && (socket.destroy(), assert(isKept)));
    await sim.sleep(500);`,
  'an async function': 'void (async () => { await sim.sleep(2000); assert(await keepsWrite()); })();',
};
const ENDLESS = {
  'an interval': 'setInterval(() => {}, 1000);',
  'a slow interval': 'setInterval(() => {}, 3_600_000);',
  'a loop of requests': "void (async () => { while (true) { await call('GET'); await sim.sleep(500); } })();",
  'a fetch that has lost a race': "await Promise.race([fetch(url + 'silent'), sim.sleep(100)]);",
};
const UNREFERENCED = {
  'a timeout': 'setTimeout(() => assert.fail(), 5000).unref();',
  'a request': "http.get(url + 'silent', () => assert.fail()).on('socket', (socket) => socket.unref());",
};
const PENDING = {
  'whose response never ends': "http.get(url + 'unended', (response) => response.resume().on('end', assert.fail));",
  'in a promise': 'new Promise(() => {}).then(() => assert.fail());',
  'on a plain socket':
    "(await import('node:net')).connect(3000, 'server').on('data', assert.fail).write('GET /silent HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n');",
  'of http': "http.get(url + 'silent', () => assert.fail());",
  'of https': "https.request('https://server/silent', { method: 'PUT' }, assert.fail).end();",
  'on a reused socket': "await call('GET'); http.get(url + 'silent', assert.fail); await sim.sleep(100);",
  'that waits for a socket': `
    const agent = new http.Agent({ maxSockets: 1 });
    await once(http.get(url + 'feed', { agent }), 'response');
    http.get(url + 'queued', { agent }, assert.fail);`,
};
const ENDED = {
  'is complete, and its socket is idle': "await call('GET');",
  'has a response whose body is unread': "await once(https.get('https://server/'), 'response');",
  'was refused': "await once(http.get('http://server:3001/'), 'error');",
  'was reset': "await once(http.get(url + 'reset'), 'error');",
  'got no socket': `
    const createConnection = (_, done) => done(new Error('no route'));
    await once(http.get(url, { createConnection }), 'error');`,
  'was destroyed': "http.get(url).on('error', () => {}).destroy();",
  'was aborted': "await once(http.get(url + 'silent', { signal: AbortSignal.timeout(100) }), 'error');",
  'was destroyed with its agent': `
    http.get(url + 'silent').on('error', () => {});
    await sim.sleep(100);
    http.globalAgent.destroy();`,
};

const directory = registerWith(`
  import { test } from 'node:test';
  import { simulation } from 'splitbrain/node-test';
  test('an ordinary test is left to the test runner', () => assert.fail());
  simulation('register', { hosts: { server: () => import('./server.mjs') } }, async (sim) => {
    ${oneOf({ ...EXIT_CODES, ...LATE_CHECKS, ...ENDLESS, ...UNREFERENCED, ...PENDING, ...ENDED })}
  });`);

mkdirSync(join(directory, 'node_modules/feed'), { recursive: true });
writeFileSync(
  join(directory, 'node_modules/feed/index.js'),
  `exports.subscribe = (callback) => {
    const socket = require('node:net').connect(3000, 'server').on('data', callback);
    socket.write('GET /feed HTTP/1.1\\r\\nHost: a\\r\\n\\r\\n');
    return socket;
  };`,
);

/** Runs one seed of the scenario that `simulation` generates, without starting a test runner. */
async function outcomeOf(name: string, env: object = {}) {
  const scenario = await scenarioOf(directory, {
    protocol: {
      main: { server: './check.mjs', test: './check.mjs' },
      env: { CASE: name, ...env },
      options: { simulation: 'register' },
    },
    run: { for: '60001ms', settle: 0, tests: ['test'] },
  });
  const { verdict, violations, inconclusive, facts = [], warnings = [] } = simulate(scenario).result;
  const messages = [...violations, ...facts].map(({ message }) => message);
  return { verdict, messages: [...messages, ...inconclusive.map(({ why }) => why), ...warnings] };
}

describe('the exit code of a simulation', () => {
  it.each(Object.keys(EXIT_CODES))('fails the test if the body %s', async (name) => {
    expect(await outcomeOf(name, { FORGETS: 1 })).toEqual({
      verdict: 'fail',
      messages: [expect.stringContaining('ended with process.exitCode 1')],
    });
    expect(await outcomeOf(name)).toEqual(PLAIN_PASS);
  });
});

// exit-codes.long.test.ts has the same kinds of work in a plain script.
describe('the work that a simulation leaves behind', () => {
  it.each(sampled(Object.keys(LATE_CHECKS), 2))('decides the verdict if it is a check in %s', async (name) => {
    expect(await outcomeOf(name, { FORGETS: 1 })).toMatchObject({ verdict: 'fail' });
    expect(await outcomeOf(name)).toEqual(PLAIN_PASS);
  });

  it.each(sampled(Object.keys(ENDLESS), 2))('passes if it is %s', async (name) => {
    expect(await outcomeOf(name)).toMatchObject({ verdict: 'pass' });
  });

  it.each(Object.keys(UNREFERENCED))('is not awaited if the body has called unref() on %s', async (name) => {
    expect(await outcomeOf(name)).toEqual(PLAIN_PASS);
  });
});

describe('at the end of a simulation, a request', () => {
  it.each([
    ['in a promise', 'the promise at check.mjs'],
    ['on a plain socket', 'a request on a socket'],
    ['of http', 'GET http://server:3000/silent'],
    ['of https', 'PUT https://server/silent'],
    ['on a reused socket', 'GET http://server:3000/silent'],
    ['that waits for a socket', 'GET http://server:3000/queued'],
  ])('%s is inconclusive if it gets no response', async (name, request) => {
    expect(await outcomeOf(name)).toEqual({
      verdict: 'inconclusive',
      messages: [expect.stringContaining(`got no response to ${request}`)],
    });
  });

  it('is inconclusive if a listener waits for the end of a response that never ends', async () => {
    expect(await outcomeOf('whose response never ends')).toEqual({
      verdict: 'inconclusive',
      messages: [expect.stringContaining('the response to GET http://server:3000/unended did not end')],
    });
  });

  it.each(Object.keys(ENDED))('is not named if it %s', async (name) => {
    expect(await outcomeOf(name)).toEqual(PLAIN_PASS);
  });
});
