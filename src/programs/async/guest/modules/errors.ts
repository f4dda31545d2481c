/** The number and description of each system error, as libuv reports them on Linux. */
const SYSTEM_ERRORS: Readonly<Record<string, readonly [errno: number, description: string]>> = {
  EACCES: [-13, 'permission denied'],
  EADDRINUSE: [-98, 'address already in use'],
  EADDRNOTAVAIL: [-99, 'address not available'],
  EBADF: [-9, 'bad file descriptor'],
  ECANCELED: [-125, 'operation canceled'],
  ECONNREFUSED: [-111, 'connection refused'],
  ECONNRESET: [-104, 'connection reset by peer'],
  EEXIST: [-17, 'file already exists'],
  EFBIG: [-27, 'file too large'],
  EINVAL: [-22, 'invalid argument'],
  EIO: [-5, 'i/o error'],
  EISDIR: [-21, 'illegal operation on a directory'],
  EMFILE: [-24, 'too many open files'],
  EMSGSIZE: [-90, 'message too long'],
  ENAMETOOLONG: [-36, 'name too long'],
  ENOENT: [-2, 'no such file or directory'],
  ENOSPC: [-28, 'no space left on device'],
  ENOTDIR: [-20, 'not a directory'],
  ENOTEMPTY: [-39, 'directory not empty'],
  ENOTFOUND: [-3008, 'unknown node or service'],
  EPERM: [-1, 'operation not permitted'],
  EPIPE: [-32, 'broken pipe'],
  ETIMEDOUT: [-110, 'connection timed out'],
};

export type Callback = (error?: Error | null) => void;

/** One of Node's own errors, such as ERR_INVALID_ARG_TYPE. */
export function codedError(code: string, message: string, Kind: ErrorConstructor = Error): Error & { code: string } {
  return Object.assign(new Kind(message), { code });
}

export function invalidType(name: string, expected: string): Error {
  return codedError('ERR_INVALID_ARG_TYPE', `The "${name}" argument must be ${expected}`, TypeError);
}

export function describeCode(code: string): string {
  return SYSTEM_ERRORS[code]?.[1] ?? 'unknown error';
}

export function systemError(syscall: string, code: string, message: string, fields: object = {}): Error {
  return Object.assign(new Error(message), { errno: SYSTEM_ERRORS[code]?.[0], code, syscall }, fields);
}

/** The error with which Node's functions fail when their signal is aborted. */
export function abortError(signal: AbortSignal): Error {
  const error = new Error('The operation was aborted', { cause: signal.reason });
  return Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' });
}

/** Calls `destroy` if the signal is aborted before the owner emits `close`. */
export function destroyOnAbort(owner: NodeJS.EventEmitter, signal: AbortSignal | undefined, destroy: Callback): void {
  if (!signal) return;
  if (!('aborted' in Object(signal))) throw invalidType('signal', 'an instance of AbortSignal');
  const onAbort = () => destroy(abortError(signal));
  if (signal.aborted) process.nextTick(onAbort);
  else signal.addEventListener('abort', onAbort);
  owner.once('close', () => signal.removeEventListener('abort', onAbort));
}
