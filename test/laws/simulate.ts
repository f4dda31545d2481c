import { defaultRegistry, loadScenarios, runSeed } from '../../src/api/index.ts';
import { groupBy, upTo } from './model/collections.ts';
import type { Fields } from './model/scenario.ts';
import type { TraceEvent } from './model/trace.ts';
import { CONNECTED_PROBE, FRAGILE_PROBE, MESH, PROBE } from './probes/constants.ts';
import { mesh } from './probes/mesh.ts';
import { connectedProbe, fragileProbe, probe } from './probes/probe.ts';

const REGISTRIES = new Map([
  [PROBE, defaultRegistry(probe)],
  [CONNECTED_PROBE, defaultRegistry(connectedProbe)],
  [FRAGILE_PROBE, defaultRegistry(fragileProbe)],
  [MESH, defaultRegistry(mesh)],
]);
const BUILT_IN = defaultRegistry();

const DEFAULTS = {
  scenario: 'laws',
  protocol: { use: MESH },
  clients: { count: 0 },
  network: { latency: '1ms' },
  run: { for: '100ms', settle: '20ms', start: 0 },
  expect: { always: [], eventually: [] },
};

export interface HistoryEvent extends Pick<TraceEvent, 'timeUs' | 'process' | 'f' | 'key' | 'value'> {
  readonly type: 'invoke' | 'ok' | 'fail' | 'info';
}

export interface Recording {
  readonly trace: readonly TraceEvent[];
  readonly history: readonly HistoryEvent[];
  /** The event that starts each fault, with the time at which the fault ends. */
  readonly faults: readonly (TraceEvent & { readonly endUs: number })[];
  events(kind: string): readonly TraceEvent[];
}

/** Runs one seed through the public library. A scenario that is refused or violates a property is an error. */
export function simulate(fields: Fields, seed = 1): Recording {
  return load(fields)(seed);
}

export function sweep(fields: Fields, seeds: number): Recording[] {
  return upTo(seeds).map(load(fields));
}

/** Returns the `protocol` field of a mesh with these options. */
export function meshWith(options: Fields): Fields {
  return { use: MESH, ...options };
}

function load(fields: Fields): (seed: number) => Recording {
  const scenario = { ...DEFAULTS, ...fields };
  const text = JSON.stringify(scenario);
  const registry = REGISTRIES.get(scenario.protocol.use) ?? BUILT_IN;
  // The laws also hold for a fault that the settle phase cuts short, which only a generated scenario may have.
  const { scenarios, problems } = loadScenarios({ file: 'laws.yaml', text, registry, isUneditable: true });
  if (problems.length > 0) throw new Error(`${problems[0]!.message}, in ${text}`);
  return (seed) => {
    const { result, record } = runSeed(scenarios[0]!, seed, { record: true });
    if (result.violations.length > 0) throw new Error(`${result.violations[0]!.message}, in seed ${seed} of ${text}`);
    return recordingOf(record as unknown as Pick<Recording, 'trace' | 'history'>);
  };
}

function recordingOf({ trace, history }: Pick<Recording, 'trace' | 'history'>): Recording {
  const byKind = groupBy(trace, ({ kind }) => kind);
  const events = (kind: string) => byKind.get(kind) ?? [];
  const edges = groupBy(events('fault'), ({ fault }) => String(fault));
  const faults = [...edges.values()].map(([start, end]) => ({ ...start!, endUs: end?.timeUs ?? Infinity }));
  return { trace, history, faults, events };
}
