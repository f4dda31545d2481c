/**
 * Linux's native asynchronous I/O. A completion promises durability only where the synchronous call would.
 *
 * As on Linux, a buffered transfer is complete when io_submit returns. A direct transfer reads its source, fills its
 * destination and completes at three moments that the seed decides, independently of other requests.
 */

import { release, retain } from '../../os/descriptors.ts';
import { PAGE_BYTES } from '../../os/fs/image.ts';
import type { Sync } from '../../os/fs/storage.ts';
import * as C from '../abi/constants.ts';
import { Iocb, IoEvent } from '../abi/structs.ts';
import { EventCounter } from '../descriptions/notifications.ts';
import { attempt, E, reject } from '../errno.ts';
import { DiskFile, FileDescription } from '../files/open-files.ts';
import { maskAt } from '../kernel/signals.ts';
import type { AioContext, Thread } from '../kernel/tasks.ts';
import { deadlineAfter } from '../kernel/time.ts';
import { MOST_AIO_EVENTS } from '../limits.ts';
import { EMPTY, joined, LONG_BYTES, lengthOf, longs, type Vector } from '../memory.ts';
import { type Declarations, long, pointer, syscall, uint } from './declaration.ts';
import { isDirect, requireAlignment, syncAfterWrite } from './transfers.ts';

/** Linux rounds a context up to whole pages, so programs may submit more than they have asked for. */
const LEAST_CAPACITY = PAGE_BYTES / IoEvent.size;
/** The chance that a direct transfer reads its source before io_submit returns. */
const IMMEDIATE_START = 0.25;
/** The chance that a write with RWF_NOWAIT meets a lock or a cached page, for which it would have to wait. */
const WOULD_WAIT = 0.125;
const KNOWN_FLAGS = C.RWF_HIPRI | C.RWF_DSYNC | C.RWF_SYNC | C.RWF_NOWAIT | C.RWF_APPEND;

type Request = ReturnType<typeof Iocb.decode>;

interface Outcome {
  readonly result: number;
  /** The request completes only after this sync. */
  readonly sync?: Sync | null;
}

/** A request that has been accepted. Any later error is reported in its event. */
type Operation =
  | { readonly kind: 'sync'; start(): Outcome }
  | {
      readonly kind: 'immediate' | 'direct';
      /** Runs during io_submit. */
      check(): void;
      readSource(): Uint8Array;
      fillDestination(bytes: Uint8Array): Outcome;
    };

function setup({ kernel, memory, process, real }: Thread, events: number, at: number): number {
  if (events === 0 || memory.long(at) !== 0) return E.EINVAL;
  if (kernel.aioEvents + events > MOST_AIO_EVENTS) return E.EAGAIN;
  // A context is the address of a ring of events. This page lacks the ring's magic number, so libaio asks the kernel.
  const flags = C.MAP_PRIVATE | C.MAP_ANONYMOUS;
  const page = { address: 0, length: PAGE_BYTES, offset: 0, backing: null, isWritable: false };
  const address = real.map({ ...page, protection: C.PROT_READ | C.PROT_WRITE, flags });
  if (address < 0) return address;
  const capacity = Math.max(LEAST_CAPACITY, 2 * events);
  process.aioContexts.set(address, { requested: events, capacity, inFlight: 0, completed: [] });
  return memory.put(at, longs(address));
}

function contextAt({ process }: Thread, id: number): AioContext {
  return process.aioContexts.get(id) ?? reject(E.EINVAL);
}

function destroy(thread: Thread, id: number): number {
  const { scheduler } = thread.kernel;
  const context = contextAt(thread, id);
  thread.process.aioContexts.delete(id);
  thread.real.unmap(id, PAGE_BYTES);
  scheduler.hasChanged = true;
  return scheduler.block(thread, { poll: () => (context.inFlight === 0 ? 0 : undefined), restarts: 'never' });
}

/** An invalid request ends the call, which fails only if that request is the first. */
function submit(thread: Thread, id: number, count: number, list: number): number {
  const context = contextAt(thread, id);
  if (count < 0) return E.EINVAL;
  for (let done = 0; done < count; done += 1) {
    const error = attempt(() => submitOne(thread, context, thread.memory.long(list + done * LONG_BYTES)));
    if (error < 0) return done || error;
  }
  return count;
}

