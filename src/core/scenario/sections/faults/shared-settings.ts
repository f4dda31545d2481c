import type { FaultSubject } from '../../../faults/fault.ts';
import { findPreset } from '../../registry.ts';
import { type MapEntry, type MapTree, textOf, valueAt } from '../../text/tree.ts';
import type { Reading, Topology } from '../topology.ts';

/** A setting that a whole cluster shares must also reach the service that models its store, so `all` includes that service. */
export function withSharedSettings(
  subject: FaultSubject,
  { value }: MapEntry,
  entry: MapTree,
  { topology, problems, registry }: Reading & { readonly topology: Topology | null },
): FaultSubject {
  const preset = findPreset(registry, topology?.preset);
  const set = valueAt(entry, 'set');
  if (preset === null || set?.kind !== 'map') return subject;
  const shared = set.entries.find(({ key }) => Object.hasOwn(preset.settings, key) && preset.clusterWide?.test(key));
  if (shared === undefined) return subject;
  if (['all', 'all-servers'].includes(textOf(value) ?? ''))
    return { kind: 'target', target: { kind: 'all', of: null, isEveryServer: true } };
  problems.error(value.span, `${preset.name} has one value of '${shared.key}' for the whole cluster`, {
    suggestion: "Write 'deploy: all'.",
  });
  return subject;
}
