import { FILES } from '../../os/fs/file-record.js';
import type { Storage } from '../../os/fs/storage.js';
import {
  type FileWindow,
  fileOperationOf,
  isFailedCall,
  operationInWords,
  type Suspect,
} from '../../report/counterexample/file-windows.js';
import { Run } from '../../runner/run.js';
import type { Interruptible } from '../../runner/turns.js';
import type { Scenario } from '../../scenario/scenario.js';
import type { NodeDisk } from '../../sim/disk/node-disk.js';
import type { Listener } from '../../sim/listening/listener.js';
import type { NodeId } from '../../sim/message.js';
import type { Wait } from '../../sim/process/programs.js';
import type { Job } from '../job.js';

/** How long after a window a program may take to make its next file operation. */
const NEXT_WITHIN_US = 1_000_000;

export interface WindowsInput {
  readonly seed: number;
  readonly strict: boolean;
  readonly windows: readonly FileWindow[];
}

export const windowsJob: Job<WindowsInput, never, readonly FileWindow[]> = ({ scenario }, { seed, strict, windows }) =>
  inspectWindows(scenario, seed, strict, windows);

/** Adds the program's stack, its next file operation and the decisive loss to each window, by running the seed again. */
export function* inspectWindows(
  scenario: Scenario,
  seed: number,
  strict: boolean,
  windows: readonly FileWindow[],
): Interruptible<readonly FileWindow[]> {
  const inspected: FileWindow[] = [];
  for (const { suspects = [], ...window } of windows) {
    const firstLost = yield* decisiveLoss(scenario, seed, window, suspects);
    inspected.push(yield* inspectWindow(scenario, seed, strict, { ...window, firstLost }));
  }
  return inspected;
}

/** Lets each suspected file in turn survive the window's power failure, until the run passes. */
function* decisiveLoss(
  scenario: Scenario,
  seed: number,
  window: FileWindow,
  suspects: readonly Suspect[],
): Interruptible<FileWindow['firstLost']> {
  for (const { inode, ...change } of suspects) {
    const listener: Listener = {
      onAppend(node, name) {
        const { simulation } = run;
        if (name !== FILES || simulation.nameOf(node) !== window.node) return;
        const storage = (simulation.diskOf(node) as NodeDisk).fileStore as Storage;
        storage.sparedInode = () => (simulation.now() === window.timeUs ? inode : null);
      },
    };
    const run: Run = new Run(scenario, seed, { withoutMetrics: true, observer: () => listener });
    yield* run.execute();
    if (run.result().verdict === 'pass') return change;
  }
  return undefined;
}

/** No fault starts after the window's operation, so the program shows what it was about to do. */
function* inspectWindow(
  scenario: Scenario,
  seed: number,
  strict: boolean,
  window: FileWindow,
): Interruptible<FileWindow> {
  let phase = 'before' as 'before' | 'inside' | 'after';
  let call: Wait | undefined;
  let { firstLost } = window;
  let next: string | undefined;
  const isMeant = (node: NodeId) => run.simulation.nameOf(node) === window.node;
  const callOn = (node: NodeId) =>
    run.simulation.programsOf(node).flatMap((program) => program.currentCall?.() ?? [])[0];
  const listener: Listener = {
    onAppend(node, name, index, entry) {
      const operation = isMeant(node) ? fileOperationOf(name, entry) : null;
      if (operation === null) return;
      if (index === firstLost?.index) firstLost = { ...firstLost, call: callOn(node) };
      if (phase === 'inside') {
        next = operationInWords(operation);
        phase = 'after';
      } else if (phase === 'before' && index === window.operation.index) {
        phase = 'inside';
        call = callOn(node);
        // The report of a failed call says what really followed it.
        if (!isFailedCall(window)) run.faults.suspend();
      }
    },
    onCrash(node) {
      if (phase === 'inside' && isMeant(node)) phase = 'after';
    },
  };
  const run: Run = new Run(scenario, seed, { strict, withoutMetrics: true, observer: () => listener });
  try {
    const endUs = Math.min(window.timeUs + NEXT_WITHIN_US, scenario.run.forUs + scenario.run.settleUs);
    for (const turn of run.executeUntil(endUs)) {
      if (phase === 'after') break;
      yield turn;
    }
  } finally {
    run.simulation.stop();
  }
  return { ...window, next, call, firstLost };
}
