import { spawn } from 'node:child_process';
import { openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { seedsInWords } from '../../src/operations/jobs/seeds/seeds.ts';
import { binary, splitbrain, temporaryDirectory } from './binary.ts';

/** The watchdog counts CPU time, so this limit holds on a busy machine too. */
const IMPATIENT = { SPLITBRAIN_HANG_SECONDS: '2' };

function directoryWith(files: Readonly<Record<string, string>>): string {
  const directory = temporaryDirectory();
  for (const [name, text] of Object.entries(files)) writeFileSync(join(directory, name), text);
  return directory;
}

/** A protocol with one timer whose handler misbehaves. */
function unruly(handler: string, atTheTop = ''): Readonly<Record<string, string>> {
  return {
    'unruly.js': `import { defineProtocol, Node } from 'splitbrain';
${atTheTop}
class Unruly extends Node {
  onStart() {
    this.setTimer('Tick', 1000);
  }

  onTickTimeout() {
    ${handler}
  }
}

export default defineProtocol({
  name: 'unruly',
  about: 'Does what it should not.',
  nodes: 1,
  node: Unruly,
  receives: {},
  timers: { Tick: true },
});
`,
    'unruly.yaml':
      'scenario: unruly\nprotocol: { use: ./unruly.js }\nrun: { for: 10ms, settle: 10ms, start: 0, seeds: 1..3 }\nexpect: { always: [] }\n',
  };
}

describe('a protocol file that', () => {
  it('awaits forever at its top level does not pass', () => {
    const directory = directoryWith(unruly('', 'await new Promise(() => {});'));
    const answer = splitbrain(['validate', 'unruly.yaml'], { directory });
    expect([answer.code, answer.stdout]).toEqual([70, '']);
    expect(answer.stderr).toContain('✖ ENDED EARLY');
  });

  it.each([
    ['ends the process', 'process.exit(0);', 'does the protocol call process.exit?'],
    ['takes all memory', 'const hoard = []; for (;;) hoard.push(new Array(1000).fill(1.5));', 'memory'],
    ['takes all memory at once', 'const hoard = []; for (;;) hoard.push(1);', 'memory'],
  ])('%s loses only that seed, even in a small sweep', (_, handler, why) => {
    const directory = directoryWith(unruly(`if (this.random() < 0.5) { ${handler} }`));
    const options = ['--seeds', '6', '--jobs', '1', '--reporter', 'json'];
    const environment = { NODE_OPTIONS: '--max-old-space-size=64' };
    const { code, stdout, stderr } = splitbrain(['run', 'unruly.yaml', ...options], { directory, environment });
    const [{ verdict, seeds, runs }] = JSON.parse(stdout).scenarios;
    expect(verdict).toBe('inconclusive');
    expect(seeds.planned).toBe(6);
    expect(seeds.run).toBeGreaterThan(0);
    expect(seeds.run).toBeLessThan(6);
    const [lost] = [1, 2, 3, 4, 5, 6].filter((seed) => !runs.some((run: { seed: number }) => run.seed === seed));
    expect(stderr).toMatch(new RegExp(`✖ LOST  unruly, seeds? ${lost}\\b`));
    expect(stderr).toContain(why);
    expect(code).toBe(70);
  });

  it('loops forever loses that seed, which is reported', () => {
    const directory = directoryWith(unruly('for (;;);'));
    const { code, stderr } = splitbrain(['run', 'unruly.yaml', '--seeds', '1'], {
      directory,
      environment: IMPATIENT,
    });
    expect(stderr).toContain('✖ LOST  unruly, seed 1: no result: a handler does not return');
    expect(code).toBe(70);
  });

  it('throws in a promise or timer after its handler loses that seed, which is reported', () => {
    const late = 'setTimeout(() => { throw new Error("late"); }, 5);';
    const directory = directoryWith(unruly(`if (this.random() < 0.3) { ${late} }`));
    const options = ['--seeds', '1..8', '--reporter', 'json'];
    const { code, stdout, stderr } = splitbrain(['run', 'unruly.yaml', ...options], { directory });
    const ran = JSON.parse(stdout).scenarios[0].runs.map(({ seed }: { seed: number }) => seed);
    const lost = [1, 2, 3, 4, 5, 6, 7, 8].filter((seed) => !ran.includes(seed));
    expect(lost.length).toBeGreaterThan(0);
    expect(ran.length).toBeGreaterThan(0);
    expect(stderr).toContain(
      `✖ LOST  unruly, ${lost.length === 1 ? 'seed' : 'seeds'} ${seedsInWords(lost)}: no result: NONDETERMINISM`,
    );
    expect(code).toBe(70);
  });

  it('aborts the process fails only that seed, with a counterexample', () => {
    const directory = directoryWith(unruly('if (this.random() < 0.5) process.abort();'));
    const { code, stdout } = splitbrain(['run', 'unruly.yaml', '--seeds', '6', '--quiet'], { directory });
    expect(stdout).toMatch(/FAIL {2}unruly {2}[1-5] of 6 seeds/);
    expect(stdout).toContain('Tick timer expires');
    expect(code).toBe(1);
    const [, seed] = /first in seed (\d)/.exec(stdout)!;
    const replayed = splitbrain(['replay', 'unruly.yaml', '--seed', seed!], { directory });
    expect(replayed.stdout).toContain('process.abort() is not supported');
    expect(replayed.code).toBe(1);
  });

  it('hangs during the rerun loses the counterexample but keeps the verdict', () => {
    const again = "if (existsSync('ran')) for (;;); writeFileSync('ran', ''); throw new Error('no luck');";
    const directory = directoryWith(unruly(again, "import { existsSync, writeFileSync } from 'node:fs';"));
    const options = ['--seeds', '1', '--quiet'];
    const { code, stdout, stderr } = splitbrain(['run', 'unruly.yaml', ...options], {
      directory,
      environment: IMPATIENT,
    });
    expect(stdout).toMatch(/FAIL {2}unruly.*no luck.*Artifact: {2}splitbrain-failures.unruly-1.json/s);
    expect(stderr).toMatch(/^note: unruly: the trace of seed 1 is missing: a handler /);
    expect(code).toBe(1);
  });

  it('keeps state between seeds gets a warning that its failing seed may pass alone', () => {
    const handler =
      "ticks += 1; this.observe({ kind: 'unruly:tick', ticks }); if (ticks > 8) throw new Error('worn out');";
    const directory = directoryWith(unruly(handler, 'let ticks = 0;'));
    const { stdout } = splitbrain(['run', 'unruly.yaml', '--seeds', '1..10', '--jobs', '1'], { directory });
    expect(stdout).toContain('worn out');
    expect(stdout).toContain('This seed passes when run on its own');
    expect(stdout.replace(/\s+/g, ' ')).toContain('not deterministic: two runs diverge at event 1, 1000 us');
    const artifact = /Artifact: +(.*)/.exec(stdout)![1]!;
    const replayed = splitbrain(['replay', artifact], { directory });
    expect(replayed.stdout).toContain('no longer');
  });

  it('prints does not corrupt the report', () => {
    const directory = directoryWith(unruly("console.log('debugging');"));
    const { stdout, stderr } = splitbrain(['run', 'unruly.yaml', '--reporter', 'json'], { directory });
    expect(JSON.parse(stdout)).toMatchObject({ scenarios: [{ verdict: 'pass' }] });
    expect(stderr).toContain('debugging\n');
  });

  it('has no properties is inconclusive', () => {
    const directory = directoryWith(unruly(''));
    const { code, stdout } = splitbrain(['run', 'unruly.yaml', '--quiet', '--set', 'expect={}'], { directory });
    expect(code).toBe(3);
    expect(stdout).toContain('nothing is checked');
  });
});

describe('standard output', () => {
  it.skipIf(process.platform !== 'linux')('on a full disk gives a one-line error', async () => {
    const stdio = ['ignore', openSync('/dev/full', 'w'), 'pipe'] as const;
    const child = spawn(process.execPath, [binary, 'list', 'bugs'], { stdio: [...stdio] });
    let stderr = '';
    child.stderr?.on('data', (chunk) => {
      stderr += String(chunk);
    });
    const code = await new Promise((resolve) => child.on('close', resolve));
    expect(code).toBe(70);
    expect(stderr).toMatch(/^error: Cannot write standard output: .*ENOSPC.*\n$/);
  });
});
