import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { isEmptyState, isSameState } from '../../../../src/core/checkers/liveness/same-state.ts';
import type { PropertyContext } from '../../../../src/core/checkers/property.ts';
import type { Request } from '../../../../src/core/models/client.ts';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { runSeed } from '../../../../src/core/runner/run.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { withoutPause } from '../../../../src/core/runner/turns.ts';
import type { Scenario } from '../../../../src/core/scenario/scenario.ts';
import type { NodeId } from '../../../../src/core/sim/message.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { Exploration } from '../../../../src/tools/explore/exploration.ts';
import { HuntTally } from '../../../../src/tools/hunt/generate/tally.ts';
import { sized } from '../../../size.ts';
import { Beating, beatingWith } from '../faulty-protocol.ts';
import { scenarioOf, scenariosOf } from '../scenario-of.ts';

const SHORT = 'nodes: 2\nrun: { for: 450ms, settle: 0s }\nexplore: { crashes: 0, duplicates: 0, timers: 1 }';

function withProperty(create: (context: PropertyContext) => object, rest = ''): Scenario {
  return scenarioOf(
    `${SHORT}\n${rest}`,
    beatingWith(Beating, [{ name: 'mine', about: 'A test.', source: 'test', create }]),
  );
}

function swept(scenario: Scenario) {
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (const seed of [1, 2]) sweep.add(runSeed(scenario, seed).result);
  return sweep.finish();
}

/** The verdicts of `run`, `hunt` and `explore`. */
function verdictsOf(scenario: Scenario): readonly string[] {
  const tally = new HuntTally(scenario);
  tally.add(runSeed(scenario, 1).result);
  const exploration = new Exploration(scenario, { by: 'deviations', most: 0, goal: null });
  withoutPause(exploration.run());
  const isOpen = tally.diagnostics.some(({ severity }) => severity === 'inconclusive');
  return [swept(scenario).verdict, isOpen ? 'inconclusive' : 'pass', exploration.result().verdict];
}

it('passes a property in every command if, and only if, one of its callbacks ran', async () => {
  const callbacks = [
    'onTestBeat',
    'onSend',
    'onTimeout',
    'onLockHeld',
    'onCrash',
    'onCell',
    'onRole',
    'onOk',
    'onApply',
  ];
  const rule = fc.property(
    fc.subarray(callbacks, { maxLength: 3 }),
    fc.boolean(),
    fc.boolean(),
    (methods, hasEnd, isNamed) => {
      let calls = 0;
      const count = () => {
        calls += 1;
      };
      const end = hasEnd && methods.length > 0 ? { onEnd() {} } : {};
      const listener = () => ({ ...Object.fromEntries(methods.map((method) => [method, count])), ...end });
      const scenario = withProperty(listener, isNamed ? 'expect: { always: [mine] }' : '');
      const [{ verdict, examined } = {}] = swept(scenario).expectations;
      expect(examined).toEqual({ events: calls });
      expect(verdict).toBe(calls > 0 ? 'pass' : isNamed ? 'inconclusive' : 'not-judged');
      const expected = calls > 0 ? 'pass' : 'inconclusive';
      expect(verdictsOf(scenario)).toEqual([expected, expected, expected]);
    },
  );
  await fc.assert(rule, { seed: 56, numRuns: sized(20, 300) });
});

it('is inconclusive if a property that a user wrote never runs, although another check has evidence', () => {
  const { verdict, diagnostics } = swept(withProperty(() => ({ onCrash() {} }), 'expect: { never: [torn-write] }'));
  expect([verdict, diagnostics.filter(({ message }) => message.includes('mine'))]).toMatchObject([
    'inconclusive',
    [{ severity: 'inconclusive', message: expect.stringContaining('mine examined nothing: onCrash was never called') }],
  ]);
});

it('accepts the final state as evidence', () => {
  const scenario = withProperty(({ world }) => ({ onCrash() {}, onEnd: () => void world.statusOf(world.servers[0]!) }));
  expect(verdictsOf(scenario)).toEqual(['pass', 'pass', 'pass']);
});

it.each([
  ['', 'inconclusive'],
  ['expect: { always: [] }', 'pass'],
])('gives a protocol without properties and with %j the verdict %s', (rest, verdict) => {
  expect(verdictsOf(scenarioOf(`${SHORT}\n${rest}`, beatingWith(Beating)))).toEqual([verdict, verdict, verdict]);
});

