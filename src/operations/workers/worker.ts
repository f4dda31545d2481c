import { UsageError } from '../../core/options/usage-error.ts';
import { presentable } from '../../core/sim/plain-data.ts';
import { userCode } from '../../io/process-state.ts';
import { allowEngineFlags } from '../../io/v8.ts';
import type { Subject } from '../jobs/subject.ts';
import { type Loaded, loadSource } from '../load/load.ts';
import type { recordCoverage } from '../sweeps/coverage/recorder.ts';
import { drive } from './drive.ts';
import { type Phase, startHeartbeat } from './heartbeat.ts';
import type { LoadRequest, Request, Response } from './messages.ts';
import type { NamedJob } from './named-job.ts';
import { containUserCode, StrayWork } from './user-code-guard.ts';

let beat: ReturnType<typeof startHeartbeat>;
let isAborted = false;
/** Consecutive jobs nearly always use the same scenario source, so only the most recently loaded source is cached. */
let cached: { readonly key: string; readonly loaded: Promise<Loaded> } | null = null;
let coverage: ReturnType<typeof recordCoverage> | null = null;

/** Makes this process a worker, which runs one of the given jobs at a time in its main thread. */
export function serveJobs(jobs: Readonly<Record<string, NamedJob>>): void {
  // Ctrl-C reaches the whole process group, but the pool decides when a worker stops.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => {});
  process.on('disconnect', () => process.exit());
  allowEngineFlags();
  containUserCode((reason) => void send({ kind: 'end', end: { kind: 'lost', reason, isRepeatable: true } }));

  beat = startHeartbeat();
  userCode.onProgress = () => beat('events');
  userCode.onNotice = (text) => void send({ kind: 'notice', text });

  process.on('message', (request: Request) => {
    if (request.kind === 'stop') isAborted = true;
    // Any load error is reported later by the job that needs the scenario.
    else if (request.kind === 'preload') load(request.subject).catch(() => {});
    else if (request.kind === 'start-coverage')
      coverage = import('../sweeps/coverage/recorder.ts').then((recorder) => recorder.recordCoverage());
    else if (request.kind === 'take-coverage') void takeCoverage().catch(failure).then(send);
    else {
      isAborted = false;
      void run(jobs[request.job]!, request).catch(failure).then(send);
    }
  });
}

async function load({ origin: { source, changes, index }, revision, goBuilds }: LoadRequest): Promise<Subject> {
  if (coverage !== null) await coverage;
  const key = JSON.stringify([source, changes, revision]);
  userCode.revision = revision;
  userCode.goBuilds = { ...goBuilds };
  if (cached?.key !== key) cached = { key, loaded: loadSource(source, changes) };
  const { subjects, problems } = await cached.loaded;
  const subject = subjects[index];
  if (subject === undefined) throw new Error(`a worker cannot load ${source.file}:\n${problems.join('\n')}`);
  return subject;
}

async function run(
  job: NamedJob,
  { subject: wanted, input, maxBytes }: Extract<Request, { kind: 'run' }>,
): Promise<Response> {
  const subject = wanted && (await load(wanted));
  const strayWork = subject?.isUserCode ? new StrayWork() : null;
  let phase: Phase = 'idle';
  try {
    const end = await drive(job, subject, input, {
      isAborted: () => isAborted,
      maxBytes,
      onTurn: (turn) => {
        phase = turn;
        beat(turn);
      },
      onUpdate: async (update) => {
        // If no `await` runs here, the update is sent immediately, even if the job never returns to the event loop.
        if (strayWork !== null) await strayWork.drain();
        beat('idle');
        await send({ kind: 'update', update });
        beat(phase);
      },
    });
    await strayWork?.drain();
    return { kind: 'end', end };
  } finally {
    beat('idle');
  }
}

async function takeCoverage(): Promise<Response> {
  const take = await coverage!;
  return { kind: 'end', end: { kind: 'done', result: await take() } };
}

function failure(error: unknown): Response {
  if (error instanceof UsageError) return { kind: 'usage-error', message: error.message, hint: error.hint };
  const reason = error instanceof Error ? (error.stack ?? error.message) : String(error);
  return { kind: 'end', end: { kind: 'lost', reason, isRepeatable: false } };
}

/** Resolves once the message has been sent, so that the message is not lost if the next handler hangs. */
function send(response: Response): Promise<void> {
  return new Promise((resolve) => {
    try {
      process.send!(response, () => resolve());
    } catch {
      // The message cannot be serialised, because a protocol put a function or a symbol into a message or an
      // observation.
      process.send!(cloneable(response), () => resolve());
    }
  });
}

/** Replaces only the parts of a value that cannot be sent. */
function cloneable(value: unknown, depth = 0): unknown {
  try {
    return structuredClone(value);
  } catch {
    if (typeof value !== 'object' || value === null || depth > 8) return presentable(value);
    if (Array.isArray(value)) return value.map((item) => cloneable(item, depth + 1));
    if (Object.getPrototypeOf(value) !== Object.prototype) return presentable(value);
    return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, cloneable(item, depth + 1)]));
  }
}
