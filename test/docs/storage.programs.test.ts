import { execFileSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { library } from '../api/built.ts';
import { resultOfSeed, sharedWorker } from '../api/shared-worker.ts';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';
import { find, isSupported } from '../programs/native/scenarios.ts';
import { usePythonWithoutWrapper } from '../programs/toolchains.ts';
import { sampled, sized } from '../size.ts';

const examples = join(root, 'examples/storage');
const guide = readFileSync(join(root, 'docs/real-software/storage.md'), 'utf8');
const command = [.../^ {4}npx splitbrain (.*)$/m.exec(guide)![1]!.split(' '), '--jobs', '1'];
const flat = (text: string) => text.replace(/\s+/g, ' ');

const GALLERY = [
  ['beanstalkd', 'at-once', 'later', 'is missing'],
  ['zodb', 'at-once', 'later', 'is missing'],
  ['rocksdict', 'at-once', 'later', 'comparator'],
  ['turso', 'truncate', 'passive', 'Invalid page'],
] as const;

const pool = sharedWorker();

function copy(file = 'store.yaml', from = '', to = '') {
  const directory = temporaryDirectory();
  cpSync(examples, directory, { recursive: true });
  writeFileSync(join(directory, file), readFileSync(join(examples, file), 'utf8').replace(from, to));
  return directory;
}

it('the guide shows the scenario of its example', () => {
  expect(guide).toContain(readFileSync(join(examples, 'store.yaml'), 'utf8'));
});

describe.runIf(isSupported)('the guide to testing a storage engine', () => {
  usePythonWithoutWrapper();

  it('names the window of the first mistake', () => {
    const { code, stdout } = splitbrain(command, { directory: copy() });
    const quoted = guide.match(/^ +(n1 was killed|at compact|- \{ when).*$/gm)!;
    expect(quoted).toHaveLength(3);
    for (const line of quoted) expect(flat(stdout)).toContain(flat(line));
    expect(stdout).toContain(/- ".*"/.exec(guide)![0]);
    expect(stdout).toContain('loses it: truncates /home/log.new');
    expect(stdout).not.toMatch(/did not require|Wake timer/);
    expect(code).toBe(1);
  });

  it('finds the second mistake after the first is fixed', () => {
    const { stdout } = splitbrain(command, { directory: copy('journal.py', '    os.remove("log")\n') });
    expect(stdout).toMatch(/ValueError.*got EIO/s);
  });

  it('finds nothing in SQLite', async () => {
    const file = join(copy('store.yaml', 'journal', 'on_sqlite'), 'store.yaml');
    const { seeds } = await library.hunt(file, { crashPoints: true, pool, ...sized({ seeds: 4 }, {}) });
    expect(seeds.passed).toBe(sized(4, seeds.run));
  });

  it.runIf(process.env.CI || find('beanstalkd'))(
    'has a failing and a passing variant of each bug in the gallery',
    async () => {
      const directory = copy();
      const install = ['-m', 'pip', 'install', '--target', '.', '--requirement', 'requirements.txt'];
      execFileSync('python3', install, { cwd: directory, stdio: 'pipe' });
      for (const [name, failingVariant, passingVariant, symptom] of sampled(GALLERY, 2)) {
        const resultOf = (variant: string) => resultOfSeed(join(directory, `${name}.yaml`), { pool, variant, seed: 1 });
        const failing = await resultOf(failingVariant);
        const passing = await resultOf(passingVariant);
        expect([name, failing.verdict, passing.verdict]).toEqual([name, 'fail', 'pass']);
        expect(JSON.stringify(failing.violations)).toContain(symptom);
      }
    },
  );
});
