import { parseDocument } from 'yaml';
import { UsageError } from '../../options/usage-error.js';

type Value = string | number | boolean | null;

/**
 * Parses the configuration file of a product into values by dotted key. A list counts as one key without a value.
 * The formats are YAML and JSON (etcd, Patroni, Consul), HCL (Consul), and `key=value` lines (ZooKeeper, and etcd's
 * environment file).
 *
 * @throws UsageError if the text is malformed
 */
export function parseConfig(path: string, text: string): ReadonlyMap<string, Value> {
  if (/\.hcl$/i.test(path)) return parseHcl(path, text);
  const isYaml = /\.(ya?ml|json)$/i.test(path) || !/^\s*(export\s+)?[\w.-]+\s*=/m.test(text);
  return isYaml ? parseYaml(path, text) : parseProperties(path, text);
}

function parseYaml(path: string, text: string): ReadonlyMap<string, Value> {
  // Allow duplicate keys, because the products let a later key replace an earlier one.
  const document = parseDocument(text, { uniqueKeys: false, merge: true });
  const [error] = document.errors;
  // Do not show the YAML parser's message, because it quotes the line, which may contain a secret.
  if (error !== undefined) throw new UsageError(`${path}:${error.linePos?.[0].line ?? 1} is not valid YAML or JSON.`);
  const isMap = (value: unknown): value is object => value instanceof Object && !Array.isArray(value);
  const entriesOf = (map: object, prefix: string, depth: number): (readonly [string, Value])[] =>
    Object.entries(map).flatMap(([key, value]) => {
      // An alias can make a map contain itself.
      if (isMap(value) && depth < 8) return entriesOf(value, `${prefix}${key}.`, depth + 1);
      return [[prefix + key, value instanceof Object ? null : value] as const];
    });
  let root: unknown;
  try {
    root = document.toJS() ?? {};
  } catch (cause) {
    throw new UsageError(`${path} is not valid YAML: ${(cause as Error).message}`);
  }
  if (!isMap(root))
    throw new UsageError(`${path} has no settings; expected lines such as 'key: value' or 'key=value'.`);
  return new Map(entriesOf(root, '', 0));
}

function parseProperties(path: string, text: string): ReadonlyMap<string, Value> {
  const values = new Map<string, Value>();
  let isContinued = false;
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    const isSkipped: boolean = isContinued || /^\s*([#!]|$)/.test(line);
    isContinued = line.endsWith('\\') && (isContinued || !isSkipped);
    if (isSkipped) continue;
    const [, key, value] = /^\s*(?:export\s+)?([\w.-]+)\s*[=:\s]\s*(.*?)\s*$/.exec(line) ?? [];
    if (key === undefined) throw new UsageError(`${path}:${index + 1} is not of the form 'key=value'.`);
    const name = key.startsWith('ETCD_') ? key.slice(5).toLowerCase().replaceAll('_', '-') : key;
    values.set(name, scalarOf(value!));
  }
  return values;
}

/** Comments, here-documents, strings, words and single characters. */
const HCL_TOKEN = /#.*|\/\/.*|\/\*[\s\S]*?\*\/|<<-?(\w+)[\s\S]*?^\s*\1\b|"(?:[^"\\\n]|\\.)*"|[\w.+-]+|\S/gm;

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
    const key = [...blocks, scalarOf(name)].join('.');
    let token = take("'=' or '{'");
    while (token.startsWith('"')) token = take("'{' after the block's label");
    if (token === '=' || token === ':') token = take('a value');
    else if (token !== '{') fail("'=' or '{'");
    if (token === '{') blocks.push(String(scalarOf(name)));
    else values.set(key, token === '[' ? null : scalarOf(token));
    for (let depth = token === '[' ? 1 : 0; depth > 0; ) {
      const item = take("']'");
      depth += Number(item === '[') - Number(item === ']');
    }
  }
  return values;
}

function scalarOf(token: string): Value {
  const text = token.replace(/^(["'])(.*)\1$/, '$2');
  if (/^(true|false)$/.test(text)) return text === 'true';
  return /^\d{1,15}$/.test(text) ? Number(text) : text;
}
