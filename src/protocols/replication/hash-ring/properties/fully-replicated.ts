import type { LivenessMonitor, Window, WindowOutcome } from '../../../../core/checkers/liveness/monitor.ts';
import type { LivenessProperty } from '../../../../core/checkers/liveness/property.ts';
import type { Microseconds, NodeId } from '../../../../core/sim/message.ts';
import { AcknowledgedWrites, layoutOf, type Write } from '../acknowledged-writes.ts';

/** The minimum interval between checks while some replica still lacks an acknowledged write. */
const PERIOD: Microseconds = 10_000;

class FullyReplicated extends AcknowledgedWrites implements LivenessMonitor {
  /**
   * For each liveness window, the writes that were acknowledged before the window began and are still missing on some
   * replica.
   */
  private readonly missing = new Map<number, readonly Write[]>();
  private readonly reachedUs = new Map<number, Microseconds>();
  private updatedUs: Microseconds = 0;

  begin({ id }: Window): void {
    this.missing.set(id, [...this.latestIn(null)]);
    this.update();
  }

  onDurable(): void {
    if (this.missing.size > this.reachedUs.size && this.world.now() - this.updatedUs >= PERIOD) this.update();
  }

  private update(): void {
    this.updatedUs = this.world.now();
    for (const [id, writes] of this.missing) {
      if (this.reachedUs.has(id)) continue;
      const left = writes.filter((write) => this.lackingOf(write).length > 0);
      this.missing.set(id, left);
      if (left.length === 0) this.reachedUs.set(id, this.world.now());
    }
  }

  private lackingOf([key, command]: Write): readonly NodeId[] {
    const { holders } = layoutOf(this.world, this.coordinator).ranges[this.rangeOf(key)]!;
    return holders.filter((node) => !this.isHeldBy(node, key, command));
  }

  end({ id, fromUs }: Window): WindowOutcome {
    this.update();
    const [write] = this.missing.get(id)!;
    const reached = this.reachedUs.get(id);
    if (write === undefined) return { kind: 'met', tookUs: reached! - fromUs };
    const [node] = this.lackingOf(write);
    const [key, { session, sequence }] = write;
    const message = `${this.world.nameOf(node!)} lacks the write to ${key} by operation ${sequence} of session ${session}.`;
    return { kind: 'late', nodes: [node!], message };
  }
}

export const fullyReplicated: LivenessProperty = {
  name: 'fully-replicated',
  about: 'every write that was acknowledged before the liveness window began is on all replicas of its key',
  source: 'DeCandia et al. 2007, section 4.7',
  needsClients: true,
  mustLast: true,
  create: ({ world }) => new FullyReplicated(world),
};
