import { progress } from '../../../checkers/liveness/progress.ts';
import { capabilitiesOf } from '../../../plugin/capabilities-of.ts';
import type { ValuesOfShapes } from '../../fields/shape.ts';
import type { SCENARIO_FIELDS } from '../../fields/table.ts';
import { findWorkload } from '../../registry.ts';
import type { ExplorePlan, Scenario } from '../../scenario.ts';
import type { MapEntry, Span, Tree } from '../../text/tree.ts';
import type { ProtocolChoice, Reading } from '../topology.ts';
import { readGivenState } from './given.ts';
import { clientsIn, readSteps, requestsIn } from './steps.ts';

type Sections = ValuesOfShapes<typeof SCENARIO_FIELDS>;

/** The part of a scenario that `given` and `steps` determine. */
export interface Example {
  /** The sections of the file, with the defaults of a worked example. */
  readonly sections: Sections;
  /** Adds the example to the scenario that was built from `sections`. */
  addTo(scenario: Scenario): Scenario;
}

/** Reads `given` and `steps`. Without them, the sections and the scenario stay as they are. */
export function readExample(written: Sections, choice: ProtocolChoice | null, reading: Reading): Example {
  const { problems } = reading;
  const span = (written.given ?? written.steps)?.span;
  const unchanged: Example = { sections: written, addTo: (scenario) => scenario };
  if (span === undefined || choice === null) return unchanged;
  if (capabilitiesOf(choice.protocol).hasProcesses) {
    problems.error(span, "'given' and 'steps' apply only to protocols whose nodes are classes", {
      suggestion: "Use 'faults' to steer a program.",
    });
    return unchanged;
  }
  const { steps, checkAgainst } = readSteps(written.steps, problems);
  const hasLoad = hasAny(written.clients, ['count', 'rate', 'think', 'maelstrom']);
  const hasStepClients = !hasLoad && choice.protocol.workloads.length > 0;
  const count = Math.max(1, clientsIn(steps));
  const fill = (section: Tree | null, defaults: Defaults) => withDefaults(section, defaults, span);
  return {
    // Constant delays make the order of `flush` independent of the seed.
    sections: {
      ...written,
      network: fill(written.network, { latency: '5ms' }),
      disk: fill(written.disk, { sync: '500us' }),
      run: hasAny(written.run, ['seeds']) ? written.run : fill(written.run, { seed: 1 }),
      clients: hasStepClients
        ? fill(written.clients, { count, workload: workloadFor(steps, choice, reading) })
        : written.clients,
    },
    addTo(scenario) {
      if (scenario.run.start.max > 0)
        problems.error(span, "'given' and 'steps' need all nodes to start at time 0", {
          suggestion: "Remove 'run.start'.",
        });
      checkAgainst(scenario);
      return {
        ...scenario,
        steps,
        explore: withoutUsualCommands(scenario.explore!, steps),
        ...(written.given !== null && readGivenState(written.given, scenario, reading)),
        ...(hasStepClients && withStepClients(scenario)),
      };
    },
  };
}

/** The requests in `steps` replace the default commands of a search. */
function withoutUsualCommands(plan: ExplorePlan, steps: Scenario['steps']): ExplorePlan {
  return requestsIn(steps).length > 0 && !plan.written?.includes('commands') ? { ...plan, commands: [] } : plan;
}

/** These clients never retry, so no protocol can promise them a response. */
function withStepClients({ clients, expect }: Scenario): Partial<Scenario> {
  const eventually = expect.eventually.filter(
    ({ property, position }) => property !== progress.name || position !== null,
  );
  return { clients: { ...clients, stepClients: clients.count }, expect: { ...expect, eventually } };
}

/** A request that is never retried would count as an outage that never ends. */
export function isUnmeasured({ clients, expect }: Scenario): boolean {
  return Boolean(clients.stepClients) && expect.metrics.length === 0;
}

/** Returns the first of the protocol's workloads that has all requested operations. */
function workloadFor(steps: Scenario['steps'], { protocol }: ProtocolChoice, { registry }: Reading): string {
  const fits = (name: string) =>
    requestsIn(steps).every(({ f }) => Object.hasOwn(findWorkload(registry, name)?.mix ?? {}, f));
  return protocol.workloads.find(fits) ?? protocol.workloads[0]!;
}

type Defaults = Readonly<Record<string, string | number>>;

function hasAny(section: Tree | null, fields: readonly string[]): boolean {
  return section?.kind === 'map' && section.entries.some(({ key }) => fields.includes(key));
}

function withDefaults(section: Tree | null, defaults: Defaults, span: Span): Tree {
  const map = section ?? { kind: 'map', entries: [], span, size: 1 };
  if (map.kind !== 'map') return map;
  const added = Object.entries(defaults)
    .filter(([key]) => !hasAny(map, [key]))
    .map(
      ([key, value]): MapEntry => ({
        key,
        keySpan: span,
        value: { kind: 'scalar', value, text: String(value), span, size: 1 },
      }),
    );
  return { ...map, entries: [...map.entries, ...added] };
}
