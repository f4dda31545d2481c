/** A tracer that passes every request through a tape. While the tape is played, nothing reaches the real machine. */

import type { CoreDump } from '../../core/sim/process/programs.ts';
import type { Tape } from '../../core/sim/process/tape.ts';
import * as C from './abi/constants.ts';
import { SharedRanges } from './files/shared-ranges.ts';
import { viewOf } from './memory.ts';
import type {
  Delivery,
  Launch,
  Mapping,
  MemoryFiles,
  NativeFrame,
  SharedClock,
  TracedThread,
  Tracer,
} from './tracer.ts';

export class TapedTracer implements Tracer {
  readonly tape: Tape;
  readonly memoryFiles: TapedMemoryFiles;
  private readonly real: Tracer;

  constructor(real: Tracer, tape: Tape) {
    this.real = real;
    this.tape = tape;
    this.memoryFiles = new TapedMemoryFiles(real.memoryFiles, tape);
  }

  launch(launch: Launch): TracedThread | number {
    let thread = null as TracedThread | null;
    this.tape.request(JSON.stringify([launch.args, launch.variables, launch.random]));
    const error = this.tape.answer(() => {
      const result = this.real.launch(launch);
      if (typeof result === 'number') return result;
      thread = result;
      return null;
    });
    return error ?? new TapedThread(this, thread, thread?.shared ?? new SharedRanges());
  }

  coreDump(): CoreDump {
    throw new Error('a run with a tape has no core dumps');
  }
}

class TapedMemoryFiles implements MemoryFiles {
  /** The files that really exist, of which there are none while the tape is played. */
  readonly created = new Set<number>();
  /** The files that are unchanged since `mayHaveStores` checked them. A kill repeats that check, which no tape has. */
  readonly examined = new Set<number>();
  private readonly real: MemoryFiles;
  private readonly tape: Tape;

  constructor(real: MemoryFiles, tape: Tape) {
    this.real = real;
    this.tape = tape;
  }

  create(size: number): number {
    this.tape.request('create');
    return this.tape.answer(() => {
      const file = this.real.create(size);
      this.created.add(file);
      return file;
    });
  }

  resize(file: number, size: number): void {
    if (this.created.has(file)) this.real.resize(file, size);
  }

  write(file: number, offset: number, bytes: Uint8Array): void {
    if (this.created.has(file)) this.real.write(file, offset, bytes);
  }

  close(file: number): void {
    if (this.created.delete(file)) this.real.close(file);
  }

  mayHaveStores(file: number, size: number): boolean {
    if (this.examined.has(file)) return false;
    this.examined.add(file);
    this.tape.request(file);
    return this.tape.answer(() => this.real.mayHaveStores(file, size));
  }

  read(file: number, offset: number, into: Uint8Array): void {
    this.tape.request(file);
    const bytes = this.tape.answer(() => {
      this.real.read(file, offset, into);
      return into.slice();
    });
    into.set(bytes);
  }

  nextExtent(file: number, offset: number): ReturnType<MemoryFiles['nextExtent']> {
    this.tape.request(file);
    return this.tape.answer(() => this.real.nextExtent(file, offset));
  }
}

class TapedThread implements TracedThread {
  readonly call = new Float64Array(7);
  readonly shared: SharedRanges;
  private readonly tracer: TapedTracer;
  private readonly tape: Tape;
  /** Null while the tape is played. */
  private readonly real: TracedThread | null;

  constructor(tracer: TapedTracer, real: TracedThread | null, shared: SharedRanges) {
    this.tracer = tracer;
    this.tape = tracer.tape;
    this.real = real;
    this.shared = shared;
  }

  /** @param detail the argument that best shows a difference from the recorded run */
  private ask<Answer>(name: string, detail: number | bigint, ask: (real: TracedThread) => Answer): Answer {
    this.tape.request(name);
    this.tape.request(detail);
    return this.tape.answer(() => ask(this.real!));
  }

  /** Like `ask`, for a request during which the real tracer may change the shared mappings. */
  private askWithMappings<Answer>(name: string, detail: number, ask: (real: TracedThread) => Answer): Answer {
    const { shared } = this;
    shared.changes = [];
    const answer = this.ask(name, detail, ask);
    const changes = this.tape.answer(() => shared.changes!);
    shared.changes = null;
    if (this.real === null) for (const change of changes) change(shared);
    return answer;
  }

  resume(clock: SharedClock, signal: Delivery | number | null): number {
    const { examined } = this.tracer.memoryFiles;
    if (examined.size > 0) examined.clear();
    const stop = this.askWithMappings('resume', clock.ns, (real) => real.resume(clock, signal));
    clock.ns = this.tape.answer(() => clock.ns);
    this.call.set(this.tape.answer(() => Array.from(this.real!.call)));
    return stop;
  }

  get mask(): bigint {
    return this.ask('mask', 0, (real) => real.mask);
  }

  set mask(mask: bigint) {
    this.ask('setMask', mask, (real) => {
      real.mask = mask;
    });
  }

  setResult(result: number): void {
    this.ask('setResult', result, (real) => real.setResult(result));
  }

  repeatCall(): void {
    this.ask('repeatCall', 0, (real) => real.repeatCall());
  }

  read(address: number, length: number): Uint8Array | null {
    return this.ask('read', address, (real) => real.read(address, length)?.slice() ?? null);
  }

  view(address: number, length: number): DataView | null {
    const bytes = this.read(address, length);
    return bytes && viewOf(bytes);
  }

  write(address: number, bytes: Uint8Array): boolean {
    if (this.shared.within(address, bytes.length).length > 0) this.tracer.memoryFiles.examined.clear();
    return this.ask('write', address + bytes.length, (real) => real.write(address, bytes));
  }

  handleFault(signal: number, action: Uint8Array): void {
    this.ask('handleFault', signal, (real) => real.handleFault(signal, action));
  }

  map(mapping: Mapping): number {
    const { backing, length } = mapping;
    return this.askWithMappings('map', length, (real) => {
      // A System V segment outlives its processes, so the next ones would miss these stores.
      if (typeof backing === 'number' && !this.tracer.memoryFiles.created.has(backing)) this.tape.abandon();
      return real.map(mapping);
    });
  }

  unmap(address: number, length: number): void {
    this.askWithMappings('unmap', address, (real) => real.unmap(address, length));
  }

  isMapped(address: number, length: number): boolean {
    return this.ask('isMapped', address, (real) => real.isMapped(address, length));
  }

  memoryMap(): string {
    return this.ask('memoryMap', 0, (real) => real.memoryMap());
  }

  clone(flags: number, stack: number, tls: number): TracedThread {
    let child = null as TracedThread | null;
    this.ask('clone', flags, (real) => {
      child = real.clone(flags, stack, tls);
    });
    const shared = child?.shared ?? (flags & C.CLONE_VM ? this.shared : new SharedRanges(this.shared.all));
    return new TapedThread(this.tracer, child, shared);
  }

  exit(): void {
    this.real?.exit();
  }

  kill(): void {
    this.real?.kill();
  }

  get threadPointer(): number {
    return this.ask('threadPointer', 0, (real) => real.threadPointer);
  }

  get hasStarvedThreads(): boolean {
    return this.ask('hasStarvedThreads', 0, (real) => real.hasStarvedThreads);
  }

  stack(): readonly NativeFrame[] {
    return this.ask('stack', 0, (real) => real.stack());
  }

  find(name: string): number | null {
    return this.ask(`find ${name}`, 0, (real) => real.find(name));
  }

  startCall(address: number, args: readonly number[]): void {
    this.ask('startCall', address, (real) => real.startCall(address, args));
  }
}
