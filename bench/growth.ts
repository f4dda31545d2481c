/**
 * Measures how throughput scales with the number of nodes, pending events, clients and keys, and with loss. Each point
 * is the median of five rounds. It then measures the CPU time of whole commands at two sizes.
 *
 *     npm run bench -- growth
 */
import { floor } from './lib/floor.ts';
import { compare, type Work } from './lib/measure.ts';
import { printPlot } from './lib/table.ts';
import { printTenfold } from './lib/tenfold.ts';
import { gossip, ping, scenarioOf, seedsOf } from './lib/workloads.ts';

function curve<T extends number | string>(title: string, values: readonly T[], work: (value: T) => Work): void {
  const points = values.map((value) => {
    const { rate, ofReference } = compare(floor(), work(value));
    return [String(value), rate, ofReference] as const;
  });
  printPlot(title, 'M events/s', points);
}

const crashless = { faults: '[]', runFor: '2s' };

const PENDING = 600;
curve(`gossip by nodes, ${PENDING} pending`, [3, 5, 9, 21, 51, 101, 201], (nodes) =>
  gossip(nodes, Math.round(PENDING / nodes)),
);
curve('ping by pending events', [10, 30, 100, 300, 1000, 3000, 10_000], (pending) => ping(5, pending));
curve('the floor by pending events', [10, 30, 100, 300, 1000, 3000, 10_000], (pending) => floor(pending));
curve('raft by nodes', [3, 5, 9, 21, 51, 101, 201], (nodes) => seedsOf(scenarioOf({ nodes, ...crashless })));
curve('raft 5 by clients', [1, 3, 10, 30, 100], (count) =>
  seedsOf(scenarioOf({ ...crashless, clients: `{ count: ${count}, rate: 40/s, keys: 4 }` })),
);
curve('raft 5 by keys', [1, 4, 16, 64, 256], (keys) =>
  seedsOf(scenarioOf({ ...crashless, clients: `{ count: 3, rate: 40/s, keys: ${keys} }` })),
);
curve('raft 5 by loss', ['0%', '1%', '5%', '10%', '20%'], (loss) => seedsOf(scenarioOf({ ...crashless, loss })));
await printTenfold();
