import type { Preset } from '../../core/protocol/presets/preset.ts';
import { consul } from './consul.ts';
import { etcd } from './etcd.ts';
import { patroni } from './patroni.ts';
import { zookeeper } from './zookeeper.ts';

export const presets: readonly Preset[] = [etcd, zookeeper, consul, patroni];

export function findPreset(name: string): Preset | null {
  return presets.find((preset) => preset.name === name) ?? null;
}
