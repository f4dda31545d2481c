import { closeSync, existsSync, openSync, realpathSync, rmSync, writeSync } from 'node:fs';
import { resolve } from 'node:path';
import { type TextKind, withoutSecrets } from '../../core/base/text/secrets.ts';
import { UsageError } from '../../core/options/usage-error.ts';
import { isFile } from '../../io/files.ts';
import { withoutHome } from '../../io/home.ts';
import { declareOutputs } from '../../io/input-guard.ts';
import { fileSink, reasonOf, type Sink, writeChunks } from '../../io/sink.ts';
import { streamNamed } from '../../io/stream-names.ts';
import { OutputError } from '../../io/write-all.ts';
import { type StandardStream, warn, writeTo } from './terminal.ts';

/** Where an output goes: a file, or a standard stream if `file` is null. */
export interface Destination {
  readonly file: string | null;
  readonly stream: 'output' | 'error';
}

/** The file name that means standard output. */
export const STANDARD_OUTPUT = '-';

const DESCRIPTORS = { output: 1, error: 2 } as const;

/** The file extensions of scenarios and protocols. An output file with such an extension is probably a typo. */
const source = /\.(ya?ml|[cm]?[jt]sx?|py|go)$/i;

/**
 * Checks that every file can be written before the work starts. Changes no file, and refuses to overwrite an input of
 * the command, or a file that looks like a scenario or a protocol.
 *
 * @param updates those of the files that may replace an input, because they keep all that it holds
 * @throws UsageError naming the file and the reason
 * @throws ReplacedInput
 */
export function checkWritable(files: readonly string[], updates: readonly string[] = []): void {
  const paths = files.map((file) => resolve(file));
  const twice = files.find((_, index) => paths.indexOf(paths[index]!) !== index);
  if (twice !== undefined)
    throw new UsageError(`${twice} would be written twice.`, 'Use a separate file for each output.');
  for (const file of files.filter((each) => each !== STANDARD_OUTPUT)) {
    const descriptor = streamNamed(file);
    if (descriptor === null) checkFile(file);
    else checkStream(file, descriptor);
    if (!updates.includes(file)) declareOutputs([file]);
  }
}

function checkFile(file: string): void {
  const existed = existsSync(file);
  if (isFile(file) && [file, realpathSync(file)].some((name) => source.test(name))) {
    throw new UsageError(
      `${file} looks like a scenario or a protocol, and would be overwritten.`,
      'Choose a different file.',
    );
  }
  try {
    closeSync(openSync(file, 'a'));
    if (!existed) rmSync(file);
  } catch (error) {
    throw new UsageError(`Cannot write ${file}: ${reasonOf(error, file)}.`);
  }
}

function checkStream(name: string, descriptor: number): void {
  try {
    writeSync(descriptor, '');
  } catch (error) {
    // Any other error, such as a closed pipe, is handled when the output is written.
    if (['EBADF', 'EINVAL'].includes((error as NodeJS.ErrnoException).code ?? ''))
      throw new UsageError(`Cannot write ${name}: that descriptor is not open for writing.`);
  }
}

/** Standard output or standard error, with backpressure. */
function streamSink(stream: StandardStream): Sink {
  return {
    async write(text) {
      if (text === '' || writeTo(stream, text) || stream.destroyed || stream.writableEnded) return;
      await new Promise<void>((resolve) => {
        const done = () => {
          // If the reader has closed the pipe, the stream never emits `drain`.
          for (const event of ['drain', 'error', 'close']) stream.off(event, done);
          resolve();
        };
        for (const event of ['drain', 'error', 'close']) stream.on(event, done);
      });
    },
    close: () => {},
  };
}

/** Returns a sink that masks secrets. A file or a document is passed on, so it also gets `~` for the home directory. */
export function sinkFor(destination: Destination): Sink {
  const sink = verbatimSink(destination);
  let kind: TextKind | undefined;
  return {
    write(text) {
      if (text !== '') kind ??= /^\s*[{[<]/.test(text) ? 'structured' : 'plain';
      const masked = withoutSecrets(text, kind);
      return sink.write(destination.file === null && kind === 'plain' ? masked : withoutHome(masked));
    },
    close: () => sink.close(),
  };
}

function verbatimSink({ file, stream }: Destination): Sink {
  const descriptor = file === null ? DESCRIPTORS[stream] : streamNamed(file);
  // Node may still hold earlier text for a standard stream, which a direct write would overtake.
  if (descriptor === DESCRIPTORS.output) return streamSink(process.stdout);
  return descriptor === DESCRIPTORS.error ? streamSink(process.stderr) : fileSink(file!);
}

/** Writes a finished output to a file, or to standard output if the name is `-`. */
export function writeOutput(file: string, chunks: Iterable<string>): Promise<void> {
  return writeWith(sinkFor, file, chunks);
}

/** Like `writeOutput`, for a file that is already masked, or whose paths another tool must be able to open. */
export function writeVerbatim(file: string, chunks: Iterable<string>): Promise<void> {
  return writeWith(verbatimSink, file, chunks);
}

async function writeWith(open: typeof sinkFor, file: string, chunks: Iterable<string>): Promise<void> {
  const sink = open({ file: file === STANDARD_OUTPUT ? null : file, stream: 'output' });
  await writeChunks(sink, chunks);
  sink.close();
}

/**
 * Writes one of several outputs: a failure is reported and does not affect the others.
 *
 * @returns whether all was written
 */
export async function attempt(write: () => Promise<void>): Promise<boolean> {
  try {
    await write();
    return true;
  } catch (error) {
    if (!(error instanceof OutputError)) throw error;
    warn(error.text);
    return false;
  }
}
