import { readFileSync } from 'node:fs';
import { TextDecoder } from 'node:util';
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js';
import { invocation } from '../core/base/text/commands.ts';
import { UsageError } from '../core/options/usage-error.ts';
import { noSuchFile } from './files.ts';
import { declareInputs } from './input-guard.ts';

/** The input is not valid in its encoding. */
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
    return new UsageError(
      `${place}:${this.line}: ${this.message}.`,
      'Save the file as UTF-8, or as UTF-16 with a byte order mark.',
    );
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
    const text = new TextReader().read(readFileSync(file), { isLast: true });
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

/** Decodes a stream of bytes: UTF-16 if it has such a byte order mark, and otherwise UTF-8. */
export class TextReader {
  private decoder: TextDecoder | null = null;
  private lines = 0;

  /**
   * @param chunk the first must contain the whole byte order mark
   * @throws EncodingProblem if the bytes are not text
   */
  read(chunk: Uint8Array, { isLast = false } = {}): string {
    this.decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8', { fatal: true });
    const text = this.decoded(this.decoder, chunk, isLast);
    this.refuseZeros(text);
    for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) this.lines += 1;
    return text;
  }

  end(): string {
    return this.read(new Uint8Array(0), { isLast: true });
  }

  private decoded(decoder: TextDecoder, chunk: Uint8Array, isLast: boolean): string {
    try {
      return decoder.decode(chunk, { stream: !isLast });
    } catch {
      // The chunk may begin inside a character, whose rest is no error.
      const text = new TextDecoder(decoder.encoding).decode(chunk).replace(/^\uFFFD+/, '');
      this.refuseZeros(text);
      throw new EncodingProblem(decoder.encoding === 'utf-8' ? 'UTF-8' : 'UTF-16', this.lineOf(text, '\uFFFD'));
    }
  }

  private refuseZeros(text: string): void {
    const cause = 'text: it has a zero byte, as UTF-32 has, or UTF-16 without a byte order mark';
    if (text.includes('\0')) throw new EncodingProblem(cause, this.lineOf(text, '\0'));
  }

  private lineOf(text: string, character: string): number {
    return this.lines + text.slice(0, Math.max(0, text.indexOf(character))).split('\n').length;
  }
}

/** Decodes bytes that need not be valid, such as the start of a file. */
export function decodeLeniently(bytes: Uint8Array): string {
  return legacyHookDecode(bytes);
}
