import { type Override, protocolField } from '../../core/scenario/load.ts';
import { type ScenarioText, textsOf } from '../../core/scenario/text/scenario-text.ts';
import { type Tree, textOf } from '../../core/scenario/text/tree.ts';
import { FILE_NAMING_FIELDS } from './fields.ts';
import { mayRunPrograms } from './named-programs.ts';

/**
 * Returns the command and arguments that start a scenario's nodes, or an empty list if the nodes are not external
 * programs.
 */
export function programWords(source: ScenarioText, overrides: readonly Override[] = []): readonly string[] {
  const fields = textsOf(source).some(mayRunPrograms) ? FILE_NAMING_FIELDS : [];
  return fields.flatMap((name) => wordsOf(protocolField(name, source, overrides)));
}

function wordsOf(tree: Tree | null): readonly string[] {
  if (tree?.kind === 'map') return tree.entries.flatMap(({ value }) => wordsOf(value));
  return tree?.kind === 'list' ? tree.items.flatMap((item) => textOf(item) ?? []) : (textOf(tree)?.split(/\s+/) ?? []);
}
