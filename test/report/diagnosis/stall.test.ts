import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { ProtocolDefinition } from '../../../src/core/protocol/definition.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import type { TraceRow } from '../../../src/core/runner/scenario-result.ts';
import { withoutPause } from '../../../src/core/runner/turns.ts';
import { documentOf, loadScenarios } from '../../../src/core/scenario/index.ts';
import type { NodeId } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { findDependence } from '../../../src/operations/jobs/shrink/decisive.ts';
import { contentOf } from '../../../src/report/counterexample/message-fields.ts';
import { stallStartOf } from '../../../src/report/diagnosis/stall-start.ts';
import { violationBlocks } from '../../../src/report/failure.ts';
import { diagnose, formatTimeline } from '../../../src/report/index.ts';
import { plainPainter } from '../../../src/report/painter.ts';
import { stack } from '../../../src/report/terminal/text.ts';
import { hardCase } from '../../core/runner/scenario-of.ts';

/** Returns the explanation of the first violation in seed 1. */
function explain(text: string, protocol?: ProtocolDefinition): string {
  const registry = defaultRegistry(protocol);
  const source = { file: 'test.yaml', text, registry };
  const { scenarios, problems } = loadScenarios(source);
  expect(problems).toEqual([]);
  const scenario = scenarios[0]!;
  const ran = runSeed(scenario, 1, { record: true });
  const violation = ran.result.violations[0]!;
  const plan = { document: documentOf(source)!, scenario, seed: 1, strict: false, registry };
  const needs = protocol === undefined ? undefined : (withoutPause(findDependence(plan, ran)).needs ?? undefined);
  const diagnosis = diagnose(ran.record!.trace, violation, [], scenario.protocol.leaderRole);
  return stack(violationBlocks(violation, { ...diagnosis, needs, decisive: null }, plainPainter, 160));
}

const PROGRESS = 'expect: { always: [], eventually: [{ progress: true, within: 1s, after: settle }] }';

describe('the explanation of a stall', () => {
  it('shows a Raft leader that replicates but never commits', () => {
    const text = explain(`scenario: test
protocol: raft
bug: stops-at-earlier-term
nodes: 3
clients: { count: 2, rate: 10/s }
run: { for: 2s, settle: 1500ms }
faults: [{ at: 1s, crash: all, for: 10ms }]
${PROGRESS}`);
    expect(text).toMatch(
      /The last successful operation was at 0\.9\d+ s .*\s+Since then: 1 fault, 1 leader election\./,
    );
    expect(text).toMatch(/Heartbeat timer expires \(\d+ times, every 50 ms\)\n.*: AppendEntries .*\n.*leaderCommit 0 /);
    expect(text).toMatch(/: AppendEntriesReply .*\n.*success true/);
    expect(text).toMatch(/states .*commitIndex.*\n +n1 .*\n +n2 .*\n +n3 /);
    expect(text).toMatch(/The stall began at 1\.0\d+ s, when c\d invoked/);
    expect(text).toMatch(/leader .* Heartbeat in \d/);
    expect(text).not.toContain('gives up');
  });

  it('shows the rising ballots of duelling proposers', () => {
    const text = explain(`scenario: test
protocol: { use: paxos, proposers: 3, start: 0, backoff: 0 }
nodes: 5
network: { latency: 5ms }
run: { for: 100ms, settle: 1s }
expect: { eventually: [{ all-decided: true, within: 1s, after: settle }] }`);
    expect(text).toMatch(
      /Propose timer expires.*: Prepare [^\n]*\n +ballot\.round \d\.\.\d{3} .*: Rejected .*reaches preempted/s,
    );
  });

  it('shows participants that keep asking a crashed coordinator', () => {
    const text = explain(`scenario: test
protocol: two-phase-commit
nodes: 3
clients: { count: 1, workload: bank, rate: 10/s, mix: { transfer: 1 } }
run: { for: 1s, settle: 1500ms }
faults: [{ when: { observe: 'transaction:decided', node: coordinator1, nth: 3 }, crash: coordinator1, for: forever }]
${PROGRESS}`);
    expect(text).toContain('DecisionRequest to coordinator1 is dropped because the receiver is down');
    expect(text).toMatch(/coordinator1 +down/);
  });

  it('names the lost message if nothing happens after it, even without status()', () => {
    type Token = { readonly type: 'Token'; readonly hops: number };
    /** Passes a token once around a ring, without retransmission. */
    class Ring extends Node<Token> {
      override onStart(): void {
        if (this.id === 0) this.onToken(this.id, { type: 'Token', hops: 0 });
      }
      onToken(_from: NodeId, { hops }: Token): void {
        this.becomes('done', { epoch: 0 });
        if (hops < 2) this.send(this.nodes[hops + 1]!, { type: 'Token', hops: hops + 1 });
      }
    }
    const allDone = {
      name: 'all-done',
      about: 'Every node gets the token.',
      source: 'test',
      create: ({ world }: { world: { servers: readonly NodeId[]; roleOf(node: NodeId): unknown } }) => ({
        begin: () => {},
        end: () => {
          const nodes = world.servers.filter((node) => world.roleOf(node) !== 'done');
          return nodes.length === 0 ? { kind: 'met', tookUs: 0 } : { kind: 'late', nodes, message: 'no token.' };
        },
      }),
    };
    const source = {
      name: 'ring',
      about: 'A ring.',
      node: Ring,
      nodes: 3,
      receives: { Token: true },
      timers: {},
      liveness: [allDone],
    };
    const text = explain(
      `scenario: test
protocol: { use: ./test.js }
network: { latency: 2ms }
run: { for: 1s, settle: 1s }
faults: [{ when: { send: Token, nth: 2 }, message: drop }]
expect: { eventually: [{ all-done: true, within: 1s, after: settle }] }`,
      defineProtocol(source as never),
    );
    expect(text).toMatch(/0\.002 s .*drop of Token from n2 to n3 \(hops 2\)/);
    expect(text).toContain('the failure needs the drop of Token from n2 to n3 at 0.002 s.');
    expect(text).toMatch(/n2 +done .*Token to n3 at 0\.002 s +Token from n1 at 0\.002 s +none/);
  });
});

