import { describe, expect, it } from 'vitest';
import { defineProtocol, Node, type NodeId } from '../../../src/api/index.ts';
import type { PropertyContext } from '../../../src/core/checkers/property.ts';
import { exploredScenario } from '../../../src/tools/explore/explored-scenario.ts';
import { playSchedule } from '../../../src/tools/explore/replay/play.ts';
import { exploredHeadline } from '../../../src/tools/explore/report.ts';
import { scenariosOf } from '../../core/runner/scenario-of.ts';
import { byDeviations, explore, smallScenario, someSeedFails } from './explore.ts';

/** The parts of a node that the cases use. */
interface Api {
  flag: boolean;
  random(): number;
  now(): number;
  mark(name: string): void;
  setTimer(name: string, delayUs: number): void;
}

interface Parts {
  readonly start?: (node: Api) => void;
  /** Returns true to violate the property. */
  readonly ping?: (node: Api) => unknown;
  readonly property?: (context: PropertyContext) => object;
}

/** n2 sends one Ping to n1. */
function ping({ start, ping: onPing, property }: Parts) {
  class Member extends Node<{ readonly type: 'Ping' }> {
    flag = false;
    override onStart(): void {
      if (this.id === 0) start?.(this as never);
      else this.send(0 as NodeId, { type: 'Ping' });
    }
    onPing(): void {
      this.observe({ kind: onPing?.(this as never) === true ? 'ping:broken' : 'ping:received' });
    }
    onIdleTimeout(): void {}
  }
  const create =
    property ?? ((context) => ({ onPingReceived() {}, onPingBroken: () => context.violate([], 'Broken.') }));
  return defineProtocol<{ readonly type: 'Ping' }, 'Idle'>({
    name: 'ping',
    about: 'One message.',
    nodes: 2,
    node: Member,
    receives: { Ping: true },
    timers: { Idle: true },
    options: { limit: { kind: 'count', about: 'a limit', default: 3 } },
    marks: { seen: 'a mark' },
    properties: [{ name: 'intact', about: 'Nothing breaks.', source: 'this test', create }],
  });
}

const reportsOn = (method: string, isBroken: (context: PropertyContext) => boolean) => (context: PropertyContext) => ({
  [method]() {
    if (isBroken(context)) context.violate([], 'Broken.');
  },
});

function headline(...args: Parameters<typeof smallScenario>): string {
  const scenario = smallScenario(...args);
  const result = explore(scenario);
  return `${result.verdict}: ${exploredHeadline({ ...result, scenario, endedBy: null, artifact: null })}`;
}

describe('explore fails like run', () => {
  it.each<[string, Parts]>([
    ['the middle of three random choices', { ping: (node) => Math.floor(node.random() * 3) === 1 }],
    [
      'a draw in onStart',
      { start: (node) => Object.assign(node, { flag: node.random() > 0.5 }), ping: ({ flag }) => flag },
    ],
    ['a property that checks only at the end', { property: reportsOn('onEnd', () => true) }],
    [
      'a property that reads the options',
      { property: reportsOn('onPingReceived', ({ options }) => options?.['limit'] === 3) },
    ],
    [
      'a property that reads the history',
      { property: reportsOn('onPingReceived', ({ history }) => history.length === 0) },
    ],
  ])('on %s, with a schedule that replays', (_, parts) => {
    const scenario = smallScenario(ping(parts));
    expect(someSeedFails(scenario)).toBe(true);
    const { verdict, found, plan } = explore(scenario);
    expect(verdict).toBe('fail');
    const stored = JSON.parse(JSON.stringify(found!.schedule));
    expect(playSchedule(exploredScenario(scenario, plan), stored).result.verdict).toBe('fail');
  });

  it('on a mark in expect.never', () => {
    const { verdict, found } = explore(
      smallScenario(ping({ ping: (node) => node.mark('seen') }), 'expect: { never: [seen] }'),
    );
    expect([verdict, found?.finding.property]).toEqual(['fail', 'never-seen']);
  });
});

