/** The contents of a system.yaml, which describes how to run a real product. */
import { readLeaf } from '../../core/scenario/fields/leaf.ts';
import type { Problems } from '../../core/scenario/text/problem.ts';
import { asList, asMap, checkKeys } from '../../core/scenario/text/section.ts';
import { dataOf, described, type MapTree, type Tree, valueAt } from '../../core/scenario/text/tree.ts';
import { NODE_FIELDS } from '../scenario/fields.ts';
import { checkRoleNames } from '../scenario/named-programs.ts';

export type Data = string | number | boolean | null | readonly Data[] | { readonly [key: string]: Data };
export type DataMap = Readonly<Record<string, Data>>;

export interface SystemDefinition {
  readonly about: string;
  /** The programs that must be installed. The first is the product itself. */
  readonly programs: Readonly<Record<string, ProgramDefinition>>;
  readonly config: readonly ConfigDefinition[];
  /** The settings that are in no file, such as a client's write concern. They take effect through placeholders. */
  readonly settings: Readonly<Record<string, SettingDefinition>>;
  /** The files that a scenario may supply, by the field that names each one. A file that is not supplied is empty. */
  readonly inputs: Readonly<Record<string, { readonly path: string; readonly about: string }>>;
  /** The fields of each role, as in a scenario, and its default number of `nodes`. Clients contact the first role. */
  readonly roles: Readonly<Record<string, DataMap>>;
  /** The workloads that the driver supports. */
  readonly workloads: readonly string[];
  /** The part of the longest recovery that depends on no setting. */
  readonly recoveryUs: number;
  /** The first guarantee whose conditions hold applies. */
  readonly guarantees: readonly Guarantee[];
  /** Sections of a scenario, which apply unless the system is one role among others. */
  readonly defaults: DataMap;
}

export interface ProgramDefinition {
  /** How to install the program, as a sentence. */
  readonly install: string;
  /** The argument that makes the program print its version. */
  readonly version?: string;
  /** Where to look after PATH. `*` stands for a version, and the highest one is chosen. */
  readonly directories?: readonly string[];
}

export const FORMATS = ['yaml', 'words', 'properties', 'quoted'] as const;

/** One configuration file of the product. In a list of keys, `*` stands for any text. */
export interface ConfigDefinition {
  readonly path: string;
  readonly format: (typeof FORMATS)[number];
  /** A regular expression that one line of such a file matches. */
  readonly recognisedBy?: string;
  /** True if the product refuses a key that it does not know. */
  readonly checksKeys?: boolean;
  readonly settings?: Readonly<Record<string, SettingDefinition>>;
  /** Regular expressions for text that the system cannot run, each with the reason and the remedy. */
  readonly refuses?: Readonly<Record<string, string>>;
  /** Replacements for the lines that match a regular expression. */
  readonly rewrites?: Readonly<Record<string, string>>;
  readonly removes?: readonly string[];
  /** Like `removes`, but a scenario may set these keys. */
  readonly omits?: readonly string[];
  /** The keys that the product reads only when it creates a cluster, and that therefore cannot differ between nodes. */
  readonly clusterWide?: readonly string[];
  /** The keys that name further files. They are removed with a warning. */
  readonly includes?: readonly string[];
  readonly overrides?: DataMap;
  /** The keys whose values need a conversion if the user gives environment variables or flags instead of YAML. */
  readonly flags?: Readonly<Partial<Record<'booleans' | 'durations' | 'texts', readonly string[]>>>;
}

export interface SettingDefinition {
  readonly about: string;
  /** The product's own default. */
  readonly default: Data;
  /** The key in the file, if it differs from the name of the setting. */
  readonly key?: string;
  /** True if the product needs the key, so that the default is written to the file. */
  readonly required?: boolean;
  /** By how much each unit of the value can lengthen a recovery. */
  readonly delaysRecovery?: string;
}

export interface Guarantee {
  /** The values that each setting may have. */
  readonly when?: Readonly<Record<string, readonly Data[]>>;
  readonly checks: readonly string[];
  readonly about: string;
  readonly source: string;
}

/** Returns the system's own settings and those of its files. */
export function settingsOf(system: Pick<SystemDefinition, 'config' | 'settings'>): [string, SettingDefinition][] {
  return [...system.config, system].flatMap(({ settings = {} }) => Object.entries(settings));
}

const DURATION = { kind: 'duration', about: '', default: null } as const;

/** A rule reports the errors in one value. A key that ends in `?` is optional. */
type Rule = (tree: Tree, name: string, problems: Problems) => void;

const anything: Rule = () => {};
const leaf =
  (shape: Parameters<typeof readLeaf>[1]): Rule =>
  (tree, _, problems) =>
    void readLeaf(tree, shape, problems);
