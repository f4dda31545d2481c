import type { CrashState } from '../../../core/sim/disk/disk-health.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import { storageOf } from '../../../operations/jobs/programs/windows.ts';
import { Fingerprints, type ScratchFiles } from '../../../programs/index.ts';
import type { Origin } from './origins.ts';

/** What remains of a node's files after a power failure or a kill. */
export type Remains = CrashState | 'killed';

/** Identifies what a fault would leave now. Equal keys mean equal files and equal acknowledgements. */
export class StateKeys {
  private readonly simulation: Simulation;
  private readonly origin: Origin;
  private readonly fingerprints: Fingerprints;
  private readonly outputs = new Map<NodeId, number>();
  private outputsAtFirstFault: string | null = null;

  constructor(simulation: Simulation, origin: Origin, scratch: ScratchFiles) {
    this.simulation = simulation;
    this.origin = origin;
    this.fingerprints = new Fingerprints(scratch);
  }

  listener(): Listener {
    const count = (node: NodeId) => void this.outputs.set(node, (this.outputs.get(node) ?? 0) + 1);
    // The storage counts the reports of a native program, because they are read only at the end of its turn.
    const countReport = (node: NodeId) => (this.simulation.isPreemptible(node) ? undefined : count(node));
    return { onInvoke: countReport, onOk: countReport, onDeliver: count, onSend: count };
  }

  onOperation(node: NodeId, index: number): void {
    const { firstFault } = this.origin;
    if (index === firstFault?.index && this.simulation.nameOf(node) === firstFault.node)
      this.outputsAtFirstFault = this.outputsOf(node);
  }

  /** Returns a value that changes whenever others may have learnt something from the node. */
  outputsOf(node: NodeId): string {
    return `${this.outputs.get(node)} ${storageOf(this.simulation, node)!.sinkWrites}`;
  }

  keyOf(node: NodeId, remains: Remains): string {
    const { firstFault, number } = this.origin;
    const storage = storageOf(this.simulation, node)!;
    const fingerprint = () => this.fingerprints.of(storage.root, remains === 'killed');
    const files = remains === 'killed' ? fingerprint() : storage.preview(remains, fingerprint);
    const outputs = this.outputsOf(node);
    // Until the recovering node produces output, the acknowledgements are those of the interrupted run.
    const run = outputs === this.outputsAtFirstFault ? firstFault!.origin : number;
    return [run, node, outputs, files].join();
  }
}
