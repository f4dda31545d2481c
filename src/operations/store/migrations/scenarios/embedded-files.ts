// Up to 1.4.6, a scenario's text carried the files that it refers to. Each extended file followed a separator line, and
// each configuration file was a comment with JSON in the file that named it.
import {
  type BaseFile,
  type ConfigFile,
  pathFrom,
  type ScenarioText,
} from '../../../../core/scenario/text/scenario-text.ts';
import type { ScenarioStep } from './step.ts';

const SEPARATOR_LINE = /^--- # splitbrain: extended file (.+)\n/m;
const CONFIG_LINE = /^# splitbrain: configuration file (.*)\n?/gm;

export const embeddedFiles: ScenarioStep = { changedIn: '2.0.0', apply: withSeparateFiles };

/** Moves the embedded files into `files`. A scenario that embeds none is returned as it is. */
export function withSeparateFiles<Source extends ScenarioText>(source: Source): Source {
  const parts = ['', ...source.text.split(SEPARATOR_LINE)];
  const all = parts.flatMap((path, index) => (index % 2 === 0 ? { path, text: parts[index + 1]! } : []));
  // The file of `--set protocol.config` came last, and takes precedence over another with its path.
  const configs = all.flatMap(configsIn).reverse();
  if (all.length === 1 && configs.length === 0) return source;
  const [own, ...bases] = all.map(({ path, text }) => ({ path, text: text.replace(CONFIG_LINE, '') }));
  return { ...source, text: own!.text, files: { bases, configs } };
}

function configsIn({ path: writtenIn, text }: BaseFile): readonly ConfigFile[] {
  return [...text.matchAll(CONFIG_LINE)].flatMap(([, json]) => {
    try {
      const { isOfFlag, path, values, warning } = JSON.parse(json!);
      if (typeof path !== 'string' || !(values instanceof Object)) return [];
      return [{ path: pathFrom(isOfFlag ? '' : writtenIn, path), values, ...(warning && { warning }) }];
    } catch {
      return [];
    }
  });
}
