import { execFile, spawnSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, statSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { filesIn, type Lab, labFiles } from './lab.js';

/** The submission cannot run, and scores no points. */
export class SubmissionError extends Error {}

const SOURCE_FILE = /\.([cm]?[jt]s|py|go)$/;
const MAX_BYTES = 10 * 2 ** 20;
const BUILD_LIMIT_MS = 300_000;

/** Returns the first of the lab's languages for which the folder contains a submitted file. */
export function languageOf(lab: Lab, folder: string): string | null {
  const found = Object.entries(lab.languages).find(([, { submit }]) =>
    submit.some((file) => existsSync(join(folder, file))),
  );
  return found?.[0] ?? null;
}

/**
 * Fills an empty directory with the submission's source files and the lab's own version of everything else, so that edits
 * to scenarios or to the protocol definition have no effect.
 */
export function fillWorkspace(workspace: string, lab: Lab, language: string, folder: string): void {
  const { submit } = lab.languages[language]!;
  const submitted = new Map(filesIn(folder).filter(([file]) => SOURCE_FILE.test(file) || submit.includes(file)));
  const missing = submit.find((file) => !submitted.has(file));
  if (missing !== undefined) throw new SubmissionError(`${missing} is missing, or is not a regular file.`);
  if ([...submitted.values()].reduce((sum, file) => sum + statSync(file).size, 0) > MAX_BYTES)
    throw new SubmissionError('The source files are larger than 10 MB in total.');
  const provided = [...labFiles(lab, language)].filter(([file]) => !submit.includes(file));
  for (const [file, source] of new Map([...submitted, ...provided])) {
    mkdirSync(dirname(join(workspace, file)), { recursive: true });
    copyFileSync(source, join(workspace, file));
  }
}

/** Runs the language's build command in the workspace. */
export function build(workspace: string, [program, ...args]: readonly string[], signal?: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    execFile(program!, args, { cwd: workspace, timeout: BUILD_LIMIT_MS, signal }, (error) => {
      if (error === null) resolve();
      else reject(new SubmissionError(error.message.trim().slice(0, 4000)));
    });
  });
}

/**
 * Returns the environment of a grader process. Version managers such as pyenv replace `python3` with a script that takes
 * several times longer to start than Python itself, so the real interpreter comes first in the PATH.
 */
export function environmentFor(language: string): NodeJS.ProcessEnv {
  if (language !== 'python') return process.env;
  const { status, stdout } = spawnSync('python3', ['-I', '-c', 'import sys; print(sys.executable)'], {
    encoding: 'utf8',
  });
  if (status !== 0 || stdout.trim() === '') return process.env;
  return { ...process.env, PATH: `${dirname(stdout.trim())}${delimiter}${process.env.PATH}` };
}
