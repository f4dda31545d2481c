import module from 'node:module';
import { basename, delimiter, join, resolve } from 'node:path';
import { invocation, PROGRAM, quoted } from '../core/base/text/commands.ts';
import { packageRoot } from './package-root.ts';

/** How each package manager starts the copy of splitbrain that a project has installed. */
const PROJECT_COMMANDS: Readonly<Record<string, string>> = {
  npm: PROGRAM,
  pnpm: 'pnpm exec splitbrain',
  yarn: 'yarn splitbrain',
};

/** Yarn 1 starts a program in the project's root, so it would not find a file after `cd`. */
export function programInSubdirectory(): string {
  const isYarn1 = process.env.npm_config_user_agent?.startsWith('yarn/1.');
  return isYarn1 && invocation.program === PROJECT_COMMANDS.yarn ? PROGRAM : invocation.program;
}

/** Returns the words that start this command line again, in the way that the user started it. */
export function startedAs(): string {
  // The recipes in ci/ set this variable, because their logs are read on another machine.
  if (process.env.SPLITBRAIN_RECIPE) return PROGRAM;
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
