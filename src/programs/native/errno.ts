import { SystemError } from '../os/errno.ts';

/** The error numbers of Linux, negated as system calls return them. */
export const E = {
  ...{ EPERM: -1, ENOENT: -2, ESRCH: -3, EINTR: -4, EIO: -5, ENXIO: -6, E2BIG: -7, ENOEXEC: -8, EBADF: -9 },
  ...{ ECHILD: -10, EAGAIN: -11, ENOMEM: -12, EACCES: -13, EFAULT: -14, EBUSY: -16, EEXIST: -17, EXDEV: -18 },
  ...{ ENODEV: -19, ENOTDIR: -20, EISDIR: -21, EINVAL: -22, EMFILE: -24, ENOTTY: -25, EFBIG: -27, ENOSPC: -28 },
  ...{ ESPIPE: -29, EROFS: -30, EPIPE: -32, ERANGE: -34, EDEADLK: -35, ENAMETOOLONG: -36, ENOSYS: -38 },
  ...{ ENOTEMPTY: -39, ELOOP: -40, ENODATA: -61, ENOTSOCK: -88, EDESTADDRREQ: -89, EMSGSIZE: -90, EPROTOTYPE: -91 },
  ...{ ENOPROTOOPT: -92, EPROTONOSUPPORT: -93, EOPNOTSUPP: -95, EAFNOSUPPORT: -97, EADDRINUSE: -98 },
  ...{ EADDRNOTAVAIL: -99, ENETUNREACH: -101, ECONNABORTED: -103, ECONNRESET: -104, EISCONN: -106, ENOTCONN: -107 },
  ...{ ETIMEDOUT: -110, ECONNREFUSED: -111, EHOSTUNREACH: -113, EALREADY: -114, EINPROGRESS: -115 },
  ECANCELED: -125,
} as const;

/** Thrown to make a system call return a negative error number. */
class CallError {
  readonly result: number;

  constructor(result: number) {
    this.result = result;
  }
}

export function reject(result: number): never {
  throw new CallError(result);
}

/** Returns the result of a call that has thrown. Rethrows anything that is not the error of a system call. */
export function resultOf(error: unknown): number {
  if (error instanceof CallError) return error.result;
  if (error instanceof SystemError) return E[error.code];
  throw error;
}

export function attempt<Result>(operation: () => Result): Result | number {
  try {
    return operation();
  } catch (error) {
    return resultOf(error);
  }
}
