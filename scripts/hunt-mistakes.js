// Hunts each mistake of the blind set, and prints its first failing seed:
//   node scripts/hunt-mistakes.js [BUG …] [--build DIRECTORY] [--seeds 600] [--name 1] [--half tuning|held-out]
// `--build` is a built checkout of any release. Default: this one. A hunt ends at its first failure, without shrinking.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempDisposableSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { parseArgs } from 'node:util';

const root = join(import.meta.dirname, '..');
const DIRECTORIES = ['bench/blind', 'bench/blind/held-out'].map((directory) => join(root, directory));
/** A hunt announces a failure in this form before it shrinks it. */
const ANNOUNCEMENT = /FOUND .* violates (?<property>.+) in seed (?<seed>\d+)/;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    build: { type: 'string', default: root },
    seeds: { type: 'string', default: '600' },
    name: { type: 'string', default: '1' },
    half: { type: 'string' },
  },
});

/** Each directory has a list of mistakes, and a file for each protocol that the list names. */
function mistakesIn(directory) {
  const list = join(directory, 'mistakes.json');
  if (!existsSync(list)) return [];
  return JSON.parse(readFileSync(list, 'utf8')).map((row) => ({ ...row, file: join(directory, `${row.protocol}.js`) }));
}

/** Returns the first failing seed and its property, or null if the hunt finds nothing. */
async function firstFailure({ file, bug }) {
  using output = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-mistakes-'));
  const flags = ['--bug', bug, '--seeds', values.seeds, '--name', values.name, '--bail', '--jobs', '1'];
  const hunt = spawn(process.execPath, [resolve(values.build, 'bin/splitbrain.js'), 'hunt', file, ...flags], {
    cwd: output.path,
    env: { ...process.env, NO_COLOR: '1' },
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const closed = once(hunt, 'close');
  const lines = [];
  for await (const line of createInterface(hunt.stderr)) {
    const found = ANNOUNCEMENT.exec(line)?.groups;
    lines.push(line);
    if (found === undefined) continue;
    hunt.kill('SIGKILL');
    await closed;
    return found;
  }
  const [code] = await closed;
  // Exit code 3 is an inconclusive hunt, which has not found the mistake either.
  if (code !== 0 && code !== 3) throw new Error(`The hunt of ${bug} exited with ${code}:\n${lines.join('\n')}`);
  return null;
}

const mistakes = DIRECTORIES.flatMap(mistakesIn)
  .filter(({ half }) => half === (values.half ?? half))
  .filter(({ bug }) => positionals.length === 0 || positionals.includes(bug));
let found = 0;
console.log('|Half|Protocol|Mistake|First failing seed|Property|\n|-|-|-|-|-|');
for (const mistake of mistakes) {
  const failure = await firstFailure(mistake);
  if (failure !== null) found += 1;
  const { seed = 'none', property = '' } = failure ?? {};
  console.log(`|${mistake.half}|${mistake.protocol}|\`${mistake.bug}\`|${seed}|${property}|`);
}
console.log(`\nFound ${found} of ${mistakes.length} within ${values.seeds} seeds each.`);
