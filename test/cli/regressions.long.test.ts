import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { writeLock } from '../api/locks.ts';
import { binary, splitbrain, temporaryDirectory } from './binary.ts';
import { builtInProject } from './gate/project.ts';

it('keeps a new failure once, reports its fix, and reports a regression everywhere', () => {
  const directory = temporaryDirectory();
  const read = (file: string) => readFileSync(join(directory, file), 'utf8');
  const run = (...flags: readonly string[]) =>
    splitbrain(['run', '.', '--keep', 'old', '--seeds', '2..4', '--jobs', '1', '--quiet', ...flags], { directory });
  const kept = 'old/lock-one-holder.yaml';

  writeLock(directory, 'alwaysGrants');
  expect(run()).toMatchObject({ code: 1, stderr: expect.stringContaining(`✖ NEW    ${kept}`) });
  expect(read(kept)).toContain('A shrunk run that violates one-holder.');
  expect(run().stderr).toContain('nothing new to keep');
  expect(readdirSync(join(directory, 'old'))).toEqual(['lock-one-holder.original', 'lock-one-holder.yaml']);

  writeLock(directory, 'correct');
  const fixed = run('--reporter', 'junit=r.xml');
  expect(fixed).toMatchObject({ code: 0, stderr: expect.stringContaining(`✔ GONE   ${kept}`) });
  expect(fixed.stdout).not.toContain('lock-shrunk');
  expect(read('r.xml')).toContain('lock-shrunk');

  // Only the kept scenario checks the property now.
  writeLock(directory, 'alwaysGrants', 'expect: { always: [] }');
  const back = run(
    ...['json=r.json', 'ndjson=r.ndjson', 'junit=r.xml', 'markdown=r.md'].flatMap((each) => ['--reporter', each]),
  );
  expect(back).toMatchObject({ code: 1, stderr: expect.stringContaining(`✖ FAILS  ${kept}`) });
  expect(back.stdout).toContain('Two nodes hold the lock.');
  expect(JSON.parse(read('r.json'))).toMatchObject({
    verdict: 'fail',
    scenarios: [{ verdict: 'pass' }, { file: kept }],
  });
  expect(JSON.parse(read('r.ndjson').trim().split('\n').at(-1)!)).toMatchObject({ file: kept, verdict: 'fail' });
  expect(read('r.xml')).toContain('<failure');
  expect(read('r.md')).toContain('## splitbrain: ✖ fail');
});

/** A node marks the silence of its peer. The scenario has an isolation that causes it, and a needless pause. */
function watcher(timeoutMs: number, never: string) {
  return {
    'main.mjs': `export default (node) => {
      let heard = Date.now();
      node.handle('Beat', () => { heard = Date.now(); });
      setInterval(() => {
        node.send(node.peers[0], 'Beat', {});
        if (Date.now() - heard > ${timeoutMs}) node.mark('silence');
      }, 100);
    };`,
    'tests/watch.yaml': `{ scenario: watch, protocol: { main: ../main.mjs }, nodes: 2, run: { for: 1s, settle: 0s, seeds: 2 },
      faults: [{ at: 150ms, isolate: n1, for: 300ms }, { at: 800ms, pause: n2, for: 1ms }], expect: { always: [], never: [${never}] } }`,
  };
}

it.each([
  { never: 'silence', keepsFaults: true, code: 0, word: 'UNCONFIRMED' },
  { never: '{ mark: silence, in: every-scenario }', keepsFaults: false, code: 3, word: 'UNDECIDED' },
])(
  'keeps the forbidden mark $never, and judges it only where it is forbidden',
  ({ never, keepsFaults, code, word }) => {
    const { cli, read, write } = builtInProject(watcher(250, never));
    const kept = 'old/watch-never-silence.yaml';
    expect(cli('run --keep old')).toMatchObject({ code: 1, stderr: expect.stringContaining(`✖ NEW    ${kept}`) });
    expect(read(kept).includes('pause: n2')).toBe(keepsFaults);
    expect(read(kept)).toMatch(
      keepsFaults ? /^# Saved from .*about: A run /s : /^# Shrunk from .*about: A shrunk run /s,
    );
    expect(cli('run --keep old').stderr).toMatch(/✖ FAILS.*nothing new to keep/s);

    write('main.mjs', watcher(600, never)['main.mjs']);
    expect(cli('run --keep old')).toMatchObject({ code, stderr: expect.stringContaining(`${word}  ${kept}`) });
  },
);

