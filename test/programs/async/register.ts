import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { sharedDirectoryWith } from '../../cli/binary.ts';
import { scenarioOf } from './simulate.ts';

/** A register over HTTP and HTTPS. If FORGETS is set, it acknowledges a write and keeps nothing. */
const SERVER = `
  import http from 'node:http';
  import https from 'node:https';
  import { text } from 'node:stream/consumers';
  let value = 'null';
  async function respond(request, response) {
    if (request.url === '/silent') return;
    if (request.url.startsWith('/held')) return setTimeout(() => response.end(), 30_000);
    if (request.url === '/unended') return response.write(value);
    if (request.url === '/reset') return request.socket.destroy();
    if (request.url === '/feed') return setInterval(() => response.write(value), 300);
    const body = await text(request);
    if (request.method === 'PUT' && !process.env.FORGETS) value = body;
    response.end(value);
  }
  http.createServer(respond).listen(3000);
  https.createServer(respond).listen(443);`;

/** The start of every checker. `call` leaves an idle keep-alive socket, which outlasts the run. */
const PRELUDE = `
  import assert from 'node:assert';
  import { once } from 'node:events';
  import http from 'node:http';
  import https from 'node:https';
  import { text } from 'node:stream/consumers';
  const url = 'http://server:3000/';
  async function call(method, body) {
    const [response] = await once(http.request(url, { method }).end(body), 'response');
    return text(response);
  }
  async function keepsWrite() {
    await call('PUT', '7');
    return (await call('GET')) === '7';
  }`;

/** Writes the register and this checker to a directory that lasts for all tests of the file. */
export function registerWith(checker: string): string {
  return sharedDirectoryWith({ 'server.mjs': SERVER, 'check.mjs': `${PRELUDE}\n${checker}` });
}

/** Returns code that runs the case that CASE names. Cases share a program, because bundling costs more than a run. */
export function oneOf(cases: Readonly<Record<string, string>>): string {
  const branches = Object.entries(cases).map(([name, code]) => `if (process.env.CASE === '${name}') { ${code} }`);
  return [...branches, "assert.fail('unknown case');"].join('\nelse ');
}

export interface Settings {
  readonly forgets?: boolean;
  readonly seeds?: readonly number[];
  readonly run?: object;
  readonly expect?: object;
  readonly faults?: readonly object[];
}

/** Sweeps the register and one case of its checker, by default with one seed. */
export async function sweepCase(directory: string, name: string, settings: Settings = {}) {
  const { forgets = false, seeds = [1], run, ...fields } = settings;
  const scenario = await scenarioOf(directory, {
    protocol: {
      main: { server: './server.mjs', check: './check.mjs' },
      env: { CASE: name, ...(forgets && { FORGETS: 1 }) },
    },
    run: { for: '1s', settle: '1s', ...run },
    ...fields,
  });
  const results = seeds.map((seed) => runSeed(scenario, seed).result);
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (const result of results) sweep.add(result);
  const { verdict, diagnostics } = sweep.finish();
  return {
    verdict,
    remarks: diagnostics.map(({ severity, message }) => `${severity}: ${message}`).join('\n'),
    failure: results
      .flatMap(({ violations }) => violations)
      .map(({ message }) => message)
      .join('\n'),
  };
}

export const PLAIN_PASS = { verdict: 'pass', remarks: '', failure: '' };
