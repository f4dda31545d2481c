import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { passing, splitbrain, temporaryDirectory } from './binary.ts';

it('compares sweeps from different commits, and rejects other files', () => {
  const directory = temporaryDirectory();
  writeFileSync(join(directory, 'a.yaml'), passing);
  const run = (file: string, ...args: readonly string[]) =>
    splitbrain(['run', 'a.yaml', '--quiet', '--reporter', `json=${file}`, ...args], { directory });
  run('1-old.json', '--seeds', '2@old');
  run('2-new.json', '--seeds', '2@new', '--bug', 'vote-not-persisted');
  const trend = (...args: readonly string[]) => splitbrain(['merge', '--trend', ...args], { directory });

  const { code, stdout } = trend('recovery-time', '*.json');
  expect(stdout).toMatch(/^small {2}recovery-time\n.*\n {2}1-old +0\/2 .* ms {2}█+\n {2}2-new +2\/2 /);
  expect(code).toBe(0);

  run('shard.json', '--shard', '1/2');
  writeFileSync(join(directory, 'cut.json'), '{"schemaVersion":1,"tool":{"name":"splitbrain"},"scenarios":[{}]}');
  for (const [args, message] of [
    [['recovry-time', '1-old.json'], "Did you mean 'recovery-time'?"],
    [['recovery-time', 'shard.json'], 'Merge the shards of each sweep first'],
    [['recovery-time', 'cut.json'], 'cut.json is corrupted'],
    [['recovery-time', '1-old.json', '--keep', 'old'], 'cannot be combined with'],
  ] as const) {
    expect(trend(...args)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) });
  }
});
