import type { DependencyGraph } from './dependency-graph.ts';
import { WR_AGAIN } from './digraph.ts';
import { eachStep } from './outcomes.ts';
import { REREAD, type TransactionLog } from './transaction-log.ts';
import { NONE } from './versions.ts';

/**
 * Read committed lets a repeated read return another version. The reader then also follows the writer of that version,
 * which may close a cycle of writes and reads.
 */
export function addRepeatedReads(log: TransactionLog, committed: Uint8Array, graph: DependencyGraph): void {
  // Without an internal fault, a repeated read adds nothing to the first.
  if (log.internalFaults.length === 0) return;
  eachStep(log, committed, REREAD, (reader, step) => {
    const version = log.version.at(step);
    const writer = version < 0 ? NONE : log.versions.writerOf(version);
    if (writer !== NONE && writer !== reader && committed[writer] === 1) graph.addEdge(writer, reader, WR_AGAIN, step);
  });
}
