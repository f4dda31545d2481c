/** Edits the text of a product's configuration file, in one of the formats that a system can name. */
import { Pair, parse, parseLines, stringify } from 'dot-properties';
import type { ConfigDefinition, Data } from './definition.ts';
import { keySource } from './key-patterns.ts';
import { YamlText } from './yaml-text.ts';

export interface ConfigText {
  /** Returns the value that the product would use, or undefined if the file does not set the key. */
  get(key: string): Data | undefined;
  /** Returns a value from which `set` restores the key, even if it occurs on several lines. */
  saved?(key: string): Data;
  set(key: string, value: Data): void;
  /** Removes the keys that match a pattern, in which `*` stands for any text. Returns those keys. */
  remove(pattern: string): readonly string[];
  toString(): string;
}

/** @throws Error if the format is YAML and the text is not */
export function configText(format: ConfigDefinition['format'], text: string): ConfigText {
  return format === 'yaml' ? new YamlText(text) : new LineText(SYNTAXES[format], text);
}

/** How a file with one setting per line writes that setting. */
interface Syntax {
  readonly flags: '' | 'i';
  readonly separator: string;
  /** Returns one line for each setting, if a setting can continue on the next line. */
  linesOf?(text: string): readonly string[];
  read(value: string): string;
  write(key: string, value: string): string;
}

const SYNTAXES: Readonly<Record<Exclude<ConfigDefinition['format'], 'yaml'>, Syntax>> = {
  /** `key some words`, as in redis.conf. */
  words: {
    flags: 'i',
    separator: '\\s+',
    read: (value) => value.replace(/^(["'])([^"']*)\1$/, '$2'),
    write: (key, value) => `${key} ${value === '' ? '""' : value}`,
  },
  /** `key=value`, as in Java's properties. */
  properties: {
    flags: '',
    separator: '\\s*[=:]\\s*|\\s+',
    linesOf: propertyLines,
    read: (value) => parse(`value=${value}`).value as string,
    write: propertyLine,
  },
  /** `key = 'value' # comment`, as in postgresql.conf. */
  quoted: {
    flags: 'i',
    separator: "\\s*=\\s*|\\s+|(?=')",
    read: (value) => /^'((?:[^']|'')*)'/.exec(value)?.[1]?.replaceAll("''", "'") ?? value.replace(/\s*#.*/, ''),
    write: (key, value) => `${key} = '${value.replaceAll("'", "''")}'`,
  },
};

/** A setting keeps its own spelling, unless it has an escape or a continuation. */
function propertyLines(text: string): readonly string[] {
  const pairs = parseLines(text, true).filter((line) => line instanceof Pair) as Required<Pair>[];
  return pairs.map(({ key, value, range }) => {
    const line = text.slice(range[0], range.at(-1));
    return line.includes('\\') ? propertyLine(key, value) : line;
  });
}

function propertyLine(key: string, value: string): string {
  return stringify([[key, value]], { keySep: '=', lineWidth: null }).trimEnd();
}

/** If a key occurs several times, the last line wins. A key may have several words. */
class LineText implements ConfigText {
  private readonly syntax: Syntax;
  private lines: readonly string[];

  constructor(syntax: Syntax, text: string) {
    this.syntax = syntax;
    const lines = syntax.linesOf?.(text) ?? text.split(/\r?\n/);
    this.lines = lines.filter((line) => !/^\s*(#|$)/.test(line));
  }

  private matcher(pattern: string): RegExp {
    const { separator, flags } = this.syntax;
    const key = keySource(pattern, '[^\\s=]*').replace(/\s+/g, '\\s+');
    return new RegExp(`^\\s*(${key})(?:${separator}|$)(.*)$`, flags);
  }

  get(key: string): Data | undefined {
    return this.saved(key).at(-1);
  }

  saved(key: string): readonly string[] {
    const matcher = this.matcher(key);
    return this.lines.flatMap((line) => matcher.exec(line)?.[2] ?? []).map((value) => this.syntax.read(value.trim()));
  }

  /** A list is written as one line per item. The new lines take the place of the first old one. */
  set(key: string, value: Data): void {
    const matcher = this.matcher(key);
    const at = this.lines.findIndex((line) => matcher.test(line));
    this.remove(key);
    const added = [value].flat().map((item) => this.syntax.write(key, String(item ?? '').replace(/\s*\n\s*/g, ' ')));
    this.lines = this.lines.toSpliced(at < 0 ? this.lines.length : at, 0, ...added);
  }

  remove(pattern: string): readonly string[] {
    const matcher = this.matcher(pattern);
    const keys = this.lines.flatMap((line) => matcher.exec(line)?.[1] ?? []);
    this.lines = this.lines.filter((line) => !matcher.test(line));
    return keys;
  }

  toString(): string {
    return this.lines.map((line) => `${line}\n`).join('');
  }
}
