import module from 'node:module';
import { basename, delimiter, join, resolve } from 'node:path';
import { PROGRAM, quoted } from '../text/commands.js';
import { packageRoot } from './package-root.js';

/** How each package manager starts the copy of splitbrain that a project has installed. */
const PROJECT_COMMANDS: Readonly<Record<string, string>> = {
  npm: PROGRAM,
  pnpm: 'pnpm exec splitbrain',
  yarn: 'yarn splitbrain',
};

/** A report may have wrapped its line between the two words. */
const PRINTED_PROGRAM = /\bnpx( |\n *)splitbrain(?![\w@-])/g;

/** Makes the commands in a text for the terminal start with `program`. Stored text keeps `npx splitbrain`. */
export function withProgram(text: string, program: () => string): string {
  return text.replace(PRINTED_PROGRAM, (printed, gap: string) => {
    const command = program();
    return command === PROGRAM ? printed : `${gap === ' ' ? '' : gap}${command}`;
  });
}

/** Returns the words that start this command line again, in the way that the user started it. */
export function startedAs(): string {
  const { npm_lifecycle_event: event, npm_lifecycle_script: command = '' } = process.env;
  const script = process.argv[1] ?? '';
  // npx keeps a package that it was given by path or URL in `_npx`, and would not find it again by its name.
  if (event === 'npx' && /^"?splitbrain\b/.test(command) && !script.includes('_npx')) return PROGRAM;
  // A package manager puts its directory `.bin` in PATH only while the command runs.
  const lasting = (process.env.PATH ?? '').split(delimiter).filter((directory) => basename(directory) !== '.bin');
  const isInPath = lasting.some((directory) => join(directory, 'splitbrain') === script);
  return projectCommand() ?? (isInPath ? 'splitbrain' : `${quoted(process.argv0)} ${quoted(script)}`);
}

/** If a package manager has started this process in a project that has this copy of splitbrain, returns its command. */
export function projectCommand(): string | undefined {
  const manager = process.env.npm_config_user_agent?.split('/')[0] ?? '';
  try {
    const installed = module.createRequire(resolve('package.json')).resolve('splitbrain/package.json');
    return installed === join(packageRoot(), 'package.json') ? PROJECT_COMMANDS[manager] : undefined;
  } catch {
    return undefined;
  }
}
