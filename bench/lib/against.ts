/**
 * Compares the CPU cost of this build with that of another. A ratio below 1 means that this build is faster.
 *
 *   npm run bench -- --against c4f7044 [row filters]
 */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { histories } from './histories.ts';
import { type Comparison, commandCosts, eventCosts, printComparisons, type Sweep } from './paired.ts';
import { type Variation, variationText } from './variation.ts';

const [other, ...words] = process.argv.slice(2).filter((word) => !word.startsWith('--')) as [string, ...string[]];

function seeds(name: string, text: string, options: Sweep['options'] = {}): Comparison {
  const measure = () =>
    eventCosts([
      { build: other, text, options },
      { build: process.cwd(), text, options },
    ]);
  return { name, unit: 'µs/event', measure };
}

function command(name: string, args: readonly string[]): Comparison {
  return {
    name,
    unit: 'ms',
    measure: () =>
      commandCosts([
        { build: other, args },
        { build: process.cwd(), args },
      ]),
  };
}

function check(form: string, text: () => string): Comparison {
  const name = `check of 300,000 events, ${form}`;
  const measure = async () => {
    using directory = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-bench-'));
    const file = join(directory.path, 'history');
    writeFileSync(file, text());
    return await command(name, ['check', file]).measure();
  };
  return { name, unit: 'ms', measure };
}

// Both builds run the other commit's scenarios, because a later scenario may fail there, and a failure costs more.
const leaderCrash = join(other, 'scenarios/raft/leader-crash.yaml');
const scenario = (file: string) => readFileSync(join(other, 'scenarios', file), 'utf8');
const idle: Variation = { clients: '{ count: 0 }', faults: '[]', runFor: '4s' };

const rows: readonly Comparison[] = [
  seeds('raft 5, 3 clients, all properties', variationText()),
  seeds('raft 5, strict and recorded', variationText(), { strict: true, record: true }),
  seeds('raft/leader-crash.yaml', scenario('raft/leader-crash.yaml')),
  seeds('multi-paxos 5, 3 clients', variationText({ protocol: 'multi-paxos' })),
  seeds('two-phase-commit/commit.yaml', scenario('two-phase-commit/commit.yaml')),
  seeds('primary-backup/primary-crash.yaml', scenario('primary-backup/primary-crash.yaml')),
  seeds('paxos/lossy-network.yaml', scenario('paxos/lossy-network.yaml')),
  seeds('heartbeat/lossy-network.yaml', scenario('heartbeat/lossy-network.yaml')),
  seeds('swim, 100 nodes', variationText({ ...idle, protocol: 'swim', nodes: 100 })),
  seeds('gossip, 100 nodes', variationText({ ...idle, protocol: '{ use: ./gossip.js }', nodes: 100 })),
  command('run of 200 seeds', ['run', leaderCrash, '--seeds', '1..200', '--quiet']),
  command('run of one seed', ['run', leaderCrash, '--seed', '1', '--quiet']),
  command('validate', ['validate', leaderCrash]),
  ...Object.entries(histories).map(([form, text]) => check(form, text)),
];

await printComparisons(rows, words);
