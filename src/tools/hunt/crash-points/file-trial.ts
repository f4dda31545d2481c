import type { FilePart } from '../../../core/sim/disk/file-record.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Wait } from '../../../core/sim/process/programs.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import { callOn, storageOf } from '../../../operations/jobs/programs/windows.ts';
import { pathInWords, UNDONE } from '../../../report/processes/file-records.ts';
import { type FileOperation, fileOperationOf } from '../../../report/processes/file-windows.ts';
import { partOf } from '../../../report/processes/find-windows.ts';
import type { FileNames } from './file-names.ts';

/** Identifies a file operation within a run. */
export interface Site {
  readonly node: string;
  readonly index: number;
}

const NOUNS = {
  ...UNDONE,
  write: 'a write to',
  mkdir: UNDONE.create,
  link: UNDONE.create,
  sync: 'the sync of',
  fail: 'a failed call on',
};

/** Names an operation in a way that holds for every run, as in `the removal of /home/log.*`. */
export function labelOf(operation: FileOperation, names: FileNames): string {
  const path = operation.op === 'rename' ? operation.newPath : operation.path;
  return `${NOUNS[operation.op]} ${pathInWords(names.patternOf(path))}`;
}

/** An experiment in one run. It lets some changes survive every power failure, and takes the stacks of some operations. */
export class FileTrial {
  readonly calls: Wait[] = [];
  private readonly names: FileNames;
  private readonly spared: readonly string[];
  private readonly sites: readonly Site[];

  /** @param spared the labels of the operations whose files keep their changes */
  constructor(names: FileNames, spared: readonly string[], sites: readonly Site[] = []) {
    this.names = names;
    this.spared = spared;
    this.sites = sites;
  }

  listener(simulation: Simulation): Listener {
    const parts = new Map<NodeId, FilePart[]>();
    return {
      onAppend: (node, name, index, entry) => {
        const operation = fileOperationOf(name, entry);
        if (operation === null) return;
        const isSite = this.sites.some((site) => site.index === index && site.node === simulation.nameOf(node));
        const call = isSite ? callOn(simulation, node) : undefined;
        if (call?.frames.length) this.calls.push(call);
        if (!this.spared.includes(labelOf(operation, this.names))) return;
        parts.getOrInsert(node, []).push(partOf(operation));
        storageOf(simulation, node)!.sparedParts = () => parts.get(node)!;
      },
    };
  }
}
