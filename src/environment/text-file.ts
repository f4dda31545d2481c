import { isUtf8 } from 'node:buffer';
import { readFileSync } from 'node:fs';
import { TextDecoder } from 'node:util';
import { UsageError } from '../options/usage-error.js';
import { invocation } from '../text/commands.js';
import { noSuchFile } from './files.js';
import { declareInputs } from './input-guard.js';

const NOTHING = Buffer.alloc(0);
const LINE_END = 10;

/** The input is not valid in the encoding detected from its first bytes. */
export class EncodingProblem extends Error {
  /** The 1-based line number. */
  readonly line: number;

  constructor(encoding: string, line: number) {
    super(`this line is not valid ${encoding}`);
    this.line = line;
  }

  /** Converts the problem to a usage error that names the file. */
  in(file: string): UsageError {
    const place = file === '-' ? 'standard input' : file;
    return new UsageError(`${place}:${this.line}: ${this.message}.`, 'Save the file as UTF-8 or UTF-16.');
  }
}

/**
 * Reads a whole text file and removes any byte order mark.
 * @throws UsageError if the file is missing or is not text
 * @throws ReplacedInput if the command would write the file
 */
export function readText(file: string, hintIfMissing = hintFor(file)): string {
  declareInputs([file]);
  try {
    const encoding = new Encoding();
    const text = textOf(Buffer.concat([encoding.recode(readFileSync(file)), encoding.end()]), 0);
    // YAML allows classic Mac OS line endings, but the parser does not support them.
    return text.includes('\n') ? text : text.replaceAll('\r', '\n');
  } catch (error) {
    if (error instanceof EncodingProblem) throw error.in(file);
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') throw noSuchFile(file, hintIfMissing);
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}.`);
  }
}

function hintFor(missing: string): string | undefined {
  return /\.json$/i.test(missing)
    ? `To create a report, run: ${invocation.program} run --reporter json=FILE`
    : undefined;
}

/** Decodes a stream of bytes incrementally. Its methods throw `EncodingProblem` on invalid input. */
export class TextReader {
  private readonly encoding = new Encoding();
  /** The first bytes of a character that continues in the next chunk. */
  private rest: Buffer = NOTHING;
  private lines = 0;

  read(chunk: Buffer): string {
    const recoded = this.encoding.recode(chunk);
    const bytes = this.rest.length === 0 ? recoded : Buffer.concat([this.rest, recoded]);
    const end = endOfCharacters(bytes);
    this.rest = bytes.subarray(end);
    return this.textOf(bytes.subarray(0, end));
  }

  end(): string {
    return this.read(this.encoding.end()) + this.textOf(this.rest);
  }

  private textOf(bytes: Buffer): string {
    const text = textOf(bytes, this.lines);
    for (let at = bytes.indexOf(LINE_END); at >= 0; at = bytes.indexOf(LINE_END, at + 1)) this.lines += 1;
    return text;
  }
}

/** Returns the offset after the last complete UTF-8 character. */
function endOfCharacters(bytes: Buffer): number {
  for (let back = 1; back <= Math.min(3, bytes.length); back += 1) {
    const byte = bytes[bytes.length - back]!;
    // Continuation bytes start with the bits 10. A leading byte encodes the length of the sequence.
    if (byte >= 0xc0) return bytes.length - ((byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) > back ? back : 0);
    if (byte < 0x80) break;
  }
  return bytes.length;
}

/** Decodes UTF-8. `before` is the number of preceding lines, for error positions. */
function textOf(bytes: Buffer, before: number): string {
  if (isUtf8(bytes)) return bytes.toString('utf8');
  let line = before + 1;
  for (let start = 0; ; line += 1) {
    const end = bytes.indexOf(LINE_END, start);
    if (end < 0 || !isUtf8(bytes.subarray(start, end))) throw new EncodingProblem('UTF-8', line);
    start = end + 1;
  }
}

/**
 * Transcodes bytes to UTF-8. As in YAML and JSON, the encoding is detected from a byte order mark or from the zeros in
 * the first four bytes.
 */
class Encoding {
  /** Buffers the first bytes until the encoding can be detected. This field is null after detection. */
  private head: Buffer | null = NOTHING;
  private decoder: TextDecoder | null = null;
  private lines = 0;

  recode(chunk: Buffer): Buffer {
    if (this.head === null) return this.decoded(chunk, true);
    this.head = this.head.length === 0 ? chunk : Buffer.concat([this.head, chunk]);
    return this.head.length < 4 ? NOTHING : this.begin();
  }

  end(): Buffer {
    const begun = this.head === null ? NOTHING : this.begin();
    return Buffer.concat([begun, this.decoded(NOTHING, false)]);
  }

  private begin(): Buffer {
    const bytes = this.head!;
    this.head = null;
    const first = bytes.toString('hex', 0, 4);
    if (/^(fffe0000|0000feff|000000..|..000000)$/.test(first))
      throw new EncodingProblem('UTF-8: the file is encoded as UTF-32', 1);
    const name = /^(fffe|(?!00)..00)/.test(first) ? 'utf-16le' : /^(feff|00(?!00))/.test(first) ? 'utf-16be' : null;
    if (name !== null) this.decoder = new TextDecoder(name, { fatal: true });
    return this.decoded(first.startsWith('efbbbf') ? bytes.subarray(3) : bytes, true);
  }

  private decoded(bytes: Buffer, stream: boolean): Buffer {
    const { decoder } = this;
    if (decoder === null) return bytes;
    try {
      const text = decoder.decode(bytes, { stream });
      this.lines += text.split('\n').length - 1;
      return Buffer.from(text);
    } catch {
      const [right = ''] = new TextDecoder(decoder.encoding).decode(bytes).split('\u{FFFD}', 1);
      throw new EncodingProblem('UTF-16', this.lines + right.split('\n').length);
    }
  }
}
