import type { MayStop, Scenario } from '../../scenario/scenario.js';
import { mayStopLine } from '../../scenario/sections/may-stop.js';
import type { NodeId } from '../../sim/message.js';
import type { World } from '../../sim/world.js';
import type { ClientOperation } from '../../workloads/history-recorder.js';

const NOTHING: MayStop = { classes: [], operations: [], keys: [], clients: [], servers: [] };

/** What a scenario's `expect.mayStop` excuses. */
export class Excuses {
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

  /** A node may be listed by its name or by its fixed role. */
  coversNode(list: 'clients' | 'servers', node: NodeId): boolean {
    const names = [this.world.nameOf(node), this.scenario.nodes[node]?.role];
    return this.coversAll || this.declared[list].some((name) => names.includes(name));
  }

  /** Tells the user how to excuse these too. */
  remedyFor(further: readonly Partial<MayStop>[]): string {
    const own = Object.keys(this.scenario.clients.workload?.model.operations ?? {});
    const all = further.filter(({ classes }) => classes?.includes('all'));
    const parts = all.length > 0 ? all : [this.declared, ...further];
    return `If that is intended, write this under 'expect': ${mayStopLine(parts, own)}`;
  }
}
