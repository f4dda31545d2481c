/** The POSIX errors of the simulated operating system. Each host converts them to the form that its programs expect. */
export type ErrorCode =
  | 'EADDRINUSE'
  | 'EADDRNOTAVAIL'
  | 'EAGAIN'
  | 'EBADF'
  | 'ECONNREFUSED'
  | 'ECONNRESET'
  | 'EEXIST'
  | 'EFBIG'
  | 'EHOSTUNREACH'
  | 'EINPROGRESS'
  | 'EINVAL'
  | 'EISDIR'
  | 'EMFILE'
  | 'EMSGSIZE'
  | 'ENAMETOOLONG'
  | 'ENOENT'
  | 'ENOSYS'
  | 'ENOTCONN'
  | 'ENOTDIR'
  | 'ENOTEMPTY'
  | 'ENOTSOCK'
  | 'EPERM'
  | 'EPIPE'
  | 'ESPIPE'
  | 'ETIMEDOUT';

/** Thrown to make a system call fail. It is not an Error, because a stack trace would cost time. */
export class SystemError {
  readonly code: ErrorCode;

  constructor(code: ErrorCode) {
    this.code = code;
  }
}

export function fail(code: ErrorCode): never {
  throw new SystemError(code);
}

/** A node has exceeded a limit of the simulator. The message completes a sentence whose subject is the node. */
export class LimitExceeded extends Error {}