function submitOne(thread: Thread, context: AioContext, at: number): number {
  const { scheduler, gaps } = thread.kernel;
  if (context.inFlight + context.completed.length >= context.capacity) return E.EAGAIN;
  const request = Iocb.decode(thread.memory.bytes(at, Iocb.size));
  const file = thread.at(request.aio_fildes);
  const counter = request.aio_flags & C.IOCB_FLAG_RESFD ? thread.at(request.aio_resfd) : null;
  if (counter !== null && !(counter instanceof EventCounter)) return E.EINVAL;
  if (request.aio_lio_opcode === C.IOCB_CMD_POLL || !(file instanceof FileDescription))
    return gaps.refuse(thread.process, 'io_submit for polling, or for anything but a file', E.EINVAL);
  const operation = operationOf(thread, file, request);

  const complete = (res: number) => {
    context.inFlight -= 1;
    context.completed.push(IoEvent.encode({ data: request.aio_data, obj: at, res }));
    counter?.write(longs(1));
    release(file);
    scheduler.hasChanged = true;
  };
  context.inFlight += 1;
  retain(file);
  perform(thread, file, operation, complete);
  return 0;
}

function perform(
  { kernel, process }: Thread,
  file: FileDescription,
  operation: Operation,
  complete: (result: number) => void,
): void {
  const now = (step: () => void) => step();
  const transferLater = (step: () => void) => process.aioWork.later(kernel, step, file.node);
  const reportLater = (step: () => void) => process.aioWork.later(kernel, step, null);
  const transfer = operation.kind === 'immediate' ? now : transferLater;
  const report = operation.kind === 'immediate' ? now : reportLater;
  const finish = (outcome: Outcome | number) => {
    const { result, sync } = typeof outcome === 'number' ? { result: outcome, sync: null } : outcome;
    const hasFinished = () => {
      if (sync?.isDone === false) return false;
      report(() => complete(sync?.error ? E[sync.error] : result));
      return true;
    };
    if (!hasFinished()) kernel.scheduler.background.add(hasFinished);
  };
  if (operation.kind === 'sync') {
    finish(attempt(operation.start));
    return;
  }
  const error = attempt(operation.check);
  if (typeof error === 'number') {
    complete(error);
    return;
  }
  const first = operation.kind === 'immediate' || kernel.parts.random() < IMMEDIATE_START ? now : transferLater;
  first(() => {
    const bytes = attempt(operation.readSource);
    if (typeof bytes === 'number') finish(bytes);
    else transfer(() => finish(attempt(() => operation.fillDestination(bytes))));
  });
}

function operationOf(thread: Thread, file: FileDescription, request: Request): Operation {
  const {
    aio_lio_opcode: opcode,
    aio_buf: buffer,
    aio_nbytes: length,
    aio_offset: offset,
    aio_rw_flags: flags,
  } = request;
  if (opcode === C.IOCB_CMD_FSYNC || opcode === C.IOCB_CMD_FDSYNC) {
    if (buffer || length || offset || flags) reject(E.EINVAL);
    const dataOnly = opcode === C.IOCB_CMD_FDSYNC;
    // Starting at once covers the fewest writes.
    const start = () => ({ result: 0, sync: file instanceof DiskFile ? file.file.sync({ dataOnly }) : null });
    return { kind: 'sync', start };
  }
  if (offset < 0 || length < 0) reject(E.EINVAL);
  if (flags & ~KNOWN_FLAGS) reject(E.EOPNOTSUPP);
  const isVectored = opcode === C.IOCB_CMD_PREADV || opcode === C.IOCB_CMD_PWRITEV;
  const vector: Vector = isVectored ? thread.memory.vector(buffer, length) : [[buffer, length]];
  if (opcode === C.IOCB_CMD_PREAD || opcode === C.IOCB_CMD_PREADV) return reading(thread, file, vector, offset);
  if (opcode === C.IOCB_CMD_PWRITE || opcode === C.IOCB_CMD_PWRITEV) return writing(thread, file, vector, request);
  return reject(E.EINVAL);
}

