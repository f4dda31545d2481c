// Messages and stored values are copied, so that nodes share no objects. Each function creates its result in the realm
// that loaded this module.

const CHUNK = 4096;
const hasOwn = Object.prototype.hasOwnProperty;

/** Copies JSON data. A Uint8Array becomes `{ $bytes }`, with one character per byte. */
export function copyToKernel(value: unknown): unknown {
  if (typeof value !== 'object') {
    const type = typeof value;
    return type === 'function' || type === 'bigint' || type === 'symbol' ? refuse(`A ${type}`) : value;
  }
  if (value === null) return null;
  if (Array.isArray(value)) return copyList(value, copyToKernel);
  const kind = Object.prototype.toString.call(value);
  if (kind === '[object Object]') return copyFields(value, copyToKernel);
  if (kind === '[object Uint8Array]') return { $bytes: textOf(value as Uint8Array) };
  return refuse(`An object of type ${kind.slice('[object '.length, -1)}`);
}

export function copyToProgram(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (Array.isArray(value)) return copyList(value, copyToProgram);
  const { $bytes } = value as { readonly $bytes?: string };
  if ($bytes === undefined) return copyFields(value, copyToProgram);
  const bytes = new Uint8Array($bytes.length);
  for (let at = 0; at < bytes.length; at += 1) bytes[at] = $bytes.charCodeAt(at);
  return bytes;
}

function refuse(what: string): never {
  // Each level of a nested value adds stack frames, which would push the program's own frame out of the trace.
  const engine = Error as { stackTraceLimit?: number };
  const limit = engine.stackTraceLimit;
  engine.stackTraceLimit = Number.POSITIVE_INFINITY;
  const error = new TypeError(`${what} cannot be sent or stored. Use JSON data or a Uint8Array.`);
  engine.stackTraceLimit = limit;
  throw error;
}

/** Returns at most `limit` bytes. `subarray` is avoided where possible, because it moves a small array out of V8's heap. */
export function prefixOf(bytes: Uint8Array, limit: number): Uint8Array {
  return bytes.length <= limit ? bytes : bytes.subarray(0, limit);
}

/** Encodes each byte as one character. */
export function textOf(bytes: Uint8Array): string {
  if (bytes.length <= CHUNK) return Reflect.apply(String.fromCharCode, null, bytes);
  let text = '';
  for (let at = 0; at < bytes.length; at += CHUNK) {
    text += Reflect.apply(String.fromCharCode, null, bytes.subarray(at, at + CHUNK));
  }
  return text;
}

/** Copies a list without `list.map`, which would create the copy in the realm of the original list. */
function copyList(list: readonly unknown[], copy: (item: unknown) => unknown): unknown[] {
  const result = [];
  for (let at = 0; at < list.length; at += 1) result.push(copy(list[at]));
  return result;
}

function copyFields(record: object, copy: (item: unknown) => unknown): object {
  const result: Record<string, unknown> = {};
  // Unlike `Object.keys`, `for…in` allocates nothing and reads each value without a lookup.
  for (const field in record) {
    if (!hasOwn.call(record, field)) continue;
    const value = (record as Record<string, unknown>)[field];
    if (value === undefined) continue;
    if (field === '$bytes') refuse('An object with the reserved field $bytes');
    if (field !== '__proto__')
      result[field] = typeof value === 'string' || typeof value === 'number' ? value : copy(value);
    else Object.defineProperty(result, field, { value: copy(value), enumerable: true, writable: true });
  }
  return result;
}
