// 3.0.0 changed the rules of liveness, but the reports of 2.0.0 keep their meaning.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { root, splitbrain, temporaryDirectory } from '../cli/binary.ts';

const directory = join(root, 'test', 'released', 'stored', '2.0.0');
const cli = (line: string, ...paths: string[]) => splitbrain([...line.split(' '), ...paths], { directory });

it('shards with a wait that spanned two windows stay inconclusive', () => {
  const { code, stdout } = cli('merge long-wait-1.json long-wait-2.json');
  expect(stdout).toContain('a client waited 1.19 s');
  expect(code).toBe(3);
});

it('a baseline passes, although the new report lists further goals and longer default limits', () => {
  const { code, stdout, stderr } = cli('run default-limits.yaml --jobs 1 --baseline default-limits-baseline.json');
  expect(stdout).toContain('converged');
  expect(code, stdout + stderr).toBe(0);
});

it("today's shards keep the goals that held", () => {
  const output = temporaryDirectory();
  const shards = [1, 2].map((index) => {
    const file = join(output, `${index}.json`);
    cli(`run default-limits.yaml --seeds 2 --jobs 1 --shard ${index}/2 --reporter`, `json=${file}`);
    return file;
  });
  const [{ expectations }] = JSON.parse(cli('merge --reporter json', ...shards).stdout).scenarios;
  expect(expectations).toContainEqual(expect.objectContaining({ name: 'converged', examined: { windows: 2 } }));
});
