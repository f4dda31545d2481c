/** The POSIX errors of the simulated operating system. Each host converts them to the form that its programs expect. */
export type ErrorCode =
  | 'EACCES'
  | 'EADDRINUSE'
  | 'EADDRNOTAVAIL'
  | 'EAGAIN'
  | 'EALREADY'
  | 'EBADF'
  | 'EBUSY'
  | 'ECONNREFUSED'
  | 'ECONNRESET'
  | 'EDESTADDRREQ'
  | 'EEXIST'
  | 'EFBIG'
  | 'EHOSTUNREACH'
  | 'EINPROGRESS'
  | 'EINVAL'
  | 'EIO'
  | 'EISCONN'
  | 'EISDIR'
  | 'ELOOP'
  | 'EMFILE'
  | 'EMSGSIZE'
  | 'ENAMETOOLONG'
  | 'ENOENT'
  | 'ENOSPC'
  | 'ENOSYS'
  | 'ENOTCONN'
  | 'ENOTDIR'
  | 'ENOTEMPTY'
  | 'ENOTSOCK'
  | 'EPERM'
  | 'EPIPE'
  | 'ESPIPE'
  | 'ETIMEDOUT'
  | 'EXDEV';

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
