import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root, splitbrain } from '../../cli/binary.js';
import { sized } from '../../size.js';
import { library } from '../built.js';

const example = (name: string) => join(root, 'examples/hashicorp-raft', name);

describe('hashicorp/raft', { timeout: 600_000 }, () => {
  it('passes with crashes, partitions and loss', async () => {
    const { verdict, text } = await library.run(example('faults.yaml'), { seeds: sized(1, 20) });
    expect(verdict, text).toBe('pass');
  });

  it.each(['no-fsync', 'leader-reads', 'no-barrier'])('fails with the bug %s, and passes without it', async (bug) => {
    const { verdict, text } = await library.run(example(`${bug}.yaml`));
    expect(verdict, text).toBe('pass');
  });

  it('shows a stale read with the command in its README', () => {
    const [, command] = /npx splitbrain (replay .*)/.exec(readFileSync(example('README.md'), 'utf8'))!;
    expect(splitbrain(command!.split(' ')).stdout).toMatch(/✖ linearizable: c\d's read/);
  });
});
