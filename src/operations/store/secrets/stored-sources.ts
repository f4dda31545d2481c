// Converts between scenarios as they run and as artifacts, shards, pages and regression files store them.
import { dirname, relative, resolve } from 'node:path';
import { type Secret, withoutSecrets } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Override } from '../../../core/scenario/load.ts';
import type { Scenario } from '../../../core/scenario/scenario.ts';
import { pathFrom, textsOf, withTexts } from '../../../core/scenario/text/scenario-text.ts';
import { forwardSlashes, isFile } from '../../../io/files.ts';
import { privateHome, withoutHome } from '../../../io/home.ts';
import { readText } from '../../../io/text-file.ts';
import type { ScenarioSource, Subject } from '../../jobs/subject.ts';
import { withReferencedFiles } from '../../load/referenced-files.ts';
import { layersOf, secretsOf, variablesOf } from './find-secrets.ts';
import { withoutComments, withoutIgnoredValues } from './omissions.ts';
import {
  HOME,
  mapLayers,
  type Scenarios,
  valueOfLabel,
  withoutPlaceholders,
  withPlaceholders,
} from './placeholders.ts';
import { stringsIn } from './written-values.ts';

/** The field of a regression file that lists its placeholders, and names the scenario file that has their values. */
const MASKED_FIELD = /^masked:(.*(?:\r?\n[ }].*)*)/m;

interface Masked {
  readonly from: string;
  readonly values: readonly string[];
}

/** Removes what no run reads. */
export function withOmissions(written: Scenarios, scenarios: readonly Scenario[]): Scenarios {
  return mapLayers(written, ({ path, value }) =>
    withoutIgnoredValues({ path, value: path === '' ? withoutComments(value) : value }, scenarios),
  );
}

/** Returns scenarios as an artifact or a shard stores them. `restored` reverses the masking. */
export function stored(written: Scenarios, scenarios: readonly Scenario[]): ReturnType<typeof withPlaceholders> {
  const { overrides } = written;
  const home = privateHome();
  const secrets = written.sources.flatMap((source) => secretsOf(source, overrides));
  const known = secrets.length === 0 ? [] : written.sources.flatMap(knownVariables);
  const texts = written.sources.flatMap((source) => layersOf(source, overrides)).map(({ value }) => value);
  const namesHome = home !== null && texts.some((text) => withoutHome(text) !== text);
  const hidden = namesHome ? [...secrets, { name: HOME, value: home }] : secrets;
  const masked = withPlaceholders(withOmissions(written, scenarios), hidden, known);
  return { ...masked, sources: masked.sources.map((source) => ({ ...source, file: withoutHome(source.file) })) };
}

/**
 * @param file the stored file, for errors
 * @throws UsageError if the value of a secret is not available
 */
export function restored({ sources, overrides }: Scenarios, masked: readonly string[], file: string): Scenarios {
  const known = masked.length === 0 ? [] : sources.flatMap(knownVariables);
  return withoutPlaceholders({ sources, overrides }, masked, known, file);
}

/** Restores the `--set` flags that a report shows. A value that the scenario file has would need no flag. */
export function restoredFlags(overrides: readonly Override[], scenarioFile: string, file: string): readonly Override[] {
  const written = { file: scenarioFile, text: '' };
  return overrides.map(({ path, value }) => ({
    path,
    value: value.replace(/\$\{(\w+)\}/g, (placeholder, name: string) => {
      if (!new RegExp(`(\\.env\\.${name}=|\\b${name}["']?: *)["']?\\$\\{`).test(`${path}=${value}`)) return placeholder;
      return valueOfLabel(name, name in process.env ? [] : knownVariables(written), file);
    }),
  }));
}

/** The variables of a scenario's file as it is now, and of its `.env` files. */
function knownVariables(source: ScenarioSource): readonly Secret[] {
  try {
    const { file } = source;
    if (isFile(file)) return variablesOf(restoredRegression(withReferencedFiles({ file, text: readText(file) })), []);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
  }
  // Without its file, a scenario has only the values of `.env` files.
  const written = textsOf(source).join('\n');
  const isWritten = ({ value }: Secret) => written.includes(value);
  return variablesOf(source, []).filter((each) => !isWritten(each));
}

/**
 * Masks the text of a regression file.
 *
 * @param output where the file will be. Default: beside the subject's file.
 */
export function storedRegression(text: string, subject: Subject, output: string | undefined): string {
  const { source, changes, scenario } = subject;
  const [header = ''] = /^(#.*\n|\n)*/.exec(text) ?? [];
  const body = withoutIgnoredValues({ path: '', value: text.slice(header.length) }, [scenario]);
  const file = output ?? source.file;
  const written = { sources: [{ file, text: body }], overrides: [] };
  const secrets = secretsOf(source, changes.overrides);
  // A regression may be replaced or deleted, so one that is made from it refers to the same scenario as it does.
  const earlier = secrets.length > 0 && isFile(source.file) ? maskedIn(readText(source.file), source.file) : null;
  const origin = earlier === null ? source.file : pathFrom(source.file, earlier.from);
  const known = secrets.length === 0 ? [] : knownVariables({ ...source, file: origin });
  const { sources, masked: values } = withPlaceholders(written, secrets, known);
  // A scenario that is replaced by its shrunk form is the only place that has its values.
  if (values.length === 0 || (output !== undefined && resolve(output) === resolve(origin)))
    return withoutSecrets(header) + body;
  const line: Masked = { from: forwardSlashes(relative(dirname(file), origin)), values };
  return `${withoutSecrets(header)}${sources[0]!.text}masked: ${JSON.stringify(line)}\n`;
}

/**
 * Puts the values back into a regression file, or a scenario that extends one. Any other scenario is returned as it is.
 *
 * @throws UsageError if the value of a secret is not available
 */
export function restoredRegression(source: ScenarioSource): ScenarioSource {
  const texts = textsOf(source);
  if (!texts.some((text) => MASKED_FIELD.test(text))) return source;
  const files = [source.file, ...(source.files?.bases ?? []).map(({ path }) => pathFrom(source.file, path))];
  return withTexts(
    source,
    texts.map((text, index) => restoredText(text, files[index]!)),
  );
}

function restoredText(text: string, file: string): string {
  const masked = maskedIn(text, file);
  if (masked === null) return text;
  const source = { file, text: text.replace(MASKED_FIELD, '') };
  const origin = pathFrom(file, masked.from);
  const known = resolve(origin) === resolve(file) ? [] : knownVariables({ ...source, file: origin });
  return withoutPlaceholders({ sources: [source], overrides: [] }, masked.values, known, file).sources[0]!.text;
}

function maskedIn(text: string, file: string): Masked | null {
  const line = MASKED_FIELD.exec(text)?.[1];
  if (line === undefined) return null;
  const strings = stringsIn([{ path: '', value: line }]);
  const from = strings.find(({ path }) => path === 'from')?.value;
  if (from === undefined)
    throw new UsageError(`${file}: 'masked' names no scenario file.`, 'Expected: { from: FILE, values: [NAME] }');
  return { from, values: strings.filter(({ path }) => path.startsWith('values.')).map(({ value }) => value) };
}