it('shows the last steps of each stuck server, however early, and its timers with their keys', () => {
  /** A candidate gives way to a rival, and never stands again. */
  class Polite extends Node<{ readonly type: 'Stand' }> {
    override onStart(): void {
      this.becomes('candidate', { epoch: 1 });
      this.broadcast({ type: 'Stand' });
      this.setTimer('Win', 100_000);
      if (this.id === 0) this.setTimer('Tidy', 9_000_000, 7);
    }
    onStand(): void {
      this.cancelTimer('Win');
    }
    onWinTimeout(): void {
      this.becomes('leader', { epoch: 1 });
    }
    onTidyTimeout(): void {}
  }
  const protocol = defineProtocol({
    name: 'polite',
    about: 'An election.',
    node: Polite,
    nodes: 2,
    receives: { Stand: true },
    timers: { Win: true, Tidy: true },
    heldRoles: ['candidate', 'leader'],
    leaderRole: 'leader',
    liveness: ['leader'],
  } as never);
  const scenario = `scenario: test
protocol: { use: ./test.js }
run: { for: 1s, settle: 1s }
expect: { eventually: [{ leader: one, within: 1s, after: settle }] }`;
  const text = explain(scenario, protocol);
  expect(text).toMatch(/n2 becomes candidate in epoch 1, and sends Stand to n1.*n2 receives Stand from n1/s);
  expect(text).toMatch(/n1 +candidate .* Tidy\[7\] in 7.*\n +n2 +candidate .* none/);
});

describe('a receiver that never gets past a gap', () => {
  type Item = { readonly type: 'Item'; readonly number: number };
  const RARE_ITEM = 35;
  class Stream extends Node<Item | { readonly type: 'Ack' }> {
    count = 0;
    override onStart(): void {
      if (this.id === 0) this.setTimer('Ship', 50_000);
    }
    onShipTimeout(): void {
      this.count += 1;
      this.broadcast({ type: 'Item', number: this.count });
      this.onStart();
    }
    onItem(from: NodeId, { number }: Item): void {
      if (number !== RARE_ITEM) this.send(from, { type: 'Ack' });
      if (number !== this.count + 1) return;
      this.count = number;
      this.observe({ kind: 'item:taken', number } as never);
    }
    onAck(): void {}
  }
  const takes = {
    name: 'takes',
    about: 'n2 takes an item.',
    source: 'test',
    create() {
      const takers = new Set<number>();
      return {
        onItemTaken: (node: NodeId) => takers.add(node),
        begin: () => takers.clear(),
        end: () => (takers.has(1) ? { kind: 'met', tookUs: 0 } : { kind: 'late', nodes: [1], message: 'no item.' }),
      };
    },
  };
  const protocol = defineProtocol({
    name: 'stream',
    about: 'A stream without retransmission.',
    node: Stream,
    nodes: 3,
    receives: { Item: true, Ack: true },
    timers: { Ship: true },
    liveness: [takes],
  } as never);
  const CRASH = '{ at: 220ms, crash: n2, for: 100ms }';
  function explainWith(faults: string, loss = '0%'): string {
    const scenario = `scenario: test
protocol: { use: ./test.js }
network: { latency: 2ms, loss: ${loss} }
run: { for: 1s, settle: 2s, start: 0 }
faults: [${faults}]
expect: { eventually: [{ takes: true, within: 1020ms, after: settle }] }`;
    return explain(scenario, protocol);
  }

  it('is stalled since its last observation, and a late variation gets no row', () => {
    const text = explainWith(CRASH);
    expect(text).toContain('The stall began at 0.202 s, when n2 last reported item taken.');
    expect(text).not.toContain(`(number ${RARE_ITEM})`);
  });

  it('has each repeated action counted for all the nodes that its line names', () => {
    // Items 7 to 40 follow the restart, and one of them is not acknowledged.
    expect(explainWith(CRASH)).toMatch(/\(34 times, every 50 ms\).*n2 n3 → n1: Ack \(66 times\)/s);
  });

  it('does not need a fault that another one can replace', () => {
    const alternative = 'Other faults of the run can replace';
    expect(explainWith(CRASH)).not.toContain(alternative);
    expect(explainWith(CRASH, '30%')).toContain(`'loss: 30%'. ${alternative} it.`);
    expect(explainWith(`${CRASH}, { at: 500ms, isolate: n2, for: 100ms }`)).toContain(alternative);
  });
});

