import { expect, it } from 'vitest';
import { checkedEntriesOf } from '../../../src/core/runner/checks/checked-entries.ts';
import { runSeed } from '../../../src/core/runner/run.ts';
import { Sweep } from '../../../src/core/runner/sweep/sweep.ts';
import { scenariosOf } from './scenario-of.ts';

it.each([
  ['0%', /^eventual-strong-accuracy within .* after settle$/],
  ['20%', /^eventual-strong-accuracy \(under random loss, only retraction\)$/],
])('the title of a check of accuracy says what was checked under a loss of %s', (loss, title) => {
  const scenario = scenariosOf(`scenario: a\nprotocol: heartbeat\nnodes: 3\nnetwork: { loss: ${loss} }`)[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(runSeed(scenario, 1).result);
  const entries = checkedEntriesOf(scenario, sweep.finish().expectations);
  expect(entries.map((entry) => entry.title)).toContainEqual(expect.stringMatching(title));
});
