import { execute } from '../../../core/runner/run.ts';
import { SteppedRun } from '../../../core/runner/stepped-run.ts';
import type { Interruptible } from '../../../core/runner/turns.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { FILES } from '../../../core/sim/disk/file-record.ts';
import type { NodeDisk } from '../../../core/sim/disk/node-disk.ts';
import type { Listener } from '../../../core/sim/listening/listener.ts';
import type { NodeId } from '../../../core/sim/message.ts';
import type { Wait } from '../../../core/sim/process/programs.ts';
import type { Simulation } from '../../../core/sim/simulation.ts';
import type { Storage } from '../../../programs/index.ts';
import {
  type FileWindow,
  fileOperationOf,
  isFailedCall,
  operationInWords,
  type Suspect,
} from '../../../report/processes/file-windows.ts';
import type { Job } from '../job.ts';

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

/** Returns a change of the one file that must survive the window's power failure for the run to pass. */
function* decisiveLoss(
  scenario: Scenario,
  seed: number,
  window: FileWindow,
  suspects: readonly Suspect[],
): Interruptible<FileWindow['firstLost']> {
  const [first, ...others] = yield* neededToPass(suspects, function* (spared) {
    const listener: Listener = {
      onAppend(node, name) {
        const { simulation } = run;
        if (name !== FILES || simulation.nameOf(node) !== window.node) return;
        storageOf(simulation, node)!.sparedParts = () => (simulation.now() === window.timeUs ? spared : []);
      },
    };
    const run: SteppedRun = new SteppedRun(scenario, seed, { withoutMetrics: true, observer: () => listener });
    yield* execute(run);
    return run.result().verdict === 'pass';
  });
  if (first === undefined || others.some(({ inode }) => inode !== first.inode)) return undefined;
  return { index: first.index, text: first.text };
}

/**
 * Returns a minimal set of losses that a failing run must be spared in order to pass, or none if it fails anyway. Earlier
 * losses are preferred, because the latest ones belong to work in progress, which a program is allowed to lose.
 */
export function* neededToPass<Loss>(
  losses: readonly Loss[],
  passesWithout: (spared: readonly Loss[]) => Interruptible<boolean>,
): Interruptible<readonly Loss[]> {
  if (losses.length === 0 || !(yield* passesWithout(losses))) return [];
  let needed = losses;
  for (const loss of losses.toReversed()) {
    const others = needed.filter((each) => each !== loss);
    if (others.length > 0 && (yield* passesWithout(others))) needed = others;
  }
  return needed;
}

export function storageOf(simulation: Simulation, node: NodeId): Storage | null {
  return (simulation.diskOf(node) as NodeDisk).fileStore as Storage | null;
}

/** Returns the call that a node's program is making. */
export function callOn(simulation: Simulation, node: NodeId): Wait | undefined {
  return simulation.programsOf(node).flatMap((program) => program.currentCall?.() ?? [])[0];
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
  let { firstLost, operation: last } = window;
  let next: string | undefined;
  const isMeant = (node: NodeId) => run.simulation.nameOf(node) === window.node;
  const listener: Listener = {
    onAppend(node, name, index, entry) {
      const operation = isMeant(node) ? fileOperationOf(name, entry) : null;
      if (operation === null) return;
      // The trace shows a store to a mapping as a write of its whole page.
      const { isStoring } = storageOf(run.simulation, node)!;
      const text = operationInWords(operation, isStoring);
      if (index === firstLost?.index)
        firstLost = { ...firstLost, ...(isStoring && { text }), call: callOn(run.simulation, node) };
      if (phase === 'inside') {
        next = text;
        phase = 'after';
      } else if (phase === 'before' && index === window.operation.index) {
        phase = 'inside';
        call = callOn(run.simulation, node);
        if (isStoring) last = { ...last, text };
        // The report of a failed call says what really followed it.
        if (!isFailedCall(window)) run.faults.suspend();
      }
    },
    onCrash(node) {
      if (phase === 'inside' && isMeant(node)) phase = 'after';
    },
  };
  const run: SteppedRun = new SteppedRun(scenario, seed, { strict, withoutMetrics: true, observer: () => listener });
  try {
    const endUs = Math.min(window.timeUs + NEXT_WITHIN_US, scenario.run.forUs + scenario.run.settleUs);
    for (const turn of run.executeUntil(endUs)) {
      if (phase === 'after') break;
      yield turn;
    }
  } finally {
    run.simulation.stop();
  }
  return { ...window, operation: last, next, call, firstLost };
}
