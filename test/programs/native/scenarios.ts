import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { library, written } from '../../api/built.ts';

const MOST_SEEDS = 20;
const PRELUDE = join(import.meta.dirname, 'prelude.h');

export const isSupported = process.platform === 'linux' && process.arch === 'x64';
export const find = (program: string) =>
  (process.env.PATH ?? '')
    .split(':')
    .map((each) => join(each, program))
    .find(existsSync);

export function scenario(run: object, { protocol = {}, files = {}, ...fields } = {} as Record<string, object>) {
  const nodes = Array.isArray(run) ? { nodes: 1 } : {};
  const text = {
    scenario: 'native',
    protocol: { speaks: 'sockets', run, ...protocol },
    ...nodes,
    run: { for: '5s', settle: '1s' },
    ...fields,
  };
  return written({ 'native.yaml': JSON.stringify(text), ...files });
}

export const replayIn =
  (pool: InstanceType<typeof library.WorkerPool>) =>
  async (file: string, seed = 1, variant = {}) => {
    const { trace, result } = await library.replay(file, { pool, seed, ...variant });
    return { ...result!, log: trace.filter(({ kind }) => kind === 'console:output').map(({ text }) => String(text)) };
  };

/** Which seeds fail depends on the installed software and on the processor, so a test must not rely on one seed. */
export async function firstFailure<Result extends { readonly verdict: string }>(
  resultOf: (seed: number) => Promise<Result>,
): Promise<Result> {
  for (let seed = 1; seed <= MOST_SEEDS; seed += 1) {
    const result = await resultOf(seed);
    if (result.verdict === 'fail') return result;
  }
  throw new Error(`none of ${MOST_SEEDS} seeds failed`);
}

export const shell = (script: string) => ['sh', '-c', script];

/** The executables that this process has compiled, by their flags and source. The rows of a table often share one. */
const executables = new Map<string, Buffer>();

export function compiled(source: string, fields = {}, run: object = ['./program'], flags: readonly string[] = []) {
  const file = scenario(run, { files: { 'program.c': source }, ...fields });
  const cwd = dirname(file);
  const executable = executables.getOrInsertComputed(JSON.stringify([flags, source]), () => {
    execFileSync('gcc', ['-w', '-pthread', '-include', PRELUDE, ...flags, 'program.c', '-o', 'program'], { cwd });
    return readFileSync(join(cwd, 'program'));
  });
  writeFileSync(join(cwd, 'program'), executable, { mode: 0o755 });
  return file;
}
