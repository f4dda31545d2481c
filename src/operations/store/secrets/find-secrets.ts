import { dirname, resolve } from 'node:path';
import {
  addPublicNames,
  addPublicTexts,
  addSecrets,
  isDistinctive,
  isPartOfName,
  type Secret,
} from '../../../core/base/text/secrets.ts';
import type { Override } from '../../../core/scenario/load.ts';
import { textsOf } from '../../../core/scenario/text/scenario-text.ts';
import { textOf } from '../../../core/scenario/text/tree.ts';
import { programDirectoryOf } from '../../../programs/index.ts';
import type { ScenarioSource } from '../../jobs/subject.ts';
import { dotenvVariables } from './dotenv-files.ts';
import { canBeSecret, isSensitiveName } from './kinds.ts';
import { ownTextsAmong } from './own-text.ts';
import { isPossibleKey, withParts } from './parts.ts';
import { type Layer, stringsIn, valuesIn, variableAt } from './written-values.ts';

/** The fields that say what a scenario is, and which reports use to identify it. */
const NAMING_FIELD = /^(scenario|extends|directory|tags\.\d+)$|(^|\.)protocol(\.(use|system|preset|main(\.[^.]+)?))?$/;
const CODE_FIELD = /(^|\.)protocol\.(.+\.)?(use|main|run|system)(\.|$)/;
/** What looks like a variable or a password in a text that cannot be parsed. */
const ASSIGNMENT = /\b([A-Z][A-Z\d_]*|[\w-]*(?:password|secret|token))["']?[:=]\s*["']?([^\s"',}]+)/g;
/** Spares most scenarios a second parse. It also matches the fields that name code, which may read a `.env` file. */
const MAY_HAVE_SECRETS = /env|main|system|speaks|\.\/|\.[cm]?[jt]s\b|run["']?: *["'[a-z/]|protocol\.run|preset/;

/** The variables that `--set` has given this process. A regression that it has saved with them needs them again. */
export const variablesOfFlags = new Map<string, string>();

export function rememberFlags(overrides: readonly Override[]): void {
  for (const { name, value } of variablesIn(stringsIn(overrides))) variablesOfFlags.set(name, value);
}

export function layersOf(source: ScenarioSource, overrides: readonly Override[]): readonly Layer[] {
  return [...textsOf(source).map((value) => ({ path: '', value })), ...overrides];
}

/** Makes all further output of this process mask the secrets of a scenario. */
export function hideSecretsOf(source: ScenarioSource, overrides: readonly Override[]): void {
  const layers = layersOf(source, overrides);
  if (!layers.some(({ path, value }) => MAY_HAVE_SECRETS.test(`${path} ${value}`))) return;
  const strings = stringsIn(layers);
  addPublicNames(namesOf(source, strings));
  addPublicTexts(strings.filter(({ path }) => variableAt(path) === undefined).map(({ value }) => value));
  const secrets = secretsOf(source, overrides);
  hide(secrets);
  hide(layers.flatMap((layer) => spellingsIn(layer, secrets)));
  hide(layers.flatMap(variablesInMistake).filter(canBeSecret));
  // The line that an error message quotes may also have a password for the product.
  if (!strings.some(({ path }) => path.endsWith('protocol.preset'))) return;
  const passwords = strings.map(({ path, value }) => ({ name: path.replace(/^.*\./, ''), value }));
  hide(passwords.filter((each) => /password|secret|token/i.test(each.name) && canBeSecret(each)));
}

/** Masks the `.env` files of code or data that is used without a scenario, such as a lesson's protocol or a history. */
export function hideSecretsBeside(files: readonly string[]): void {
  addPublicNames(files);
  const variables = dotenvVariables(files.map((file) => dirname(file)))
    .flatMap(withParts)
    .filter(canBeSecret);
  const own = ownTextsAmong(variables.map(({ value }) => value));
  hide(variables.filter(({ name, value }) => isSensitiveName(name) || !own.has(value)));
}

function hide(secrets: readonly Secret[]): void {
  const own = ownTextsAmong(secrets.map(({ value }) => value));
  addSecrets(secrets.map((secret) => ({ ...secret, isOwnText: own.has(secret.value) })));
}

/** Pages and error messages quote a scenario's text, in which YAML may escape or fold a secret. */
function spellingsIn(layer: Layer, secrets: readonly Secret[]): readonly Secret[] {
  if (secrets.length === 0) return [];
  return valuesIn(layer).flatMap(({ tree }) => {
    const secret = secrets.find(({ value }) => value === textOf(tree));
    if (secret === undefined) return [];
    const written = layer.value.slice(tree.span.start, tree.span.end).replace(/^(["'])(.*)\1$/s, '$2');
    const lines = written.split('\n').map((line) => line.trim());
    return [written, ...lines].filter(isDistinctive).map((value) => ({ name: secret.name, value }));
  });
}

/** An error message quotes a flag or a line that is not valid, so its variables are found without the parser. */
function variablesInMistake(layer: Layer): readonly Secret[] {
  if (valuesIn(layer).length > 0) return [];
  return [...layer.value.matchAll(ASSIGNMENT)].map((match) => ({ name: match[1]!, value: match[2]! }));
}

function variablesIn(strings: readonly Layer[]): readonly Secret[] {
  return strings.flatMap(({ path, value }) => {
    const name = variableAt(path);
    return name === undefined ? [] : [{ name, value }];
  });
}

/** Returns the variables of a scenario, of its `.env` files and of its flags, in that order. */
export function variablesOf(source: ScenarioSource, overrides: readonly Override[]): readonly Secret[] {
  const [ofFiles, ofFlags] = [stringsIn(layersOf(source, [])), stringsIn(overrides)];
  const home = resolve(dirname(source.file), programDirectoryOf(source, overrides));
  const code = [...ofFiles, ...ofFlags].filter(({ path }) => CODE_FIELD.test(path));
  const runsCode = [...ofFiles, ...ofFlags].some(
    ({ path, value }) => (CODE_FIELD.test(path) && !path.endsWith('.use')) || /\.[cm]?[jt]s$/.test(value),
  );
  const ofPrograms = code.flatMap(({ value }) => value.match(/(?<!\S)[\w.][\w./-]*\//g) ?? []);
  const directories = [home, ...ofPrograms.map((directory) => resolve(home, directory))];
  return [...variablesIn(ofFiles), ...(runsCode ? dotenvVariables(directories) : []), ...variablesIn(ofFlags)];
}

/** Returns the variables that are masked, and their parts that are also masked on their own. */
export function secretsOf(source: ScenarioSource, overrides: readonly Override[]): readonly Secret[] {
  const strings = stringsIn(layersOf(source, overrides));
  const names = namesOf(source, strings);
  const variables = variablesOf(source, overrides)
    .flatMap(withParts)
    .filter((each) => canBeSecret(each) && !names.some((name) => isPartOfName(each.value, name)));
  const own = ownTextsAmong(variables.map(({ value }) => value));
  // A commit hash or an id also looks like a key, but a scenario would not spell a key out.
  const isSpelledOut = (value: string) =>
    strings.some((each) => variableAt(each.path) === undefined && each.value.includes(value));
  const isPublic = (each: Secret) => own.has(each.value) || (isPossibleKey(each) && isSpelledOut(each.value));
  return variables.filter((each) => isSensitiveName(each.name) || !isPublic(each));
}

/** The keys include the names of roles and variants. */
function namesOf({ file }: ScenarioSource, strings: readonly Layer[]): readonly string[] {
  const isName = (path: string) => NAMING_FIELD.test(path) || path.startsWith('matrix.');
  return [file, ...strings.flatMap(({ path, value }) => (isName(path) ? [path, value] : [path]))];
}
