/** Fills in the placeholders of a system.yaml. `{name}` and `{ip}` are left for each node to fill in. */

import type { ServerPlan } from '../../core/scenario/cluster-plan.ts';
import { addressOf } from '../servers/options.ts';
import type { Data, DataMap } from './definition.ts';

export class Templates {
  private readonly members: Readonly<Record<string, readonly string[]>>;
  private readonly values = new Map<string, Data>();

  /** @param roles the scenario's name for each role of the system */
  constructor(roles: Readonly<Record<string, string>>, servers: readonly ServerPlan[]) {
    const namesOf = (role: string) => servers.filter((server) => server.role === role).map(({ name }) => name);
    this.members = Object.fromEntries(Object.entries(roles).map(([own, role]) => [own, namesOf(role)]));
    for (const [own, role] of Object.entries(roles)) {
      const first = servers.findIndex((server) => server.role === role);
      this.values.set(`${own}.first`, servers[first]!.name);
      this.values.set(`${own}.ip`, addressOf(first));
      this.values.set(`${own}.count`, namesOf(role).length);
    }
  }

  addSetting(name: string, value: Data): void {
    this.values.set(`settings.${name}`, value);
  }

  fillText(text: string): string {
    return text.replace(/\{([^{}\s]+)\}/g, (whole, name) =>
      this.values.has(name) ? `${this.values.get(name)}` : whole,
    );
  }

  /**
   * A text that is only a placeholder keeps the type of its value. `{ each: ROLE, value: TEXT }` stands for one text per
   * node, separated by commas. If its key contains `{number}`, each node gets a key of its own instead.
   */
  fill(data: Data): Data {
    if (typeof data === 'string') return this.values.get(/^\{(.*)\}$/.exec(data)?.[1] ?? '') ?? this.fillText(data);
    if (Array.isArray(data)) return data.map((item) => this.fill(item));
    if (data === null || typeof data !== 'object') return data;
    const entries = Object.entries(data).flatMap(([key, value]): [string, Data][] => {
      const each = this.perNode(value);
      if (each === null) return [[this.fillText(key), this.fill(value)]];
      if (!key.includes('{number}')) return [[key, each.join(',')]];
      return each.map((text, index) => [key.replace('{number}', `${index + 1}`), text]);
    });
    return Object.fromEntries(entries);
  }

  private perNode(data: Data): readonly string[] | null {
    const { each, value } = (data ?? {}) as DataMap;
    if (typeof each !== 'string' || typeof value !== 'string' || !Object.hasOwn(this.members, each)) return null;
    return this.members[each]!.map((name, index) =>
      this.fillText(value)
        .replaceAll('{name}', name)
        .replaceAll('{number}', `${index + 1}`),
    );
  }
}
