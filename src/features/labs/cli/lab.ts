import { join } from 'node:path';
import { type ExitCode, exitCode } from '../../../cli-kit/exit-code.js';
import { warn } from '../../../cli-kit/terminal.js';
import { quoted } from '../../../report/reproduce.js';
import { invocation } from '../../../text/commands.js';
import { type CreateLabOptions, createLab } from '../node/create-lab.js';
import { bundledLabs } from '../node/lab.js';

/** `splitbrain lab`: creates the folder for a programming lab. */
export function labCommand(name: string, flags: CreateLabOptions): ExitCode {
  const { directory, submit } = createLab(name, flags);
  warn(`Wrote ${directory}. Read ${join(directory, 'README.md')}, then edit ${submit.join(' and ')}.`);
  const lab = bundledLabs().includes(name) ? '' : ` --lab ${quoted(name)}`;
  warn(`To see your points, run: ${invocation.program} grade ${quoted(directory)}${lab}`);
  return exitCode.pass;
}
