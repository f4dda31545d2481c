// Many crash states are legal, but a stored seed must leave the same one in every release.
import { createHash } from 'node:crypto';
import { expect, it } from 'vitest';
import { drawOne, randomStream } from '../../../../src/core/sim/random/random.ts';
import { codeOf, Shell } from './shell.ts';

const SEEDS = 150;
const SIZES = [0, 3, 512, 700, 1024, 4096, 5000];

type Choose = <Item>(items: readonly Item[]) => Item;

const PROGRAMS = {
  data: (pick: Choose) => {
    const write = `write f ${pick([...'abcdefgh'])}*${pick(SIZES)} ${pick(SIZES)}`;
    return pick([write, write, write, `truncate f ${pick(SIZES)}`, pick(['mkdir e', 'fsync /', 'fdatasync f'])]);
  },
  names: (pick: Choose) => {
    const file = () => pick(['f', 'a', 'd/a', 'e/a']);
    const directory = () => pick(['d', 'e', 'd/e', 'e/d']);
    const ofFiles = [`write ${file()} x`, `mv ${file()} ${file()}`, `ln ${file()} ${file()}`, `rm ${file()}`];
    return pick([
      ...ofFiles,
      `mkdir ${directory()}`,
      `mv ${directory()} ${directory()}`,
      `rmdir ${directory()}`,
      `fsync ${directory()}`,
    ]);
  },
  syncs: (pick: Choose) => {
    const file = pick(['f', 'a', 'd/a']);
    const write = `write ${file} ${pick([...'abcdefgh'])}`;
    return pick([
      write,
      write,
      `fsync ${file}`,
      `fsync ${file} blocking`,
      pick(['complete', 'lie', 'mv d e', `truncate ${file} 0`]),
    ]);
  },
};

// Release 2.0.0 produced these digests.
it.each([
  ['data', 'ext4', 8, 'b519f1aead21'],
  ['data', 'posix', 8, '05b8452b9291'],
  ['names', 'ext4', 20, '7f90a0741767'],
  ['names', 'posix', 30, 'da70d53194eb'],
  ['syncs', 'ext4', 8, '9379fca78b4c'],
  ['syncs', 'posix', 8, 'bfc9bf8a9fef'],
] as const)(
  'crashes after random changes to %s on %s leave what they always have',
  (program, durability, steps, digest) => {
    const hash = createHash('sha256');
    for (let seed = 0; seed < SEEDS; seed += 1) {
      const random = randomStream(String(seed), 'program');
      const pick: Choose = (items) => drawOne(random, items);
      const shell = new Shell({ seed, durability, syncsTakeTime: program === 'syncs' });
      for (let step = 0; step < steps; step += 1) codeOf(() => shell.run(PROGRAMS[program](pick)));
      const undone = shell.storage.crash(pick([0, 3]), pick([false, true]));
      hash.update(JSON.stringify([shell.contents, undone.map(({ op, path, at }) => [op, path, at])]));
    }
    expect(hash.digest('hex').slice(0, 12)).toBe(digest);
  },
);
