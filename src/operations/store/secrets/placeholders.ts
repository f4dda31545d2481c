// A stored scenario has `${LABEL}` for each secret, and lists these labels so that a reader can put the values back.
// A label is the name of a variable. If the name has several values, as it may in variants, `NAME#2` is the second.
// In the list, `MODE@3f2` adds a checksum, because a stored run means something else with another value of a setting.
// A credential has none: it may be rotated, and a checksum would help to guess it.
import { homedir } from 'node:os';
import { delimited, placeholderOf, type Secret } from '../../../core/base/text/secrets.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import type { Override } from '../../../core/scenario/load.ts';
import { withTexts } from '../../../core/scenario/text/scenario-text.ts';
import { hashText } from '../../../core/sim/hash.ts';
import type { ScenarioSource } from '../../jobs/subject.ts';
import { layersOf, variablesOfFlags } from './find-secrets.ts';
import { isCredential } from './kinds.ts';
import { withParts } from './parts.ts';
import { howToSupply } from './variable-flags.ts';
import { type Layer, stringOf, variableAt, withValues } from './written-values.ts';

/** Scenario files and the flags that apply to all of them. */
export interface Scenarios {
  readonly sources: readonly ScenarioSource[];
  readonly overrides: readonly Override[];
}

/** The label of the home directory. */
export const HOME = '~';
const URL_ENCODED = ':url';
const LABEL = /^(.+?)(?:#(\d+))?(:url)?$/;
const CHECKSUM_DIGITS = 3;

/** A stored file is valid, but one of its masked values is not available. */
export class MissingValueError extends UsageError {}

export function mapLayers({ sources, overrides }: Scenarios, map: (layer: Layer) => string): Scenarios {
  return {
    sources: sources.map((source) => withTexts(source, layersOf(source, []).map(map))),
    overrides: overrides.map((override) => ({ ...override, value: map(override) })),
  };
}

/** @param known the variables that a reader of the stored scenarios will find */
export function withPlaceholders(
  scenarios: Scenarios,
  secrets: readonly Secret[],
  known: readonly Secret[],
): Scenarios & { readonly masked: readonly string[] } {
  const texts = JSON.stringify(scenarios);
  const labels = new Map<string, string>();
  const checksums = new Map<string, string>();
  for (const secret of secrets.toReversed()) {
    const { name, value } = secret;
    const number = valuesOf(name, [...known, ...secrets]).indexOf(value) + 1;
    // A command may itself contain `${NAME}`, which must stay as it is.
    const label = number === 1 && !texts.includes(placeholderOf(name)) ? name : `${name}#${number}`;
    labels.set(encodeURIComponent(value.replace(/\p{Surrogate}/gu, '')), label + URL_ENCODED).set(value, label);
    const checksum = name === HOME || isCredential(secret) ? '' : `@${checksumOf(value)}`;
    checksums.set(label, checksum).set(label + URL_ENCODED, checksum);
  }
  const masked = new Set<string>();
  const stored = replacing(scenarios, [...labels.keys()], (value) => {
    masked.add(labels.get(value)!);
    return placeholderOf(labels.get(value)!);
  });
  return { ...stored, masked: [...masked].map((label) => label + checksums.get(label)) };
}

/**
 * Reverses `withPlaceholders`.
 *
 * @param file the stored file, for errors
 * @throws UsageError if a value is neither known nor in the environment
 */
export function withoutPlaceholders(
  scenarios: Scenarios,
  masked: readonly string[],
  known: readonly Secret[],
  file: string,
): Scenarios {
  const entries = new Map(masked.map((entry) => [placeholderOf(entry.split('@')[0]!), entry]));
  return replacing(scenarios, [...entries.keys()], (placeholder) =>
    valueOfLabel(entries.get(placeholder)!, known, file),
  );
}

/** @throws UsageError if the value is neither known nor in the environment */
export function valueOfLabel(entry: string, known: readonly Secret[], file: string): string {
  const [label = entry, checksum] = entry.split('@');
  const [, name = label, number = '1', isEncoded] = LABEL.exec(label) ?? [];
  const spelled = (value: string) => (isEncoded ? encodeURIComponent(value) : value);
  if (name === HOME) return spelled(homedir());
  const variable = name.replace(/:.*/, '');
  const ofProcess = [variablesOfFlags.get(variable), process.env[variable]].flatMap((value) =>
    value === undefined ? [] : { name: variable, value },
  );
  const [written, exported] = [valuesOf(name, known), valuesOf(name, ofProcess)];
  const value =
    checksum === undefined
      ? (written[+number - 1] ?? exported[0])
      : [...written, ...exported].find((each) => checksumOf(each) === checksum);
  if (value !== undefined) return spelled(value);
  const hasOtherValue = checksum !== undefined && written.length + exported.length > 0;
  const where = hasOtherValue
    ? `${variable} now has another value than it had in that run`
    : 'neither the scenario file nor a .env file has that value';
  throw new MissingValueError(
    `${file} omits the value of ${variable}, and ${where}.`,
    `${howToSupply(variable)} If it is no secret, you can instead write it in place of ${placeholderOf(label)} in ${file}.`,
  );
}

/** Whether a flag only supplies a value that a stored file has masked. */
export function suppliesMaskedValue({ path }: Override, masked: readonly string[]): boolean {
  return masked.some((entry) => entry.replace(/[#:@].*/, '') === variableAt(path));
}

export function checksumOf(value: string): string {
  return hashText(value).slice(-CHECKSUM_DIGITS);
}

function valuesOf(name: string, variables: readonly Secret[]): readonly string[] {
  const named = variables
    .filter((each) => name.startsWith(each.name))
    .flatMap(withParts)
    .filter((each) => each.name === name);
  return [...new Set(named.map(({ value }) => value))];
}

/** Replaces texts within the strings of scenarios, the longest first. */
function replacing(scenarios: Scenarios, texts: readonly string[], replace: (text: string) => string): Scenarios {
  if (texts.length === 0) return scenarios;
  const longestFirst = texts.toSorted((a, b) => b.length - a.length);
  const escaped = longestFirst.map((text) => delimited(text, RegExp.escape(text)));
  const pattern = new RegExp(escaped.join('|'), 'g');
  return mapLayers(scenarios, (layer) =>
    withValues(layer, (written) => {
      const text = stringOf(written);
      const replaced = text?.replace(pattern, replace);
      return replaced === text ? undefined : replaced;
    }),
  );
}