const text: Rule = (tree, _, problems) => {
  if (tree.kind !== 'scalar' || tree.value === null)
    problems.error(tree.span, `${described(tree)} is not valid here`, { expected: 'text' });
};
const flag = leaf({ kind: 'flag', about: '', default: false });
const listOf =
  (rule: Rule): Rule =>
  (tree, name, problems) => {
    for (const item of asList(tree, name, problems)) rule(item, name, problems);
  };
const mapOf =
  (rule: Rule, keyRule = anything): Rule =>
  (tree, name, problems) => {
    for (const { key, keySpan, value } of asMap(tree, name, problems)?.entries ?? []) {
      keyRule({ kind: 'scalar', value: key, text: key, span: keySpan, size: 1 }, name, problems);
      rule(value, key, problems);
    }
  };
const fields =
  (rules: Readonly<Record<string, Rule>>): Rule =>
  (tree, name, problems) => {
    const map = asMap(tree, name, problems);
    if (map === null) return;
    checkKeys(
      map,
      Object.keys(rules).map((key) => key.replace('?', '')),
      name,
      problems,
    );
    for (const [written, rule] of Object.entries(rules)) {
      const key = written.replace('?', '');
      const value = valueAt(map, key);
      if (value !== null) rule(value, key, problems);
      else if (key === written) problems.error(map.entries[0]?.keySpan ?? map.span, `'${key}' is missing in ${name}`);
    }
  };
const anyOf = (names: readonly string[]) => Object.fromEntries(names.map((name) => [`${name}?`, anything]));
const expression: Rule = (tree, _, problems) => {
  try {
    new RegExp(tree.kind === 'scalar' ? tree.text : '(');
  } catch {
    problems.error(tree.span, `${described(tree)} is not a regular expression`, { expected: "JavaScript's syntax" });
  }
};

const SETTING = { about: text, default: anything, 'delaysRecovery?': leaf(DURATION) };

const SYSTEM = fields({
  about: text,
  programs: mapOf(fields({ install: text, 'version?': text, 'directories?': listOf(text) })),
  'config?': listOf(
    fields({
      path: text,
      format: leaf({ kind: 'choice', about: '', of: FORMATS, default: 'yaml' }),
      'recognisedBy?': expression,
      'checksKeys?': flag,
      'settings?': mapOf(fields({ ...SETTING, 'key?': text, 'required?': flag })),
      'refuses?': mapOf(text, expression),
      'rewrites?': mapOf(text, expression),
      'removes?': listOf(text),
      'omits?': listOf(text),
      'clusterWide?': listOf(text),
      'includes?': listOf(text),
      'overrides?': mapOf(anything),
      'flags?': fields({ 'booleans?': listOf(text), 'durations?': listOf(text), 'texts?': listOf(text) }),
    }),
  ),
  'settings?': mapOf(fields(SETTING)),
  'inputs?': mapOf(fields({ path: text, about: text })),
  roles: mapOf(
    fields({
      ...anyOf(Object.keys(NODE_FIELDS).filter((name) => name !== 'run' && name !== 'ready')),
      ...{ run: anything, ready: text, nodes: leaf({ kind: 'count', about: '', default: 1, atLeast: 1, atMost: 100 }) },
    }),
  ),
  workloads: listOf(text),
  recovery: leaf(DURATION),
  guarantees: listOf(fields({ 'when?': mapOf(listOf(anything)), checks: listOf(text), about: text, source: text })),
  'defaults?': fields(anyOf(['clients', 'network', 'disk', 'clocks', 'run'])),
});

/** Returns null if a problem was reported. */
export function readSystem(tree: Tree, problems: Problems): SystemDefinition | null {
  SYSTEM(tree, 'the system', problems);
  if (problems.errors.length > 0) return null;
  const field = (name: string) => valueAt(tree as MapTree, name)!;
  const roles = field('roles') as MapTree;
  checkRoleNames(roles.entries, problems);
  if (roles.entries.length === 0) problems.error(roles.span, 'the system has no roles');
  const { config = [], settings = {}, inputs = {}, defaults = {}, ...rest } = dataOf(tree) as SystemDefinition;
  const names = settingsOf({ config, settings }).map(([name]) => name);
  for (const guarantee of asList(field('guarantees'), '', problems)) {
    const when = valueAt(guarantee as MapTree, 'when') as MapTree | null;
    if (when !== null) checkKeys(when, names, 'the settings', problems);
  }
  const recoveryUs = readLeaf(field('recovery'), DURATION, problems) as number;
  return problems.errors.length > 0 ? null : { ...rest, config, settings, inputs, defaults, recoveryUs };
}
