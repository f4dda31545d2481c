import { describe, expect, it } from 'vitest';
import { defaultRegistry, defineProtocol, loadScenarios, Node, runSeed, Sweep } from '../../../../src/api/index.ts';
import type { Untyped } from '../../../laws/verdicts/defects.ts';

const SEEDS = 2;
const UNUSED_TRIGGER = 'faults: [{ when: { mark: unreached }, crash: n1 }]';

class Thrower extends (Node as Untyped) {
  onStart() {
    this.setTimer('Throw', this.options.throwsAfter);
  }

  onThrowTimeout() {
    throw new Error('a mistake');
  }
}

const thrower = defineProtocol({
  name: 'thrower',
  about: 'Throws after a time.',
  node: Thrower as Untyped,
  nodes: 3,
  options: { throwsAfter: { kind: 'duration', default: '1s', about: 'time until the exception' } },
  marks: { unreached: 'no node reaches this mark' },
  receives: {},
  timers: { Throw: true },
});

function neverFired(throwsAfter: string, faults: string): string | undefined {
  const text = `scenario: a\nprotocol: { use: ./a.js, throwsAfter: ${throwsAfter} }\nrun: { for: 4s }\n${faults}`;
  const { scenarios, problems } = loadScenarios({ file: 'a.yaml', text, registry: defaultRegistry(thrower) });
  expect(scenarios, problems[0]?.message).toHaveLength(1);
  const sweep = new Sweep(scenarios[0]!, { seedsArePartial: false });
  for (let seed = 1; seed <= SEEDS; seed++) sweep.add(runSeed(scenarios[0]!, seed).result);
  return sweep.finish().diagnostics.find(({ message }) => message.includes('never fired'))?.message;
}

describe('a fault that never fired', () => {
  it.each(['faults: [{ at: 2s, crash: n1 }]', UNUSED_TRIGGER, 'nemesis: [{ crash: n1, times: 1, between: [2s, 3s] }]'])(
    'is not blamed if an exception ended every run first: %s',
    (faults) => {
      expect(neverFired('1s', faults)).toMatch(/seeds\. A failure ended every run .* fix that failure first$/);
    },
  );

  it.each([
    ['comes only in the settle phase', '5s'],
    ['never comes', '1h'],
  ])('is blamed if the exception %s', (_, throwsAfter) => {
    expect(neverFired(throwsAfter, UNUSED_TRIGGER)).toContain('Change its time or target');
  });
});
