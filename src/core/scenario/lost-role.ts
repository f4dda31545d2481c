import type { FaultEntry, Target } from '../faults/fault.ts';
import { disrupts, faultOf } from '../faults/traits.ts';
import { rolesPlayed, type Topology } from './sections/topology.ts';

/**
 * Returns true if faults permanently disable every node that has the given fixed role, such as a coordinator that has
 * no successor. Randomly chosen targets are ignored.
 */
export function isRoleLost(topology: Topology, role: string | null, faults: readonly FaultEntry[]): boolean {
  if (role === null) return false;
  // A `heal` also ends the faults that would otherwise last for ever.
  const heals = faults.filter((entry) => faultOf(entry).endsOthers);
  const players = topology.servers.filter((server, index) => rolesPlayed(topology, server, index).includes(role));
  const names = players.map(({ name }) => name);
  const taken = faults.flatMap((entry) => {
    const { lasts, subject } = entry;
    const isTaken =
      lasts === 'forever' &&
      subject.kind === 'target' &&
      disrupts(entry) &&
      !heals.some((heal) => surelyFollows(heal, entry));
    return isTaken ? surelyHit(subject.target, role, names, topology.regions) : [];
  });
  return names.length > 0 && names.every((name) => taken.includes(name));
}

function surelyFollows({ timing: later }: FaultEntry, { timing: earlier }: FaultEntry): boolean {
  if (later.kind !== 'at' || earlier.kind !== 'at') return false;
  return earlier.repeatUs == null && later.at.min > earlier.at.max;
}

/** Returns the nodes with the given role that a fault target is certain to select in every run. */
function surelyHit(
  target: Target,
  role: string,
  players: readonly string[],
  regions: Topology['regions'],
): readonly string[] {
  if (target.kind === 'list') return target.targets.flatMap((each) => surelyHit(each, role, players, regions));
  if (target.kind === 'node') return [target.name];
  if (target.kind === 'region') return regions[target.region] ?? [];
  if (target.kind === 'all') return target.of === role ? players : [];
  const isOnlyOne = target.kind === 'role' && target.role === role && players.length === 1;
  return isOnlyOne ? players : [];
}
