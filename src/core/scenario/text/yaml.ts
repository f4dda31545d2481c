import {
  type Alias,
  isAlias,
  isMap,
  isScalar,
  isSeq,
  type Pair,
  parseDocument,
  type Scalar,
  type Node as YamlNode,
} from 'yaml';
import { renames, replacing, textAt } from '../fixes/fix.ts';
import { parseCompactJson } from './json.ts';
import { type Advice, type Problems, placeOf } from './problem.ts';
import { described, type MapEntry, type ScalarTree, type Source, type Span, shortened, type Tree } from './tree.ts';
import { DEEPEST, refusalOf } from './yaml-limits.ts';
import { slipOf } from './yaml-slips.ts';

/** The maximum number of values after alias expansion. */
const LARGEST_TREE = 100_000;
const TOO_MANY_VALUES = `aliases expand to more than ${LARGEST_TREE} values here`;
/** The maximum number of syntax errors to report, because one error often causes misleading follow-on errors. */
const MOST_SYNTAX_ERRORS = 5;

/** Unless it is quoted, this key merges other maps into its own (https://yaml.org/type/merge.html). */
export const MERGE_KEY = '<<';

/**
 * Parses YAML into a tree. If it returns null, at least one problem has been reported.
 *
 * @param isAsWritten for editing the text: an alias stays a scalar such as `*a`, and a merge key stays an entry
 */
export function parseYaml(source: Source, problems: Problems, isAsWritten = false): Tree | null {
  const json = parseCompactJson(source);
  if (json !== null) return json;
  const tooLarge = refusalOf(source.text);
  if (tooLarge !== null) {
    problems.error({ source, start: 0, end: 1 }, tooLarge);
    return null;
  }
  return parsed(source, problems, isAsWritten);
}

function parsed(source: Source, problems: Problems, isAsWritten: boolean): Tree | null {
  const document = parseDocument(source.text, { prettyErrors: false, uniqueKeys: false });
  for (const { pos, message, code } of [...document.errors, ...document.warnings].slice(0, MOST_SYNTAX_ERRORS)) {
    const line = lineAround(source, pos[0]);
    const slip = slipOf({ code, message }, textAt(line));
    const span = { source, start: pos[0], end: pos[1] };
    const fixed = slip.line === undefined ? [] : [`${/^\s*(?:- +)*/.exec(textAt(line))![0]}${slip.line}`];
    const words = `'${slip.line}'`;
    const fixes = fixed.map((text) => ({ edits: [replacing(line, text)], words, isPartial: true as const }));
    problems.error(span, `not valid YAML: ${slip.message}`, { suggestion: slip.suggestion, fixes, isSyntax: true });
  }
  if (document.errors.length > 0) return null;
  // `--set bug=null` is meaningful, but a file that contains only null is treated as empty.
  const isNothing = source.flag === null && isScalar(document.contents) && document.contents.value === null;
  if (document.contents === null || isNothing) {
    problems.error({ source, start: 0, end: 1 }, source.flag === null ? 'this file is empty' : 'the value is missing', {
      expected:
        source.flag === null ? "a scenario: at least 'scenario: a-name' and 'protocol: raft'" : valueFor(source.flag),
    });
    return null;
  }
  return new Converter(source, problems, isAsWritten).convert(document.contents, 0);
}

function lineAround(source: Source, offset: number): Span {
  const { text } = source;
  const end = text.indexOf('\n', offset);
  return { source, start: text.lastIndexOf('\n', offset - 1) + 1, end: end < 0 ? text.length : end };
}

/** Converts the YAML library's nodes into trees. An alias shares the tree of its anchor. */
class Converter {
  private readonly anchors = new Map<string, Tree | 'open'>();
  /** The placeholders of values whose errors have been reported. */
  private readonly failed = new Set<Tree>();
  private readonly source: Source;
  private readonly problems: Problems;
  private readonly isAsWritten: boolean;
  /** A merge copies entries, so its cost must be limited before the size of the whole tree is known. */
  private mergedEntries = 0;

  constructor(source: Source, problems: Problems, isAsWritten: boolean) {
    this.isAsWritten = isAsWritten;
    this.source = source;
    this.problems = problems;
  }

  convert(node: YamlNode | null, offset: number, depth = 0): Tree {
    if (depth > DEEPEST) {
      return this.refused(this.spanOf(node, offset), `lists and maps are nested more than ${DEEPEST} deep`);
    }
    if (isAlias(node)) return this.alias(node, offset);
    const anchor = isScalar(node) || isMap(node) || isSeq(node) ? node.anchor : undefined;
    if (anchor !== undefined) this.anchors.set(anchor, 'open');
    const tree = this.bounded(this.collection(node, offset, depth));
    if (anchor !== undefined) this.anchors.set(anchor, tree);
    return tree;
  }

  private collection(node: YamlNode | null, offset: number, depth: number): Tree {
    const span = this.spanOf(node, offset);
    if (isSeq<YamlNode>(node)) {
      const items = node.items.map((item) => this.convert(item, span.start, depth + 1));
      return { kind: 'list', items, span, size: sizeOf(items) };
    }
    if (isMap<YamlNode, YamlNode>(node)) {
      const entries = this.entries(node.items, span, depth);
      return { kind: 'map', entries, span, size: sizeOf(entries.map(({ value }) => value)) };
    }
    return isScalar(node) ? this.scalar(node, span) : this.nothing(span);
  }

