import { rethrowIfInternal } from '../../core/base/assert.ts';
import { millions } from '../../core/base/text/quantities.ts';
import type { Wait } from '../../core/sim/process/programs.ts';
import { LimitExceeded, SystemError } from '../os/errno.ts';
import { Bytes } from '../shared/bytes.ts';
import { GuestFailure, NotSimulatedError } from '../shared/errors.ts';
import { goroutinesIn } from '../shared/printed-stacks.ts';
import { engine } from './engine.ts';
import { ERRNO } from './errno.ts';
import { type GoExports, type GoModule, WASI } from './go-module.ts';
import { printGoroutines } from './goroutines.ts';
import { LIMITS, megabytes } from './limits.ts';
import { Memory } from './memory.ts';
import { SUSPEND, type Wasi } from './wasi.ts';

/** Memory never shrinks, so an instance that has grown beyond this size is not reused. */
const LARGEST_REUSED = 192 * 2 ** 20;
const FUNCTIONS_SHOWN = 4;
const NO_PREEMPTION = 'Goroutines are not preempted, and virtual time advances only when all of them are blocked.';

/** An instance of a Go module, which runs one process at a time. */
export class Instance {
  readonly memory: Memory;
  private readonly exports: GoExports;
  private wasi: Wasi | null = null;
  private calls = 0;
  private readonly tracebackFilter: number;

  constructor({ compiled, imports, tracebackFilter }: GoModule) {
    this.tracebackFilter = tracebackFilter;
    const functions = Object.fromEntries(imports.map((name) => [name, this.systemCall(name)]));
    this.exports = new engine.Instance(compiled, { [WASI]: functions }).exports as GoExports;
    this.memory = new Memory(this.exports.memory);
  }

  /**
   * Starts or resumes a process, and runs it until it waits.
   *
   * @throws GuestFailure if the process exits, traps or exceeds a limit
   */
  run(wasi: Wasi): void {
    const { exports } = this;
    this.wasi = wasi;
    this.calls = 0;
    exports.fuel.value = LIMITS.jumps;
    try {
      if (wasi.wait === null) exports._start();
      else {
        exports[wasi.wait.call](0);
        exports.resume();
      }
    } catch (thrown) {
      rethrowIfInternal(thrown);
      if (thrown instanceof NotSimulatedError) throw thrown;
      if (thrown !== SUSPEND) throw this.failureOf(thrown as Error, wasi);
    } finally {
      this.wasi = null;
    }
  }

  /** Returns the goroutines of a process that is in a system call or has exited, and leaves the process as it was. */
  goroutines(): readonly Wait[] {
    const { exports, memory, wasi } = this;
    const [saved, output] = [memory.bytes.slice(), new Bytes()];
    const calls = {
      clock_time_get: (_clock: number, _precision: bigint, result: number) => memory.set64(result, 0),
      fd_write: (_fd: number, vector: number, _length: number, result: number) => {
        output.append(memory.buffer(vector));
        memory.set32(result, memory.buffer(vector).length);
      },
    };
    this.wasi = calls as unknown as Wasi;
    this.calls = 0;
    exports.fuel.value = LIMITS.jumps;
    try {
      printGoroutines(exports, memory, this.tracebackFilter);
    } catch {
      // If the runtime traps, the goroutines that it has printed so far are still correct.
    }
    this.wasi = wasi;
    memory.bytes.set(saved);
    return goroutinesIn(new TextDecoder().decode(output.content).split('\n'));
  }

  private systemCall(name: string): (...args: unknown[]) => number {
    // Only methods with an underscore in their name are system calls. The other methods of `Wasi` are helpers.
    const isCall = /^[a-z]+_/.test(name);
    return (...args) => {
      this.calls += 1;
      if (this.calls > LIMITS.calls)
        throw new GuestFailure(`made ${millions(LIMITS.calls)} system calls without blocking, as in a busy wait`);
      const call = isCall ? (this.wasi as unknown as Record<string, unknown>)[name] : undefined;
      if (typeof call !== 'function') return ERRNO.ENOSYS!;
      try {
        call.apply(this.wasi, args);
        return 0;
      } catch (thrown) {
        if (thrown instanceof SystemError) return ERRNO[thrown.code]!;
        throw thrown;
      }
    };
  }

  private failureOf(error: Error, { log }: Wasi): GuestFailure {
    const place = placeOf(error);
    if (this.calls > LIMITS.calls) return new GuestFailure(`${error.message}${place}`, NO_PREEMPTION);
    if (log.excerpt()[0]?.startsWith('fatal error: out of memory'))
      return new GuestFailure(`ran out of memory (the limit is ${megabytes(LIMITS.memory)})`);
    if (error instanceof GuestFailure) return error;
    if (error instanceof LimitExceeded) return new GuestFailure(error.message, null, error);
    if (this.exports.fuel.value === 0) {
      const jumps = `${millions(LIMITS.jumps)} jumps without blocking`;
      return new GuestFailure(`is in an endless loop${place} (${jumps})`, NO_PREEMPTION);
    }
    if (error instanceof RangeError && /call stack/.test(error.message))
      return new GuestFailure(`overflowed the stack${place}`);
    return new GuestFailure(`crashed${place}: ${error.message}`);
  }
}

/** Names the innermost Go functions on the stack, other than those of the runtime. */
function placeOf({ stack = '' }: Error): string {
  const names = [...stack.matchAll(/^ *at (\S+) \(wasm:/gm)].map(([, name]) => name!);
  const shown = [...new Set(names)].filter((name) => name.includes('.') && !/^(runtime|internal_)/.test(name));
  return shown.length === 0 ? '' : ` in ${shown.slice(0, FUNCTIONS_SHOWN).join(', called from ')}`;
}

/** Reuses the instances of a module, because creating one costs more than starting the program. */
export class InstancePool {
  readonly module: GoModule;
  private readonly free: Instance[] = [];
  /** The memory of an instance that has not run. */
  private image: Uint8Array | null = null;

  constructor(module: GoModule) {
    this.module = module;
  }

  take(): Instance {
    const used = this.free.pop();
    if (used !== undefined) {
      used.memory.bytes.fill(0, this.image!.length).set(this.image!);
      return used;
    }
    const instance = new Instance(this.module);
    this.image ??= instance.memory.bytes.slice();
    return instance;
  }

  release(instance: Instance): void {
    if (instance.memory.bytes.length <= LARGEST_REUSED) this.free.push(instance);
  }
}
