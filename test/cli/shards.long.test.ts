import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { huntSeeds } from '../../src/tools/hunt/generate/shards.ts';
import { library } from '../api/built.ts';
import { passing, root, splitbrain, temporaryDirectory } from './binary.ts';

function project(files: Readonly<Record<string, string>> = {}) {
  const directory = temporaryDirectory();
  const path = (name: string) => join(directory, name);
  const write = (name: string, text: string) => writeFileSync(path(name), text);
  for (const [name, text] of Object.entries(files)) write(name, text);
  const json = (name: string) => JSON.parse(readFileSync(path(name), 'utf8'));
  const cli = (line: string) => splitbrain(line.split(' '), { directory });
  return { path, write, json, cli };
}

const DEFER = '--defer-verdict --reporter json=shard-{shard}.json';

describe('the shards of a sweep', () => {
  it('exit with 0 on a failure if the verdict is deferred, and keep it in --output-dir', () => {
    const { cli, json } = project({
      'a.yaml': `${passing}bug: vote-not-persisted\n`,
    });
    expect(cli(`run a.yaml --shard 1/1 --output-dir out/a ${DEFER}`).code).toBe(0);
    expect(cli('merge shard-1.json --output-dir out/b').code).toBe(1);
    expect(json('out/b/small-1.json').hash).toBe(json('out/a/small-1.json').hash);
  });

  it('cannot defer a verdict that merge would not give', () => {
    const { cli } = project({ 'a.yaml': passing });
    expect(cli('run a.yaml --shard 1/2 --defer-verdict').code).toBe(2);
    expect(cli('run a.yaml --reporter json=a.json --defer-verdict').code).toBe(2);
    expect(cli(`run a.yaml none/*.yaml --shard 1/1 ${DEFER}`).code).toBe(4);
    expect(cli('merge shard-1.json').code).toBe(2);
  });

  it('are refused if a masked value differs, although their stored scenarios are equal', async () => {
    const { cli, write, path } = project({ 'a.mjs': 'await null;' });
    const shard = (index: number, mode: string) => {
      write('a.yaml', `scenario: a\nprotocol: { main: ./a.mjs, env: { DB: 'db://u:FAKE-word@db/?${mode}' } }\n`);
      expect(cli(`run ${path('a.yaml')} --seeds 2 --shard ${index}/2 ${DEFER}`).code).toBe(0);
    };
    shard(1, 'safe');
    shard(2, 'fast');
    await expect(library.merge(path('shard-*.json'))).rejects.toThrow('different values of a masked variable');
    shard(2, 'safe');
    await expect(library.merge(path('shard-*.json'))).resolves.toBeDefined();
  });

  it('are refused if their run, build or protocol code differs', async () => {
    const echo = readFileSync(join(root, 'test/released/programs/echo.js'), 'utf8');
    const { cli, write, json, path } = project({
      'a.yaml': readFileSync(join(root, 'test/released/programs/echo.yaml'), 'utf8'),
      'echo.js': `import './part.js';\n${echo}`,
      'part.js': '// one\n',
      'completed-once.js': readFileSync(join(root, 'test/released/programs/completed-once.js'), 'utf8'),
      'package.json': '{ "type": "module" }',
    });
    const shard = (index: number) => cli(`run ${path('a.yaml')} --seeds 2 --shard ${index}/2 --run-id r ${DEFER}`).code;
    const merged = (runId?: string) => library.merge(path('shard-*.json'), { runId });
    expect(shard(1)).toBe(0);
    write('part.js', '// one\r\n');
    expect(shard(2)).toBe(0);
    await expect(merged('r')).resolves.toBeDefined();
    await expect(merged('s')).rejects.toThrow("has the run id 'r', not 's'");
    const second = json('shard-2.json');
    for (const [change, message] of [
      [{ runId: undefined }, 'has no run id'],
      [{ build: 'x' }, 'different builds'],
    ] as const) {
      write('shard-2.json', JSON.stringify({ ...second, ...change }));
      await expect(merged()).rejects.toThrow(message);
    }
    write('part.js', '// two\n');
    expect(shard(2)).toBe(0);
    await expect(merged()).rejects.toThrow('ran different protocol code');
  });
});

describe('the shards of a hunt', () => {
  it('divide its seeds at the borders of generated scenarios', () => {
    const parts = (seeds: number | null, isResumable: boolean) =>
      [1, 2, 3].map((index) => Object.values(huntSeeds(seeds, { index, of: 3 }, isResumable)));
    expect(parts(26, false)).toEqual([
      [0, 8],
      [8, 8],
      [16, 10],
    ]);
    expect(parts(26, true)).toEqual([
      [0, 8],
      [1e9, 8],
      [2e9, 10],
    ]);
    expect(parts(null, false)).toEqual([
      [0, 1e9],
      [1e9, 1e9],
      [2e9, 1e9],
    ]);
    expect(() => parts(11, false)).toThrow('needs at least 12 seeds');
  });

  it('merge into the result of one process', async () => {
    const { cli, json, write, path } = project();
    const hunt = 'hunt paxos --bug promise-forgotten --seeds 96 --jobs 1';
    for (const index of [1, 2]) expect(cli(`${hunt} --shard ${index}/2 --output-dir found ${DEFER}`).code).toBe(0);
    expect(cli('merge shard-*.json --reporter json=merged.json').code).toBe(1);
    const whole = await library.hunt('paxos', { bug: 'promise-forgotten', seeds: 96, jobs: 1 });
    const { seeds, generatedScenarios, failures, unreachedMarks } = whole;
    expect(json('merged.json')).toMatchObject({ seeds, generatedScenarios, failures, unreachedMarks });
    expect(json('merged.json').findings[0].file).toMatch(/^found\//);
    // This process runs in another directory, like a merge job on another machine.
    expect((await library.mergeHunts(path('shard-*.json'))).text).toContain('bug: promise-forgotten');
    await expect(library.mergeHunts(path('shard-1.json'))).rejects.toThrow('shard 2 missing');
    const quiet = { verdict: 'pass', findings: [], failures: {} };
    write('shard-1.json', JSON.stringify({ ...json('shard-1.json'), ...quiet }));
    write('shard-2.json', JSON.stringify({ ...json('shard-2.json'), ...quiet, stopped: 'interrupt' }));
    expect((await library.mergeHunts(path('shard-*.json'))).verdict).toBe('inconclusive');
  });
});
