// A client takes a URL or a connection string apart, so a credential within it can be printed on its own.
import { unescape as percentDecoded } from 'node:querystring';
import type { Secret } from '../../../core/base/text/secrets.ts';

const PASSWORD_NAME = String.raw`[\w-]*(?:pass(?:word|wd|phrase|code)|(?<![a-z])pass|pwd|secret|token|(?:api|account|access|secret|private)[_-]?key)`;
/** A parameter such as `require_token=false` is a setting. */
const NO_FLAG = '(?!(?:true|false|0|1)(?:[&#;, ]|$))';

/** Returns the pattern of a parameter, such as `AccountKey`, whose value may be quoted. */
function parameterBetween(starts: string, ends: string): RegExp {
  const value = String.raw`'([^']+)'|"([^"]+)"|\{([^}]+)\}|([^${ends} ][^${ends}]*)`;
  return new RegExp(`(?:^|[${starts}]) *${PASSWORD_NAME} *= *${NO_FLAG}(?:${value})`, 'gi');
}

/** Each pattern captures a password within a value. */
const PASSWORDS = [
  // A URL's password ends at its last `@`, but a port may be followed by a query that has one.
  /:\/\/[^:/]*:(?!\d+\?\w+=)([^/]+)@/g,
  // Go's MySQL driver takes `user:password@tcp(host)`.
  /^[^:/]*:(.+)@(?:tcp|unix)\(/g,
  /^jdbc:oracle:\w+:[^/@]+\/(.+)@/g,
  // Each format has one separator, and allows the others within a password.
  parameterBetween('?&', '&#'),
  ...[';', ',', ' '].map((separator) => parameterBetween(separator, separator)),
  new RegExp(String.raw`"${PASSWORD_NAME}" *: *"((?:[^"\\]|\\.)+)"`, 'gi'),
];

const PART = ':part';
const SEPARATORS = /[?&#;,:@\s"'{}[\]]+/;
const PARAMETER = /^[\w.-]+=(?=[^=])/;
const PATH = /^[/.~]/;
/** Such a variable may join several keys, or a user and a password. */
const NAME_OF_KEYS = /(auth|keys|tokens|secrets|passwords|credentials)$/i;
/** A URL without a password may have a token in place of its user. */
const ONLY_USER = /(?<=:\/\/)[^:/?@]+(?=@)/g;
/** Four words or more. Dots can join them only in the path, because a host has dots too. */
const PASSPHRASE_IN_URL = /(?<![a-z\d])[a-z\d]+([-_][a-z]+\d*){3,}|(?<=[^/]\/)[a-z]+(\.[a-z]+\d*){3,}/gi;
/** A word has digits only at its end, as in `postgres16`, and rarely has 20 letters in both cases. */
const isGenerated = (word: string) =>
  (word.length >= 8 && /\d[a-z]/i.test(word)) || (word.length >= 20 && /[a-z]/.test(word) && /[A-Z]/.test(word));

export function passwordsIn(value: string): readonly string[] {
  const matches = PASSWORDS.flatMap((pattern) => [...value.matchAll(pattern)]);
  return matches.map(([, ...groups]) => groups.find((group) => group !== undefined)!);
}

/** Returns the parts that may be keys although nothing calls them so, such as the end of a webhook's URL. */
function possibleKeysIn({ name, value }: Secret): readonly string[] {
  const isUrl = value.includes('://');
  const partsOf = (field: string) => {
    if (PARAMETER.test(field)) return [field.replace(PARAMETER, '')];
    if (isUrl) return field.split('/');
    return PATH.test(field) ? [] : [field];
  };
  const isListOfKeys = !isUrl && NAME_OF_KEYS.test(name);
  const parts = value
    .split(SEPARATORS)
    .flatMap(partsOf)
    .filter((part) => part !== value && (isListOfKeys || part.split(/[^a-z\d]+/i).some(isGenerated)));
  const passphrases = isUrl ? (value.match(PASSPHRASE_IN_URL) ?? []) : [];
  return [...parts, ...passphrases, ...(value.match(ONLY_USER) ?? [])];
}

/** A client decodes a part before it uses it. In a query, `+` is a space. */
function spellingsOf(written: string): readonly string[] {
  return [written, percentDecoded(written), percentDecoded(written.replaceAll('+', ' '))];
}

export function isPossibleKey({ name }: Secret): boolean {
  return name.endsWith(PART);
}

/** Returns a variable, its passwords as `NAME:password`, and the other parts that may be keys as `NAME:part`. */
export function withParts(variable: Secret): readonly Secret[] {
  const passwords = new Set(passwordsIn(variable.value).flatMap(spellingsOf));
  const others = new Set(possibleKeysIn(variable).flatMap(spellingsOf));
  return [
    variable,
    ...[...passwords].map((value) => ({ name: `${variable.name}:password`, value })),
    ...[...others.difference(passwords)].map((value) => ({ name: variable.name + PART, value })),
  ];
}
