import { Problems, positionOf } from './problem.ts';
import { sourceOf, valueAt } from './tree.ts';
import { parseYaml } from './yaml.ts';

/** A scenario file with the files that it refers to, so that workers, artifacts and pages need no file system. */
export interface ScenarioText {
  readonly text: string;
  readonly files?: ReferencedFiles | undefined;
}

/** Every path is relative to the directory of the scenario file. */
export interface ReferencedFiles {
  /** The file that the scenario extends, then the file that this one extends, and so on. */
  readonly bases: readonly BaseFile[];
  readonly configs: readonly ConfigFile[];
}

export interface BaseFile {
  readonly path: string;
  readonly text: string;
}

/** A product's own configuration file, as in `protocol: { preset: etcd, config: ./etcd.conf.yml }`. */
export interface ConfigFile {
  readonly path: string;
  /** The settings by dotted key. A value is null unless a preset uses it, because it may be a secret. */
  readonly values: Readonly<Record<string, string | number | boolean | null>>;
  /** Set if the product may get other settings than these values. */
  readonly warning?: { readonly message: string; readonly suggestion: string } | undefined;
}

/** Returns the text of a scenario file, followed by the texts of its bases. */
export function textsOf({ text, files }: ScenarioText): readonly string[] {
  return [text, ...(files?.bases ?? []).map((base) => base.text)];
}

/** Replaces the texts of a scenario file and its bases, which are given in the order of `textsOf`. */
export function withTexts<Input extends ScenarioText>(input: Input, [text, ...baseTexts]: readonly string[]): Input {
  const { files } = input;
  const bases = files?.bases.map(({ path }, index) => ({ path, text: baseTexts[index]! }));
  return { ...input, text, ...(files && { files: { ...files, bases } }) };
}

/** Returns a top-level field of a single file, or null if the field is missing or the file is invalid. */
export function topLevelField(text: string, name: string): { readonly text: string; readonly line: number } | null {
  if (!text.includes(name)) return null;
  const tree = parseYaml(sourceOf('', text, null), new Problems());
  const value = tree?.kind === 'map' ? valueAt(tree, name) : null;
  return value?.kind === 'scalar' && value.value !== null
    ? { text: value.text, line: positionOf(value.span).line }
    : null;
}

/** Returns the directory of a path, including the trailing slash, or an empty string for a bare file name. */
export function directoryOf(path: string): string {
  return path.replaceAll('\\', '/').replace(/[^/]*$/, '');
}

/** Resolves a path that is written in `file`. It does not use `node:path`, because it also runs in browsers. */
export function pathFrom(file: string, path: string): string {
  if (/^(\/|[A-Za-z]:)/.test(path)) return path;
  const steps: string[] = [];
  for (const step of (directoryOf(file) + path).split('/')) {
    if (step === '..' && steps.length > 0 && !['..', ''].includes(steps.at(-1)!)) steps.pop();
    else if (step !== '.') steps.push(step);
  }
  return steps.join('/');
}
