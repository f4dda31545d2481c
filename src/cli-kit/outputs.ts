import { closeSync, existsSync, openSync, rmSync } from 'node:fs';
import { resolve } from 'node:path';
import { FileSink, reasonOf, type Sink, writeChunks, writeFileAtomically } from '../environment/sink.js';
import { OutputError } from '../environment/write-all.js';
import { UsageError } from '../options/usage-error.js';
import { type StandardStream, warn, writeTo } from './terminal.js';

/** Where an output goes: a file, or a standard stream if `file` is null. */
export interface Destination {
  readonly file: string | null;
  readonly stream: 'output' | 'error';
}

/** The file name that means standard output. */
export const STANDARD_OUTPUT = '-';

/** The file extensions of scenarios and protocols. An output file with such an extension is probably a typo. */
const source = /\.(ya?ml|[cm]?[jt]sx?)$/i;

/**
 * Checks that every file can be written before the work starts. Changes no file, and refuses to overwrite one that
 * looks like a scenario or a protocol.
 *
 * @throws UsageError naming the file and the reason
 */
export function checkWritable(files: readonly string[]): void {
  const paths = files.map((file) => resolve(file));
  const twice = files.find((_, index) => paths.indexOf(paths[index]!) !== index);
  if (twice !== undefined)
    throw new UsageError(`${twice} would be written twice.`, 'Use a separate file for each output.');
  for (const file of files) {
    if (file === STANDARD_OUTPUT) continue;
    const existed = existsSync(file);
    if (existed && source.test(file)) {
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
}

/** @throws UsageError if an output would replace a report that is being compared */
export function refuseOverwriting(inputs: readonly string[], outputs: readonly Destination[]): void {
  const input = inputs.find((path) => outputs.some(({ file }) => file !== null && resolve(file) === resolve(path)));
  if (input !== undefined)
    throw new UsageError(
      `The output would overwrite ${input}, which is one of the reports being compared.`,
      'Write the report to another file.',
    );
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

export function sinkFor({ file, stream }: Destination): Sink {
  if (file !== null) return new FileSink(file);
  return streamSink(stream === 'output' ? process.stdout : process.stderr);
}

/** Writes a finished output to a file, or to standard output if the name is `-`. */
export async function writeOutput(file: string, chunks: Iterable<string>): Promise<void> {
  if (file === STANDARD_OUTPUT) await writeChunks(streamSink(process.stdout), chunks);
  else await writeFileAtomically(file, chunks);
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
