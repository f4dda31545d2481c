import { describe, expect, it } from 'vitest';
import { nothingLost } from '../../../src/core/checkers/nothing-lost.ts';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

interface News {
  readonly type: 'News';
  readonly value: number;
}

/** Stores client writes and forwards them to its peers, optionally with a planted bug. */
class Keeper extends Node<News | Reply, { readonly mistake: string }> {
  private readonly values: number[] = [];

  onNews(_from: NodeId, { value }: News): void {
    if (this.options.mistake !== 'forgets' || value % 7 !== 0) this.values.push(value);
  }

  onRequest(from: NodeId, { session, sequence, operation }: Request): void {
    const { f, value } = operation;
    if (f !== 'read' && this.options.mistake === 'refuses') {
      this.send(from, { type: 'Reply', session, sequence, result: { outcome: 'fail' } });
      return;
    }
    if (f !== 'read' && f !== 'generate') {
      this.values.push(value as number);
      this.broadcast({ type: 'News', value: value as number });
    }
    this.send(from, {
      type: 'Reply',
      session,
      sequence,
      result: { outcome: 'ok', value: this.answer(f, session, sequence) },
    });
  }

  private answer(f: string, session: number, sequence: number): unknown {
    if (f === 'generate') return this.options.mistake === 'repeats' ? sequence : `${session}-${sequence}`;
    if (f !== 'read') return null;
    const { mistake } = this.options;
    const held = mistake === 'invents' ? [...this.values, -1] : this.values;
    return mistake === 'counts' ? held.reduce((sum, value) => sum + value, 0) : [...held];
  }
}

const keeper = defineProtocol<News | Request, never>({
  name: 'keeper',
  about: 'Keeps what it is told.',
  nodes: 3,
  node: Keeper,
  receives: { News: true, Request: true },
  timers: {},
  options: {
    mistake: {
      kind: 'choice',
      about: 'what it does wrong',
      of: ['none', 'forgets', 'invents', 'repeats', 'counts', 'refuses'],
      default: 'none',
    },
  },
  workloads: ['broadcast', 'g-set', 'g-counter', 'pn-counter', 'unique-ids'],
});

function scenarioOf(workload: string, mistake: string) {
  const text = `scenario: last-reads
protocol: { use: ./keeper.js, mistake: ${mistake} }
clients: { workload: ${workload}, rate: 20/s }
run: { for: 1s, settle: 1s }
`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(keeper) });
  expect(problems.map(({ message }) => message)).toEqual([]);
  return scenarios[0]!;
}

function violations(workload: string, mistake: string): readonly string[] {
  const { result } = runSeed(scenarioOf(workload, mistake), 1);
  expect(result.inconclusive).toEqual([]);
  return result.violations.map(({ property, message }) => `${property}: ${message}`);
}

describe('properties that check the final reads', () => {
  it.each([
    ['broadcast', 'none'],
    ['g-set', 'none'],
    ['g-counter', 'counts'],
    ['pn-counter', 'counts'],
    ['unique-ids', 'none'],
  ])('hold for a correct %s (%s)', (workload, mistake) => {
    expect(violations(workload, mistake)).toEqual([]);
  });

  it.each([
    [
      'broadcast',
      'forgets',
      /^nothing-lost: The last read of n\d, at \S+ s, is missing \d+ of \d+ acknowledged writes: \d+, /,
    ],
    ['g-set', 'invents', /^nothing-lost: .* contains -1, which was never written\.$/],
    ['g-counter', 'none', /^nothing-lost: .* returned \[.*\], which is not a number\.$/],

    ['unique-ids', 'repeats', /^unique-ids: c\d and c\d both received the ID 1, /],
  ])('fail for a %s that %s', (workload, mistake, told) => {
    expect(violations(workload, mistake)).toEqual([expect.stringMatching(told)]);
  });

  it.each(['broadcast', 'g-set'])('are inconclusive for a %s that refuses every write', (workload) => {
    const scenario = scenarioOf(workload, 'refuses');
    const sweep = new Sweep(scenario, { seedsArePartial: false });
    sweep.add(runSeed(scenario, 1).result);
    const { verdict, diagnostics } = sweep.finish();
    expect([verdict, diagnostics.find(({ severity }) => severity === verdict)?.message]).toEqual([
      'inconclusive',
      expect.stringMatching(/^no \w+ succeeded/),
    ]);
  });
});

describe.each([
  ['a set', [], [], [1]],
  ['a counter', 0, 0, 1],
])('nothing-lost on %s', (_, initial, without, withWrite) => {
  function outcome(readUs: number, value: unknown): string {
    let [nowUs, found] = [0, 'pass'];
    const check = nothingLost.create({
      model: { initial, operations: { read: { readOnly: true } } },
      world: { servers: [0], clients: [1], now: () => nowUs, nameOf: String },
      violate: () => (found = 'fail'),
      inconclusive: () => (found = 'inconclusive'),
      needsTime: () => (found = 'inconclusive'),
    } as never) as Record<string, (...args: unknown[]) => void>;
    check.onInvoke!(1, { process: 1, f: 'add', value: 1 });
    check.onInvoke!(2, { process: 2, f: 'read' });
    check.onDeliver!(0);
    nowUs = readUs;
    check.onOk!(2, { process: 2, value });
    nowUs = 10;
    check.onOk!(1, { process: 1 });
    check.onEnd!();
    return found;
  }

  it('is inconclusive if the last read omits a write that was acknowledged later', () => {
    expect([outcome(5, without), outcome(5, withWrite), outcome(15, without)]).toEqual([
      'inconclusive',
      'pass',
      'fail',
    ]);
  });
});
