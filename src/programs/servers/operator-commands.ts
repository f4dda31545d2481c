import type { OperatorCommand } from '../../core/sim/process/programs.ts';
import { ProgramError } from '../shared/errors.ts';
import { LogCapture } from '../shared/log-capture.ts';
import type { GuestContext, ProcessRequest } from './guest.ts';

const SHELL = '/bin/sh';

/** Follows the commands that `exec` faults run beside one server. */
export class OperatorCommands {
  /** The first line of each command that has not ended. */
  readonly running: string[] = [];
  private failure: ProgramError | null = null;

  requestFor(command: OperatorCommand, { name, log }: GuestContext): ProcessRequest {
    const title = [command].flat().join(' ').replace(/\n.*/s, ' …');
    const output = new LogCapture((bytes) => log.write(bytes));
    this.running.push(title);
    return {
      // The shell also starts a list of arguments, because it searches the node's own PATH.
      args: typeof command === 'string' ? [SHELL, '-ec', command] : [SHELL, '-c', 'exec "$@"', 'sh', ...command],
      write: (bytes) => output.write(bytes),
      onExit: ({ code, message }) => {
        this.running.splice(this.running.indexOf(title), 1);
        if (code === 0) return;
        const printed = output.excerpt().map((line) => `  ${line}`);
        const lines = [
          `The command '${title}' on ${name} ${message}.`,
          ...printed,
          "If it may fail, end it with '|| true'.",
        ];
        this.failure ??= new ProgramError(lines.join('\n'), `the command '${title}' ${message}`);
      },
    };
  }

  /** @throws ProgramError if a command has failed */
  check(): void {
    if (this.failure !== null) throw this.failure;
  }
}
