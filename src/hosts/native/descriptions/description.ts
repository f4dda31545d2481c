import type { Description as Shared } from '../../../os/descriptors.js';
import { E } from '../errno.js';
import type { Thread } from '../kernel/tasks.js';

/** The events of poll and epoll. */
export const [IN, OUT, ERR, HUP, RDHUP] = [1, 4, 8, 0x10, 0x2000];

/** The flags of open(2). */
export const O = {
  access: 3,
  writeOnly: 1,
  readWrite: 2,
  create: 0x40,
  exclusive: 0x80,
  truncate: 0x200,
  append: 0x400,
  nonBlocking: 0x800,
  dataSync: 0x1000,
  direct: 0x4000,
  directory: 0x10000,
  noFollow: 0x20000,
  closeOnExec: 0x80000,
  sync: 0x100000,
  path: 0x200000,
  temporary: 0x400000,
} as const;

/** The file types of `st_mode`. */
export const TYPE = {
  mask: 0o170000,
  fifo: 0o10000,
  device: 0o20000,
  directory: 0o40000,
  file: 0o100000,
  symlink: 0o120000,
  socket: 0o140000,
} as const;

/** What a descriptor refers to. Operations never block: they return EAGAIN, and the caller decides whether to wait. */
export abstract class Description implements Shared {
  references = 0;
  flags: number = O.readWrite;
  /** The type and permissions for fstat. */
  mode = 0o600;

  /** What /proc/self/fd and `replay --stacks` show. */
  abstract get label(): string;

  /** The poll events that apply to a thread now. */
  events(_thread: Thread): number {
    return IN | OUT;
  }

  /** Changes whenever an edge-triggered epoll should report input again. */
  get inputEdge(): number {
    return 0;
  }

  /** Advances whenever a write finds too little room, so that an edge-triggered epoll reports the next room. */
  outputEdge = 0;

  /** The result of FIONREAD, or null if it does not apply. */
  get unreadBytes(): number | null {
    return null;
  }

  /** Returns data, or a negative error number. The data is valid until the next read from any description. */
  read(_limit: number, _thread: Thread): Uint8Array | number {
    return E.EINVAL;
  }

  /** Returns the number of bytes accepted, or a negative error number. The description may keep the array. */
  write(_bytes: Uint8Array, _thread: Thread): number {
    return E.EINVAL;
  }

  close(): void {}
}
