/**
 * Measures events per second for the kernel and for whole runs. Each row is interleaved with a baseline, the floor.
 * Ratios to the floor are comparable across machines, but absolute figures are not.
 *
 *     npm run bench -- kernel
 */
import { apart } from './lib/apart.ts';
import { floor } from './lib/floor.ts';
import { compare, type Work } from './lib/measure.ts';
import { printTable, type Row } from './lib/table.ts';
import { galleryScenario, gossip, ping, scenarioOf, seedsOf } from './lib/workloads.ts';

const reference = floor();

function row(name: string, work: Work, target = '', note = ''): Row {
  const { rate, ofReference } = compare(reference, work);
  return { name, value: rate, ofReference, target, note };
}

/** Measures whole runs, and also reports seeds per second. */
function runs(name: string, work: Work, target = ''): Row {
  let events = 0;
  let seeds = 0;
  const counted = () => {
    const run = work();
    events += run;
    seeds += 1;
    return run;
  };
  const { rate, ofReference } = compare(reference, counted);
  const perSecond = (rate * 1e6 * seeds) / events;
  return { name, value: rate, ofReference, target, note: `${perSecond.toFixed(perSecond < 10 ? 1 : 0)} seeds/s` };
}

const noClients = { clients: '{ count: 0 }', faults: '[]' };

printTable(
  'workload',
  'M events/s',
  apart([
    () => row('floor: heap, latency, dispatch, hash', floor(), '6 M', 'against itself'),
    () => row('ping, 5 nodes, 225 pending', ping(), '0.70 of floor, 5 M'),
    () => row('gossip, 100 nodes, 500 pending', gossip(), '5 M'),
    () => runs('raft 3, 3 clients, all properties', seedsOf(scenarioOf({ nodes: 3 }))),
    () => runs('raft 5, 3 clients, all properties', seedsOf(scenarioOf()), '3 M, 180 seeds/s'),
    () => runs('raft 5, 3 clients, no property', seedsOf(scenarioOf({ expect: '{ always: [] }' }))),
    () =>
      runs(
        'raft 5, 1 client, all properties',
        seedsOf(scenarioOf({ clients: '{ count: 1, rate: 40/s, keys: 4 }' })),
        '500 seeds/s',
      ),
    () =>
      runs(
        'raft 5, 3 clients, strict and recorded',
        seedsOf(scenarioOf(), { strict: true, record: true }),
        '80 seeds/s',
      ),
    () => runs('raft 7, 3 clients, all properties', seedsOf(scenarioOf({ nodes: 7 }))),
    () => runs('raft 51, 3 clients, all properties', seedsOf(scenarioOf({ nodes: 51 })), 'a third of raft 5'),
    () => runs('multi-paxos 5, 3 clients', seedsOf(scenarioOf({ protocol: 'multi-paxos' }))),
    () => runs('two-phase commit 1 + 3, 3 clients', seedsOf(galleryScenario('two-phase-commit/commit.yaml'))),
    () => runs('swim, 100 nodes', seedsOf(scenarioOf({ protocol: 'swim', nodes: 100, ...noClients, runFor: '4s' }))),
    () => runs('gallery: raft/leader-crash.yaml', seedsOf(galleryScenario('raft/leader-crash.yaml'))),
  ]),
);
