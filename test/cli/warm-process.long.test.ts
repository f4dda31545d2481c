import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { type Answer, coldSplitbrain, directoryWith, neutralEnvironment, passing } from './binary.ts';
import { WarmProcess } from './warm-process.ts';

/** Every command that may run in the warm process, with its exit code. Later commands read the files of earlier ones. */
const SESSION: readonly (readonly [command: string, code: number])[] = [
  ['validate small.yaml', 0],
  ['validate missing.yaml', 2],
  ['run small.yaml --seed 1 --bug vote-not-persisted', 1],
  ['run small.yaml --shard 1/1 --reporter json=shard.json', 0],
  ['run small.yaml --seed 1 --history history.json', 0],
  ['replay small.yaml --seed 1 --summary', 0],
  ['view small.yaml --seed 1 -o page.html', 0],
  ['shrink small.yaml --seed 1 --bug vote-not-persisted --max-runs 5 -o shrunk.yaml', 0],
  ['hunt two-phase-commit --seeds 2 --jobs 1', 0],
  ['explore single.yaml', 0],
  ['check history.json', 0],
  ['merge shard.json --reporter json=merged.json', 0],
  ['compare merged.json merged.json', 0],
  ['list protocols', 0],
  ['explain election-safety', 0],
  ['help run', 0],
];

const SCENARIOS = {
  'small.yaml': passing,
  'single.yaml': 'scenario: single\nprotocol: paxos\nnodes: 1\n',
};

function start(): WarmProcess {
  const warm = new WarmProcess(neutralEnvironment());
  onTestFinished(() => warm.close());
  return warm;
}

/** Removes the lines that report wall-clock time. */
function untimed({ code, stdout, stderr }: Answer): Answer {
  const timed = /^.*(per second| in [\d.]+ ?m?s\b).*\n/gm;
  return { code, stdout: stdout.replace(timed, ''), stderr: stderr.replace(timed, '') };
}

describe.skipIf(process.platform === 'win32')('the warm process', () => {
  it('answers each command as a new process does, and stays open', () => {
    const warm = start();
    const warmDirectory = directoryWith(SCENARIOS);
    const directory = directoryWith(SCENARIOS);
    for (const [command, code] of SESSION) {
      const args = command.split(' ');
      const cold = coldSplitbrain(args, { directory });
      expect.soft(cold.code, `${command}\n${cold.stderr}`).toBe(code);
      expect.soft(untimed(warm.run(args, warmDirectory)), command).toEqual(untimed(cold));
      expect(warm.isOpen, command).toBe(true);
    }
    expect(readdirSync(warmDirectory)).toEqual(readdirSync(directory));
  });

  it('reads a scenario again after it has changed', () => {
    const warm = start();
    const directory = directoryWith(SCENARIOS);
    expect(warm.run(['validate', 'small.yaml'], directory).code).toBe(0);
    writeFileSync(join(directory, 'small.yaml'), passing.replace('nodes:', 'ndoes:'));
    expect(warm.run(['validate', 'small.yaml'], directory).code).toBe(2);
  });

  it.each([
    ['a protocol file', 'protocol: { use: ./own.js }', 'export default 1;'],
    ['a protocol file that exits', 'protocol: { use: ./own.js }', 'process.exit(0);'],
    ['an async program', 'protocol: { main: ./own.js }', 'console.log(1);'],
    ['an executable', 'protocol: { speaks: maelstrom, run: ./own.js }', ''],
  ])('ends after it has loaded %s', (_kind, protocol, source) => {
    const warm = start();
    const directory = directoryWith({ 'own.yaml': `scenario: own\n${protocol}\n`, 'own.js': source });
    const args = ['validate', 'own.yaml'];
    expect(warm.run(args, directory)).toEqual(coldSplitbrain(args, { directory }));
    expect(warm.isOpen).toBe(false);
  });
});