describe('a verdict that a callback returns', () => {
  it.each<[string, (context: PropertyContext) => object]>([
    ['a predicate', () => ({ onTestBeat: (node: NodeId) => node === 0 })],
    ['a predicate that has violate', ({ violate: _ }) => ({ onTestBeat: (node: NodeId) => node === 0 })],
    ['a final predicate', () => ({ onEnd: () => false })],
    ['a message', () => ({ onTestBeat: (node: NodeId) => (node === 0 ? 'too many' : undefined) })],
    ['a promise', () => ({ onTestBeat: () => Promise.resolve() })],
  ])('is inconclusive in every command: %s', (_, create) => {
    expect(verdictsOf(withProperty(create))).toEqual(['inconclusive', 'inconclusive', 'inconclusive']);
  });

  it('is only a warning if it may be the result of a guarded call of violate', () => {
    const guarded = (limit: number) =>
      swept(
        withProperty(({ violate }) => ({
          onTestBeat: (node: NodeId, { n }: { n: number }) => n > limit && violate([node], 'many'),
        })),
      );
    expect(guarded(9)).toMatchObject({
      verdict: 'pass',
      diagnostics: [{ severity: 'warning' }],
    });
    expect(guarded(2)).toMatchObject({ verdict: 'fail', diagnostics: [] });
  });
});

it.each([
  ['nothing', 'pass'],
  ['read', 'inconclusive'],
  ['write', 'inconclusive'],
])('gives a register that never answers %s the verdict %s', (ignored, verdict) => {
  class Register extends Node<{ readonly type: 'Reply' }> {
    private value: unknown = null;

    onRequest(client: NodeId, { session, sequence, operation: { f, value } }: Request): void {
      if (f === 'write' && f !== ignored) this.value = value;
      const result =
        f === ignored ? { outcome: 'unknown' } : { outcome: 'ok', value: f === 'read' ? this.value : null };
      this.host.send(client, { type: 'Reply', session, sequence, result } as never);
    }
  }
  const protocol = defineProtocol<Request, never>({
    ...{ name: 'register', about: 'A test.', node: Register, nodes: 1, workloads: ['register'] },
    ...{ receives: { Request: true }, timers: {}, promises: () => ['linearizable'] },
  });
  const clients = 'clients: { count: 3, keys: 1, mix: { read: 1, write: 1 }, timeout: 20ms, retry: { attempts: 1 } }';
  const result = swept(scenarioOf(`${clients}\nrun: { for: 500ms, settle: 0s }`, protocol));
  expect([result.verdict, result.expectations[0]!.verdict === 'pass']).toEqual([verdict, verdict === 'pass']);
});

it('compares replica states by content, and Sets and Maps in any order', async () => {
  const items = fc.uniqueArray(fc.nat(5), { maxLength: 4 });
  const rule = fc.property(items, items, (left, right) => {
    const stateOf = (list: number[]) => ({ set: new Set(list), map: new Map(list.map((item) => [item, { item }])) });
    expect(isSameState(stateOf(left), stateOf(right))).toBe(left.toSorted().join() === right.toSorted().join());
    expect(isSameState(stateOf(left), stateOf(left.toReversed()))).toBe(true);
  });
  await fc.assert(rule, { seed: 56 });
  expect([isSameState(Number.NaN, Number.NaN), isEmptyState({ misspelled: undefined, set: new Set() })]).toEqual([
    false,
    true,
  ]);
  expect(() => isSameState(new WeakSet(), new WeakSet())).toThrow('cannot be compared');
});

it('names the default properties that an option turned off', () => {
  const turnedOff = (mode: string, rest = '') =>
    scenariosOf(`scenario: a\nprotocol: { use: primary-backup, mode: ${mode} }\n${rest}`)[0]!.expect.turnedOff;
  expect(turnedOff('asynchronous')).toContain('linearizable');
  expect([turnedOff('synchronous'), turnedOff('asynchronous', 'expect: { always: [] }')]).toEqual([
    undefined,
    undefined,
  ]);
});

it.each([
  ['1s', 1],
  ['0s', 0],
])('warns about a bound on the decision time if the only fault starts at %s: %i', (at, warnings) => {
  const text = `scenario: a\nprotocol: paxos\nrun: { for: 2s }\nfaults: [{ at: ${at}, crash: n5, for: 10ms }]`;
  const [scenario] = scenariosOf(`${text}\nexpect: { metrics: { decision-time.max: { atMost: 2s } } }`);
  expect(swept(scenario!).diagnostics.filter(({ message }) => message.includes('after the decision'))).toHaveLength(
    warnings,
  );
});

describe('a mistake in convergesOn', () => {
  function resultOf(convergesOn: () => unknown) {
    const text =
      'nodes: 2\nrun: { for: 200ms, settle: 200ms }\nexpect: { eventually: [{ converged: true, within: 100ms, after: settle }] }';
    return runSeed(scenarioOf(text, { ...beatingWith(Beating), convergesOn }), 1).result;
  }

  it('is a warning if a field is undefined on every server', () => {
    expect(resultOf(() => ({ epoch: 1, data: { items: undefined } })).warnings).toEqual([
      expect.stringContaining("did not compare the field 'data.items'"),
    ]);
    expect(resultOf(() => ({ epoch: 1, data: { items: null } })).warnings).toBeUndefined();
  });

  it('is not attributed to the current event', () => {
    expect(resultOf(() => undefined).violations[0]!.message).toBe(
      'convergesOn returned undefined for n1; expected the state of the replica',
    );
    expect(resultOf(() => JSON.parse('')).violations[0]!.message).toMatch(/^convergesOn failed for n1: SyntaxError/);
  });
});
