// Prints the table of test/fidelity/failovers.md. Build first, and install etcd and Patroni.
//   node scripts/compare-presets.js [--product etcd|patroni …] [--kind preset|system …] [TEXT …]
// Each cell counts the seeds in which another node became the leader. TEXT selects the faults that contain it.
import { parseArgs } from 'node:util';
import { run, validate, WorkerPool } from '../dist/node.js';
import { FAILOVER_FAULTS } from '../src/protocols/presets/failover-faults.ts';
import { appliesTo, hasFailover, PRESET_SEEDS, PRODUCTS, scenarioOf } from './preset-faults.js';

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    product: { type: 'string', multiple: true, default: Object.keys(PRODUCTS) },
    kind: { type: 'string', multiple: true, default: ['preset', 'system'] },
  },
});

const pool = new WorkerPool({ size: 1 });

async function cellOf(kind, product, fault) {
  if (!appliesTo(product, fault)) return '';
  const source = { file: 'failover.yaml', text: scenarioOf(kind, product, fault) };
  const [{ errors }] = (await validate(source)).files;
  if (errors.length > 0) {
    console.error(`${kind} ${product}: ${errors[0].message}`);
    return 'refused';
  }
  const results = [];
  const seeds = kind === 'preset' ? PRESET_SEEDS : PRODUCTS[product].systemSeeds;
  await run(source, { pool, seeds, onRun: (result) => results.push(result) });
  // A violation ends a run early, perhaps before its failover.
  for (const { seed, violations } of results) {
    for (const { message } of violations) console.error(`${kind} ${product}, seed ${seed}: ${message}`);
  }
  return `${results.filter(hasFailover).length}/${results.length}`;
}

const columns = values.product.flatMap((product) => values.kind.map((kind) => ({ product, kind })));
console.log(`|Fault|${columns.map(({ product, kind }) => `\`${kind}: ${product}\``).join('|')}|`);
console.log(`|-|${'-|'.repeat(columns.length)}`);
for (const fault of FAILOVER_FAULTS) {
  if (positionals.length > 0 && !positionals.some((text) => fault.includes(text))) continue;
  const cells = [];
  for (const { product, kind } of columns) cells.push(await cellOf(kind, product, fault));
  console.log(`|\`${fault}\`|${cells.join('|')}|`);
}
await pool.close();
