import { createReadStream, statSync } from 'node:fs';
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { invocation } from '../../../core/base/text/commands.ts';
import { HistoryProblem } from '../../../core/histories/problem.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { EncodingProblem, TextReader } from '../../../io/text-file.ts';
import { hasRoom } from '../../../io/v8.ts';
import { migrate } from '../../../operations/store/migrations/formats.ts';
import { withCauses } from '../misreading.ts';
import { historyError } from '../options.ts';
import type { ChooseTaker } from '../readers/first-events.ts';
import type { HistoryFile } from '../readers/normalise/normaliser.ts';
import { HistoryReader } from '../readers/reader.ts';

/**
 * Streams a history, which may be gzipped and larger than memory. `-` is standard input.
 *
 * @param choose receives the first events of the history, and returns the consumer for all events
 * @param onBytes receives the number of bytes read so far and the total size, which is null if unknown
 * @param stdin the contents of standard input, if another process has read them
 * @throws UsageError naming the file and line if the input is not a history
 */
export async function readHistoryFile(
  file: string,
  choose: ChooseTaker,
  onBytes: (read: number, of: number | null) => void,
  stdin?: Uint8Array,
): Promise<HistoryFile> {
  const reader = new HistoryReader(choose);
  const text = new TextReader();
  const { stream, size } = stdin === undefined ? open(file) : { stream: Readable.from([stdin]), size: stdin.length };
  let read = 0;
  const counted = async function* () {
    for await (const chunk of stream as AsyncIterable<Buffer>) {
      read += chunk.length;
      // Switches the garbage collector to its memory-saving mode once the heap is large.
      hasRoom(Number.POSITIVE_INFINITY);
      onBytes(read, size);
      yield chunk;
    }
  };
  try {
    for await (const chunk of unpacked(counted(), file)) reader.read(text.read(chunk));
    reader.read(text.end());
    reader.end();
  } catch (error) {
    if (error instanceof UsageError) throw reader.file.format === null ? error : withCauses(error, reader.file);
    if (error instanceof EncodingProblem) throw error.in(file);
    if (error instanceof HistoryProblem) throw withCauses(refusal(file, error), reader.file);
    throw new UsageError(`Cannot read ${file}: ${(error as Error).message}.`);
  }
  return reader.file;
}

function open(file: string): { readonly stream: NodeJS.ReadableStream; readonly size: number | null } {
  if (file === '-') return { stream: process.stdin, size: null };
  const stats = statSync(file);
  return { stream: createReadStream(file, { highWaterMark: 2 ** 20 }), size: stats.isFile() ? stats.size : null };
}

/** Binary formats: how to recognise each, and how to convert it to a history. */
const binaries: readonly {
  readonly isIt: (start: string, file: string) => boolean;
  readonly name: string;
  readonly remedy: (file: string) => string;
}[] = [
  { isIt: startsWith('4a455053454e'), name: 'a Jepsen test archive', remedy: fromJepsen('load-jepsen-file') },
  {
    isIt: (_, file) => /\.fressian$/i.test(file),
    name: 'encoded in Fressian',
    remedy: fromJepsen('load-fressian-file'),
  },
  { isIt: startsWith('28b52ffd'), name: 'compressed with zstd', remedy: unpackedBy('zstd -dc') },
  { isIt: startsWith('fd377a585a00'), name: 'compressed with xz', remedy: unpackedBy('xz -dc') },
  { isIt: startsWith('425a68'), name: 'compressed with bzip2', remedy: unpackedBy('bzip2 -dc') },
  { isIt: startsWith('504b0304'), name: 'a zip archive', remedy: unpackedBy('unzip -p') },
];

function startsWith(magic: string): (start: string) => boolean {
  return (start) => start.startsWith(magic);
}

function unpackedBy(command: string): (file: string) => string {
  return (file) => `Read it with: ${command} ${file} | ${invocation.program} check -`;
}

function fromJepsen(load: string): (file: string) => string {
  return (file) => {
    const print = `(require 'jepsen.store) (run! prn (:history (jepsen.store/${load} \\"${file}\\")))`;
    return (
      "Jepsen also writes the history as text, to history.edn in the same directory. To create that file, run this in the test's directory:\n" +
      `  lein run -m clojure.main -e "${print}" > history.edn`
    );
  };
}

/** The bytes of a history, decompressed if it is gzipped. */
async function* unpacked(stream: AsyncGenerator<Buffer>, file: string): AsyncGenerator<Buffer> {
  const { value: first, done } = await stream.next();
  if (done === true) return;
  const whole = async function* () {
    yield first;
    yield* stream;
  };
  if (first[0] === 0x1f && first[1] === 0x8b) {
    yield* pipeline(Readable.from(whole()), createGunzip(), () => undefined) as AsyncIterable<Buffer>;
    return;
  }
  refuseBinary(first, file);
  yield* whole();
}

function refuseBinary(first: Buffer, file: string): void {
  const start = first.toString('hex', 0, 8);
  const binary = binaries.find(({ isIt }) => isIt(start, file));
  if (binary !== undefined)
    throw new UsageError(`${file} is not a text file: it is ${binary.name}.`, binary.remedy(file));
}

function refusal(file: string, { line, message, text }: HistoryProblem): UsageError {
  if (text?.startsWith('{"schemaVersion":')) migrate(JSON.parse(text), [], file);
  return historyError(file, line, message, text);
}
