import { readLeaf } from '../../../../core/scenario/fields/leaf.ts';
import { LINK_FIELDS } from '../../../../core/scenario/fields/table.ts';
import type { Scenario } from '../../../../core/scenario/scenario.ts';
import { Problems } from '../../../../core/scenario/text/problem.ts';
import { sourceOf } from '../../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../../core/scenario/text/yaml.ts';
import { type Field, fieldsOf, withDefault } from './fields.ts';
import type { ScenarioStep } from './step.ts';

/** Up to 1.4.6, a node or client that no region named had the default latency to every region. */
export const unplacedNearby: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario) {
    const hasDistances = fieldsOf(scenario).some(({ path }) => path.startsWith('network.between'));
    return hasDistances ? withDefault(scenario, 'network.unplaced', 'nearby') : scenario;
  },
};

type Latency = Scenario['network']['latency'];

const LATENCY = /^network\.(latency|between)/;

const LEAST_TIMEOUT_US = 100_000;
const DELAYS_PER_TIMEOUT = 8;

/** Returns the default `clients.timeout` of 2.0.0 on a network with these one-way latencies. */
export function sharedTimeoutUs(latencies: readonly Latency[]): number {
  return Math.max(LEAST_TIMEOUT_US, ...latencies.map(({ mean }) => Math.round(DELAYS_PER_TIMEOUT * mean)));
}

/** Up to 1.4.6, the default `clients.timeout` was 100 ms on every network. */
export const fixedTimeout: ScenarioStep = {
  changedIn: '2.0.0',
  apply(scenario) {
    const fields = fieldsOf(scenario);
    const grows = sharedTimeoutUs(latenciesIn(fields)) > LEAST_TIMEOUT_US && takesDefault(fields);
    return grows ? withDefault(scenario, 'clients.timeout', '100ms') : scenario;
  },
};

export function latenciesIn(fields: readonly Field[]): readonly Latency[] {
  return fields.filter(({ path }) => LATENCY.test(path)).flatMap(distributionsIn);
}

function distributionsIn({ data }: Field): readonly Latency[] {
  const ignored = new Problems();
  const tree = parseYaml(sourceOf('', JSON.stringify(data), null), ignored);
  const latency = tree && (readLeaf(tree, LINK_FIELDS.latency, ignored) as Latency | undefined);
  return latency ? [latency] : [];
}

/** A system has its own timeout. Servers and async programs have no clients unless the scenario has that section. */
export function takesDefault(fields: readonly Field[]): boolean {
  const has = (pattern: RegExp) => fields.some(({ path }) => pattern.test(path));
  if (has(/^protocol\.(.*\.)?system$/) || has(/^clients\.from$/)) return false;
  const hasServers = fields.some(({ path, data }) => path === 'protocol.speaks' && data === 'sockets');
  return has(/^clients/) || !(hasServers || has(/^protocol\.main$/));
}
