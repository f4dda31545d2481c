import type { MayStop, Scenario } from '../../scenario/scenario.ts';
import { mayStopLine } from '../../scenario/sections/may-stop.ts';
import type { NodeId } from '../../sim/message.ts';
import type { World } from '../../sim/world.ts';
import type { ClientOperation } from '../../workloads/history-recorder.ts';
import { idleFact, type SeedFact } from '../facts/seed-facts.ts';

const NOTHING: MayStop = { classes: [], operations: [], keys: [], clients: [], servers: [] };

/** What a scenario's `expect.mayStop` waives. */
export class Waivers {
  /** The declaration that would also cover the stops that were reported without a waiver. */
  suggested: MayStop | null = null;
  private readonly scenario: Scenario;
  private readonly world: World;
  private readonly declared: MayStop;

  constructor(scenario: Scenario, world: World) {
    this.scenario = scenario;
    this.world = world;
    this.declared = scenario.expect.mayStop ?? NOTHING;
  }

  get coversAll(): boolean {
    return this.declared.classes.includes('all');
  }

  coversOperation({ client, f, key }: Pick<ClientOperation, 'client' | 'f' | 'key'>): boolean {
    if (this.declared === NOTHING) return false;
    const { classes, operations, keys } = this.declared;
    const isRead = this.scenario.clients.workload?.model.operations[f]?.readOnly === true;
    const coversType = operations.includes(f) || classes.includes(isRead ? 'reads' : 'updates');
    return coversType || keys.includes(key) || this.coversNode('clients', client);
  }

  coversNode(list: 'clients' | 'servers', node: NodeId): boolean {
    const names = this.namesOf(node);
    return this.coversAll || this.declared[list].some((name) => names.includes(name));
  }

  /** Records stops that have no waiver. Returns how to waive all such stops of the run, or null if the user cannot. */
  suggest(further: readonly Partial<MayStop>[]): string | null {
    if (further.length === 0 || this.scenario.expect.areFixed) return null;
    this.suggested = unionOf([this.suggested ?? this.declared, ...further]);
    return `If that is intended, write this under 'expect': ${lineFor(this.suggested, this.scenario)}`;
  }

  /** Lists the declared names that match none of these operations. */
  unmatchedBy(operations: readonly ClientOperation[]): readonly SeedFact[] {
    const used = {
      operations: operations.map(({ f }) => f),
      keys: operations.map(({ key }) => key),
      clients: operations.flatMap(({ client }) => this.namesOf(client)),
    };
    return declaredNames(this.scenario)
      .filter(({ list, name }) => !used[list].includes(name))
      .map(({ list, name, property }) => {
        return idleFact(
          'excuse',
          property,
          `'expect.mayStop' lists '${name}', which is not among the ${list} in the history`,
        );
      });
  }

  /** A node may be listed by its name or by its fixed role. */
  private namesOf(node: NodeId) {
    return [this.world.nameOf(node), this.scenario.nodes[node]?.role];
  }
}

/** The names in `mayStop` that only a run can check. A run lists an unmatched one as the idle check `property`. */
export function declaredNames({ expect: { mayStop = NOTHING } }: Scenario) {
  return (['operations', 'keys', 'clients'] as const).flatMap((list) =>
    mayStop[list].map((name, index) => ({ list, name, property: `mayStop ${list}[${index}]` })),
  );
}

/** Equal unions have equal lists, whatever the order of their parts. */
export function unionOf(parts: readonly Partial<MayStop>[]): MayStop {
  const merged = (list: keyof MayStop) => [...new Set(parts.flatMap((part) => part[list] ?? []))].sort();
  if (merged('classes').includes('all')) return { ...NOTHING, classes: ['all'] };
  return {
    classes: merged('classes'),
    operations: merged('operations'),
    keys: merged('keys'),
    clients: merged('clients'),
    servers: merged('servers'),
  };
}

export function lineFor(mayStop: MayStop, { clients }: Scenario): string {
  return mayStopLine([mayStop], Object.keys(clients.workload?.model.operations ?? {}));
}
