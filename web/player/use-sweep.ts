import { useEffect, useState } from 'preact/hooks';
import type { Answer } from '../animation.ts';
import type { SweepOutcome, SweepRequest } from '../simulation/sweep.ts';
import { address } from './simulator.ts';

export interface Sweeping {
  /** The fraction of the seeds that have run, or null unless the sweep is running. */
  readonly progress: number | null;
  readonly outcome: SweepOutcome | null;
  start(): void;
  stop(): void;
}

interface Started extends Pick<Sweeping, 'progress' | 'outcome'> {
  /** The request as text. */
  readonly key: string;
}

/** The worker of the last sweep that finished. A new one needs half a second to load and optimise the simulator. */
let idleWorker: Promise<Worker> | null = null;

/**
 * Runs all seeds of a request in a worker of their own, so that the player stays usable. If the request changes, the
 * sweep stops and its outcome is no longer returned.
 */
export function useSweep(request: SweepRequest): Sweeping {
  const key = JSON.stringify(request);
  const [started, setStarted] = useState<Started | null>(null);
  const { progress = null, outcome = null } = started?.key === key ? started : {};
  const isRunning = progress !== null;
  useEffect(() => {
    if (!isRunning) return;
    let isWanted = true;
    let isFinished = false;
    const hear = ({ data }: MessageEvent<Answer>) => {
      if (!isWanted) return;
      isFinished = data.kind === 'swept';
      if (data.kind === 'progress') setStarted({ key, progress: data.share, outcome: null });
      else if (data.kind === 'swept') setStarted({ key, progress: null, outcome: data.outcome });
      else if (data.kind === 'problems') setStarted({ key, progress: null, outcome: failed(data.problems) });
    };
    const worker = idleWorker ?? address.then((url) => new Worker(url));
    idleWorker = null;
    worker.then((port) => Object.assign(port, { onmessage: hear }).postMessage({ sweep: request }));
    return () => {
      isWanted = false;
      // A user's protocol may keep state in its modules, which the next sweep must not see.
      if (isFinished && request.protocol === null && idleWorker === null) idleWorker = worker;
      else worker.then((port) => port.terminate());
      setStarted((last) => (last?.key === key && last.outcome === null ? null : last));
    };
  }, [key, isRunning]);
  return {
    progress,
    outcome,
    start: () => setStarted({ key, progress: 0, outcome: null }),
    stop: () => setStarted(null),
  };
}

function failed(problems: readonly string[]): SweepOutcome {
  const text = problems.join('\n\n');
  return { problems: text, firstProblem: text.split('\n')[0]! };
}
