import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { root } from '../../cli/binary.js';
import { library } from '../../platform/built.js';
import { sized } from '../../size.js';

// Each process has to instrument and compile a server again, so all cases share one.
const pool = new library.WorkerPool({ size: 1 });
afterAll(() => pool.close());

const example = (file: string) => join(root, 'examples', file);
const firstSeeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

describe('a real server', { timeout: 1_800_000 }, () => {
  it.each([
    ['etcd/lost-write.yaml', 'v3.5.2', sized([1], firstSeeds(10)), 'linearizable'],
    ['nats/lost-writes.yaml', 'default', sized([3], firstSeeds(6)), 'nothing-lost'],
  ])('in %s %s with seeds %j violates only %s', async (file, variant, seeds, violated) => {
    const properties = new Set<string>();
    for (const seed of seeds) {
      // `run` would repeat a failing seed several times, in another process, to explain it.
      const { verdict, violations } = (await library.replay(example(file), { pool, variant, seed })).result!;
      expect(verdict).toBe(violations.length === 0 ? 'pass' : 'fail');
      for (const { property } of violations) properties.add(property);
    }
    expect([...properties]).toEqual([violated]);
  });

  it.each([
    ['etcd/lost-write.yaml', 'v3.7.5', sized('1..2', '1..10')],
    ['etcd/cluster.yaml', undefined, sized('1', '1..100')],
    ['nats/lost-writes.yaml', 'sync-always', sized('3..3', '1..6')],
  ])('in %s %s with seeds %s passes', async (file, variant, seeds) => {
    const { verdict, text } = await library.run(example(file), { pool, variant, seeds });
    expect(verdict, text).toBe('pass');
  });
});
