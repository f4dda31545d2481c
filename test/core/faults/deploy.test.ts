import { describe, expect, it } from 'vitest';
import { defineProtocol } from '../../../src/core/protocol/define.ts';
import type { Handlers, Message, NodeId, Timeouts } from '../../../src/core/sim/message.ts';
import { Node } from '../../../src/core/sim/node.ts';
import { recorded, scenarioOf } from '../runner/scenario-of.ts';
import { problemsOf } from '../scenario/fixtures.ts';

interface Hello extends Message {
  readonly type: 'Hello';
  readonly word: string;
}

/** Periodically broadcasts a greeting. */
class Greeter extends Node<Hello, { readonly pace: number }> implements Handlers<Hello>, Timeouts<'Greet'> {
  protected readonly word: string = 'hello';

  override onStart(): void {
    this.setTimer('Greet', this.options.pace);
  }

  onGreetTimeout(): void {
    this.broadcast({ type: 'Hello', word: this.word });
    this.setTimer('Greet', this.options.pace);
  }

  onHello(from: NodeId, { word }: Hello): void {
    this.observe({ kind: 'greeter:heard', from, word });
  }
}

class RudeGreeter extends Greeter {
  protected override readonly word = 'oi';
}

const greeting = defineProtocol<Hello, 'Greet'>({
  name: 'greeting',
  about: 'Nodes say hello.',
  node: Greeter,
  nodes: 3,
  receives: { Hello: true },
  timers: { Greet: true },
  options: { pace: { kind: 'duration', about: 'between two greetings', default: '100ms' } },
  survives: ['crash'],
  nodeFields: ['from'],
  bugs: [{ name: 'rude', about: 'says oi', source: 'none', caughtBy: 'linearizable', node: RudeGreeter }],
});

const RUN = 'run: { for: 4s, settle: 1s }\nnetwork: { latency: 1ms }\nexpect: { always: [] }\n';

function runWith(lines: string) {
  return recorded(scenarioOf(`${RUN}${lines}`, greeting)).trace;
}

describe('a deployment', () => {
  const restarts = (lines: string) =>
    runWith(lines)
      .filter(({ kind }) => kind === 'crash' || kind === 'restart')
      .map(({ kind, node, timeUs }) => `${timeUs / 1000} ${kind} ${node}`);

  it('restarts nodes one at a time, and rolls back the same way', () => {
    expect(
      restarts('faults: [{ at: 1s, deploy: [n1, n2], set: { pace: 50ms }, every: 200ms, down: 50ms, for: 1s }]'),
    ).toEqual([
      ...['1000 crash n1', '1050 restart n1', '1200 crash n2', '1250 restart n2'],
      ...['2000 crash n1', '2050 restart n1', '2200 crash n2', '2250 restart n2'],
    ]);
  });

  it('rolls back only upgraded nodes, and all at once at settle', () => {
    expect(restarts('faults: [{ at: 1s, deploy: all, every: 200ms, for: 300ms }]')).toEqual([
      ...['1000 crash n1', '1000 restart n1', '1200 crash n2', '1200 restart n2'],
      ...['1300 crash n1', '1300 restart n1', '1500 crash n2', '1500 restart n2'],
    ]);
    expect(
      restarts('faults: [{ at: 3s, deploy: all, every: 0, for: settle }]').filter((row) => row.startsWith('4000')),
    ).toHaveLength(6);
  });

  it.each([
    ['stays without a length', 'faults: [{ at: 3s, deploy: n1 }]', []],
    ['stays after a heal', 'faults: [{ at: 3s, deploy: n1 }, { at: 3500ms, heal: all }]', []],
    ['stays if a nemesis starts it', 'nemesis: [{ deploy: n1, times: 1, between: [3s, 3s] }]', []],
    ['with a length is healed', 'faults: [{ at: 3s, deploy: n1, for: forever }, { at: 3500ms, heal: all }]', [3500]],
    ['with a wrong name ends with the fault phase', 'faults: [{ at: 3s, deploy: n1, name: n2 }]', [4000]],
    ['with a wrong address does too', 'faults: [{ at: 3s, deploy: n1, addresses: { n2: n3 } }]', [4000]],
  ])('%s', (_, lines, rollbacks) => {
    const expected = [3000, ...rollbacks].map((time) => `${time} restart n1`);
    expect(restarts(lines).filter((row) => row.includes('restart'))).toEqual(expected);
  });

  it('changes the options and the code until it is rolled back', () => {
    const lines = 'faults: [{ at: 1s, deploy: n1, set: { pace: 20ms }, bug: rude, for: 1s }]';
    const sent = runWith(lines).filter((row) => row.kind === 'send' && row.node === 'n1' && row.to === 'n2');
    const during = sent.filter(({ timeUs }) => timeUs > 1_000_000 && timeUs <= 2_000_000);
    expect(during.length).toBeGreaterThan(45);
    const words = (rows: typeof sent) => new Set(rows.map(({ message }) => (message as Hello).word));
    expect(words(during)).toEqual(new Set(['oi']));
    expect(words(sent.filter((row) => !during.includes(row)))).toEqual(new Set(['hello']));
  });

  it('can give a node a duplicate name or wrong peer addresses', () => {
    const heard = (lines: string) =>
      runWith(lines)
        .filter(({ kind, timeUs }) => kind === 'greeter:heard' && timeUs > 1_100_000 && timeUs < 2_000_000)
        .map(({ node, from }) => `${node} from ${from}`);
    const named = new Set(heard('faults: [{ at: 1s, deploy: n3, name: n2, for: 1s }]'));
    expect(named).toEqual(new Set(['n1 from n2', 'n2 from n1', 'n3 from n1', 'n3 from n2']));
    const lost = new Set(heard('faults: [{ at: 1s, deploy: n1, addresses: { n2: n3 }, for: 1s }]'));
    expect(lost).toEqual(new Set(['n3 from n1', 'n1 from n2', 'n3 from n2', 'n1 from n3', 'n2 from n3']));
  });
});

describe('per-node options', () => {
  it('override the protocol options', () => {
    const sent = runWith('regions: { far: [n3] }\noptions: { n2: { pace: 500ms }, far: { pace: 250ms } }');
    const count = (node: string) => sent.filter((row) => row.kind === 'send' && row.node === node).length / 2;
    expect(['n1', 'n2', 'n3'].map(count)).toEqual([50, 10, 20]);
  });

  it.each([
    ['options: { n9: {} }', "3:12  unknown node 'n9'"],
    [
      'options: { heartbeat: 50ms }',
      "3:12  'heartbeat' is an option of raft. Did you mean 'protocol: { use: raft, heartbeat: 50ms }'?",
    ],
    ['options: { n1: { heartbat: 50ms } }', "3:18  unknown field 'heartbat' in raft. Did you mean 'heartbeat'?"],
    [
      'faults: [{ at: 1s, deploy: n1, set: { heartbat: 50ms } }]',
      "3:39  unknown field 'heartbat' in raft. Did you mean 'heartbeat'?",
    ],
    ['faults: [{ at: 1s, deploy: n1, name: c1 }]', "3:38  unknown node 'c1'"],
  ])('%s is rejected', (text, problem) => {
    expect(problemsOf(text).join('\n')).toContain(problem);
  });
});
