import { describe, expect, it } from 'vitest';
import type { PropertyDefinition } from '../../src/checkers/property.js';
import { runUserCode } from '../../src/runner/checks/custom-run.js';
import { runSeed } from '../../src/runner/run.js';
import { withoutPause } from '../../src/runner/turns.js';
import { defaultRegistry } from '../../src/scenario/index.js';
import type { NodeId } from '../../src/sim/message.js';
import { Beating, beatingWith } from './faulty-protocol.js';
import { scenarioOf, scenariosOf } from './scenario-of.js';

function run(node: typeof Beating, create?: (context: never) => object) {
  const property = { name: 'few-beats', about: 'At most two beats.', source: 'test', create } as PropertyDefinition;
  const text =
    'run: { for: 1s, settle: 0s }\nfaults: [{ at: 450ms, crash: n1, for: 100ms }]\nexpect: { always: all }\n';
  const scenario = scenarioOf(text, beatingWith(node, create === undefined ? [] : [property]));
  const { result } = withoutPause(runUserCode(scenario, 1, {}));
  expect(result.hash).toBe(runSeed(scenario, 1).result.hash);
  return result;
}

type Context = Parameters<PropertyDefinition['create']>[0];
type Seen = { readonly n: number };

describe('a property callback that returns false', () => {
  it.each<[string, (context: Context) => object]>([
    ['an arrow function', () => ({ onTestBeat: (_: NodeId, { n }: Seen) => n <= 2 })],
    [
      'a property that takes violate under another name',
      ({ violate: _unused, world }) => ({ onEnd: () => world.now() === 0 }),
    ],
    [
      'a method',
      ({ world }) => ({
        onEnd() {
          if (world.now() > 0) return false;
          return true;
        },
      }),
    ],
  ])('does not pass silently in %s', (name, create) => {
    const { verdict, inconclusive, warnings = [] } = run(Beating, create);
    // A renamed `violate` may be called under its new name, so it leaves room for doubt.
    expect(verdict).toBe(name.includes('takes violate') ? 'pass' : 'inconclusive');
    expect([...inconclusive.map(({ why }) => why), ...warnings]).toEqual([
      expect.stringMatching(/returned false.*call violate/),
    ]);
  });

  it('gets a warning if another callback calls violate', () => {
    const { verdict, warnings } = run(Beating, ({ violate }: Context) => ({
      onPause: (node: NodeId) => violate([node], 'paused'),
      onTestBeat: (_: NodeId, { n }: Seen) => n <= 2,
    }));
    expect([verdict, warnings]).toEqual(['pass', [expect.stringContaining('few-beats: onTestBeat returned false')]]);
  });

  it('is accepted if it is the result of a guard or a side effect', () => {
    const { verdict, warnings } = run(Beating, (context: Context) => {
      const state = { isUp: true, holders: new Set<NodeId>() };
      const report = (node: NodeId) => context.violate([node], 'too late');
      return {
        onTestBeat: (node: NodeId, { n }: Seen) => n > 100 && context.violate([node], 'too many'),
        onTimeout: (node: NodeId) => context.world.now() > 5e6 && report(node),
        onCrash: (node: NodeId) => state.holders.delete(node),
        onRestart: () => (state.isUp = false),
      };
    });
    expect([verdict, warnings]).toEqual(['pass', undefined]);
  });
});

it.each(defaultRegistry().protocols.map(({ name }) => name))('the checks of user code accept %s', (name) => {
  const [scenario] = scenariosOf(
    `scenario: test\nprotocol: ${name}\nrun: { for: 300ms, settle: 0s }\nexpect: { eventually: [] }`,
  );
  const { result } = withoutPause(runUserCode(scenario!, 1, {}));
  expect(result).toEqual(runSeed(scenario!, 1).result);
});
