// The cases of the second law: one timeout is many times as long.

import { combinations } from '../model/collections.ts';
import type { Fields } from '../model/scenario.ts';
import { load, protocolOf } from './run.ts';
import type { Story } from './stories.ts';

const FACTORS = [10, 100, 1000];
const CLIENT_TIMEOUT = '100ms';
/** The length that is multiplied if an option is off by default, or derived from others. */
const UNSET_TIMEOUT = '100ms';

/** These are the times that work takes. A system whose work takes too long is overloaded, and need not recover. */
const WORK = ['serviceTime', 'service', 'snapshotInstall', 'copyTime', 'save', 'load'];

export interface Slowness {
  readonly story: Story;
  readonly fields?: Fields;
}

/** Multiplies a duration or a range, such as `150..300ms`. */
function times(factor: number, duration: string): string {
  return duration.replaceAll(/\d+/g, (number) => String(factor * Number(number)));
}

function timeoutsOf(story: Story): readonly (readonly [string, string])[] {
  return Object.entries(protocolOf(story).options)
    .filter(([name, { kind }]) => kind.startsWith('duration') && !WORK.includes(name))
    .map(([name, option]) => [name, String(story.options?.[name] || option.default || UNSET_TIMEOUT)]);
}

/**
 * These detectors assume that all nodes keep the same pace, and suspect a slower one again and again. The loader does
 * not compare the options of different nodes, so it does not warn of that.
 */
const SHARED: Readonly<Record<string, readonly string[]>> = {
  heartbeat: ['period'],
  'phi-accrual': ['period'],
  'primary-backup': ['pingInterval'],
  'chain-replication': ['pingInterval'],
  diagnosis: ['round', 'wait'],
};

export function slownessesOf(story: Story): readonly Slowness[] {
  // A node that a fault adds cannot have options of its own.
  const servers = load(story, { faults: [] }).servers();
  const firstAndLast = [servers[0]!, servers.at(-1)!];
  const ofServers = combinations(timeoutsOf(story), FACTORS).flatMap(([[name, usual], factor]) => {
    const slow = { [name]: times(factor, usual) };
    const singled = SHARED[story.protocol]?.includes(name) ? [] : firstAndLast;
    return [
      { story: { ...story, options: { ...story.options, ...slow } } },
      ...singled.map((server) => ({ story, fields: { options: { [server]: slow } } })),
    ];
  });
  const ofClients = FACTORS.map((factor) => ({
    story: { ...story, clients: { ...story.clients, timeout: times(factor, CLIENT_TIMEOUT) } },
  }));
  const hasClients = protocolOf(story).workloads.length > 0 && story.clients?.count !== 0;
  return hasClients ? [...ofServers, ...ofClients] : ofServers;
}

/** Returns null if the loader objects, as it does to a heartbeat that is longer than its timeout. */
export function trySlowness({ story, fields }: Slowness) {
  const { objections, judge } = load(story, fields);
  return objections.length > 0 ? null : judge();
}
