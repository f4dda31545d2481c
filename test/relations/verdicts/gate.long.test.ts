// What a hunt keeps of the scenarios that it starts from, and what it says about the rest.
import { readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';
import { type Cell, filesOf } from './table.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());
const options = { pool, seeds: 8, bail: true };

/** Writes versions of the scenario with a restart, for a node class that has the mistake. */
function scenarios(check: string, declaredBy: Cell['declaredBy'], ...versions: readonly object[]): string[] {
  const { faulty } = filesOf({ kind: 'class', check, declaredBy }, true);
  return versions.map((fields, index) => {
    const file = join(dirname(faulty), `v${index}.yaml`);
    writeFileSync(
      file,
      JSON.stringify({ ...JSON.parse(readFileSync(faulty, 'utf8')), scenario: `v${index}`, ...fields }),
    );
    return file;
  });
}

describe('the hunt of a configuration', () => {
  it('checks a property that only a later scenario lists', async () => {
    const files = scenarios('own-liveness', 'scenario', { expect: { always: [] } }, {});
    expect(await library.hunt(files, options)).toMatchObject({ configurations: [{ failures: { 'own-liveness': 1 } }] });
  });

  it('asks every seed about a property with a long deadline', async () => {
    const eventually = [{ leader: 'one', within: '5m', after: 'settle' }];
    const { calm } = filesOf({ kind: 'class', check: 'leader', declaredBy: 'scenario' }, false);
    const fields = { run: { settle: '5m' }, expect: { always: [], eventually } };
    writeFileSync(calm, JSON.stringify({ ...JSON.parse(readFileSync(calm, 'utf8')), ...fields }));
    expect(await library.hunt([calm], options)).toMatchObject({ verdict: 'pass', evidence: { checks: { leader: 8 } } });
  });

  it.each([
    ['forever', 'fail'],
    ['100ms', 'pass'],
  ])('keeps mayStop unless it removes a permanent fault: a crash for %s gives %s', async (length, verdict) => {
    const eventually = [{ 'own-liveness': true, within: 'forever' }];
    const fields = {
      faults: [{ at: '1s', crash: 'n1', for: length }],
      expect: { always: [], eventually, mayStop: ['all'] },
    };
    expect((await library.hunt(scenarios('own-liveness', 'scenario', fields), options)).verdict).toBe(verdict);
  });

  it.each([
    { entry: 'broken', alone: 'fail', warns: true },
    { entry: { mark: 'broken', in: 'this-scenario' }, alone: 'pass', warns: false },
  ])('does not fail because of `never: [$entry]`', async ({ entry, alone, warns }) => {
    const files = scenarios('never', 'scenario', { expect: { always: [], never: [entry] } });
    const { verdict, text } = await library.hunt(files, options);
    expect([verdict, text.includes('every-scenario')]).toEqual(['pass', warns]);
    expect((await library.hunt(files[0]!, options)).verdict).toBe(alone);
    expect((await library.run(files, { pool })).verdict).toBe('fail');
  });
});

it('gives lines that turn the warning about an implied property into a failure, or into a pass', async () => {
  const outcomeWith = async (line: string) => {
    const [file] = scenarios('leader', 'nobody', {});
    writeFileSync(file!, readFileSync(file!, 'utf8').replace('"always":[]', `"always":[], ${line}`));
    const { verdict, diagnostics } = (await library.run(file!, { pool })).scenarios[0]!;
    return { verdict, warning: diagnostics.find(({ severity }) => severity === 'warning')?.message };
  };
  const [declaring, accepting] = (await outcomeWith('')).warning!.match(/\w+: \[.*?\]/g)!;
  expect(accepting).not.toContain('some-decided');
  expect((await outcomeWith(declaring)).verdict).toBe('fail');
  expect(await outcomeWith(accepting!)).toEqual({ verdict: 'pass' });
});

it("does not suggest mayStop for the nodes that a user's property blames", async () => {
  const eventually = [{ 'own-liveness': true, within: 'forever' }];
  const [file] = scenarios('own-liveness', 'scenario', { expect: { always: [], eventually } });
  const { verdict, text } = await library.run(file!, { pool });
  expect([verdict, text.includes('mayStop')]).toEqual(['fail', false]);
});

it('continues a run for at least expect.leastWait', async () => {
  const eventually = [{ leader: 'one', within: 'forever' }];
  const [file] = scenarios('leader', 'scenario', { expect: { always: [], eventually, leastWait: '200s' } });
  expect((await library.run(file!, { pool })).text).toMatch(/extra\s+time\s+until\s+20\d\./);
});

it('keeps a failure if a harmless jump of a clock is added', async () => {
  const { faulty } = filesOf({ kind: 'async', check: 'converged', declaredBy: 'protocol' }, true);
  const scenario = JSON.parse(readFileSync(faulty, 'utf8'));
  scenario.faults.push({ at: '1s', clock: 'n1', jump: '1ms' });
  writeFileSync(faulty, JSON.stringify(scenario));
  expect((await library.run(faulty, { pool })).verdict).toBe('fail');
});

describe('the probe', () => {
  const hunted = (body: string, fields: object = {}) => {
    const scenario = { scenario: 'probed', protocol: { main: './main.mjs' }, nodes: 3, ...fields };
    const main = `export default (node) => { node.handle('Beat', () => {}); setInterval(() => {}, 100); ${body} };`;
    return library.hunt(written({ 'a.yaml': JSON.stringify(scenario), 'main.mjs': main }), { pool, seeds: 4 });
  };

  it.each([
    ['replaced a crashed leader', "node.becomes(node.name === 'n1' ? 'leader' : 'follower', 1)"],
    ['suspected a crashed peer', "for (const trusted of node.peers) node.report({ observe: 'trust', trusted })"],
  ])('makes a hunt inconclusive if no node %s, unless that is intended', async (symptom, body) => {
    const { verdict, diagnostics, evidence } = await hunted(body);
    expect([verdict, evidence!.timeout!.isAssumed]).toEqual(['inconclusive', true]);
    expect(diagnostics.map(({ message }) => message)).toContainEqual(expect.stringContaining(symptom));
    expect((await hunted(body, { expect: { implied: [] } })).verdict).toBe('pass');
  });

  it('starts the nodes as the scenario does', async () => {
    // Only nodes that start off the full second ever suspect a peer.
    const body = `const [peer] = node.peers;
      node.report({ observe: 'trust', trusted: peer });
      if (Date.now() % 1000 > 100) setTimeout(() => node.report({ observe: 'suspect', suspect: peer }), 3000);`;
    const isAssumed = async (run: object) =>
      (await hunted(body, { run, expect: { eventually: [] } })).evidence!.timeout!.isAssumed;
    expect([await isAssumed({ start: 0 }), await isAssumed({ start: '200..300ms' })]).toEqual([true, false]);
  });
});
