import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.ts';
import type { TestNode } from './programs/cases.ts';
import { project, scenarioOf, simulate } from './simulate.ts';

/** The result of each case of a program. */
type Results = Readonly<Record<string, unknown>>;

/** Runs a program on real Node. Its `node.http` is a real server on the loopback interface. */
async function realResults(name: string): Promise<Results> {
  let handler: Parameters<TestNode['http']>[0];
  let results: Results = {};
  const server = createServer(async (incoming, outgoing) => {
    const body = await buffer(incoming);
    const init = { method: incoming.method!, headers: incoming.headers as Record<string, string> };
    const response = await handler(new Request(origin + incoming.url, body.length > 0 ? { ...init, body } : init));
    outgoing.writeHead(response.status, Object.fromEntries(response.headers));
    outgoing.end(Buffer.from(await response.arrayBuffer()));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const node: TestNode = {
    options: { origin },
    http(given) {
      handler = given;
    },
    observe({ json }) {
      results = JSON.parse(json);
    },
  };
  try {
    await (await import(`./programs/${name}.ts`)).default(node);
  } finally {
    server.close().closeAllConnections();
  }
  return results;
}

describe('the same program gives the same results on real Node and in the simulation', () => {
  const unreliable = { latency: '1..30ms', loss: '10%', duplicate: '20%' };

  it.each([
    ['builtins', {}],
    ['dgram', {}],
    ['net', unreliable],
    ['fetch', unreliable],
  ])('%s', async (name, network) => {
    const expected = await realResults(name);
    const scenario = await scenarioOf(join(root, 'test/programs/async/programs'), {
      protocol: { main: `./${name}.ts`, options: { origin: 'http://n1:8080' } },
      network,
      run: { for: '200s', settle: 0 },
    });
    for (const seed of [1, 2, 3]) {
      const { result, trace } = simulate(scenario, seed);
      expect([result.violations, result.inconclusive]).toEqual([[], []]);
      const actual = JSON.parse(trace.find(({ kind }) => kind === 'test:results')?.json as string);
      expect(Object.keys(actual)).toEqual(Object.keys(expected));
      for (const key of Object.keys(expected)) expect(actual[key], key).toEqual(expected[key]);
    }
  });
});

it('runs promise jobs and ticks in the same order as Node', async () => {
  const forms: readonly ((inner: string) => string)[] = [
    (inner) => `await null; ${inner}`,
    (inner) => `void (async () => { ${inner} })();`,
    (inner) => `await (async () => { ${inner} return Promise.resolve(); })();`,
    (inner) => `process.nextTick(async () => { ${inner} });`,
    (inner) => `queueMicrotask(async () => { ${inner} });`,
    (inner) => `await new Promise((resolve) => process.nextTick(resolve)); ${inner}`,
    (inner) => `await { then(resolve) { resolve(); } }; ${inner}`,
    (inner) => `try { await Promise.reject(1).finally(() => {}); } catch { ${inner} }`,
    ...['all', 'race', 'any', 'allSettled'].map(
      (name) => (inner: string) => `await Promise.${name}([(async () => { ${inner} })(), Promise.resolve().then()]);`,
    ),
  ];
  const block = (depth: number): fc.Arbitrary<string> => {
    const log = fc.nat(9999).map((number) => `log(${number});`);
    if (depth === 0) return log;
    const nested = fc.tuple(fc.constantFrom(...forms), block(depth - 1)).map(([form, inner]) => form(inner));
    return fc.tuple(log, nested, nested).map((parts) => parts.join(' '));
  };
  const bodies = await fc.sample(block(3), { seed: 1, numRuns: 100 });
  const code = `async () => {
    const orders = [];
    for (const body of [${bodies.map((body) => `async (log) => { ${body} }`).join(',\n')}]) {
      const order = [];
      await new Promise((done) => setImmediate(() => { body((number) => order.push(number)); setImmediate(done); }));
      orders.push(order.join());
    }
    return orders;
  }`;
  const main = `export default async () => { for (const order of await (${code})()) console.log(order); }`;
  const { output } = simulate(await scenarioOf(project({ 'main.ts': main })));
  expect(output).toEqual(await new Function(`return ${code}`)()());
});

it('gives each call of an async function its own parameters and closure, as Node does', async () => {
  const code = `async () => {
    const results = [];
    const twice = async (f) => results.push(JSON.stringify(await Promise.all([f(1, 2), f(3)]).catch(({ name }) => name)));
    await twice(async (a, b) => { await null; a += 1; return [a, b]; });
    await twice(async (a, b = 9, ...rest) => { await null; return [a, b, rest]; });
    await twice(async (a, { length } = 'xy') => { await null; return [a, length]; });
    await twice(async (a, { length }) => a);
    await twice(async function (a) { var a; await null; return [a, arguments.length, this]; });
    await twice(async function again(a) { return a > 0 ? a + await again(a - 1) : 0; });
    await twice((a) => (async (b) => { await null; return a + b; })(10));
    await twice(function (a) { return (async (b) => { await null; return [arguments[0], b]; })(a + 1); });
    const made = [];
    for (let i = 0; i < 2; i++) made.push(async (a) => a + i);
    for (const i in [0, 0]) made.push(async (a) => a + i);
    for (const i of [5, 6]) { made.push(async (a) => a + i); }
    for (const n of [1, 2]) {
      class Base { get n() { return n; } }
      class Derived extends Base {
        #id = made.length;
        field = async (a) => [a, this.#id];
        async method(a) { await null; return [a, this.#id, super.n]; }
      }
      for (let i = 0; i < 2; i++) { const each = new Derived(); made.push(each.field, each.method.bind(each)); }
    }
    for (const f of made) await twice(f);
    class Store { id = 7; get(a) { return [this.id, a]; } }
    class Cached extends Store {
      field = async (a) => super.get(a);
      nested(a) { return (async () => (async () => super.get(a))())(); }
      async optional(a) { return [await super.get?.(a), super.absent?.(), super.get?.name]; }
    }
    for (const name of ['field', 'nested', 'optional']) await twice((a) => new Cached()[name](a));
    const curried = (a) => async (b) => a + b;
    async function declared() {}
    for (const f of [curried, curried(1), declared, declared.bind(1), curried.bind(1), Cached, Cached.prototype.nested, Cached.prototype.optional, async ({ a }) => a])
      results.push([f[Symbol.toStringTag], f.constructor.name, f instanceof declared.constructor].join());
    async function* guarded(name, inner) {
      try { yield* inner; } finally { results.push(await name); await null; results.push('released'); }
    }
    for await (const each of guarded('outer', guarded('inner', [1, 2]))) break;
    function* plain() { yield 1; }
    async function* stream(a) { yield await a; yield* plain(); }
    await twice(async (a) => { const all = []; for await (const each of stream(a)) all.push(await (0, each)); return all; });
    return results;
  }`;
  const main = `export default async () => { for (const result of await (${code})()) console.log(result); }`;
  const { output } = simulate(await scenarioOf(project({ 'main.ts': main })));
  expect(output).toEqual(await new Function(`'use strict'; return ${code}`)()());
});
