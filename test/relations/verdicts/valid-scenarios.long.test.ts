// No valid scenario gives an internal error. Short runs and long timeouts leave the most questions to the extra time.
import { expect, it } from 'vitest';
import { runSeed } from '../../../src/core/runner/run.ts';
import { resultOfSeed } from '../../../src/core/runner/sweep/sweep.ts';
import { loadScenarios } from '../../../src/core/scenario/index.ts';
import { Draws } from '../../../src/core/sim/random/draws.ts';
import { randomStream } from '../../../src/core/sim/random/random.ts';
import { defaultRegistry } from '../../../src/operations/default-registry.ts';
import { sized } from '../../size.ts';

const SERVING = [
  { use: 'raft' },
  { use: 'raft', electionTimeout: '2500ms..2900ms', heartbeat: '500ms' },
  { use: 'primary-backup', pingInterval: '1s', deadAfter: '5s' },
  { use: 'two-phase-commit', voteTimeout: '4s' },
];
const WITHOUT_CLIENTS = [{ use: 'paxos' }, { use: 'heartbeat' }];
const FAULTS = [
  [],
  [{ at: '5ms', crash: 'all', for: '1ms' }],
  [{ at: '5ms', crash: 'any', for: 'forever' }],
  [{ at: '5ms', isolate: 'any', for: 'forever' }],
  [{ at: '0s', pause: 'any' }],
];

function drawnScenario(seed: number): object {
  const draws = new Draws(randomStream('valid scenarios', String(seed)));
  const protocol = draws.pick([...SERVING, ...SERVING, ...WITHOUT_CLIENTS]);
  const clients = {
    count: draws.pick([1, 2]),
    rate: draws.pick(['1/s', '5/s']),
    timeout: draws.pick(['100ms', '6s']),
    retry: { attempts: draws.pick([1, 20]) },
  };
  const untimed = { eventually: [{ progress: true, within: 'forever' }] };
  return {
    scenario: 'drawn',
    protocol,
    nodes: 3,
    ...(SERVING.includes(protocol) && { clients, expect: draws.pick([{}, {}, untimed, { mayStop: ['updates'] }]) }),
    network: { loss: draws.pick(['0%', '30%', '30%', '90%']) },
    run: { for: draws.pick(['10ms', '1s']), ...draws.pick([{}, {}, { settle: '0s' }, { settle: '10ms' }]) },
    faults: draws.pick(FAULTS),
  };
}

it('every drawn scenario that loads gets a verdict', () => {
  const draws = sized(150, 5_000);
  let valid = 0;
  for (let seed = 1; seed <= draws; seed += 1) {
    const text = JSON.stringify(drawnScenario(seed));
    const [scenario] = loadScenarios({ file: 'drawn.yaml', text, registry: defaultRegistry() }).scenarios;
    if (scenario === undefined) continue;
    valid += 1;
    expect(() => resultOfSeed(scenario, runSeed(scenario, seed).result), `seed ${seed} of ${text}`).not.toThrow();
  }
  expect(valid).toBeGreaterThan(draws / 2);
});
