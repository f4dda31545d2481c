/** Builds a system's configuration files from the user's files, the scenario's settings and the system's overrides. */

import { isMisspelling, nearest } from '../../core/base/text/nearest.ts';
import { defaultOf } from '../../core/scenario/fields/leaf.ts';
import { didYouMean, type Problems } from '../../core/scenario/text/problem.ts';
import { dataOf, described, type MapEntry, type Span, type Tree, textOf } from '../../core/scenario/text/tree.ts';
import { type ConfigText, configText } from './config-text.ts';
import { type ConfigDefinition, type Data, type DataMap, type Guarantee, settingsOf } from './definition.ts';
import type { InstalledSystem, SystemSupport } from './support.ts';
import type { Templates } from './templates.ts';

export interface Configured {
  /** The text of each file by its path on a node. */
  readonly files: Readonly<Record<string, string>>;
  /** See `SystemInUse.texts`. */
  readonly texts: Readonly<Record<string, string>>;
  readonly recoveryUs: number;
  readonly guarantee: Guarantee | null;
}

export interface Request {
  readonly system: InstalledSystem;
  /** The field `config`. */
  readonly config: Tree | null;
  readonly settings: readonly MapEntry[];
  readonly templates: Templates;
  readonly support: SystemSupport;
  readonly problems: Problems;
}

interface Source {
  readonly path: string;
  readonly text: string;
  readonly span: Span;
}

export function configure(request: Request): Configured {
  const { system, templates } = request;
  const { config, settings, recoveryUs, guarantees } = system.definition;
  const texts: Record<string, string> = {};
  const sources = readSources(request, texts);
  const edited = config.map((file) => edit(file, sources.get(file) ?? null, request));
  const values: Record<string, Data> = {};
  for (const entry of request.settings) {
    if (Object.hasOwn(settings, entry.key)) values[entry.key] = dataOf(entry.value) as Data;
    else apply(entry, edited, request);
  }
  for (const [index, file] of config.entries()) {
    for (const [name, setting] of Object.entries(file.settings ?? {})) {
      const key = templates.fillText(setting.key ?? name);
      if (setting.required && edited[index]!.get(key) === undefined) edited[index]!.set(key, setting.default);
      values[name] = edited[index]!.get(key) ?? setting.default;
    }
  }

  let delaysUs = 0;
  for (const [name, setting] of settingsOf(system.definition)) {
    values[name] ??= setting.default;
    templates.addSetting(name, values[name]);
    if (setting.delaysRecovery === undefined) continue;
    const unitUs = defaultOf({ kind: 'duration', about: '', default: setting.delaysRecovery }) as number;
    delaysUs += unitUs * Math.max(0, Number.parseFloat(`${values[name]}`) || 0);
  }
  const word = (value: Data | undefined) => `${value}`.toLowerCase();
  const holds = ({ when = {} }: Guarantee) =>
    Object.entries(when).every(([name, allowed]) => allowed.map(word).includes(word(values[name])));
  return {
    files: Object.fromEntries(config.map(({ path }, index) => [path, edited[index]!.toString()])),
    texts,
    recoveryUs: Math.round(recoveryUs + delaysUs),
    guarantee: guarantees.find(holds) ?? null,
  };
}

/** Assigns each file in `config` to the first of the system's files that it resembles. */
function readSources({ system, config, support, problems }: Request, texts: Record<string, string>) {
  const sources = new Map<ConfigDefinition, Source>();
  const assign = (path: string, span: Span) => {
    for (const file of system.definition.config) {
      const text = support.readConfig(path, file);
      if (typeof text !== 'string') return problems.error(span, text.message, text);
      texts[`${file.format} ${path}`] = text;
      if (!new RegExp(file.recognisedBy ?? '', 'im').test(text)) continue;
      if (!sources.has(file)) return void sources.set(file, { path, text, span });
      return problems.error(span, `${path} and ${sources.get(file)!.path} are both a ${nameOf(file)}`, {
        suggestion: 'Merge them.',
      });
    }
    problems.error(span, `${path} has no setting that ${system.name} recognises`, {
      expected: `the product's own ${system.definition.config.map(nameOf).join(' or ') || 'file'}`,
    });
  };
  for (const item of config === null ? [] : config.kind === 'list' ? config.items : [config]) {
    const path = textOf(item);
    if (path !== null) assign(path, item.span);
    else if (dataOf(item) !== null)
      problems.error(item.span, `${described(item)} is not the path of a configuration file`, {
        suggestion: "Write single settings beside 'system'.",
      });
  }
  return sources;
}

