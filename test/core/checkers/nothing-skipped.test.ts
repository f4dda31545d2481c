import { describe, expect, it } from 'vitest';
import type { Reply, Request } from '../../../src/core/models/client.ts';
import type { Json } from '../../../src/core/models/model.ts';
import { type Offsets, streams } from '../../../src/core/models/streams.ts';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';

type Entry = readonly [offset: number, message: Json];
type Logs = Readonly<Record<string, readonly Entry[]>>;

/** A broker's deviations from the correct responses, by operation. */
interface Habit {
  send?(offset: number, message: number): Json;
  entries?(entries: readonly Entry[], from: number): readonly Json[];
  list?(offsets: Offsets): Json;
  /** Returns false if the message is not stored at all. */
  keeps?(message: number): boolean;
  storesTwice?(message: number): boolean;
}

const isTenth = (message: number) => message % 10 === 0;

const habits: Readonly<Record<string, Habit>> = {
  none: {},
  'one-at-a-time': { entries: (entries) => entries.slice(0, 1) },
  'says-nothing-at-first': { entries: (entries, from) => (from < 3 && entries.length < 6 ? [] : entries) },
  skips: { entries: (entries) => entries.filter(([, message]) => !isTenth(message as number)) },
  reverses: { entries: (entries) => entries.toReversed() },
  repeats: { entries: (entries, from) => (from > 5 ? [[from - 1, 0], ...entries] : entries) },
  forgets: { keeps: (message) => !isTenth(message) },
  'forgets-the-end': { entries: (entries) => entries.filter(([offset]) => offset < 8) },
  'names-no-offset': { send: (offset, message) => (isTenth(message) ? null : offset) },
  overcommits: { list: (offsets) => Object.fromEntries(Object.entries(offsets).map(([key, at]) => [key, at + 3])) },
  duplicates: { storesTwice: isTenth },
  'forgets-commits': { list: () => ({}) },
  babbles: { entries: () => ['hello'] },
};

class Broker extends Node<Reply, { readonly habit: string }> {
  private readonly habit = habits[this.options.habit]!;
  private state = streams.initial;

  onRequest(from: NodeId, { session, sequence, operation }: Request): void {
    const { state, value } = streams.apply(this.state, operation);
    const { f, value: asked } = operation;
    if (f !== 'send' || this.habit.keeps?.((asked as [string, number])[1]) !== false) this.state = state;
    if (f === 'send' && this.habit.storesTwice?.((asked as [string, number])[1]))
      this.state = streams.apply(this.state, operation).state;
    const answer = this.answer(f, asked, value);
    this.send(from, { type: 'Reply', session, sequence, result: { outcome: 'ok', value: answer } });
  }

  private answer(f: string, asked: unknown, value: Json): Json {
    const { send, entries, list } = this.habit;
    if (f === 'send') return send?.(value as number, (asked as [string, number])[1]) ?? (send ? null : value);
    if (f === 'list_committed_offsets') return list?.(value as Offsets) ?? value;
    if (f !== 'poll' || entries === undefined) return value;
    const logs = Object.entries(value as Logs);
    return Object.fromEntries(logs.map(([key, log]) => [key, entries(log, (asked as Offsets)[key]!)]));
  }
}

const broker = defineProtocol<Request, never>({
  name: 'broker',
  about: 'One node that keeps logs.',
  nodes: 1,
  node: Broker,
  receives: { Request: true },
  timers: {},
  options: { habit: { kind: 'choice', about: 'what it does', of: Object.keys(habits), default: 'none' } },
  workloads: ['kafka'],
});

const USUAL = 'clients: { workload: kafka, rate: 20/s, count: 3, keys: 2 }\nrun: { for: 2s, settle: 2s }';

function violations(habit: string, settings = USUAL): readonly string[] {
  const text = `scenario: logs
protocol: { use: ./broker.js, habit: ${habit} }
${settings}
`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(broker) });
  expect(problems.map(({ message }) => message)).toEqual([]);
  const { result } = runSeed(scenarios[0]!, 1);
  expect(result.inconclusive).toEqual([]);
  return result.violations.map(({ property, message }) => `${property}: ${message}`);
}

describe('message logs', () => {
  it.each(['none', 'one-at-a-time', 'says-nothing-at-first'])('pass with a broker that %s', (habit) => {
    expect(violations(habit)).toEqual([]);
  });

  it.each([
    [
      'skips',
      /polled x\d from offset \d+ and received offset \d+: offset \d+ is lost, although c\d received an ack for \d+0 at that offset at \S+ s\.$/,
    ],
    ['reverses', /polled x\d from offset \d+ and received offset \d+ after \d+: out of order\.$/],
    ['repeats', /polled x\d from offset \d+ and received offset \d+: out of order\.$/],
    ['forgets', /saw \d+ at offset \d+ of x\d, but c\d saw \d+ there at \S+ s\.$/],
    ['forgets-the-end', /polled x\d from offset 8 and received nothing in its final poll: offset 8 is lost, /],
    ['names-no-offset', /received an ack for \d+0 in x\d with an invalid offset: null\.$/],
    ['overcommits', /read that x\d is committed up to \d+, but no client has committed more than \d+\.$/],
    ['duplicates', /\d+0 is at the offsets \d+ and \d+ of x\d, but the servers received 1 request to send it\.$/],
    ['babbles', /polled and received \{"x1":\["hello"\].*; expected \{"key": \[\[offset, message\], …\]\}\.$/],
  ])('fail with a broker that %s', (habit, told) => {
    expect(violations(habit)).toEqual([expect.stringMatching(told)]);
  });

  it('may hold a message once for each copy of its request', () => {
    expect(violations('none', `${USUAL}\nnetwork: { loss: 10%, duplicate: 10% }`)).toEqual([]);
  });

  it("must keep their commits under Maelstrom's clients", () => {
    const settings = 'clients: { workload: kafka, maelstrom: { rate: 50/s } }\nrun: { for: 2s, settle: 12s }';
    expect(violations('none', settings)).toEqual([]);
    expect(violations('forgets-commits', settings)).toEqual([expect.stringContaining('has no committed offset')]);
  });
});
