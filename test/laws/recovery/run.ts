// Runs a story through the public library.

import { defaultRegistry, defineProtocol, loadScenarios, protocols, runSeed, Sweep } from '../../../src/api/index.ts';
import type { Fields } from '../model/scenario.ts';
import type { Untyped } from '../verdicts/defects.ts';
import type { Story } from './stories.ts';

const SEED = 1;
export const RUN_FOR_MS = 3000;

export const PROTOCOL_NAMES = protocols.map(({ name }) => name);

export const protocolOf = (story: Story) => protocols.find(({ name }) => name === story.protocol)!;

type Observer = (world: Untyped) => object;

export interface Change {
  /** Derives a node class from a built-in one. */
  derive(Base: Untyped): Untyped;
  readonly observer: Observer;
}

function registryOf(story: Story, change: Change | undefined) {
  if (change === undefined) return defaultRegistry();
  const protocol: Untyped = protocolOf(story);
  const node =
    typeof protocol.node === 'function'
      ? change.derive(protocol.node)
      : Object.fromEntries(Object.entries(protocol.node).map(([role, Base]) => [role, change.derive(Base)]));
  return defaultRegistry(defineProtocol({ ...protocol, name: 'changed', node, bugs: [] }));
}

/** Safety is not checked, so that only liveness can fail a run. */
export function load(story: Story, fields: Fields = {}, change?: Change) {
  const hasClients = protocolOf(story).workloads.length > 0;
  const text = JSON.stringify({
    scenario: 'recovery',
    protocol: { use: change === undefined ? story.protocol : './changed.mjs', ...story.options },
    nodes: story.nodes,
    clients: hasClients ? { count: 2, rate: '5/s', ...story.clients } : undefined,
    faults: story.faults,
    run: { for: `${RUN_FOR_MS}ms` },
    expect: { always: [] },
    ...fields,
  });
  const { scenarios, problems, warnings } = loadScenarios({
    file: 'recovery.yaml',
    text,
    registry: registryOf(story, change),
  });
  const objections = [...problems, ...warnings].map(({ message }) => message);
  const scenario = () => {
    if (problems.length > 0) throw new Error(`${objections[0]}, in ${text}`);
    return scenarios[0]!;
  };
  return {
    /** The loader's errors and warnings. */
    objections,
    servers: () => scenario().nodes.map(({ name }) => name),
    watch(watcher: Observer) {
      const observer = (world: Untyped) => [watcher(world), change?.observer(world) ?? {}];
      return runSeed(scenario(), SEED, { observer, withoutMetrics: true }).result;
    },
    judge() {
      const { result } = runSeed(scenario(), SEED, { observer: change?.observer });
      const sweep = new Sweep(scenario(), { seedsArePartial: false });
      sweep.add(result);
      const { verdict, diagnostics } = sweep.finish();
      const messages = [...result.violations, ...diagnostics].map(({ message }) => message);
      return { verdict, description: `${verdict} in seed ${SEED} of ${text}: ${messages.join(' | ')}` };
    },
  };
}
