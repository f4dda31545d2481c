// Measures commands whose cost can easily grow faster than their input. Each runs once at each size.

import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { ProtocolDefinition } from '../../src/core/protocol/definition.ts';
import { protocols } from '../../src/protocols/registry.ts';
import { costOf } from './command.ts';
import { printTable, type Row } from './table.ts';

const SPLITBRAIN = resolve('bin/splitbrain.js');
const MOST_GROWTH = 13;
/** A smaller difference from the start-up is noise, and would make the ratio meaningless. */
const LEAST_MS = 100;

interface Job {
  readonly args: readonly string[];
  readonly files: Readonly<Record<string, string>>;
}

interface Case {
  readonly name: string;
  readonly size: number;
  readonly exitCodes: readonly number[];
  readonly job: (size: number) => Job;
}

function run(fields: string, files: Job['files'] = {}): Job {
  return { args: ['run', 's.yaml', '--jobs', '1'], files: { 's.yaml': `scenario: s\n${fields}`, ...files } };
}

function throwing(message: string): Job {
  const program = `throw new Error(${JSON.stringify(message)});`;
  return run('protocol: { main: ./main.js }\nnodes: 1\nrun: { for: 1s, seeds: 1 }', { 'main.js': program });
}

function history(operations: number): Job {
  const events = Array.from({ length: operations }, (_, index) => {
    const operation = { process: index % 5, f: index % 2 === 0 ? 'write' : 'read', value: Math.floor(index / 2) };
    return ['invoke', 'ok'].map((type) => `${JSON.stringify({ ...operation, type })}\n`);
  });
  return { args: ['check', 'h.ndjson', '--witness'], files: { 'h.ndjson': events.flat().join('') } };
}

/** A single node of this ring sends to itself without delay, so that candidate of `shrink` runs away. */
function ring(failingRound: number): Job {
  const protocol = `import { defineProtocol, Node } from 'splitbrain';
    class Ring extends Node {
      onStart() { if (this.id === 0) this.onToken(0, { round: 0 }); }
      onToken(_from, { round }) {
        this.observe({ kind: 'ring:passed', round });
        this.send(this.nodes[(this.id + 1) % this.nodes.length], { type: 'Token', round: round + 1 });
      }
    }
    const create = ({ violate }) => ({
      onRingPassed(node, { round }) { if (round === ${failingRound}) violate([node], 'The last round.'); },
    });
    export default defineProtocol({
      name: 'ring', about: 'A ring.', nodes: 3, node: Ring, receives: { Token: true }, timers: {},
      properties: [{ name: 'early', about: 'Fails in one round.', source: 'ring.mjs', create }],
    });`;
  const fields = `protocol: ./ring.mjs\nrun: { for: ${failingRound * 20}ms, settle: 0s, seeds: 1 }`;
  return { ...run(fields, { 'ring.mjs': protocol }), args: ['shrink', 's.yaml'] };
}

/** A server without snapshots applies its whole log after each restart, so its own work grows faster than the duration. */
function underNemesis({ name, workloads }: ProtocolDefinition): Case {
  const clients = workloads.length > 0 ? 'clients: { rate: 10/s }\n' : '';
  return {
    name: `seconds of ${name} under a nemesis`,
    size: 100,
    // A short run may be inconclusive, because not every fault fires.
    exitCodes: [0, 3],
    job: (size) => run(`protocol: ${name}\n${clients}nemesis: default\nrun: { for: ${size}s, settle: 5s, seeds: 1 }`),
  };
}

const LINK_FAULTS = 'nemesis: [{ every: 1s, link: { from: all, to: all }, delay: 100us }]';

const CASES: readonly Case[] = [
  { name: 'operations in a witness', size: 2000, exitCodes: [0], job: history },
  { name: 'rounds before a violation, shrunk', size: 30, exitCodes: [0], job: ring },
  {
    name: 'characters of a word in an exception',
    size: 47_000,
    exitCodes: [1],
    job: (size) => throwing('x'.repeat(size)),
  },
  {
    name: 'blank lines in an exception',
    size: 4000,
    exitCodes: [1],
    job: (size) => throwing(`a${'\n'.repeat(size)}b`),
  },
  {
    name: 'characters of a word in `about`',
    size: 2400,
    exitCodes: [0],
    job: (size) => run(`about: ${'x'.repeat(size)}\nprotocol: raft\nrun: { for: 1s, seeds: 1 }`),
  },
  {
    name: 'faults of a nemesis that is refused',
    size: 100_000_000,
    exitCodes: [2],
    job: (size) => run(`protocol: raft\nnemesis: [{ times: ${2_000_000 + size}, pause: any, for: 1ms }]`),
  },
  {
    name: 'seconds of overlapping link faults',
    size: 100,
    exitCodes: [0],
    job: (size) =>
      run(`protocol: raft\nnodes: 3\nclients: { rate: 2/s }\n${LINK_FAULTS}\nrun: { for: ${size}s, seeds: 1 }`),
  },
  ...protocols.map(underNemesis),
];

async function cpuMsOf({ name, job, exitCodes }: Case, size: number): Promise<number> {
  const { args, files } = job(size);
  using directory = mkdtempDisposableSync(join(tmpdir(), 'splitbrain-growth-'));
  for (const [file, text] of Object.entries(files)) writeFileSync(join(directory.path, file), text);
  const cost = await costOf([SPLITBRAIN, ...args], directory.path);
  if (!exitCodes.some((code) => code === cost.exitCode))
    throw new Error(`${size} ${name}: exit code ${cost.exitCode}, not ${exitCodes.join(' or ')}`);
  return cost.ms;
}

/** Prints how much more CPU time each command takes for ten times the input, without the time for a tiny input. */
export async function printTenfold(): Promise<void> {
  const rows: Row[] = [];
  for (const each of CASES) {
    const startUp = await cpuMsOf(each, 2);
    const small = await cpuMsOf(each, each.size);
    const large = await cpuMsOf(each, 10 * each.size);
    rows.push({
      name: `${each.size} ${each.name}`,
      value: Math.max(LEAST_MS, large - startUp) / Math.max(LEAST_MS, small - startUp),
      ofReference: null,
      target: `at most ${MOST_GROWTH}`,
      note: `${[startUp, small, large].map(Math.round).join(', ')} ms`,
    });
  }
  printTable('ten times the input', 'times the CPU', rows);
}