it.each([
  ['pause', /‖ +│ +n1 pauses\n.* ┊ /],
  ['crash', /n1 crashes.*n1 restarts/s],
])('draws the lane of a node through its %s', (verb, lanes) => {
  const text = explain(`scenario: test
protocol: { use: paxos, proposers: 2, start: 0, backoff: 0 }
nodes: 2
network: { loss: 100% }
run: { for: 1s, settle: 1s }
faults: [{ at: 1ms, ${verb}: n1, for: 900ms }]
expect: { eventually: [{ all-decided: true, within: 1s, after: settle }] }`);
  expect(text).toMatch(lanes);
  expect(text).not.toContain(`${verb} of n1`);
});

it('shows only the transaction that is stuck', () => {
  const text = explain(`scenario: test
protocol: { use: two-phase-commit, decisionRetries: 1, cooperative: false }
clients: { count: 1, rate: 5/s }
faults: [{ when: { send: Decision, to: participant1, nth: 2 }, isolate: participant1, for: 2s }]
run: { for: 3s, settle: 2s }
expect: { eventually: [{ ac5-termination: true, within: 1s, after: settle }] }`);
  expect(text).toContain('Decision from coordinator1 to participant1 is blocked');
  expect(new Set(text.match(/transaction \d[\d.]*\d/g)).size).toBe(1);
  expect(text).not.toMatch(/→ .*: (Execute|Prepare)/);
});

describe('the start of a stall', () => {
  const stuck = { kind: 'liveness', expected: false, atUs: 99, message: '', status: {} } as const;
  const read = (timeUs: number, key: string, kind: string): TraceRow[] => [
    { timeUs, node: 'c1', kind: 'invoke', process: 0, f: 'read', key },
    { timeUs, node: 'c1', kind, process: 0 },
  ];
  const trace: TraceRow[] = [
    { timeUs: 1, node: 'n1', kind: 'role', role: 'leader' },
    { timeUs: 2, node: 'n2', kind: 'apply', index: 1 },
    { timeUs: 3, node: 'n1', kind: 'apply', index: 2 },
    { timeUs: 4, node: 'n1', kind: 'crash' },
    ...read(5, 'x', 'info'),
    ...read(6, 'x', 'ok'),
    ...[7, 8, 9].flatMap((timeUs) => [...read(timeUs, 'x', 'info'), ...read(timeUs, 'y', 'ok')]),
    { timeUs: 10, node: 'n3', kind: 'crash' },
  ];

  it.each([
    ['the time that the property states', { property: 'own', nodes: [], topics: { timesUs: [8, 3] } }, 3],
    ['the loss of the last leader', { property: 'leader', nodes: [], topics: { isLeadership: true } }, 4],
    ['the first request for a key that is never served again', { property: 'progress', nodes: ['c1'] }, 7],
    ['the last entry of a replica that is behind', { property: 'converged', nodes: ['n1', 'n2'] }, 2],
    ['the first entry, if a replica has none', { property: 'converged', nodes: ['n3'], status: { n3: {} } }, 2],
    ['otherwise the last fault', { property: 'own', nodes: [] }, 10],
  ])('is %s', (_, violation, timeUs) => {
    expect(stallStartOf(trace, { ...stuck, ...violation }, 'leader').timeUs).toBe(timeUs);
  });
});

