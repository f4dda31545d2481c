import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { load, program, project, simulateBody } from './simulate.ts';

/** Changes a file every 100 ms after its start. */
const CHANGES = `const fs = await import('node:fs');
  await sleep(100); fs.writeFileSync('a.tmp', 'data');
  await sleep(100); fs.renameSync('a.tmp', 'a.log');
  await sleep(100); fs.truncateSync('a.log', 1);
  await sleep(100); fs.unlinkSync('a.log');
  await sleep(100); fs.mkdirSync('old', { recursive: true });`;

async function killsMs(when: object, ...others: readonly object[]) {
  const { trace } = await simulateBody(CHANGES, { faults: [{ when, kill: 'sender' }, ...others] });
  return trace.filter(({ kind }) => kind === 'crash').map(({ timeUs }) => Math.round(timeUs / 1000));
}

describe('a trigger on a change to a file', () => {
  it.each([
    [{ create: '*' }, 100],
    [{ create: 'old' }, 500],
    [{ rename: '*.tmp' }, 200],
    [{ rename: '*.log', delay: '7ms' }, 207],
    [{ truncate: 'a.log' }, 300],
    [{ remove: '*' }, 400],
  ])('%j fires at %i ms', async (when, atMs) => {
    expect((await killsMs(when))[0]).toBe(atMs);
  });

  it('counts its uptime from the latest restart', async () => {
    const restart = { at: '50ms', kill: 'n1', for: '950ms' };
    expect((await killsMs({ create: '*', uptime: '150ms' }, restart)).slice(0, 2)).toEqual([50, 1500]);
  });

  it('is refused for a protocol without files', () => {
    const text = 'scenario: s\nprotocol: raft\nnodes: 3\nfaults: [{ when: { create: log }, crash: sender }]';
    expect(() => scenariosOf(text)).toThrow(/only programs have files/);
  });
});

describe('hunt', () => {
  /** Starts a new log every 25 writes, and syncs its directory only 100 ms later. */
  const STORE = `const fs = await import('node:fs');
    const syncDirectory = () => fs.fsyncSync(fs.openSync('.', 'r'));
    const logs = fs.readdirSync('.').filter((name) => name.endsWith('.log')).sort();
    const values = new Map(logs.flatMap((log) => fs.readFileSync(log, 'utf8').match(/\\[\\S+\\]/g) ?? []).map((text) => JSON.parse(text)));
    let [count, writes] = [logs.length, 0];
    const newLog = () => fs.openSync(1000 + count++ + '.log', 'a');
    let fd = newLog();
    syncDirectory();
    node.serve(({ f, key, value }) => {
      if (f === 'read') return { outcome: 'ok', value: values.get(key) ?? null };
      if (++writes % 25 === 0) { fd = newLog(); setTimeout(syncDirectory, 100); }
      fs.writeSync(fd, JSON.stringify([key, value]) + '\\n');
      fs.fsyncSync(fd);
      values.set(key, value);
      return { outcome: 'ok', value: null };
    });`;

  it('loses a write that follows the creation of a file, and leaves its other turns as they were', async () => {
    const directory = project({ 'main.ts': program(STORE) });
    const clients = { workload: 'register', mix: { read: 1, write: 1 } };
    const base = BaseScenario.of((await load(directory, { clients, run: undefined })).subjects[0]!);
    const profile = withoutPause(probe(base));
    const [generator, withoutFiles] = [profile, { ...profile, writes: { frequent: [], rare: [] } }].map(
      (each) => new ScenarioGenerator(base, { name: 'test', profile: each }),
    );
    const seeds = Array.from({ length: 120 }, (_, index) => 1 + index);
    const aimed = seeds.filter((seed) => generator!.of(seed).kind === 'file-changes');
    const isLost = (seed: number) => runSeed(generator!.of(seed).scenario, seed).result.violations.length > 0;
    expect(aimed.some(isLost)).toBe(true);
    for (const seed of seeds.filter((each) => !aimed.includes(each)))
      expect(generator!.of(seed).kind).toBe(withoutFiles!.of(seed).kind);
  });
});
