import type { Description as Shared } from '../../os/descriptors.ts';
import * as C from '../abi/constants.ts';
import { E } from '../errno.ts';
import type { Thread } from '../kernel/tasks.ts';

/** Returns the events that poll or epoll reports. Errors and hang-ups need not be asked for. */
export function reportedEvents(current: number, wanted: number): number {
  const aliases = (current & C.POLLIN ? C.POLLRDNORM : 0) | (current & C.POLLOUT ? C.POLLWRNORM : 0);
  return (current | aliases) & (wanted | C.POLLERR | C.POLLHUP | C.POLLNVAL);
}

/** What a descriptor refers to. Operations never block: they return EAGAIN, and the caller decides whether to wait. */
export abstract class Description implements Shared {
  references = 0;
  flags: number = C.O_RDWR;
  /** The type and permissions for fstat. */
  mode = 0o600;
  /** Whether a write that fails with EPIPE also raises SIGPIPE. */
  raisesSigpipe = true;

  /** What /proc/self/fd and `replay --stacks` show. */
  abstract get label(): string;

  /** The poll events that apply to a thread now. Those that `reportedEvents` would drop for `wanted` may be left out. */
  events(_thread: Thread, _wanted?: number): number {
    return C.POLLIN | C.POLLOUT;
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
