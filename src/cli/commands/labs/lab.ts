import { join } from 'node:path';
import { invocation } from '../../../core/base/text/commands.ts';
import { quoted } from '../../../report/reproduce.ts';
import { type CreateLabOptions, createLab } from '../../../tools/labs/node/create-lab.ts';
import { bundledLabs } from '../../../tools/labs/node/lab.ts';
import { type ExitCode, exitCode } from '../../exit-code.ts';
import { warn } from '../../output/terminal.ts';

/** `splitbrain lab`: creates the folder for a programming lab. */
export function labCommand(name: string, flags: CreateLabOptions): ExitCode {
  const { directory, submit } = createLab(name, flags);
  warn(`Wrote ${directory}. Read ${join(directory, 'README.md')}, then edit ${submit.join(' and ')}.`);
  const lab = bundledLabs().includes(name) ? '' : ` --lab ${quoted(name)}`;
  warn(`To see your points, run: ${invocation.program} grade ${quoted(directory)}${lab}`);
  return exitCode.pass;
}
