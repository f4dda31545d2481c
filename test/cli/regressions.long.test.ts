import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, vi } from 'vitest';
import { writeLock } from '../api/locks.ts';
import { binary, splitbrain, temporaryDirectory } from './binary.ts';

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