/** Each node sends numbered updates, and marks one that it applies out of order. */
function updates({ periodMs, dropsOld }: { readonly periodMs: number; readonly dropsOld: boolean }): string {
  return `export default (node) => {
    let [sent, applied] = [0, 0];
    node.handle('Update', ({ number }) => {
      if (number < applied && !${dropsOld}) node.mark('reordered');
      applied = Math.max(applied, number);
    });
    setInterval(() => node.send(node.peers[0], 'Update', { number: ++sent }), ${periodMs});
  };`;
}

it.each([
  { latency: 'the default latency', network: '{}', periodMs: 2 },
  { latency: 'a distribution', network: '{ latency: { uniform: [4ms, 20ms] } }', periodMs: 8 },
])('does not call a race gone if a slower sender outlasts $latency', ({ network, periodMs }) => {
  const { cli, write } = builtInProject({
    'main.mjs': updates({ periodMs, dropsOld: false }),
    'tests/order.yaml': `{ scenario: order, protocol: { main: ../main.mjs }, nodes: 2, network: ${network},
      run: { for: 300ms, settle: 0s, seeds: 2 }, expect: { always: [], never: [{ mark: reordered, in: every-scenario }] } }`,
  });
  expect(cli('run --keep old').code).toBe(1);
  write('main.mjs', updates({ periodMs: 3 * periodMs, dropsOld: false }));
  const slower = expect.stringMatching(/UNCONFIRMED.*fails if its messages take 4 times as long/);
  expect(cli('run --keep old')).toMatchObject({ code: 0, stderr: slower });
  write('main.mjs', updates({ periodMs, dropsOld: true }));
  const gone = expect.stringMatching(/✔ GONE.*faults more than 16 times as long were not tried/);
  expect(cli('run --keep old')).toMatchObject({ code: 0, stderr: gone });
});

it('reports an outdated file as inconclusive, and runs the other files', () => {
  const directory = temporaryDirectory();
  writeLock(directory, 'correct');
  mkdirSync(join(directory, 'old'));
  for (const type of ['Acquire', 'Ask']) {
    const faults = [{ when: { deliver: type }, message: 'drop' }];
    const fields = { scenario: 'lock-shrunk', protocol: '../lock.js', run: { seeds: 1 }, faults };
    writeFileSync(join(directory, 'old', `${type}.yaml`), JSON.stringify(fields));
  }
  const formats = ['json', 'ndjson', 'junit', 'markdown', 'html'];
  const flags = formats.flatMap((format) => ['--reporter', `${format}=r.${format}`]);
  const { code, stderr } = splitbrain(['run', 'lock.yaml', '--keep', 'old', '--jobs', '1', ...flags], { directory });
  expect(code, stderr).toBe(3);
  expect(stderr).toMatch(/UNDECIDED +old.Acquire.yaml\n.*UNCONFIRMED +old.Ask.yaml/);
  for (const format of formats) expect(readFileSync(join(directory, `r.${format}`), 'utf8')).toContain('is outdated');
});

it.skipIf(process.platform === 'win32')(
  'leaves no process behind if it is terminated while a regression runs',
  async () => {
    const directory = temporaryDirectory();
    writeLock(directory, 'correct');
    const protocol = readFileSync(join(directory, 'lock.js'), 'utf8');
    const announcing = protocol.replace(
      'onGrant() {',
      "onGrant() { if (!existsSync('pid')) writeFileSync('pid', String(process.pid));",
    );
    writeFileSync(join(directory, 'lock.js'), `import { existsSync, writeFileSync } from 'node:fs';${announcing}`);
    mkdirSync(join(directory, 'old'));
    writeFileSync(
      join(directory, 'old', 'long.yaml'),
      'scenario: long\nprotocol: ../lock.js\nrun: { seeds: 1..1000000 }\n',
    );
    const child = spawn(process.execPath, [binary, 'run', 'lock.yaml', '--keep', 'old', '--jobs', '1'], {
      cwd: directory,
      stdio: 'ignore',
    });
    const pidOf = () => (existsSync(join(directory, 'pid')) ? Number(readFileSync(join(directory, 'pid'), 'utf8')) : 0);
    await vi.waitUntil(pidOf, { timeout: 120_000 });
    child.kill('SIGTERM');
    expect(await once(child, 'close')).toEqual([143, null]);
    expect(() => process.kill(pidOf(), 0)).toThrow('ESRCH');
  },
);

it('rejects a file as the directory, and a shard, which does not see all failures', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'a.yaml'), '');
  const refused = (...args: readonly string[]) => splitbrain(['run', 'a.yaml', '--keep', ...args], { directory });
  expect(refused('a.yaml')).toMatchObject({ code: 2, stderr: expect.stringContaining('a.yaml is a file') });
  expect(refused('old', '--shard', '1/2')).toMatchObject({ code: 2, stderr: expect.stringContaining('merge') });
});
