import type { Microseconds } from '../../../core/sim/message.ts';
import type { Wait } from '../../../core/sim/process/programs.ts';
import type { Guest, GuestContext, ServerProgram } from '../../servers/guest.ts';
import { GuestExit, GuestFailure } from '../../shared/errors.ts';
import type { Gaps } from '../../shared/gaps.ts';
import { callersInGo } from '../../shared/printed-stacks.ts';
import type { Instance, InstancePool } from '../instance.ts';
import { ServerWasi, USE_NATIVE_HOST } from './server-wasi.ts';

/**
 * The maximum number of times that a process is resumed in one event. The limit is needed because messages from a
 * process to itself take no virtual time.
 */
const MOST_ROUNDS = 100_000;
/** Collecting garbage less often saves time, and the limit keeps the heap within the memory of a node. */
const VARIABLES = { GOGC: '400', GOMEMLIMIT: '400MiB' };
/** The packages that exit on behalf of their caller. */
const EXITING = /^(os|syscall|\w*log\w*|zap\w*)\./;
/**
 * A package's stub for other platforms makes no system call, so only its error shows that it was used. That error is
 * `errors.ErrUnsupported`, or it names the platform.
 */
const UNSUPPORTED = /unsupported operation("|$)|(unsupported|not supported|not implemented).*\b(wasip1|platform)\b/i;

/** A Go server that has been compiled to WebAssembly. */
export function goServer(pool: InstancePool): ServerProgram {
  return { variables: VARIABLES, start: (context) => new GoProcess(pool, context) };
}

class GoProcess implements Guest {
  private readonly pool: InstancePool;
  private readonly context: GuestContext;
  private readonly wasi: ServerWasi;
  private instance: Instance | null;

  constructor(pool: InstancePool, context: GuestContext) {
    this.pool = pool;
    this.context = context;
    this.instance = pool.take();
    this.wasi = new ServerWasi(this.instance.memory, context);
  }

  run(nowUs: Microseconds): Microseconds | null {
    const { wasi, context } = this;
    wasi.advanceTo(nowUs);
    for (let round = 0; round < MOST_ROUNDS; round += 1) {
      context.deliverLoopback();
      if (!wasi.canRun) return wasi.wakesAtUs;
      try {
        this.instance!.run(wasi);
      } catch (error) {
        // A trap may leave the instance in any state, so it is not reused.
        if (!(error instanceof GuestExit)) this.instance = null;
        else if (error.code === 0) wasi.refused.clear();
        else if (context.log.excerpt().some((line) => UNSUPPORTED.test(line)))
          wasi.refused.add('a function that is unsupported on WebAssembly');
        throw error;
      }
      context.flush();
    }
    throw new GuestFailure(`exchanged ${MOST_ROUNDS} messages with itself without waiting`);
  }

  signal(signal: number): boolean {
    return this.wasi.signal(signal);
  }

  gaps(): Gaps {
    return { refused: [...this.wasi.refused], missingPaths: [], remedy: `${USE_NATIVE_HOST}.` };
  }

  waits(): readonly Wait[] {
    return this.instance?.goroutines() ?? [];
  }

  currentCall(): Wait {
    return { what: 'goroutine', reason: null, frames: callersInGo(this.waits()) ?? [] };
  }

  /** The running goroutine is printed first. */
  framesAtExit(): readonly string[] {
    const frames = this.waits()[0]?.frames ?? [];
    const first = frames.findIndex((frame) => !EXITING.test(frame));
    return first < 0 ? frames : frames.slice(first);
  }

  release(): void {
    if (this.instance !== null) this.pool.release(this.instance);
    this.instance = null;
  }
}
