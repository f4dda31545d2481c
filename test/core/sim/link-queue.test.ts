import { describe, expect, it } from 'vitest';
import type { Host } from '../../../src/core/sim/node.ts';
import { constant, normal } from '../../../src/core/sim/random/distributions.ts';
import { hardCase } from '../runner/scenario-of.ts';
import { id, ping, type Setting, Stage } from './harness.ts';

const [n1, n2] = [id(0), id(1)];
const SECOND = 1_000_000;
const ONE_PING_PER_SECOND = { rate: JSON.stringify(ping(1)).length };

/** The first process of n1 sends three messages at time 0. The latency is 1 ms. */
function threePings(setting: Setting = {}) {
  const start = (host: Host) => {
    if (host.id === n1 && host.incarnation === 1) for (const n of [1, 2, 3]) host.send(n2, ping(n));
  };
  return new Stage({ script: () => ({ start }), ...setting });
}

function arrivalsMs(stage: Stage) {
  return stage.lines('gets').map((line) => Number.parseInt(line, 10) / 1000);
}

describe('on a link that transmits one message per second', () => {
  it.each<[string, (stage: Stage) => void, number[]]>([
    [
      'the end of the limit frees the queue',
      (it) => it.simulation.restoreLink(n1, n2, ONE_PING_PER_SECOND),
      [1001, 1501, 1501],
    ],
    [
      'half the rate doubles the rest',
      (it) => it.simulation.degrade(n1, n2, { rate: ONE_PING_PER_SECOND.rate / 2 }),
      [1001, 2501, 4501],
    ],
    ['a higher limit changes nothing', (it) => it.simulation.degrade(n1, n2, { rate: 1000 }), [1001, 2001, 3001]],
    ['a crash of the sender loses the queue', (it) => it.simulation.crash(n1), [1001]],
    ['a kill of the sender does not', (it) => it.simulation.termination.kill(n1), [1001, 2001, 3001]],
  ])('%s', (_, change, expected) => {
    const stage = threePings();
    stage.simulation.degrade(n1, n2, ONE_PING_PER_SECOND);
    stage.at(1.5 * SECOND, () => change(stage)).run(10 * SECOND);
    expect(arrivalsMs(stage)).toEqual(expected);
  });
});

it('messages that a cut drops when they are sent do not occupy the link afterwards', () => {
  const stage = threePings();
  const { simulation } = stage;
  simulation.degrade(n1, n2, ONE_PING_PER_SECOND);
  simulation.block(n1, n2);
  stage.at(1000, () => simulation.unblock(n1, n2));
  stage.at(2000, () => simulation.inject(n1, n2, ping(4)));
  expect(arrivalsMs(stage.run(10 * SECOND))).toEqual([1003]);
});

it('a duplicate does not escape a delay without a lower limit', () => {
  const stage = threePings({ link: { duplicate: 1 } });
  stage.simulation.degrade(n1, n2, { delay: normal({ mean: 2 * SECOND, sd: 0.1 * SECOND }) });
  const arrivals = arrivalsMs(stage.run(10 * SECOND));
  expect(arrivals).toHaveLength(6);
  expect(Math.min(...arrivals)).toBeGreaterThan(1500);
});

it('a message that waits for a sync does not move to the next connection', () => {
  const start = (host: Host) => {
    if (host.id !== n1) return;
    host.send(n2, ping(1));
    host.disk.cell('saved', 0).value = 1;
    host.send(n2, ping(2));
  };
  const stage = new Stage({
    script: () => ({ start }),
    connections: true,
    link: { fifo: true },
    sync: constant(SECOND),
  });
  stage.simulation.block(n1, n2);
  stage.at(1000, () => stage.simulation.unblock(n1, n2)).run(2 * SECOND);
  expect(stage.lines('misses')).toEqual(['0 n2 misses 1: blocked', '1000000 n2 misses 2: connection-lost']);
});

describe('connection resets', () => {
  /** Both nodes send a message every 100 ms. */
  function chatting(setting: Setting = {}) {
    class Chatter {
      readonly host: Host;
      constructor(host: Host) {
        this.host = host;
      }
      onStart() {
        this.onATimeout();
      }
      onATimeout() {
        this.host.send(id(1 - this.host.id), ping(this.host.incarnation!));
        this.host.setTimer('A', 100_000);
      }
      onPing() {}
      onConnectionReset() {
        stage.note('reset');
      }
      status() {
        return {};
      }
    }
    const stage: Stage = new Stage({ node: Chatter, ...setting });
    return stage;
  }

  it('stop while a killed node has no power, and resume afterwards', () => {
    const stage = chatting();
    const { simulation } = stage;
    stage.at(50_000, () => simulation.termination.kill(n1));
    stage.at(150_000, () => simulation.crash(n1));
    stage.at(350_000, () => simulation.restart(n1));
    expect(stage.run(450_000).lines('reset')).toEqual(['51000 reset', '102000 reset', '402000 reset']);
  });

  it('do not follow the messages of the next connection', () => {
    const stage = chatting({ connections: true, link: { fifo: true } });
    const { simulation } = stage;
    const delayed = { delay: constant(SECOND) };
    stage.at(40_000, () => simulation.degrade(n1, n2, delayed));
    stage.at(50_000, () => simulation.termination.kill(n1));
    stage.at(60_000, () => simulation.restoreLink(n1, n2, delayed));
    stage.at(70_000, () => simulation.termination.release(n1));
    stage.run(2 * SECOND);
    expect(stage.lines('n2 gets 2')[0]).toBe('71000 n2 gets 2 from n1');
    expect(stage.lines('reset')).toEqual([]);
  });
});

it('a change of rate does not bring back a message that a step has dropped or delivered', () => {
  const { trace } = hardCase(
    1,
    'protocol: raft',
    'nodes: 3',
    'network: { bandwidth: 1KB/s }',
    'run: { for: 1s, settle: 1s }',
    'steps: [fire n1 Election, drop n1 n2 PreVote, deliver n1 n3 PreVote]',
    'faults: [{ when: { deliver: PreVote }, link: { from: n1, to: all }, rate: 500B/s, for: 10ms }]',
    'expect: { eventually: [] }',
  );
  const [toSecond, toThird] = trace.filter(({ kind }) => kind === 'send');
  const kindsOf = (sent = toSecond) => trace.filter((row) => row.id === sent!.id).map(({ kind }) => kind);
  expect(trace.some(({ kind }) => kind === 'fault')).toBe(true);
  expect(kindsOf(toSecond)).toEqual(['send', 'drop']);
  expect(kindsOf(toThird)).toEqual(['send', 'deliver']);
});

it.each([
  ['a Map', new Map([['key', 'value']]), [['key', 'value']]],
  ['a Set', new Set(['one', 'two']), ['one', 'two']],
  ['a BigInt', 2n ** 70n, String(2n ** 70n)],
])('%s takes as long to transmit as its plain form', (_, value, plain) => {
  const arrivalsOf = (payload: unknown) => {
    const start = (host: Host) => {
      if (host.id === n1) host.send(n2, { ...ping(1), payload } as ReturnType<typeof ping>);
    };
    const stage = new Stage({ script: () => ({ start }) });
    stage.simulation.degrade(n1, n2, ONE_PING_PER_SECOND);
    stage.run(10 * SECOND);
    return arrivalsMs(stage);
  };
  expect(arrivalsOf(value)).toEqual([expect.toSatisfy((timeMs: number) => timeMs > 1001)]);
  expect(arrivalsOf(value)).toEqual(arrivalsOf(plain));
});
