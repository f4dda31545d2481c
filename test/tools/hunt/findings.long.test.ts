import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { library, written } from '../../api/built.ts';
import { splitbrain } from '../../cli/binary.ts';

const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

const PROGRAM = `
function harmless(n) { throw new Error('the identity file ' + n + ' is empty'); }
function serious(n) { throw new Error('all ' + n + ' rows are gone'); }
export default function () {
  const draw = Math.random();
  if (draw < 0.5) harmless(draw);
  if (draw < 0.7) serious(draw);
}`;
const [HARMLESS, SERIOUS] = [
  'Error: the identity file N is empty at harmless (main.js:2)',
  'Error: all N rows are gone at serious (main.js:3)',
];

function scenario(known: readonly string[], program = PROGRAM) {
  const fields = { protocol: { main: './main.js' }, nodes: 1, run: { for: '1s', seeds: '1..20' } };
  return written({ 's.yaml': JSON.stringify({ scenario: 's', ...fields, expect: { known } }), 'main.js': program });
}

async function run(file: string, ...flags: readonly string[]) {
  return splitbrain(['run', 's.yaml', '--jobs', '1', ...flags], { directory: dirname(file) });
}

describe('exceptions with different causes', () => {
  it('are counted separately, also after a merge', async () => {
    const file = scenario([]);
    const json = JSON.parse((await run(file, '--reporter', 'json')).stdout).scenarios[0];
    const seedsWith = (word: string) =>
      json.runs.filter((each: { violations: { message: string }[] }) => each.violations[0]?.message.includes(word));
    expect(json.findings.map(({ cause, seeds }: Record<string, unknown>) => [cause, seeds]).sort()).toEqual([
      [SERIOUS, seedsWith('gone').length],
      [HARMLESS, seedsWith('identity').length],
    ]);
    writeFileSync(join(dirname(file), 'a.json'), (await run(file, '--shard', '1/1', '--reporter', 'json')).stdout);
    const { stdout } = await splitbrain(['merge', 'a.json'], { directory: dirname(file) });
    expect(stdout).toContain('2 distinct causes');
  });

  it('are separate findings of a hunt, and shrinking keeps each cause', async () => {
    const { findings, causes, seeds } = await library.hunt(scenario([]), { pool, seeds: 8 });
    expect(Object.keys(causes!).sort()).toEqual([SERIOUS, HARMLESS]);
    expect(causes![SERIOUS]! + causes![HARMLESS]!).toBe(seeds.failed);
    expect(new Set(findings.map(({ cause }) => cause))).toEqual(new Set([SERIOUS, HARMLESS]));
    for (const { cause, message } of findings) expect(message).toContain(cause === SERIOUS ? 'gone' : 'identity');
  });
});

describe('a known finding', () => {
  it('is reported, and hides no other finding', async () => {
    const { code, stdout } = await run(scenario(['identity file 7 is empty']));
    expect(code).toBe(1);
    expect(stdout).toMatch(/exception .*rows are gone/s);
    expect(stdout).toMatch(/known finding in \d+ seeds/);
  });

  it('does not fail a sweep or a hunt', async () => {
    const file = scenario(['at harmless', 'rows are gone', 'disk is full']);
    const { code, stdout } = await run(file);
    expect(code).toBe(0);
    expect(stdout).toContain("no seed met the known finding 'disk is full'");
    const { verdict, diagnostics } = await library.hunt(file, { pool, seeds: 8 });
    expect(verdict).toBe('pass');
    expect(diagnostics.map(({ message }) => message).join()).toContain(HARMLESS);
  });

  it('is inconclusive if it ends every seed', async () => {
    const { code, stdout } = await run(scenario(['no data'], "export default () => { throw new Error('no data'); }"));
    expect(code).toBe(3);
    expect(stdout).toContain('every seed ended at a known finding');
  });

  it('can be a property, which is then not reported as passed', async () => {
    const file = written({
      's.yaml':
        'scenario: s\nprotocol: raft\nnodes: 3\nclients: { count: 1 }\nrun: { for: 1s, settle: 2s, seed: 1 }\nfaults: [{ at: 500ms, crash: [n1, n2], for: forever }]\nexpect: { known: [progress], eventually: [{ progress: true, within: 1s, after: settle }] }\n',
    });
    const { code, stdout } = await run(file);
    expect(code).toBe(0);
    expect(stdout).toContain('known finding in seed 1: progress');
    expect(stdout).not.toContain('✔ progress');
  });

  it('must have a word', async () => {
    expect((await run(scenario(['1.2.3']))).stderr).toContain("'1.2.3' does not identify a finding");
  });
});
