import type { Disk } from '../../../../core/sim/disk/disk-types.ts';
import type { Observations } from '../../../../core/sim/listening/observation.ts';
import type { NodeId } from '../../../../core/sim/message.ts';
import type { World } from '../../../../core/sim/world.ts';
import { type Configuration, withLearners } from '../membership.ts';
import type { Entry, Snapshot } from '../messages.ts';

/**
 * Returns the configurations on a server's disk in order: the snapshot's configuration (or `first` if there is no
 * snapshot), followed by those in the log.
 */
export function configurationsOn(disk: Disk, first: Configuration): readonly Configuration[] {
  const log = disk.log<Entry>('log');
  const snapshot = disk.cell<Snapshot | null>('snapshot', null).value;
  const configurations = [
    snapshot === null
      ? first
      : { index: snapshot.lastIndex, members: snapshot.members, ...withLearners(snapshot.learners) },
  ];
  for (let index = log.firstIndex; index <= log.length; index += 1) {
    const { members, learners } = log.at(index)!;
    if (members !== undefined) configurations.push({ index, members, ...withLearners(learners) });
  }
  return configurations;
}

/**
 * Tracks the configurations in the log of each term's leader, which determine that leader's quorums (thesis, section
 * 4.1).
 */
export class TermConfigurations {
  private readonly world: World;
  private readonly initial: readonly Configuration[];
  private readonly byTerm = new Map<number, readonly Configuration[]>();
  /** True once any server has appended a configuration entry. */
  private changed = false;

  constructor(world: World) {
    this.world = world;
    this.initial = [{ index: 0, members: world.members }];
  }

  of(term: number): readonly Configuration[] {
    return this.changed ? (this.byTerm.get(term) ?? this.initial) : this.initial;
  }

  onRole(node: NodeId, { role, epoch }: Observations['role']): void {
    if (role === 'leader' && this.changed)
      this.byTerm.set(epoch, configurationsOn(this.world.diskOf(node), this.initial[0]!));
  }

  /** Returns true if the entry is a configuration that was appended by the leader of its term. */
  onAppend(node: NodeId, name: string, index: number, entry: unknown): boolean {
    const { term, members, learners } = entry as Entry;
    if (members === undefined || name !== 'log') return false;
    this.changed = true;
    const leads = this.world.roleOf(node) === 'leader' && this.world.epochOf(node) === term;
    if (leads) this.byTerm.set(term, [...this.of(term), { index, members, ...withLearners(learners) }]);
    return leads;
  }
}
