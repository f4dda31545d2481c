import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import * as v from 'valibot';
import { parse } from 'yaml';
import { UsageError } from '../../../core/options/usage-error.ts';
import { packageRoot } from '../../../io/package-root.ts';
import { readText } from '../../../io/text-file.ts';
import { MANIFEST } from './submission-rules.ts';

const name = v.pipe(v.string(), v.regex(/^[a-z0-9]+(-[a-z0-9]+)*$/, 'expected a name in kebab-case'));
const path = v.pipe(v.string(), v.regex(/^\w[\w.-]*(\/\w[\w.-]*)*$/, 'expected a relative path inside the lab'));
const points = v.pipe(v.number(), v.integer(), v.minValue(1));
const someOf = <Entry extends v.GenericSchema>(entry: Entry) =>
  v.pipe(
    v.record(name, entry),
    v.check((entries) => Object.keys(entries).length > 0, 'expected at least one entry'),
  );

const manifest = v.strictObject({
  lab: name,
  about: v.string(),
  /** The first language is the default. */
  languages: someOf(
    v.strictObject({
      /** The files that students edit. During grading, all other files are taken from the original lab. */
      submit: v.pipe(v.array(path), v.nonEmpty()),
      /** A command that runs before grading, such as a compiler. */
      build: v.optional(v.pipe(v.array(v.string()), v.nonEmpty())),
      /** A folder in `languages/` that replaces the shared files, for languages that need different scenarios. */
      base: v.optional(name),
      /** Files of the bundled client library, by their paths in `clients/LANGUAGE/`. */
      clientFiles: v.optional(v.array(path)),
      /** The default of `--timeout`. */
      timeout: v.optional(v.string()),
      /** Stages that cannot be checked in this language. */
      omit: v.optional(v.array(name)),
    }),
  ),
  /** For each stage, the points awarded for each scenario in `scenarios/`. */
  stages: someOf(someOf(points)),
  /** Scenarios that a submission must pass before the later scenarios of the same stage are run. */
  required: v.optional(v.array(name), []),
  /**
   * The scenarios that also get a search of event orderings, with the number of steps for each kind of search. The
   * variants in `omit` are not searched.
   */
  search: v.optional(
    v.record(
      name,
      v.strictObject({
        reorder: v.optional(points),
        partition: v.optional(points),
        omit: v.optional(v.array(v.string())),
      }),
    ),
    {},
  ),
});

/** A lab: a folder with a manifest, a handout, scenarios, and one skeleton per language in `languages/`. */
export type Lab = v.InferOutput<typeof manifest> & { readonly directory: string };

export function bundledLabs(): readonly string[] {
  return readdirSync(join(packageRoot(), 'labs')).sort();
}

/** Opens a bundled lab by its name, or any other lab by its path. */
export function openLab(given: string): Lab {
  const directory = bundledLabs().includes(given) ? join(packageRoot(), 'labs', given) : given;
  if (!existsSync(join(directory, MANIFEST))) {
    throw new UsageError(
      `There is no lab '${given}'.`,
      `Use one of ${bundledLabs().join(', ')}, or the path of a folder that contains ${MANIFEST}.`,
    );
  }
  const lab = { ...readManifest(directory), directory };
  const names = Object.values(lab.stages).flatMap(Object.keys);
  const unknown = [...lab.required, ...Object.keys(lab.search)].find((each) => !names.includes(each));
  if (unknown !== undefined)
    throw new UsageError(`${join(directory, MANIFEST)}: the scenario ${unknown} is not listed in any stage.`);
  for (const language of Object.keys(lab.languages)) {
    const files = labFiles(lab, language);
    const missing = scenarioFiles(lab, language).find((file) => !files.has(file));
    if (missing !== undefined)
      throw new UsageError(
        `${join(directory, MANIFEST)}: the scenario file ${missing} is missing for the language ${language}.`,
      );
  }
  return lab;
}

export function readManifest(directory: string): v.InferOutput<typeof manifest> {
  const file = join(directory, MANIFEST);
  const parsed = v.safeParse(manifest, parseYaml(file));
  if (parsed.success) return parsed.output;
  const [issue] = parsed.issues;
  throw new UsageError(
    `${file}: ${v.getDotPath(issue) ?? 'top level'}: ${issue.message}.`,
    'See docs/teaching/labs.md.',
  );
}

function parseYaml(file: string): unknown {
  const text = readText(file);
  try {
    return parse(text);
  } catch (error) {
    throw new UsageError(`${file}: ${(error as Error).message}`);
  }
}

/** Returns the source of each file in a student's folder, keyed by the file's relative path. */
export function labFiles({ directory, languages }: Lab, language: string): ReadonlyMap<string, string> {
  const { base, clientFiles = [] } = languages[language]!;
  const filesOf = (folder: string) => {
    const path = join(directory, 'languages', folder);
    return existsSync(path) ? filesIn(path) : [];
  };
  const isShared = (file: string) => (base === undefined ? !file.startsWith('languages/') : file === MANIFEST);
  const shared = filesIn(directory).filter(([file]) => isShared(file));
  const client = clientFiles.map((file) => [file, clientFile(directory, language, file)] as const);
  return new Map([...client, ...shared, ...(base === undefined ? [] : filesOf(base)), ...filesOf(language)]);
}

function clientFile(labDirectory: string, language: string, file: string): string {
  const source = join(packageRoot(), 'clients', language, file);
  if (existsSync(source)) return source;
  throw new UsageError(
    `${join(labDirectory, MANIFEST)}: languages.${language}.clientFiles: splitbrain has no file clients/${language}/${file}.`,
    `Put your own file in languages/${language}/ instead.`,
  );
}

/** Returns the stages that are graded for a language, each with the points for its scenarios. */
export function stagesOf({ stages, languages }: Lab, language: string | null) {
  const omitted = (language !== null && languages[language]!.omit) || [];
  return Object.entries(stages).filter(([stage]) => !omitted.includes(stage));
}

export function scenarioFiles(lab: Lab, language: string | null): readonly string[] {
  return stagesOf(lab, language).flatMap(([, points]) => Object.keys(points).map((name) => `scenarios/${name}.yaml`));
}

/** Lists regular files with their relative paths. Skips links, hidden files and installed packages. */
export function filesIn(directory: string, prefix = ''): readonly (readonly [relative: string, source: string])[] {
  return readdirSync(directory, { withFileTypes: true }).flatMap((entry) => {
    if (entry.name.startsWith('.') || entry.name === 'node_modules') return [];
    const source = join(directory, entry.name);
    if (entry.isDirectory()) return filesIn(source, `${prefix}${entry.name}/`);
    return entry.isFile() ? [[prefix + entry.name, source] as const] : [];
  });
}
