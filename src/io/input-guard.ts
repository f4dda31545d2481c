import { realpathSync, statSync } from 'node:fs';
import { streamNamed } from './stream-names.ts';

/**
 * An output of the command is also one of its inputs. This is not a `UsageError`, because loaders report those as
 * problems of one file and continue.
 */
export class ReplacedInput extends Error {
  constructor(input: string, output: string) {
    const subject = input === output ? 'The output' : `The output ${output}`;
    super(`${subject} would overwrite ${input}, which this command reads.\nWrite the output to another file.`);
    this.name = 'ReplacedInput';
  }
}

/**
 * The files of the current command, or null in the library. A command finds some inputs only as it loads others, so
 * each file is compared with those that are known so far.
 */
let command: { readonly inputs: Set<string>; readonly outputs: Set<string> } | null = null;

export function guardInputs(): void {
  command = { inputs: new Set(), outputs: new Set() };
}

export function isGuardingInputs(): boolean {
  return command !== null;
}

/** @throws ReplacedInput if the command would write one of these files */
export function declareInputs(files: readonly string[]): void {
  if (command === null) return;
  for (const file of files) command.inputs.add(file);
  refuseReplacing(files, [...command.outputs]);
}

/** @throws ReplacedInput if the command reads one of these files */
export function declareOutputs(files: readonly string[]): void {
  if (command === null) return;
  for (const file of files) command.outputs.add(file);
  refuseReplacing([...command.inputs], files);
}

/** @throws ReplacedInput if an output is one of the inputs, under any name */
export function refuseReplacing(inputs: readonly string[], outputs: readonly string[]): void {
  for (const output of outputs) {
    const input = replacedBy(output, inputs);
    if (input !== undefined) throw new ReplacedInput(input, output);
  }
}

/** Returns the input that an output would replace, if any. */
export function replacedBy(output: string, inputs: readonly string[]): string | undefined {
  const identity = streamNamed(output) === null ? identityOf(output) : null;
  return identity === null ? undefined : inputs.find((input) => identityOf(input) === identity);
}

/** Returns the same text for every name of a regular file, and null for anything else. */
function identityOf(file: string): string | null {
  try {
    const stats = statSync(file, { bigint: true });
    if (!stats.isFile()) return null;
    // Some network drives do not number their files.
    return stats.ino === 0n ? realpathSync(file) : `${stats.dev} ${stats.ino}`;
  } catch {
    return null;
  }
}
