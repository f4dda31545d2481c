import type { Preset } from '../../core/protocol/presets/preset.js';
import { consul } from './consul.js';
import { etcd } from './etcd.js';
import { patroni } from './patroni.js';
import { zookeeper } from './zookeeper.js';

export const presets: readonly Preset[] = [etcd, zookeeper, consul, patroni];

export function findPreset(name: string): Preset | null {
  return presets.find((preset) => preset.name === name) ?? null;
}
