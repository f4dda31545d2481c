import { parseEnv } from 'node:util';
import { Pair, parseLines } from 'dot-properties';
import { isScalar, isSeq, parseDocument } from 'yaml';
import { UsageError } from '../core/options/usage-error.ts';

type Value = string | number | boolean | null;
type Reader = (token: string) => Value;

const PROPERTIES_NAME = /\.(cfg|properties)$/i;
// These patterns must not match a line break before a key, which takes quadratic time in a file of blank lines.
const ASSIGNMENT = /^[ \t]*(?:export[ \t]+)?(\w[\w.-]*)[ \t]*=/m;
const ETCD_VARIABLE = /^[ \t]*(export[ \t]+)?ETCD_\w+[ \t]*=/m;
const YAML_LIST = /^[ \t]*(-[ \t]|\[[ \t]*(["']|$))/m;
/** No product has settings this deep in its file. */
const MOST_DEPTH = 8;
const FORMAT_HINT = "If the file is HCL, YAML or JSON, rename it so that its name ends in '.hcl', '.yaml' or '.json'.";

/**
 * Parses the configuration file of a product into values by dotted key. A list of plain values counts as one key without a value.
 * The formats are YAML and JSON (etcd, Patroni, Consul), HCL (Consul), Java properties (ZooKeeper), and etcd's
 * environment file or command-line flags, which may be a list as in a Compose file. etcd treats an empty variable as
 * unset, so it has no value either. In YAML, JSON and HCL, a key that itself contains a dot is returned in quotes.
 *
 * @param read converts the text of a property, a variable or a flag
 * @throws UsageError if the text is malformed
 */
export function parseConfig(path: string, text: string, read: Reader = scalarOf): ReadonlyMap<string, Value> {
  return parserOf(path, text)(path, text, read);
}

function parserOf(path: string, text: string): typeof parseProperties {
  // HCL's own parser reads a text that starts with a brace as JSON.
  if (/\.hcl$/i.test(path)) return /^\s*\{/.test(text) ? parseYaml : parseHcl;
  if (listOf(text) !== null) return parseFlags;
  if (/\.(ya?ml|json)$/i.test(path)) return parseYaml;
  if (ETCD_VARIABLE.test(text)) return parseEnvironment;
  if (isPropertiesFile(path) || ASSIGNMENT.test(text)) return parseProperties;
  return /(^|\s)--[a-z]/.test(withoutQuotes(withoutComments(text))) && !/^[\w.-]+:(\s|$)/m.test(text)
    ? parseFlags
    : parseYaml;
}

export function isPropertiesFile(path: string): boolean {
  return PROPERTIES_NAME.test(path);
}

/** Returns the items of a YAML or JSON list of plain values, or null if the text is something else. */
function listOf(text: string): readonly string[] | null {
  if (!YAML_LIST.test(text)) return null;
  const { contents, errors } = parseDocument(text);
  if (errors.length > 0 || !isSeq(contents)) return null;
  const { items } = contents;
  return items.every((item) => isScalar(item)) ? items.map(({ source }) => source) : null;
}

/** Removes quotes as a shell does. They can enclose a whole word, or any part of it. */
function withoutQuotes(word: string): string {
  return word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2');
}

export function withoutComments(text: string): string {
  return text.replace(/(^|\s)#.*/g, '');
}

/** Returns the keys that a file of flags writes as `--key value`. */
export function flagsWithSeparateValue(path: string, text: string): readonly string[] {
  if (parserOf(path, text) !== parseFlags) return [];
  return flagsOf(wordsOf(text))
    .filter(({ isSeparate }) => isSeparate)
    .map(({ key }) => key);
}

function wordsOf(text: string): readonly string[] {
  return listOf(text) ?? (withoutComments(text).match(/(?:[^\s"'\\]|"[^"]*"|'[^']*')+/g) ?? []).map(withoutQuotes);
}

/** Reads `--key=value`, `--key value` and `--flag`. Other words, such as the program's name, are skipped. */
function flagsOf(words: readonly string[]): readonly { key: string; value: string; isSeparate: boolean }[] {
  return words.flatMap((word, index) => {
    const [, key, value] = /^--?([a-z][\w.-]*)(?:=(.*))?$/s.exec(word) ?? [];
    const next = words[index + 1] ?? '-';
    const isSeparate = value === undefined && !next.startsWith('-');
    return key === undefined ? [] : { key, value: isSeparate ? next : (value ?? 'true'), isSeparate };
  });
}

function parseFlags(path: string, text: string, read: Reader): ReadonlyMap<string, Value> {
  const words = wordsOf(text);
  const joined = words.map((word) => /^(--[a-z][\w.-]*)\s/.exec(word)?.[1]).find((flag) => flag !== undefined);
  if (joined !== undefined) {
    throw new UsageError(
      `${path} has '${joined}' and its value in one argument, which etcd refuses.`,
      `Write '${joined}=VALUE'.`,
    );
  }
  // A Compose file lists the environment in the same way as the command.
  const variables = words.filter((word) => ETCD_VARIABLE.test(word));
  const flags = flagsOf(words).map(({ key, value }) => [key, read(value)] as const);
  return new Map([...parseEnvironment(path, variables.join('\n'), read), ...flags]);
}

function parseYaml(path: string, text: string): ReadonlyMap<string, Value> {
  // Allow duplicate keys, because the products let a later key replace an earlier one.
  const document = parseDocument(text, { uniqueKeys: false, merge: true });
  const [error] = document.errors;
  // Do not show the YAML parser's message, because it quotes the line, which may contain a secret.
  if (error !== undefined) throw new UsageError(`${path}:${error.linePos?.[0].line ?? 1} is not valid YAML or JSON.`);
  const isMap = (value: unknown): value is object => value instanceof Object && !Array.isArray(value);
  const entriesOf = (map: object, prefix: string, parents: readonly object[]): (readonly [string, Value])[] => {
    if (parents.includes(map))
      throw new UsageError(`${path}: the alias at '${prefix.slice(0, -1)}' refers to a map that contains it.`);
    return Object.entries(map).flatMap(([name, value]) => {
      const key = prefix + segmentOf(name);
      // Consul accepts a block as a list of objects, which is the JSON form of HCL.
      const blocks: readonly unknown[] = Array.isArray(value) ? value : [value];
      if (blocks.length > 0 && blocks.every(isMap) && parents.length < MOST_DEPTH)
        return blocks.flatMap((block) => entriesOf(block, `${key}.`, [...parents, map]));
      return [[key, value instanceof Object ? null : value] as const];
    });
  };
  let root: unknown;
  try {
    root = document.toJS() ?? {};
  } catch (cause) {
    throw new UsageError(`${path} is not valid YAML: ${(cause as Error).message}`);
  }
  if (!isMap(root))
    throw new UsageError(`${path} has no settings; expected lines such as 'key: value' or 'key=value'.`);
  return new Map(entriesOf(root, '', []));
}

/** The products do not read a dot in a key as nesting, so such a key must differ from the nested one. */
function segmentOf(name: string): string {
  return name.includes('.') ? `"${name}"` : name;
}

/** ZooKeeper trims each value, and keeps any quotes. */
function parseProperties(path: string, text: string, read: Reader): ReadonlyMap<string, Value> {
  const pairs = parseLines(text, true).filter((line) => line instanceof Pair) as Required<Pair>[];
  // Java accepts any line, so an odd key is the only sign that a file with another name has another format.
  const odd = isPropertiesFile(path) ? undefined : pairs.find(({ key }) => !/^[\w.-]+$/.test(key));
  if (odd !== undefined) throw notKeyAndValue(path, text.slice(0, odd.range[0]).split('\n').length);
  return new Map(pairs.map(({ key, value }) => [key, read(value.trim())]));
}

function parseEnvironment(path: string, text: string, read: Reader): ReadonlyMap<string, Value> {
  const lines = text.replace(/\\\r?\n[ \t]*/g, '').split(/\r?\n/);
  // systemd also has comments that start with a semicolon. A command is left to `checkStartScript`.
  const odd = lines.findIndex((line) => !/^\s*([#;]|$|[\w.-]+([\s=]|$))/.test(line));
  if (odd >= 0) throw notKeyAndValue(path, odd + 1);
  // The versions of Node differ in how they read other lines, and in the order of the result.
  const assignments = lines.filter((line) => ASSIGNMENT.test(line)).map((line) => line.trim());
  const variables: NodeJS.Dict<string> = { ...parseEnv(`${assignments.join('\n')}\n`) };
  const names = assignments.map((line) => ASSIGNMENT.exec(line)![1]!).filter((name) => name in variables);
  return new Map(names.map((name) => [keyOfVariable(name), variables[name] ? read(variables[name]) : null]));
}

function notKeyAndValue(path: string, line: number): UsageError {
  return new UsageError(`${path}:${line} is not of the form 'key=value'.`, FORMAT_HINT);
}

/** etcd has an environment variable for each flag. Any other name is its own key. */
export function keyOfVariable(name: string): string {
  return name.startsWith('ETCD_') ? name.slice(5).toLowerCase().replaceAll('_', '-') : name;
}

/** Comments, here-documents, strings, words and single characters. */
const HCL_TOKEN = /#.*|\/\/.*|\/\*[\s\S]*?\*\/|<<-?(\w+)[\s\S]*?^[ \t]*\1\b|"(?:[^"\\\n]|\\.)*"|[\w.+-]+|\S/gm;

/** Reads the subset of HCL that Consul uses: attributes, blocks and lists. */
function parseHcl(path: string, text: string): ReadonlyMap<string, Value> {
  const tokens = [...text.matchAll(HCL_TOKEN)].filter(([token]) => !/^(#|\/\/|\/\*|,)/.test(token));
  const values = new Map<string, Value>();
  let next = 0;
  const fail = (expected: string): never => {
    const line = text.slice(0, tokens[next - 1]?.index).split('\n').length;
    throw new UsageError(`${path}:${line} is not valid HCL; expected ${expected}.`);
  };
  const take = (expected: string) => tokens[next++]?.[0] ?? fail(expected);
  const blocks: string[] = [];
  while (next < tokens.length || blocks.length > 0) {
    const name = take("'}'");
    if (name === '}' && blocks.pop() !== undefined) continue;
    if (!/^["\w]/.test(name)) fail('a key');
    const segment = segmentOf(unquoted(name));
    const key = [...blocks, segment].join('.');
    let token = take("'=' or '{'");
    while (token.startsWith('"')) token = take("'{' after the block's label");
    if (token === '=' || token === ':') token = take('a value');
    else if (token !== '{') fail("'=' or '{'");
    if (token === '{') blocks.push(segment);
    else values.set(key, token === '[' ? null : scalarOf(unquoted(token)));
    for (let depth = token === '[' ? 1 : 0; depth > 0;) {
      const item = take("']'");
      depth += Number(item === '[') - Number(item === ']');
    }
  }
  return values;
}

function unquoted(token: string): string {
  return token.replace(/^(["'])(.*)\1$/, '$2');
}

function scalarOf(text: string): Value {
  if (/^(true|false)$/i.test(text)) return text.toLowerCase() === 'true';
  return /^\d{1,15}$/.test(text) ? Number(text) : text;
}
