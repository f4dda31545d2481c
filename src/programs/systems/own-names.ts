import type { MapEntry } from '../../core/scenario/text/tree.ts';
import { type SystemDefinition, settingsOf } from './definition.ts';

/** The fields that are as old as systems. Never add to this list, because a user's system may declare any other name. */
const RESERVED = [
  'system',
  'config',
  'nodes',
  'speaks',
  'run',
  'prepare',
  'ready',
  'driver',
  'env',
  'files',
  'logs',
  'exitCodes',
  'fileSystem',
  'options',
  'survives',
  'target',
  'mounts',
  'cpus',
  'stalls',
];

/** Whether an entry sets a setting or an input that a system declares. It is then no field of splitbrain. */
export function isDeclaredBy(system: SystemDefinition, { key, value }: MapEntry): boolean {
  if (RESERVED.includes(key)) return false;
  const settings = settingsOf(system).flatMap(([name, setting]) => [name, setting.key ?? name]);
  const isSection = value.kind === 'map' && settings.some((name) => name.startsWith(`${key}.`));
  return isSection || settings.includes(key) || Object.hasOwn(system.inputs, key);
}
