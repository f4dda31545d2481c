import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { library } from '../../api/built.ts';
import { resultOfSeed, sharedWorker } from '../../api/shared-worker.ts';
import { root } from '../../cli/binary.ts';
import { sized } from '../../size.ts';

const firstSeeds = (count: number) => Array.from({ length: count }, (_, index) => index + 1);

const SERVERS = [
  {
    server: 'etcd',
    passing: [
      { file: 'lost-write.yaml', variant: 'v3.7.5', seeds: sized('4..4', '1..10') },
      { file: 'cluster.yaml', variant: undefined, seeds: sized('1', '1..100') },
    ],
    failing: {
      file: 'lost-write.yaml',
      variant: 'v3.5.2',
      seeds: sized([4], firstSeeds(10)),
      property: 'linearizable',
    },
  },
  {
    server: 'nats',
    // Seeds 3 and 4 also lose writes, but their passing variant takes several times as long.
    passing: [{ file: 'lost-writes.yaml', variant: 'sync-always', seeds: sized('5..5', '1..6') }],
    failing: {
      file: 'lost-writes.yaml',
      variant: 'default',
      seeds: sized([5], firstSeeds(6)),
      property: 'nothing-lost',
    },
  },
];

describe.each(SERVERS)('the real server $server', { timeout: 1_800_000 }, ({ server, passing, failing }) => {
  // Each process has to instrument and compile a server again, so its cases share one.
  const pool = sharedWorker();
  const example = (file: string) => join(root, 'examples', server, file);

  it.each(passing)('passes $file $variant with seeds $seeds', async ({ file, variant, seeds }) => {
    const { verdict, text } = await library.run(example(file), { pool, variant, seeds });
    expect(verdict, text).toBe('pass');
  });

  it(`violates only ${failing.property} in ${failing.file} ${failing.variant}`, async () => {
    const { file, variant, seeds } = failing;
    const properties = new Set<string>();
    for (const seed of seeds) {
      const { verdict, violations } = await resultOfSeed(example(file), { pool, variant, seed });
      expect(verdict).toBe(violations.length === 0 ? 'pass' : 'fail');
      for (const { property } of violations) properties.add(property);
    }
    expect([...properties]).toEqual([failing.property]);
  });
});