function nameOf({ path }: ConfigDefinition): string {
  return path.replace(/^.*\//, '');
}

/** Adapts a file to the simulated machine, and notes which of the user's keys that has changed. */
function edit(file: ConfigDefinition, source: Source | null, request: Request): ConfigText {
  const { templates, problems, system } = request;
  for (const [pattern, suggestion] of Object.entries(file.refuses ?? {})) {
    if (source !== null && new RegExp(pattern, 'im').test(source.text))
      problems.error(source.span, `${system.name} cannot run with ${source.path}`, { suggestion });
  }
  const changed: string[] = [];
  const rewritten = Object.entries(file.rewrites ?? {}).reduce(
    (text, [pattern, replacement]) => text.replace(new RegExp(pattern, 'gim'), templates.fillText(replacement)),
    source?.text ?? '',
  );
  const kept = rewritten.split('\n');
  const adapted = (source?.text.split('\n') ?? [])
    .filter((line) => !kept.includes(line))
    .map((line) => line.trim().split(/\s+/, 2).join(' '));
  const text = configText(file.format, rewritten);
  for (const key of (file.includes ?? []).flatMap((pattern) => text.remove(pattern))) {
    problems.warning(
      source!.span,
      `'${key}' in ${source!.path} is ignored, so the settings that it names do not apply`,
      {
        suggestion: 'Use a copy of the file that contains those settings.',
      },
    );
  }
  if (source !== null && !file.checksKeys) warnOfIgnoredKeys(file, source, request);
  const overrides = Object.entries(templates.fill(file.overrides ?? {}) as DataMap);
  const before = overrides.map(([key]) => text.get(key));
  const removed = [...(file.removes ?? []), ...(file.omits ?? [])].flatMap((pattern) => text.remove(pattern));
  for (const [index, [key, value]] of overrides.entries()) {
    if (before[index] !== undefined && `${before[index]}` !== `${value}`) changed.push(key);
    text.set(key, value);
  }
  const parts = [
    ['overrides', changed],
    ['replaces a name or an address in', adapted],
    ['leaves out', removed.filter((key) => overrides.every(([other]) => other !== key))],
  ] as const;
  const listed = parts.flatMap(([verb, keys]) => (keys.length === 0 ? [] : `${verb} ${[...new Set(keys)].join(', ')}`));
  if (listed.length > 0)
    problems.warning(source!.span, `to run ${system.name} with ${source!.path}, splitbrain ${listed.join(', and ')}`, {
      isNote: true,
    });
  return text;
}

/** A product that accepts unknown keys keeps the default of a setting whose key is misspelled or in the wrong section. */
function warnOfIgnoredKeys(file: ConfigDefinition, source: Source, { templates, problems, system }: Request): void {
  const keysLike = (pattern: string) => configText(file.format, source.text).remove(pattern);
  for (const [name, setting] of Object.entries(file.settings ?? {})) {
    const key = templates.fillText(setting.key ?? name);
    if (keysLike(key).length > 0) continue;
    const section = key.slice(0, key.lastIndexOf('.') + 1);
    const last = key.slice(section.length);
    const misspelled = keysLike(`${section}*`).filter((each) => isMisspelling(each.slice(section.length), last));
    for (const written of [...misspelled, ...keysLike(last)])
      problems.warning(source.span, `${system.name} ignores '${written}' in ${source.path}`, {
        suggestion: didYouMean(key)!,
      });
  }
}

/** Returns the index of the file that holds a setting, and its key there. An unlisted setting goes to the last file. */
export function placeOf(name: string, { system, templates }: Pick<Request, 'system' | 'templates'>) {
  const { config } = system.definition;
  for (const [index, { settings = {} }] of config.entries()) {
    const declared = Object.entries(settings).find(([own, { key }]) => own === name || key === name);
    if (declared !== undefined) return { index, key: templates.fillText(declared[1].key ?? name), isDeclared: true };
  }
  return { index: config.length - 1, key: templates.fillText(name), isDeclared: false };
}

export function isAmong(key: string, patterns: readonly string[] | undefined, { format }: ConfigDefinition): boolean {
  const probe = configText(format, '');
  probe.set(key, 0);
  return patterns?.some((pattern) => probe.remove(pattern).length > 0) ?? false;
}

/** Writes a setting to its file. Returns its value, or undefined if a problem was reported. */
export function apply(
  { key: name, keySpan, value }: MapEntry,
  edited: readonly ConfigText[],
  request: Pick<Request, 'system' | 'templates' | 'problems'>,
): Data | undefined {
  const { system, problems } = request;
  const { index, key, isDeclared } = placeOf(name, request);
  const [file, text] = [system.definition.config[index], edited[index]];
  const names = settingsOf(system.definition).map(([known]) => known);
  const meant = didYouMean(nearest(name, names));
  if (file === undefined || text === undefined) {
    problems.error(keySpan, `${system.name} has no setting '${name}'`, meant === null ? {} : { suggestion: meant });
    return;
  }
  const reserved = [...(file.removes ?? []), ...(file.includes ?? []), ...Object.keys(file.overrides ?? {})];
  if (!isDeclared && isAmong(key, reserved, file)) {
    problems.error(keySpan, `'${name}' cannot be set, because splitbrain adapts it to the simulated machine`, {
      suggestion: 'Remove it, or copy the folder of the system and change its system.yaml.',
    });
    return;
  }
  if (!isDeclared && !isAmong(key, file.omits, file) && text.get(key) === undefined) {
    if (meant !== null || !file.checksKeys)
      problems.warning(keySpan, `'${name}' is written to ${nameOf(file)}, but ${system.name} may not know this key`, {
        suggestion: meant ?? `Check its spelling. 'splitbrain explain ${system.name}' lists the common settings.`,
      });
  }
  const data = file.format !== 'yaml' && value.kind === 'scalar' ? value.text : (dataOf(value) as Data);
  text.set(key, data);
  return data;
}
