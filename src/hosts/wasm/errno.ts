/** The error numbers of WASI preview 1. */
export const ERRNO = {
  success: 0,
  again: 6,
  badf: 8,
  exist: 20,
  fbig: 22,
  inval: 28,
  isdir: 31,
  mfile: 33,
  nametoolong: 37,
  noent: 44,
  nosys: 52,
  notdir: 54,
  notempty: 55,
  perm: 63,
  spipe: 70,
} as const;

/** Thrown to make a system call return an error number. It is not an Error, because a stack trace would cost time. */
export class CallError {
  readonly errno: number;

  constructor(name: keyof typeof ERRNO) {
    this.errno = ERRNO[name];
  }
}

export function fail(name: keyof typeof ERRNO): never {
  throw new CallError(name);
}
