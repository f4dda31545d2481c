import { describe, expect, it } from 'vitest';
import type { FaultDefinition } from '../../../src/core/faults/definition.ts';
import { faults as vocabulary } from '../../../src/core/faults/registry.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { RunResult } from '../../../src/core/runner/scenario-result.ts';
import { raft } from '../../../src/protocols/consensus/raft/index.ts';
import { sampled, sized } from '../../size.ts';
import { scenarioOf } from '../runner/scenario-of.ts';

const SEEDS = sized(1, 50);

/** Every fault with each of its modifiers and triggers, as YAML without the braces. */
const faults: readonly string[] = [
  'at: 500ms, crash: leader, for: 400ms',
  'at: 500ms, crash: any, torn: true, for: 300ms',
  'at: 600ms, crash: any, for: forever',
  'at: 500ms, restart: all',
  'at: 500ms, kill: leader, for: 300ms',
  'at: 500ms, stop: leader, grace: 100ms, for: 300ms',
  'at: 500ms, pause: leader, for: 400ms',
  'at: 500ms, partition: majority-minority, for: 400ms',
  'at: 500ms, partition: bridge, for: 400ms',
  'at: 500ms, isolate: leader, clients: true, for: 400ms',
  'at: 500ms, isolate: [east, n3], for: 400ms',
  'at: 500ms, block: { from: any, to: any }, for: 400ms',
  'at: 500ms, link: { from: all, to: all }, loss: 10%, duplicate: 10%, corrupt: 10%, for: 400ms',
  'at: 500ms, link: { from: leader, to: all }, delay: 5..20ms, jitter: 20ms, reorder: 10%, rate: 100KB/s, for: 400ms',
  'at: 500ms, slow: any, by: 20x, for: 400ms',
  'at: 500ms, byzantine: leader, silent: true, for: 400ms',
  'at: 500ms, clock: any, jump: -500ms',
  'at: 500ms, clock: any, drift: 10%, for: 400ms',
  'at: 500ms, disk: any, slow: 20x, for: 400ms',
  'at: 500ms, disk: any, sync: 50ms, for: 400ms',
  'at: 500ms, disk: leader, stall: true, for: 400ms',
  'at: 500ms, disk: any, fail-sync: true, for: 400ms',
  'at: 500ms, disk: any, full: true, for: 400ms',
  'at: 500ms, disk: any, lying-sync: true, for: 400ms',
  'at: 500ms, disk: n1, corrupt: tail',
  'at: 500ms, disk: n2, corrupt: random',
  'at: 500ms, disk: n2, error: EIO, path: log, once: true, may-exit: true, for: 400ms',
  'at: 500ms, flood: leader, rate: 300/s, for: 300ms',
  'when: { send: AppendEntries, nth: 20 }, crash: sender, for: 200ms',
  'when: { deliver: AppendEntries, nth: 20 }, pause: receiver, for: 200ms',
  'when: { observe: leader, delay: 50ms }, isolate: leader, for: 300ms',
  'when: { write: log, nth: 10 }, crash: leader, for: 200ms',
  'when: { durable: votedFor }, restart: any',
  'when: { send: AppendEntriesReply, every: true }, message: duplicate',
  'when: { deliver: AppendEntries, nth: 30 }, message: drop',
  'when: { send: AppendEntries, nth: 30 }, message: { delay: 100ms }',
  'at: 500ms, reconfigure: { add: n6 }',
  'at: 600ms, reconfigure: { remove: n2 }, once: true',
  'at: 600ms, reconfigure: { add: n2 }, expected: refused',
  'at: 400ms, backup: all',
  'at: 500ms, restore: any, for: 200ms',
  'at: 500ms, restore: n1, empty: true, for: 200ms',
  'at: 500ms, deploy: all, set: { heartbeat: 20ms }, every: 100ms, down: 50ms, for: 400ms',
  'at: 500ms, deploy: all, graceful: true, every: 100ms, for: 400ms',
  'at: 500ms, deploy: n3, bug: no-deduplication, name: n2, addresses: { n1: n2 }, for: 400ms',
  'at: 700ms, heal: all',
];

const pairs = faults.flatMap((one, index) => faults.slice(index).map((other) => [one, other] as const));
const verbOf = (fault: string) => vocabulary.find(({ verb }) => new RegExp(`, ${verb}: `).test(fault))!.verb;

/** Returns true if Raft must stay safe and recover under this fault. */
function isWithinModel(fault: string): boolean {
  if (fault.includes('bug:')) return false;
  return [...raft.survives, 'message', 'heal', 'deploy', 'backup'].includes(verbOf(fault));
}

function run(pair: readonly string[], seed: number): RunResult {
  const entries = pair.map((fault) => `  - { ${fault} }\n`).join('');
  const text = `regions: { east: [n1, n2, c1], west: [n4, c2] }\nclients: { count: 2, rate: 20/s }\nrun: { for: 1200ms, settle: 2s }\nfaults:\n${entries}`;
  return runSeed(scenarioOf(`${text}expect: { always: all }\n`), seed).result;
}

describe('every pair of faults', () => {
  it('is covered', () => {
    const cooperates = ({ verb, needsProtocol }: FaultDefinition) => !needsProtocol || raft.cooperates.includes(verb);
    // Only native programs can run a command.
    const met = vocabulary
      .filter(cooperates)
      .map(({ verb }) => verb)
      .filter((verb) => verb !== 'exec');
    expect(met.filter((verb) => !faults.some((fault) => verbOf(fault) === verb))).toEqual([]);
    const modifiers = vocabulary
      .filter(({ verb }) => met.includes(verb))
      .flatMap((fault) => Object.keys(fault.modifiers).filter((name) => !fault.fileModifiers?.includes(name)))
      // Only native programs have named processes, so test/programs/native covers this modifier.
      .filter((name) => name !== 'process');
    expect(modifiers.filter((name) => !faults.some((fault) => fault.includes(` ${name}: `)))).toEqual([]);
  });

  it.each(sampled(pairs, 3))('%s + %s', (one, other) => {
    const fired = new Set<string>();
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const { violations, faults: episodes } = run([one, other], seed);
      for (const { entry } of episodes) fired.add(entry);
      const told = violations.map(({ property, message }) => `seed ${seed}: ${property}: ${message}`);
      expect(told.filter((text) => text.includes(': exception: '))).toEqual([]);
      if (isWithinModel(one) && isWithinModel(other)) expect(told).toEqual([]);
    }
    expect([...fired].sort()).toEqual(['faults[0]', 'faults[1]']);
  });
});
