import type { Problems } from '../../core/scenario/text/problem.ts';
import type { MapEntry } from '../../core/scenario/text/tree.ts';
import type { Command } from '../servers/options.ts';
import type { SystemEditor } from '../servers/overrides.ts';
import { type ConfigText, configText } from './config-text.ts';
import { apply, type Configured, isAmong, placeOf } from './configure.ts';
import type { Data } from './definition.ts';
import type { InstalledSystem } from './support.ts';
import type { Templates } from './templates.ts';

/** Validates and applies the settings that `options` and `deploy` give to single nodes of a system. */
export class NodeSettings implements SystemEditor {
  readonly system: InstalledSystem;
  readonly templates: Templates;
  private readonly files: Configured['files'];

  constructor(system: InstalledSystem, templates: Templates, { files }: Configured) {
    this.system = system;
    this.templates = templates;
    this.files = files;
  }

  declares(setting: string): boolean {
    return placeOf(setting, this).isDeclared;
  }

  /** Returns the value of a setting, or undefined if a problem was reported. */
  read(entry: MapEntry, problems: Problems): Data | undefined {
    const { system, templates } = this;
    const { config, settings } = system.definition;
    const { index, key } = placeOf(entry.key, this);
    const file = config[index];
    const isClusterWide =
      Object.hasOwn(settings, entry.key) || (file !== undefined && isAmong(key, file.clusterWide, file));
    if (!isClusterWide) return apply(entry, this.originals(), { system, templates, problems });
    problems.error(entry.keySpan, `'${entry.key}' applies to the whole cluster of ${system.name}`, {
      suggestion: "Set it beside 'system', or change it with the product's own tool in an exec fault.",
    });
    return undefined;
  }

  fileOf(setting: string): string {
    return this.system.definition.config[placeOf(setting, this).index]!.path;
  }

  edit(text: string, setting: string, value: unknown): string {
    const { index, key } = placeOf(setting, this);
    const edited = configText(this.system.definition.config[index]!.format, text);
    const original = this.originals()[index]!;
    const wanted = (value as Data | undefined) ?? original.saved?.(key) ?? original.get(key);
    if (wanted === undefined) edited.remove(key);
    else edited.set(key, wanted);
    return edited.toString();
  }

  fromDirectory(bin: string, [program, ...args]: Command): ReturnType<SystemEditor['fromDirectory']> {
    const found = this.system.fromDirectory(bin);
    const { programs, searchPath } = 'message' in found ? this.system : found;
    const name = Object.keys(programs).find((each) => this.system.programs[each]!.path === program);
    return { run: [name === undefined ? program! : programs[name]!.path, ...args], searchPath };
  }

  private originals(): readonly ConfigText[] {
    return this.system.definition.config.map(({ format, path }) => configText(format, this.files[path]!));
  }
}
