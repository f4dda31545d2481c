/**
 * The project's speed targets, each as the ratio of two costs that are measured in turns. It measures dist/, and builds
 * versions 0.1.0 and 0.2.0 for comparison.
 *
 *   npm run build && npm run bench -- targets
 */
import { readFileSync } from 'node:fs';
import budget from './budget.json' with { type: 'json' };
import { type Command, type Comparison, commandCosts, eventCosts, type Pair, printComparisons } from './lib/paired.ts';
import { rerunTimes } from './lib/watch.ts';

const [first, second] = process.argv.slice(2) as [string, string];
const read = (file: string) => readFileSync(file, 'utf8');
const raft = 'scenarios/raft/leader-crash.yaml';

function against(build: string, ...args: readonly string[]): Pair<Command> {
  return [
    { build, args },
    { build: process.cwd(), args },
  ];
}

function commands(name: string, target: string, pair: Pair<Command>): Comparison {
  return { name, unit: 'CPU ms', target, measure: () => commandCosts(pair) };
}

function againstRaft(name: string, file: string): Comparison {
  const measure = () =>
    eventCosts([
      { build: process.cwd(), text: read(raft) },
      { build: process.cwd(), text: read(file) },
    ]);
  return { name: `${name}, against Raft`, unit: 'µs/event', target: 'at most 4', measure };
}

const relay = { text: read('bench/lib/relay.yaml'), protocolFile: 'bench/lib/relay.js' };
const sweep = ['run', raft, '--seeds', '1..100', '--quiet'];
const crowded = ['run', 'scenarios/multi-primary/random-faults.yaml', '--seed', '1', '--set', 'clients.count=40'];

await printComparisons(
  [
    commands('protocol file, against 0.1.0', 'at most 1', against(first, 'run', 'bench/lib/ping.yaml', '--jobs', '1')),
    {
      name: 'warm protocol file, against 0.1.0',
      unit: 'µs/event',
      target: 'at most 1',
      measure: () =>
        eventCosts([
          { build: first, ...relay },
          { build: process.cwd(), ...relay },
        ]),
    },
    commands('Raft sweep, against 0.2.0', 'at most 1', against(second, ...sweep)),
    commands('one Raft seed, against 0.2.0', 'at most 1', against(second, 'run', raft, '--seed', '1', '--quiet')),
    {
      name: 'peak memory of the sweep, against 0.2.0',
      unit: 'MB',
      target: 'at most 1',
      measure: () => commandCosts(against(second, ...sweep), 'megabytes'),
    },
    {
      name: '--watch rerun, against a new command',
      unit: 'wall ms',
      target: 'at most 0.5',
      // One round per protocol.
      async measure() {
        const rounds: Pair[] = [];
        for (const file of Object.keys(budget.scenarios))
          rounds.push(await rerunTimes(`scenarios/${file}`, ['--seeds', '1..20']));
        return rounds;
      },
    },
    commands('multi-primary, against no properties', 'at most 2', [
      { build: process.cwd(), args: [...crowded, '--set', 'expect.always=[]'] },
      { build: process.cwd(), args: crowded },
    ]),
    againstRaft('PBFT', 'scenarios/pbft/forged-certificates.yaml'),
    againstRaft('hash ring', 'scenarios/planning/virtual-nodes.yaml'),
  ],
  [],
);
