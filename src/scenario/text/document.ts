import { isMap, isSeq, visit, Document as YamlDocument } from 'yaml';
import { type LoadInput, settledTree } from '../load.js';
import { dataOf } from './tree.js';
import { MERGE_KEY } from './yaml.js';

/** A scenario file as plain data. Its JSON encoding is also a valid scenario file. */
export type Document = Readonly<Record<string, unknown>>;

/**
 * Returns the selected scenario with its variant, `--set` and `--bug` applied, or null unless exactly one is selected.
 */
export function documentOf(input: LoadInput): Document | null {
  const tree = settledTree(input);
  return tree === null ? null : (dataOf(tree) as Document);
}

/** The fields that are written on one line, in flow style. */
const ONE_LINE: ReadonlySet<string> = new Set(['protocol', 'clients', 'network', 'disk', 'clocks', 'run', 'nodes']);

/** Formats a document as YAML in the conventional scenario layout, with a header comment and a trailing newline. */
export function writeDocument(document: Document, comment: readonly string[]): string {
  const yaml = new YamlDocument(document);
  yaml.commentBefore = comment.map((line) => ` ${line}`.trimEnd()).join('\n');
  visit(yaml, {
    Scalar(_, scalar) {
      if (scalar.value === MERGE_KEY) scalar.type = 'QUOTE_DOUBLE';
    },
  });
  const root = yaml.contents;
  if (isMap(root)) {
    for (const { key, value } of root.items) {
      if (ONE_LINE.has(String(key)) && isMap(value)) value.flow = true;
      if ((String(key) === 'faults' || String(key) === 'nemesis') && isSeq(value)) {
        for (const item of value.items) if (isMap(item)) item.flow = true;
      }
    }
  }
  return yaml.toString({ lineWidth: 0, flowCollectionPadding: true });
}
