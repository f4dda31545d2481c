import { isMap, isSeq, visit, Document as YamlDocument } from 'yaml';
import { type LoadInput, settledTree } from '../load.ts';
import { dataOf, type Tree } from './tree.ts';
import { MERGE_KEY } from './yaml.ts';

/** A scenario file as plain data. Its JSON encoding is also a valid scenario file. */
export type Document = Readonly<Record<string, unknown>>;

/**
 * Returns the selected scenario with its variant, `--set` and `--bug` applied, or null unless exactly one is selected.
 */
export function documentOf(input: LoadInput, read: (tree: Tree) => unknown = dataAsWritten): Document | null {
  const tree = settledTree(input);
  return tree === null ? null : (read(tree) as Document);
}

/** The paths of what a program receives as text: a variable, the content of a file, or a word of a command. */
const TEXT_FOR_PROGRAM = /^\.(?!run\.)(?!.*\.options\.).*\.(env\.[^.]+|files\..+|(run|prepare)\.(.+\.)?\d+)$/;

/** Converts a tree to data, but keeps `1.10` or `007` as text where a program would notice the difference. */
function dataAsWritten(tree: Tree, path = ''): unknown {
  const below = (key: string | number, value: Tree) => dataAsWritten(value, `${path}.${key}`);
  if (tree.kind === 'list') return tree.items.map((item, index) => below(index, item));
  if (tree.kind === 'map') return Object.fromEntries(tree.entries.map(({ key, value }) => [key, below(key, value)]));
  const isRespelled = tree.value !== null && String(tree.value) !== tree.text;
  return isRespelled && TEXT_FOR_PROGRAM.test(path) ? tree.text : dataOf(tree);
}

/** The fields that are written on one line, in flow style. */
const ONE_LINE: ReadonlySet<string> = new Set(['protocol', 'clients', 'network', 'disk', 'clocks', 'run', 'nodes']);

/** Formats a document as YAML in the conventional scenario layout, with a header comment and a trailing newline. */
export function writeDocument(document: Document, comment: readonly string[]): string {
  const yaml = new YamlDocument(document);
  yaml.commentBefore = comment.map((line) => ` ${line}`.trimEnd()).join('\n');
  const root = yaml.contents;
  if (isMap(root)) {
    for (const { key, value } of root.items) {
      if (ONE_LINE.has(String(key)) && isMap(value)) value.flow = true;
      if ((String(key) === 'faults' || String(key) === 'nemesis') && isSeq(value)) {
        for (const item of value.items) if (isMap(item)) item.flow = true;
      }
    }
  }
  visit(yaml, {
    Scalar(_, scalar, ancestors) {
      // In flow style, the library leaves some texts with line breaks unquoted, which is not valid YAML.
      const breaksFlow = String(scalar.value).includes('\n') && ancestors.some((each) => isMap(each) && each.flow);
      if (scalar.value === MERGE_KEY || breaksFlow) scalar.type = 'QUOTE_DOUBLE';
    },
  });
  return yaml.toString({ lineWidth: 0, flowCollectionPadding: true });
}
