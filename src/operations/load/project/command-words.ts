import { type Override, protocolField, rootField } from '../../../core/scenario/load.ts';
import { type ScenarioText, textsOf } from '../../../core/scenario/text/scenario-text.ts';
import { type Tree, textOf } from '../../../core/scenario/text/tree.ts';
import { mayRunPrograms, programWords } from '../../../programs/index.ts';

/** Separates the path in an argument such as `--config=a.conf` or `python3 a.py; sync`. */
const SEPARATORS = /[\s=;&|<>'"]+/;
/** A path such as `/dev/stderr` can lead to the file that receives the watcher's own output. */
const DEVICE = /^\/(dev\/(std|fd\/)|proc\/)/;

/** Returns every word that may name a file of a scenario's executables, in any of its variants. */
export function commandWords(source: ScenarioText, overrides: readonly Override[] = []): readonly string[] {
  if (!textsOf(source).some(mayRunPrograms)) return [];
  const varied = ['variants', 'matrix'].flatMap((name) => protocolSettingsIn(rootField(name, source, overrides)));
  const words = [...programWords(source, overrides), ...varied.flatMap(wordsIn)];
  // A Maelstrom program can write real files. Watching the file in `--log=a.log` would rerun it for ever.
  if (textOf(protocolField('speaks', source, overrides)) === 'maelstrom') return words;
  const parts = words.flatMap((word) => word.split(SEPARATORS)).filter((part) => part !== '' && !DEVICE.test(part));
  return [...new Set([...words, ...parts])].map((word) => word.replace('{scenario}', '.'));
}

function protocolSettingsIn(tree: Tree | null): readonly Tree[] {
  if (tree?.kind !== 'map') return [];
  return tree.entries.flatMap(({ key, value }) => (/^protocol(\.|$)/.test(key) ? [value] : protocolSettingsIn(value)));
}

function wordsIn(tree: Tree): readonly string[] {
  if (tree.kind === 'map') return tree.entries.flatMap(({ value }) => wordsIn(value));
  return tree.kind === 'list' ? tree.items.flatMap(wordsIn) : tree.text.split(/\s+/);
}
