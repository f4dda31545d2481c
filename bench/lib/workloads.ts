import { readFileSync } from 'node:fs';
import { runSeed } from '../../src/core/runner/run.ts';
import type { RunOptions } from '../../src/core/runner/run-options.ts';
import { loadScenarios } from '../../src/core/scenario/index.ts';
import type { Scenario } from '../../src/core/scenario/scenario.ts';
import type { NodeId } from '../../src/core/sim/message.ts';
import { Node } from '../../src/core/sim/node.ts';
import { constant, uniform } from '../../src/core/sim/random/distributions.ts';
import { Simulation } from '../../src/core/sim/simulation.ts';
import { defaultRegistry } from '../../src/operations/default-registry.ts';
import type { Work } from './measure.ts';
import { type Variation, variationText } from './variation.ts';

interface Ping {
  readonly type: 'Ping';
  readonly hop: number;
}

/** Passes every ping on to the next node; `options` is how many it starts with. */
class Pinger extends Node<Ping, number> {
  override onStart(): void {
    for (let count = 0; count < this.options; count += 1) this.send(this.target(), { type: 'Ping', hop: 0 });
  }

  onPing(_from: NodeId, { hop }: Ping): void {
    this.send(this.target(), { type: 'Ping', hop: hop + 1 });
  }

  protected target(): NodeId {
    return this.nodes[(this.id + 1) % this.nodes.length]!;
  }
}

/** Passes every rumour on to anybody. */
class Gossiper extends Pinger {
  protected override target(): NodeId {
    return this.nodes[Math.floor(this.random() * this.nodes.length)]!;
  }
}

const SLICE = 50_000;

function passing(node: typeof Pinger, nodes: number, pendingPerNode: number): Work {
  const link = { latency: uniform(1000, 5000), loss: 0, duplicate: 0, corrupt: 0, fifo: false };
  const names = Array.from({ length: nodes }, (_, index) => `n${index + 1}`);
  const simulation = new Simulation({
    seed: '1',
    servers: names.map((name) => ({ name, role: 'node', node, options: pendingPerNode })),
    clients: [],
    link: () => link,
    disk: { sync: constant(0) },
    clocks: { offset: constant(0), drift: constant(0) },
    listeners: () => [],
  });
  simulation.start();
  return () => {
    const end = simulation.events + SLICE;
    while (simulation.events < end) simulation.deliver(simulation.next(Number.POSITIVE_INFINITY)!);
    return SLICE;
  };
}

/** The kernel alone: messages, and a protocol that does nothing with them. */
export function ping(nodes = 5, pending = 225): Work {
  return passing(Pinger, nodes, pending / nodes);
}

/** Every node sends to every other: thousands of links, hundreds of events. */
export function gossip(nodes = 100, pendingPerNode = 5): Work {
  return passing(Gossiper, nodes, pendingPerNode);
}

/** One scenario, seed after seed; whole runs, from building to judging. */
export function seedsOf(scenario: Scenario, options: RunOptions = {}): Work {
  let seed = 0;
  return () => {
    seed += 1;
    return runSeed(scenario, seed, options).result.events;
  };
}

/** A scenario of the benchmarks, varied. */
export function scenarioOf(variation?: Variation): Scenario {
  return scenarioFrom('bench.yaml', variationText(variation));
}

export function galleryScenario(file: string): Scenario {
  return scenarioFrom(file, readFileSync(`scenarios/${file}`, 'utf8'));
}

function scenarioFrom(file: string, text: string): Scenario {
  const { scenarios, problems } = loadScenarios({ file, text, registry: defaultRegistry() });
  if (problems.length > 0) throw new Error(problems.map(({ message }) => message).join('\n'));
  return scenarios[0]!;
}