  private entries(pairs: readonly Pair<YamlNode, YamlNode | null>[], span: Span, depth: number): readonly MapEntry[] {
    const entries = new Map<string, MapEntry>();
    const own = new Map<string, MapEntry>();
    const merges = new Map<string, MapEntry>();
    for (const pair of pairs) {
      const key = pair.key as YamlNode | null;
      const keySpan = this.spanOf(key, span.start);
      const name = this.nameOf(key, keySpan, depth + 1);
      const value = this.convert(pair.value, keySpan.end, depth + 1);
      if (name === null) continue;
      const entry = { key: name, keySpan, value };
      const isMerge = !this.isAsWritten && isMergeKey(key);
      if (!this.addsFirst(isMerge ? merges : own, entry)) continue;
      if (isMerge) this.merge(entry, entries);
      else entries.set(name, entry);
    }
    return [...entries.values()];
  }

  private nameOf(key: YamlNode | null, span: Span, depth: number): string | null {
    const tree = this.convert(key, span.start, depth);
    if (this.failed.has(tree)) return null;
    if (tree.kind === 'scalar' && (isScalar(key) ? key : tree).value !== null) return tree.text;
    this.problems.error(span, 'a key must be a name or a number; it cannot be null, a list or a map');
    return null;
  }

  /** Adds an entry, or reports that its key is a duplicate and returns false. */
  private addsFirst(written: Map<string, MapEntry>, entry: MapEntry): boolean {
    const first = written.get(entry.key);
    if (first === undefined) {
      written.set(entry.key, entry);
      return true;
    }
    const { line } = placeOf(first.keySpan);
    const advice = entry.key === MERGE_KEY ? { suggestion: "To merge several maps, write '<<: [*a, *b]'." } : {};
    this.problems.error(entry.keySpan, `duplicate key '${shortened(entry.key)}': already set on line ${line}`, {
      ...advice,
      isSyntax: true,
    });
    return false;
  }

  /** Adds the entries that are not yet set, so the first map of a list takes precedence. */
  private merge({ keySpan, value }: MapEntry, entries: Map<string, MapEntry>): void {
    for (const tree of value.kind === 'list' ? value.items : [value]) {
      if (this.failed.has(tree) || this.mergedEntries > LARGEST_TREE) return;
      if (tree.kind !== 'map') {
        this.problems.error(keySpan, `'${MERGE_KEY}' cannot merge ${described(tree)}`, {
          expected: "a map or a list of maps, as in '<<: *a' or '<<: [*a, *b]'",
          suggestion: `For an ordinary key, write "${MERGE_KEY}" in quotes.`,
        });
        return;
      }
      this.mergedEntries += tree.entries.length;
      if (this.mergedEntries > LARGEST_TREE) this.problems.error(keySpan, TOO_MANY_VALUES);
      for (const entry of tree.entries) if (!entries.has(entry.key)) entries.set(entry.key, entry);
    }
  }

  private scalar(node: Scalar, span: Span): ScalarTree {
    const { value } = node;
    const known = typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';
    const text = typeof value === 'string' ? value : (node.source ?? String(value));
    // An integer that is too large to represent exactly is kept as a string. Numeric fields then reject it instead of
    // using a rounded value.
    const isRounded = typeof value === 'number' && /^[-+]?\d{16,}$/.test(text) && !Number.isSafeInteger(value);
    return { kind: 'scalar', value: isRounded ? text : known ? value : null, text, span, size: 1 };
  }

  private alias(node: Alias, offset: number): Tree {
    const span = this.spanOf(node, offset);
    if (this.isAsWritten) return { kind: 'scalar', value: textAt(span), text: textAt(span), span, size: 1 };
    const target = this.anchors.get(node.source);
    if (target !== undefined && target !== 'open') return target;
    const message =
      target === 'open' ? `'*${node.source}' would contain itself` : `there is no anchor '&${node.source}' above`;
    return this.refused(span, message, { fixes: renames(span, node.source, this.anchors.keys()) });
  }

  private bounded(tree: Tree): Tree {
    return tree.size <= LARGEST_TREE ? tree : this.refused(tree.span, TOO_MANY_VALUES);
  }

  /** Reports an error, and returns a placeholder for the value. */
  private refused(span: Span, message: string, advice?: Advice): Tree {
    this.problems.error(span, message, advice);
    const placeholder = this.nothing(span);
    this.failed.add(placeholder);
    return placeholder;
  }

  private nothing(span: Span): ScalarTree {
    return { kind: 'scalar', value: null, text: '', span, size: 1 };
  }

  /** An omitted value (`key:`) is positioned at the end of its key. */
  private spanOf(node: YamlNode | null, offset: number): Span {
    const range = node?.range;
    const start = range?.[0] ?? offset;
    return { source: this.source, start, end: Math.max(range?.[1] ?? start, start) };
  }
}

function isMergeKey(key: YamlNode | null): boolean {
  return isScalar(key) && key.type === 'PLAIN' && key.source === MERGE_KEY && key.tag !== 'tag:yaml.org,2002:str';
}

function sizeOf(children: readonly Tree[]): number {
  return children.reduce((sum, child) => sum + child.size, 1);
}

/** A command that a report prints has `${NAME}` for a secret, which a shell expands to nothing unless it is set. */
function valueFor(flag: string): string {
  const variable = /\.env\.(\w+)=/.exec(flag)?.[1];
  if (variable === undefined) return 'a value';
  return `a value. If the command has \${${variable}}, set that environment variable first`;
}
