import { blank, directoryOf, type Finding, lineAt, type Source } from './source.ts';

/** The layers that load, run and report a scenario without knowing about real programs. */
const SIMULATOR = /^src\/(core|protocols|report)\//;

/** The released fields with which a definition selects its plugin, except where they are declared and validated. */
const PLUGIN_FIELD = /\b(runsPrograms|goBuild|asyncPrograms)\b(?!\?: |: rules\.)/g;
/** The only constant for a plugin that the simulator can import. */
const PLUGIN_CONSTANT = /\bNODE_CLASSES\b/g;

/** Reports code in the simulator that finds out which plugin it has. A plugin has no name, so these are the only ways. */
export function checkPluginKinds({ path, text }: Source): readonly Finding[] {
  if (!SIMULATOR.test(path)) return [];
  const code = blank(text, { strings: 'keep' });
  const patterns = directoryOf(path) === 'plugin' ? [PLUGIN_FIELD] : [PLUGIN_FIELD, PLUGIN_CONSTANT];
  return patterns
    .flatMap((pattern) => [...code.matchAll(pattern)])
    .map((match) => ({
      path,
      line: lineAt(text, match.index),
      advice: `instead of ${match[0]}, use a capability or a method of the plugin (src/core/runner/plugin.ts)`,
    }));
}
