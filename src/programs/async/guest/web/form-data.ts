import { Blob, BodySource } from '../http/body.ts';
import { current } from '../state.ts';

export class File extends Blob {
  readonly name: string;
  readonly lastModified: number;

  constructor(parts: Iterable<unknown>, name: string, options?: { type?: string; lastModified?: number }) {
    super(parts, options);
    this.name = String(name);
    this.lastModified = options?.lastModified ?? Date.now();
  }

  override get [Symbol.toStringTag](): string {
    return 'File';
  }
}

type Entry = readonly [name: string, value: string | File];

function entryOf(name: string, value: unknown, filename?: string): Entry {
  if (!(value instanceof Blob)) return [String(name), String(value)];
  if (value instanceof File && filename === undefined) return [String(name), value];
  return [String(name), new File([value], filename ?? 'blob', { type: value.type })];
}

export class FormData {
  #entries: Entry[] = [];

  append(name: string, value: unknown, filename?: string): void {
    this.#entries.push(entryOf(name, value, filename));
  }

  set(name: string, value: unknown, filename?: string): void {
    const at = this.#entries.findIndex(([each]) => each === String(name));
    this.delete(name);
    this.#entries.splice(at < 0 ? this.#entries.length : at, 0, entryOf(name, value, filename));
  }

  delete(name: string): void {
    this.#entries = this.#entries.filter(([each]) => each !== String(name));
  }

  getAll(name: string): (string | File)[] {
    return this.#entries.filter(([each]) => each === String(name)).map(([, value]) => value);
  }

  get(name: string): string | File | null {
    return this.getAll(name)[0] ?? null;
  }

  has(name: string): boolean {
    return this.get(name) !== null;
  }

  *entries(): Generator<Entry> {
    for (const [name, value] of this.#entries) yield [name, value];
  }

  *keys(): Generator<string> {
    for (const [name] of this.#entries) yield name;
  }

  *values(): Generator<string | File> {
    for (const [, value] of this.#entries) yield value;
  }

  forEach(visit: (value: string | File, name: string, form: this) => void, receiver?: unknown): void {
    for (const [name, value] of this.#entries) visit.call(receiver, value, name, this);
  }

  [Symbol.iterator](): Generator<Entry> {
    return this.entries();
  }
}

/** Encodes a form as `multipart/form-data` (RFC 7578). */
export function multipartOf(form: FormData): readonly [BodySource | null, type: string] {
  const boundary = `----formdata-undici-0${String(Math.floor(current.port.random() * 1e11)).padStart(11, '0')}`;
  const lines = (text: string) => text.replace(/\r\n?|\n/g, '\r\n');
  const quoted = (text: string) => `"${text.replace(/["\r\n]/g, encodeURIComponent)}"`;
  const parts = [...form].flatMap(([name, value]) => {
    const head = `--${boundary}\r\nContent-Disposition: form-data; name=${quoted(lines(name))}`;
    if (typeof value === 'string') return `${head}\r\n\r\n${lines(value)}\r\n`;
    const type = value.type || 'application/octet-stream';
    return [`${head}; filename=${quoted(value.name)}\r\nContent-Type: ${type}\r\n\r\n`, value, '\r\n'];
  });
  const [source] = BodySource.of(new Blob([...parts, `--${boundary}--\r\n`]));
  return [source, `multipart/form-data; boundary=${boundary}`];
}
