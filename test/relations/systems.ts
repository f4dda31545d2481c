import { runSeed } from '../../src/core/runner/run.ts';
import type { ScenarioResult } from '../../src/core/runner/scenario-result.ts';
import { Sweep } from '../../src/core/runner/sweep/sweep.ts';
import { randomStream } from '../../src/core/sim/random/random.ts';
import { scenariosOf } from '../core/runner/scenario-of.ts';
import { sized } from '../size.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Each field gets its own line, so that a diagnostic identifies its bound. */
export function swept(fields: Fields, seeds = 3): ScenarioResult {
  const scenario = scenariosOf(JSON.stringify({ scenario: 'law', ...fields }, null, 1))[0]!;
  const sweep = new Sweep(scenario, { seedsArePartial: false });
  for (let seed = 1; seed <= seeds; seed += 1) sweep.add(runSeed(scenario, seed).result);
  return sweep.finish();
}

interface Protocol {
  readonly use: string;
  /** The node whose loss matters most, and one whose short pause does no harm. */
  readonly key: string;
  readonly other: string;
  readonly hasClients?: true;
  /** The timing of a fault, if a random time would miss the interesting moment. */
  readonly timing?: Fields;
  readonly slower: readonly Fields[];
}

const PROTOCOLS: readonly Protocol[] = [
  {
    use: 'raft',
    key: 'leader',
    other: 'follower',
    hasClients: true,
    slower: [{ electionTimeout: '450..700ms' }, { batch: 2 }],
  },
  {
    use: 'primary-backup',
    key: 'primary',
    other: 'backup',
    hasClients: true,
    slower: [{ deadAfter: '500ms' }, { batch: 2 }],
  },
  {
    use: 'two-phase-commit',
    key: 'coordinator',
    other: 'participant',
    hasClients: true,
    timing: { when: { deliver: 'Vote', nth: 61 } },
    slower: [{ decisionTimeout: '2500ms' }],
  },
  {
    use: 'paxos',
    key: 'majority',
    other: 'n3',
    timing: { when: { deliver: 'Prepare' } },
    slower: [{ timeout: '1700ms' }],
  },
  { use: 'heartbeat', key: 'n1', other: 'n2', slower: [{ shift: '600ms' }] },
];

function generate(protocol: Protocol, variant: number) {
  const random = randomStream(String(variant), protocol.use);
  const between = (low: number, high: number) => low + Math.floor(random() * (high - low + 1));
  const count = between(2, 3);
  const rate = between(6, 10);
  const startMs = between(2000, 2500);
  const timing = protocol.timing ?? { at: `${startMs}..${startMs + 200}ms` };
  const verb = ['crash', 'isolate', 'pause', 'kill'][variant % 4]!;
  return {
    ...protocol,
    title: `${protocol.use} ${variant} (${verb})`,
    offered: count * rate,
    fields: {
      protocol: protocol.use,
      nodes: 3 + 2 * between(0, 1),
      network: { latency: `1..${between(2, 6)}ms` },
      run: { for: '9s', settle: '3s' },
      ...(protocol.hasClients && { clients: { count, rate: `${rate}/s` } }),
    },
    fault: (target: string, seconds: number) => ({ ...timing, [verb]: target, for: `${seconds}s` }),
  };
}

/** Clusters of the five main protocols, with random sizes, loads, latencies and fault times. */
export const systems = PROTOCOLS.flatMap((protocol, index) =>
  sized([index % 2], [0, 1, 2, 3, 4, 5, 6, 7]).map((variant) => generate(protocol, variant)),
);
