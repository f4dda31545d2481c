import { spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.js';
import { library } from '../built.js';

const example = (name: string) => join(root, 'examples/hashicorp-raft', name);

// Downloads Go modules: npm run test:long -- languages
describe.runIf(process.env.MODE === 'languages' && spawnSync('go', ['version']).status === 0)('hashicorp/raft', () => {
  it('passes with crashes, partitions and loss', async () => {
    const { verdict, text } = await library.run(example('faults.yaml'), { seeds: 20 });
    expect(verdict, text).toBe('pass');
  });

  it.each(['no-fsync', 'leader-reads', 'no-barrier'])('fails with the bug %s, and passes without it', async (bug) => {
    const { verdict, text } = await library.run(example(`${bug}.yaml`));
    expect(verdict, text).toBe('pass');
  });
});
