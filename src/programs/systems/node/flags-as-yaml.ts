/** Converts environment variables and command-line flags, which presets accept too, to a YAML configuration file. */

import { parseConfig } from '../../../io/product-config.ts';
import { checkStartScript } from '../../../io/start-script.ts';
import type { ConfigDefinition } from '../definition.ts';
import { matchesKey } from '../key-patterns.ts';

/** The spellings that Go's `strconv.ParseBool` and `time.ParseDuration` accept. */
const TRUE = /^(1|t|true)$/i;
const FALSE = /^(0|f|false)$/i;
const DURATION_PART = /(\d+\.?\d*|\.\d+)(ns|us|µs|ms|s|m|h)/g;
const NS_PER: Readonly<Record<string, number>> = { ns: 1, us: 1e3, µs: 1e3, ms: 1e6, s: 1e9, m: 60e9, h: 3600e9 };
const INTEGER = /^[-+]?(\d+|0x[\da-f]+)$/i;

/** A flag has only text, but a value in YAML has a type, which `flags` gives where the text does not show it. */
export function flagsAsYaml(path: string, text: string, definition: Partial<ConfigDefinition>): string {
  const { flags = {}, settings = {}, includes = [], recognisedBy = '' } = definition;
  const needs = (key: string): boolean => Object.hasOwn(settings, key) || includes.includes(key);
  checkStartScript(path, text, {
    knows: (key) => new RegExp(recognisedBy, 'i').test(`"${key}":`),
    needs,
  });
  const lines = [...parseConfig(path, text, String)].map(([key, value]) => {
    const isIn = (patterns: readonly string[] = []) => patterns.some((pattern) => matchesKey(pattern, key));
    // An empty variable is unset. For a text, the empty string says the same.
    if (value === null && (needs(key) || isIn(flags.booleans) || isIn(flags.durations))) return '';
    const given = `${value ?? ''}`;
    const scalar = isIn(flags.texts)
      ? JSON.stringify(given)
      : scalarOf(given, isIn(flags.booleans), isIn(flags.durations));
    return `${JSON.stringify(key)}: ${scalar}\n`;
  });
  return lines.join('');
}

function scalarOf(text: string, isBoolean: boolean, isDuration: boolean): string {
  if ((isBoolean || text.length > 1) && (TRUE.test(text) || FALSE.test(text))) return `${TRUE.test(text)}`;
  if (isDuration && text !== '' && text.replace(DURATION_PART, '') === '') {
    const parts = [...text.matchAll(DURATION_PART)].map(([, count, unit]) => Number(count) * NS_PER[unit!]!);
    return `${Math.round(parts.reduce((sum, part) => sum + part))}`;
  }
  return INTEGER.test(text) ? text : JSON.stringify(text);
}