/** The thread that has submitted a request may end before the request does. */
const memoryOf = ({ process }: Thread) => process.threads[0]!.memory;

function reading(thread: Thread, file: FileDescription, vector: Vector, offset: number): Operation {
  if (!file.isReadable) reject(E.EBADF);
  return {
    kind: isDirect(file) ? 'direct' : 'immediate',
    check: () => requireAlignment(file, vector, offset),
    readSource: () => file.readAt(offset, lengthOf(vector)),
    fillDestination: (bytes) => ({ result: memoryOf(thread).scatter(vector, bytes) }),
  };
}

function writing(thread: Thread, file: FileDescription, vector: Vector, request: Request): Operation {
  if (!(file instanceof DiskFile) || !file.isWritable) return reject(E.EBADF);
  const flags = request.aio_rw_flags;
  const appends = (file.flags & C.O_APPEND) !== 0 || (flags & C.RWF_APPEND) !== 0;
  const at = appends ? file.size : request.aio_offset;
  let submitted = EMPTY;
  return {
    // ext4 finishes an append during io_submit, so appends keep their order.
    kind: isDirect(file) && !appends ? 'direct' : 'immediate',
    check() {
      if (flags & C.RWF_NOWAIT) requireNoWait(thread, file, at, lengthOf(vector));
      requireAlignment(file, vector, at);
      submitted = thread.memory.gather(vector);
    },
    readSource() {
      const bytes = attempt(() => memoryOf(thread).gather(vector));
      // Linux pins the pages, so the write succeeds even if the program has unmapped them since.
      return typeof bytes === 'number' ? submitted : bytes;
    },
    fillDestination(bytes) {
      const result = file.writeWithoutEvent(at, bytes);
      return { result, sync: syncAfterWrite(file, at, result, flags) };
    },
  };
}

function requireNoWait({ kernel }: Thread, file: DiskFile, at: number, length: number): void {
  if (!isDirect(file)) reject(E.EOPNOTSUPP);
  const needsBlocks = at + length > file.size || (file.node.type === 'file' && file.node.hasHoleIn(at, length));
  if (needsBlocks || kernel.parts.random() < WOULD_WAIT) reject(E.EAGAIN);
}

function getEvents(thread: Thread, id: number, least: number, most: number, at: number, timeout: number): number {
  const { completed } = contextAt(thread, id);
  if (least < 0 || most < least) return E.EINVAL;
  const { scheduler, clock } = thread.kernel;
  const deadline = deadlineAfter(thread, timeout);
  const poll = () => {
    if (!thread.process.aioContexts.has(id)) return E.EINVAL;
    if (completed.length < least && clock.ns < deadline) return undefined;
    const events = completed.splice(0, most);
    return thread.memory.put(at, joined(events)) + events.length;
  };
  return scheduler.block(thread, { poll, deadline });
}

const GET_EVENTS = { ctx_id: pointer, min_nr: long, nr: long, events: pointer, timeout: pointer };

export const AIO_CALLS: Declarations = {
  io_setup: syscall({ nr_events: uint, ctx_idp: pointer }, setup, 'The ring of events cannot be read from memory.'),
  io_destroy: syscall({ ctx_id: pointer }, destroy),
  io_submit: syscall(
    { ctx_id: pointer, nr: long, iocbpp: pointer },
    submit,
    'Reads, writes and syncs files. The seed decides when a direct transfer uses its buffers, and in which order transfers and syncs complete. A sync does not cover a write that is still in flight, but truncation and `fallocate` wait for it. With `RWF_NOWAIT`, a write into a hole gives EAGAIN, and any other write may. A hole counts as filled if `fallocate` has punched it or has reserved a later range.',
  ),
  io_cancel: syscall({}, () => E.EINVAL, 'As on Linux, file operations cannot be cancelled.'),
  io_getevents: syscall(GET_EVENTS, getEvents),
  io_pgetevents: syscall({ ...GET_EVENTS, usig: pointer }, (thread, id, least, most, events, timeout, usig) => {
    if (usig !== 0) thread.callMask = maskAt(thread, thread.memory.long(usig));
    return getEvents(thread, id, least, most, events, timeout);
  }),
};