describe('explore is inconclusive, and names the cause,', () => {
  it.each<[string, Parts, string]>([
    ['random() in onPing', { ping: (node) => Math.floor(node.random() * 1000) === 437 }, ''],
    [
      'random() in onStart',
      { start: (node) => Object.assign(node, { flag: Math.floor(node.random() * 1000) === 437 }) },
      '',
    ],
    ['now() in nodes', { ping: (node) => node.now() < 2000 }, ''],
    ['world.now()', { property: reportsOn('onPingReceived', ({ world }) => world.now() > 4000) }, ''],
    ['world.sent()', { property: reportsOn('onPingReceived', ({ world }) => world.sent('Ping') > 1) }, ''],
    ['no data', { property: (context) => ({ onPingReceived: () => context.inconclusive('no data') }) }, ''],
    [
      'end-of-run check',
      {
        property: reportsOn('onEnd', ({ world }) => world.isUp(0 as NodeId)),
        start: (node) => node.setTimer('Idle', 1),
      },
      '',
    ],
    ['expect.sometimes (seen)', {}, 'expect: { sometimes: [seen] }'],
    ['expect.metrics', {}, 'expect: { metrics: { messages-per-operation: { atMost: 0 } } }'],
    ['faults (crash)', {}, 'expect: { always: all }\nfaults: [{ at: 1ms, crash: n1 }]'],
    [
      'faults (duplicate)',
      {},
      'expect: { always: all }\nfaults: [{ at: 1ms, link: { from: n2, to: n1 }, duplicate: 50% }]',
    ],
  ])('about %s', (cause, parts, rest) => {
    const { verdict, coverage } = explore(smallScenario(ping(parts), rest, 'timers: 0'));
    expect([verdict, coverage.unchecked]).toEqual(['inconclusive', [expect.stringContaining(cause)]]);
  });
});

describe('explore claims that every state was tried', () => {
  it.each<[string, Parts]>([
    ['draws only set timers', { start: (node) => node.setTimer('Idle', Math.floor(node.random() * 1000)) }],
    ['a property only stores the time', { property: ({ world }) => ({ onPingReceived: () => [world.now()] }) }],
  ])('if %s', (_, parts) => {
    expect(headline(ping(parts))).toBe('pass: no violation in any order of events: every state was tried');
  });

  it('only if it is true, even with allowUnchecked', () => {
    expect(headline(ping({ ping: (node) => node.random() > 1 }), '', 'allowUnchecked: true')).toBe(
      'pass: no violation in any order of events, but not everything was checked',
    );
  });
});

it('refuses a protocol whose state outlives its nodes', () => {
  let count = 0;
  const protocol = ping({
    ping: (node) => {
      count += 1;
      if (count % 2 === 0) node.mark('seen');
    },
  });
  expect(() => explore(smallScenario(protocol))).toThrow(
    expect.objectContaining({
      message: expect.stringMatching(/not deterministic: onPing of n1 behaved differently in a replay\. A replay/),
      advice: expect.stringContaining('Keep state in the node'),
    }),
  );
});

it('explores a Date or a BigInt in a message as it does a number', () => {
  const sending = (encode: (time: number) => unknown) => {
    class Announcer extends Node<{ type: 'Announce'; at: unknown }> {
      last = encode(0);
      override onStart() {
        if (this.id === 0) for (const at of [1, 2]) this.send(1 as NodeId, { type: 'Announce', at: encode(at) });
      }
      onAnnounce(_from: NodeId, { at }: { at: unknown }) {
        this.last = encode(10 * Number(this.last) + Number(at));
      }
    }
    const source = { name: 'date', about: 'Sends times.', nodes: 2, timers: {} };
    return smallScenario(defineProtocol({ ...source, node: Announcer as never, receives: { Announce: true } }));
  };
  const { states } = explore(sending(Number)).coverage;
  for (const encode of [(time: number) => new Date(time), BigInt])
    expect(explore(sending(encode)).coverage).toMatchObject({
      states,
      isComplete: true,
      fallback: null,
      assumptions: [],
    });
});

it('does not mistake the digests of PBFT for times', () => {
  const [scenario] = scenariosOf('scenario: test\nprotocol: pbft\nexplore: { crashes: 0, timers: 0 }');
  const { verdict, coverage } = explore(scenario!, { ...byDeviations, most: 0 });
  expect([verdict, coverage.fallback, coverage.isUnanswered]).toEqual(['pass', null, false]);
});
