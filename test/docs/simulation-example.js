// async.programs.test.ts runs this file with Vitest, in a project that has installed splitbrain. Three of its tests must fail.
import fs from 'node:fs';
import { createServer } from 'node:http';
import { simulation } from 'splitbrain/vitest';
import { describe, expect } from 'vitest';

/** Appends to a file for each POST, without syncing, and returns the file. */
function store() {
  createServer((req, res) => {
    fs.appendFileSync('/tmp/log', req.method === 'POST' ? 'x' : '');
    res.end(fs.readFileSync('/tmp/log'));
  }).listen(80);
}

const ask = (method) =>
  fetch('http://store', { method, signal: AbortSignal.timeout(500) }).then(
    (response) => response.text(),
    (error) => error.cause?.code ?? error.name,
  );

describe('a store', () => {
  simulation('keeps its data through other faults', { hosts: { store }, seeds: 3 }, async (sim) => {
    // The loser of a race is no pending work.
    await Promise.race([ask('POST'), sim.sleep(3_600_000).then(() => process.exit(1))]);
    for (const [fault, recover, symptom] of [
      [() => sim.kill('store'), () => sim.restart('store'), 'ECONNREFUSED'],
      [() => sim.stop('store'), () => sim.restart('store'), 'ECONNREFUSED'],
      [() => sim.pause('store'), () => sim.resume('store'), 'TimeoutError'],
      [() => sim.isolate('store'), () => sim.heal(), 'TimeoutError'],
      [() => sim.partition('store', 'test'), () => sim.heal(), 'TimeoutError'],
    ]) {
      await fault();
      expect(await ask('GET')).toBe(symptom);
      await recover();
      await expect(ask('GET')).resolves.toEqual(expect.stringMatching(/^x$/));
    }
  });

  simulation('loses its data in a crash', { hosts: { store }, seeds: 3 }, async (sim) => {
    await ask('POST');
    await sim.crash('store');
    await sim.restart('store');
    expect(await ask('GET')).toBe('x');
  });

  simulation('is too slow', { hosts: { store }, seeds: 1, within: 50 }, (sim) => sim.sleep(100));

  simulation('exits early', { hosts: { store }, seeds: 1 }, () => {
    try {
      process.exit(0);
    } catch {}
  });

  simulation('names wrong arguments', { hosts: { store }, seeds: 1 }, async (sim) => {
    for (const method of ['crash', 'kill', 'stop', 'restart', 'pause', 'resume', 'isolate'])
      await expect(sim[method]()).rejects.toThrow(`sim.${method}(host): the argument 'host' is missing`);
    await expect(sim.partition(['store'])).rejects.toThrow("the argument 'other' is missing");
    await expect(sim.partition([1], 'test')).rejects.toThrow("'one' must be the name of a host");
    await expect(sim.crash('db')).rejects.toThrow("there is no host 'db'. Hosts: store, test.");
    await expect(sim.crash('store', 'test')).rejects.toThrow('too many arguments');
    await expect(sim.sleep('2s')).rejects.toThrow("'ms' must be a number of milliseconds, but got '2s'");
    expect(sim.sleep).toSatisfy((sleep) => typeof sleep === 'function');
    expect.extend({ toBeEven: (number) => ({ pass: number % 2 === 0, message: () => 'is odd' }) });
    expect(2).toBeEven();
    expect(() => expect(3).toBeEven()).toThrow('is odd');
    await Promise.all(['store'].map(sim.crash));
    // These timers are no pending work.
    clearTimeout(setTimeout(() => {}, 5));
    setInterval(() => {}, 5).unref();
    new Promise((_, reject) => setTimeout(reject, 5));
  });
});