it('does not format the writes that a stall does not show', () => {
  let reads = 0;
  const value = {
    get large() {
      reads += 1;
      return 1;
    },
  };
  const trace = Array.from({ length: 500 }, (_, timeUs) => ({ timeUs, node: 'n1', kind: 'cell', name: 'x', value }));
  const stuck = { property: 'own', kind: 'liveness', expected: false, atUs: 9_000, message: '' } as const;
  expect(diagnose(trace, { ...stuck, nodes: ['n1'], status: { n1: {} } }, []).argument).toHaveLength(1);
  expect(reads).toBeLessThan(trace.length / 10);
});

it('does not count the messages of a timer that shares a sync with another', () => {
  const trace = [1_000, 2_000, 3_000].flatMap((timeUs): TraceRow[] => {
    const at = { timeUs, node: 'n1' };
    const send = { ...at, kind: 'send', from: 'n1', to: 'n2', message: { type: 'Ping' } };
    return [
      { ...at, kind: 'timeout', timer: 'Beat' },
      { ...send, id: timeUs },
      { ...at, kind: 'timeout', timer: 'Save' },
      { ...at, kind: 'cell', name: 'x', value: timeUs },
      { ...at, kind: 'timeout', timer: 'Beat' },
      { ...at, kind: 'durable', writes: 1 },
      { ...send, id: timeUs + 1 },
    ];
  });
  const stuck = { property: 'own', kind: 'liveness', expected: false, atUs: 3_000, message: '' } as const;
  const { stall } = diagnose(trace, { ...stuck, nodes: [], status: {} }, []);
  expect(stall!.cycle[1]!.text).toBe('n1 → n2: Ping (repeatedly)');
});

it('omits from the cycle what only two of many client requests caused', () => {
  const trace = Array.from({ length: 9 }, (_, id): TraceRow[] => {
    const request = { timeUs: 1_000 * (id + 1), id, from: 'c1', to: 'n1', message: { type: 'Request' } };
    return [
      { timeUs: request.timeUs, node: 'c1', kind: 'invoke', f: 'read' },
      { ...request, node: 'c1', kind: 'send' },
      { ...request, node: 'n1', kind: 'deliver' },
      ...(id % 4 === 3
        ? [{ ...request, id: -id, node: 'n1', from: 'n1', to: 'n2', kind: 'send', message: { type: 'Rare' } }]
        : []),
    ];
  }).flat();
  const stuck = { property: 'progress', kind: 'liveness', expected: false, atUs: 9_000, message: '' } as const;
  const { stall } = diagnose(trace, { ...stuck, nodes: ['c1'], status: {} }, []);
  expect(stall!.cycle.map(({ text }) => text)).toEqual(['c1 → n1: Request (9 times)']);
});

describe('a message that a fault affects', () => {
  it.each([
    ['send', 'duplicate', 'duplication of'],
    ['send', '{ delay: 30ms }', '30 ms delay of'],
    ['deliver', 'drop', 'drop of'],
  ])('is named for %s and %s', (event, action, words) => {
    const fault = `faults: [{ when: { ${event}: AppendEntries }, message: ${action} }]`;
    const { trace } = hardCase(
      1,
      'protocol: raft',
      'nodes: 3',
      'run: { for: 500ms, settle: 0s }',
      'expect: { eventually: [] }',
      fault,
    );
    const text = formatTimeline(trace, { painter: plainPainter, columns: 200 });
    expect(text).toMatch(new RegExp(`${words} AppendEntries from n\\d to n\\d\\s+faults\\[0\\]: term 1`));
    expect(text).not.toContain('message fault');
  });

  it('shows what a Byzantine node changed', () => {
    const text = readFileSync(
      new URL('../../../scenarios/byzantine-generals/three-generals.yaml', import.meta.url),
      'utf8',
    );
    expect(explain(text)).toContain('altered Told (plan retreat instead of attack)');
  });
});

it("shows the fields of a program's message, with empty fields last", () => {
  const empty = Object.fromEntries(Array.from({ length: 12 }, (_, index) => [`unused${index}`, null]));
  const message = { type: 'MsgApp', body: { type: 'MsgApp', ...empty, term: 4, commit: 17 } };
  expect(contentOf({ message })).toMatch(/^term 4 commit 17 unused0 none /);
  expect(contentOf({ message: { type: 'raft', body: { type: 'raft', inner: { ...empty, term: 4 } } } })).toContain(
    'inner.term 4',
  );
});
