import { describe, expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { BaseScenario } from '../../../src/tools/hunt/generate/base-scenario.ts';
import { probe } from '../../../src/tools/hunt/generate/probe.ts';
import { omittedFaults } from '../../../src/tools/hunt/generate/programs/coverage.ts';
import { SEEDS_PER_SCENARIO } from '../../../src/tools/hunt/generate/result.ts';
import { ScenarioGenerator } from '../../../src/tools/hunt/generate/scenario-generator.ts';
import { type Files, load, program, project, simulateBody } from './simulate.ts';

/** A set that starts a new log at every start. */
const store = (onError: string) =>
  program(`const fs = await import('node:fs');
    setTimeout(() => {}, 3_600_000);
    setInterval(() => {}, 100);
    const log = fs.openSync('log' + fs.readdirSync('.').length, 'a');
    fs.fsyncSync(fs.openSync('.', 'r'));
    const text = fs.readdirSync('.').filter((name) => /^log/.test(name)).map((name) => fs.readFileSync(name, 'utf8'));
    const values = new Set((text.join().match(/\\[\\d+\\]/g) ?? []).flatMap((record) => JSON.parse(record)));
    node.serve(({ f, value }) => {
      if (f === 'read') return { outcome: 'ok', value: [...values] };
      try { fs.writeFileSync(log, ('[' + value + ']').padEnd(2048)); fs.fsyncSync(log); } catch (error) { ${onError} }
      values.add(value);
      return { outcome: 'ok', value: null };
    });`);

async function huntOf(files: Files, fields: object, changes: object = {}) {
  const { subjects, problems } = await load(project(files), { run: undefined, ...fields });
  expect(problems).toEqual([]);
  const base = BaseScenario.of(subjects[0]!);
  const profile = { ...withoutPause(probe(base)), ...changes };
  const generator = new ScenarioGenerator(base, { name: 'test', profile });
  const generated = Array.from({ length: 24 }, (_, index) => generator.of(1 + index * SEEDS_PER_SCENARIO));
  const runsOf = (wanted: string) =>
    generated
      .filter(({ kind }) => kind === wanted)
      .map((each, seed) => runSeed(each.screening ?? each.scenario, seed).result);
  return { base, profile, generated, runsOf };
}

function huntOfStore(onError: string, survives?: readonly string[], changes: object = {}) {
  const clients = { workload: 'g-set', mix: { add: 1 }, count: 1, rate: '30/s' };
  const fields = { protocol: { main: './main.ts', survives }, clients, expect: { always: ['nothing-lost'] } };
  return huntOf({ 'main.ts': store(onError) }, fields, changes);
}

describe('a hunt of a store', () => {
  it.each(['ENOSPC', 'EIO'])('finds that it ignores %s', async (code) => {
    const { runsOf } = await huntOfStore(`if (error.code !== '${code}') process.exit(1);`, ['crash', 'disk']);
    const violated = runsOf('disk-errors').flatMap(({ violations }) => violations.map(({ property }) => property));
    expect(new Set(violated)).toEqual(new Set(['nothing-lost']));
  });

  it('restarts it if it exits on a disk error, and finds that it kept everything', async () => {
    const { runsOf, base, profile } = await huntOfStore('process.exit(1);', ['crash', 'disk']);
    const runs = [...runsOf('disk-errors'), ...runsOf('file-operations')];
    expect(runs.map(({ verdict }) => verdict)).toEqual(Array(6).fill('pass'));
    expect(omittedFaults(base.scenario, profile)).toEqual([]);
  });

  it('says that it injected no disk errors unless the store must survive them', async () => {
    const { generated, base, profile } = await huntOfStore('');
    expect(JSON.stringify(generated.map(({ document }) => document))).not.toMatch(/ENOSPC|EIO/);
    expect(omittedFaults(base.scenario, profile)).toHaveLength(1);
  });

  it('kills it instead of cutting its power if it must survive only kills', async () => {
    const { runsOf } = await huntOfStore('', ['kill']);
    const verbs = runsOf('unsynced-writes').flatMap(({ faults }) => faults.map(({ verb }) => verb));
    expect(new Set(verbs)).toEqual(new Set(['kill']));
  });

  it('does not take its time scale from an idle timer', async () => {
    expect((await huntOfStore('')).profile.timeoutUs).toBeLessThan(1_000_000);
  });

  it('keeps the hardware plausible if the timeout is a minute', async () => {
    const { generated } = await huntOfStore('', undefined, { timeoutUs: 60_000_000 });
    for (const { scenario } of generated) expect(scenario.network.latency.mean).toBeLessThan(300_000);
  });
});

it('keeps the nodes of an application, and disturbs the links that its tiers use', async () => {
  const server = (body: string) =>
    program(
      `(await import('node:http')).createServer(async (_, response) => { ${body}; response.end(); }).listen(80);`,
    );
  const call = (host: string) => `await fetch('http://${host}').catch(() => {})`;
  const files = {
    'api.ts': server(call('store1')),
    'store.ts': server(''),
    'check.ts': program(`await sleep(50); ${call('api1')}`),
  };
  const main = { api: './api.ts', store: './store.ts', check: './check.ts' };
  const { base, generated, profile } = await huntOf(files, {
    protocol: { main },
    nodes: undefined,
    run: { tests: ['check'] },
  });
  for (const { scenario } of generated) expect(scenario.nodes).toEqual(base.scenario.nodes);
  expect(profile.programs!.links.map(String).sort()).toEqual([
    'api1,check1',
    'api1,store1',
    'check1,api1',
    'store1,api1',
  ]);
  expect(generated.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['tier-links', 'tier-restarts']));
});

it('skips the faults of an entry during its cooldown', async () => {
  const body = `const fs = await import('node:fs'); for (;;) { await sleep(10); fs.appendFileSync('log', 'a'); }`;
  const nemesis = [{ when: { change: 'log' }, chance: '100%', kill: 'sender', for: '10ms', cooldown: '795ms' }];
  const { result } = await simulateBody(body, { nemesis });
  expect(result.faults.map(({ startUs }) => Math.round(startUs / 100_000))).toEqual([0, 8, 16]);
});
