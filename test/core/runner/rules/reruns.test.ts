import { expect, it } from 'vitest';
import { defineProtocol } from '../../../../src/core/protocol/define.ts';
import { Sweep } from '../../../../src/core/runner/sweep/sweep.ts';
import { withoutPause } from '../../../../src/core/runner/turns.ts';
import { Node } from '../../../../src/core/sim/node.ts';
import { planReruns } from '../../../../src/operations/jobs/seeds/rerun-plan.ts';
import { withReruns } from '../../../../src/operations/jobs/seeds/reruns.ts';
import { runOne } from '../../../../src/operations/jobs/seeds/run-one.ts';
import { eachSeed, type Shard, selectSeeds } from '../../../../src/operations/jobs/seeds/seeds.ts';
import { scenarioOf } from '../scenario-of.ts';

let starts = 0;

/** Keeps a count from one run to the next, so no two runs are equal. */
class Ticker extends Node<never> {
  override onStart(): void {
    starts += 1;
    this.setTimer('Tick', starts);
  }

  onTickTimeout(): void {}
}

const ticker = defineProtocol<never, 'Tick'>({
  name: 'ticker',
  about: 'Is not deterministic.',
  nodes: 1,
  node: Ticker,
  receives: {},
  timers: { Tick: true },
});
const scenario = scenarioOf('run: { for: 1s }\nexpect: { always: [] }', ticker);

/** Lists the reruns of each seed, in the order of the sweep. */
function rerunsOf(text: string, shard: Shard | null = null) {
  const seeds = selectSeeds([], { seeds: text }, shard);
  const sweep = { scenario, seeds, isUserCode: true, strict: true, checkDeterminism: false };
  return [...eachSeed(seeds.ranges)].map((seed) => planReruns([seed], sweep)[seed]!);
}

it.each(['2..13', '1,60..70', '12@commit'])('the seeds %s get the same reruns as any twelve', (seeds) => {
  expect(rerunsOf(seeds)).toEqual(rerunsOf('12'));
});

it.each([2, 5, 12])('%i shards make the same reruns as the whole sweep', (of) => {
  const shards = Array.from({ length: of }, (_, index) => rerunsOf('12', { index: index + 1, of }));
  expect(shards.flat()).toEqual(rerunsOf('12'));
});

it('the default check makes the result of nondeterministic code inconclusive', () => {
  const first = withoutPause(runOne(scenario, 1, { strict: false }));
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  sweep.add(withoutPause(withReruns(first, scenario, rerunsOf('12')[0]!)).result);
  expect(sweep.finish()).toMatchObject({
    verdict: 'inconclusive',
    diagnostics: [{ message: expect.stringContaining('not deterministic') }],
  });
});
