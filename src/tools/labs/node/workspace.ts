import { execFile, spawnSync } from 'node:child_process';
import { accessSync, constants, copyFileSync, existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { makeDirectory } from '../../../io/sink.ts';
import { filesIn, type Lab, labFiles } from './lab.ts';

/** The submission cannot run, and scores no points. */
export class SubmissionError extends Error {}

const SOURCE_FILE = /\.([cm]?[jt]s|py|go)$/;
const TOOL_FOLDER = /^(\.|__MACOSX$|node_modules$)/;
const MAX_BYTES = 10 * 2 ** 20;
const BUILD_LIMIT_MS = 300_000;

/** Returns the folder, its only subfolder, and so on, because a student may submit an archive of the whole folder. */
export function nestedFolders(folder: string): readonly string[] {
  try {
    const inner = readdirSync(folder, { withFileTypes: true }).filter((each) => each.isDirectory());
    const [only, other] = inner.filter(({ name }) => !TOOL_FOLDER.test(name));
    return only === undefined || other !== undefined ? [folder] : [folder, ...nestedFolders(join(folder, only.name))];
  } catch {
    // `submittedFiles` reports the error in the row of this submission.
    return [folder];
  }
}

/** @throws SubmissionError if a folder or a wanted file cannot be read */
export function submittedFiles(folder: string, isWanted: (file: string) => boolean): ReadonlyMap<string, string> {
  try {
    const files = new Map(filesIn(folder).filter(([file]) => isWanted(file)));
    for (const source of files.values()) accessSync(source, constants.R_OK);
    return files;
  } catch (error) {
    const { path, code } = error as NodeJS.ErrnoException;
    throw new SubmissionError(`Cannot read ${path} (${code}). Check its permissions, and that its name is UTF-8.`);
  }
}

export function solutionFolder(lab: Lab, folder: string): string {
  return nestedFolders(folder).find((each) => languageOf(lab, each) !== null) ?? folder;
}

/** Returns the first of the lab's languages for which the folder contains a submitted file. */
export function languageOf(lab: Lab, folder: string): string | null {
  const found = Object.entries(lab.languages).find(([, { submit }]) =>
    submit.some((file) => existsSync(join(folder, file))),
  );
  return found?.[0] ?? null;
}

/**
 * Returns the source of each file to grade, by relative path: the submission's source files and the lab's own version of
 * everything else, so that edits to scenarios or to the protocol definition have no effect.
 */
export function gradedFiles(lab: Lab, language: string, folder: string): ReadonlyMap<string, string> {
  const { submit } = lab.languages[language]!;
  const submitted = submittedFiles(folder, (file) => SOURCE_FILE.test(file) || submit.includes(file));
  if (!submit.some((file) => submitted.has(file))) throw new SubmissionError(`${submit[0]} is not a regular file.`);
  if (submitted.values().reduce((sum, file) => sum + statSync(file).size, 0) > MAX_BYTES)
    throw new SubmissionError('The source files are larger than 10 MB in total.');
  return new Map([...submitted, ...[...labFiles(lab, language)].filter(([file]) => !submit.includes(file))]);
}

export function copyFiles(files: ReadonlyMap<string, string>, directory: string): void {
  for (const [file, source] of files) {
    makeDirectory(dirname(join(directory, file)));
    copyFileSync(source, join(directory, file));
  }
}

/** Returns true if commands behave in the folder as they do in a copy of the files. */
export function hasSameFiles(files: ReadonlyMap<string, string>, folder: string): boolean {
  const present = new Map(filesIn(folder));
  const read = (path: string) => readFileSync(path, 'utf8').replaceAll('\r\n', '\n');
  try {
    return [...files].every(
      ([file, source]) => file.endsWith('.md') || (present.has(file) && read(present.get(file)!) === read(source)),
    );
  } catch {
    return false;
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
