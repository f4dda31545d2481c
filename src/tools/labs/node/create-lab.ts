import { constants, copyFileSync, existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { UsageError } from '../../../core/options/usage-error.ts';
import { makeDirectory } from '../../../io/sink.ts';
import { labFiles, openLab } from './lab.ts';

/** Options of `createLab`. */
export interface CreateLabOptions {
  /** Default: the lab's first language. */
  readonly language?: string | undefined;
  /** The folder to write. Default: `NAME-lab`. */
  readonly output?: string | undefined;
}

/** The result of `createLab`. */
export interface CreatedLab {
  readonly directory: string;
  /** The files that the student edits. */
  readonly submit: readonly string[];
}

/** Writes a student's folder for a bundled lab or a lab folder. Never overwrites a file. */
export function createLab(nameOrPath: string, options: CreateLabOptions = {}): CreatedLab {
  const lab = openLab(nameOrPath);
  const languages = Object.keys(lab.languages);
  const { language = languages[0]!, output: directory = `${lab.lab}-lab` } = options;
  if (!languages.includes(language)) {
    throw new UsageError(
      `The lab ${lab.lab} is not available in '${language}'.`,
      `Languages: ${languages.join(', ')}.`,
    );
  }
  const files = labFiles(lab, language);
  const { submit } = lab.languages[language]!;
  const missing = submit.find((file) => !files.has(file));
  if (missing !== undefined)
    throw new UsageError(`The lab ${lab.lab} is missing the skeleton file languages/${language}/${missing}.`);
  const taken = files
    .keys()
    .map((file) => join(directory, file))
    .find((file) => existsSync(file));
  if (taken !== undefined)
    throw new UsageError(`${taken} already exists.`, 'Choose a different directory with -o DIRECTORY.');
  for (const [file, source] of files) {
    makeDirectory(dirname(join(directory, file)));
    copyFileSync(source, join(directory, file), constants.COPYFILE_EXCL);
  }
  return { directory, submit };
}
