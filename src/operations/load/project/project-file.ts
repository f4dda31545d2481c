import { existsSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { invocation } from '../../../core/base/text/commands.ts';
import { TOLERANCE } from '../../../core/options/tolerance.ts';
import { UsageError } from '../../../core/options/usage-error.ts';
import { readLeaf } from '../../../core/scenario/fields/leaf.ts';
import { formatProblem } from '../../../core/scenario/text/frame.ts';
import { Problems } from '../../../core/scenario/text/problem.ts';
import { asMap, checkKeys, unknownName } from '../../../core/scenario/text/section.ts';
import {
  described,
  isNothing,
  type MapTree,
  type ScalarTree,
  sourceOf,
  type Tree,
  valueAt,
} from '../../../core/scenario/text/tree.ts';
import { parseYaml } from '../../../core/scenario/text/yaml.ts';
import { bundledFile } from '../../../io/bundled-paths.ts';
import { forwardSlashes } from '../../../io/files.ts';
import { readText } from '../../../io/text-file.ts';
import { reporters } from '../../../report/reporters/registry.ts';
import { atLeastOne, parseRanges } from '../../jobs/seeds/seeds.ts';
import { parseDuration } from '../duration.ts';
import { InvalidScenarioError } from '../select.ts';

/**
 * The settings in `splitbrain.yaml`, in the same form as the corresponding flags. Paths are relative to the working
 * directory.
 */
export interface Project {
  readonly scenarios?: readonly string[];
  readonly reporter?: readonly string[];
  readonly outputDir?: string;
  readonly seeds?: string;
  readonly jobs?: string;
  readonly timeBudget?: string;
  readonly denyWarnings?: boolean;
  readonly baseline?: string;
  readonly tolerance?: readonly string[];
  readonly hunt?: Pick<Project, 'scenarios' | 'seeds'> & { readonly corpus?: string };
}

const FIELDS = [
  'scenarios',
  'reporters',
  'outputDir',
  'seeds',
  'jobs',
  'timeBudget',
  'denyWarnings',
  'baseline',
  'tolerance',
  'hunt',
];
const HUNT_FIELDS = ['scenarios', 'seeds', 'corpus'];

/**
 * @param isRequired if false, a file that has this name but is not a project file, such as a scenario, is ignored
 * @throws UsageError listing every problem with its position
 */
export function readProject(file: string, isRequired: boolean): Project {
  const text = readText(file);
  if (/^(---|\.\.\.)?\s*$/.test(text.replace(/(^|\s)#.*/g, '').trim())) return {};
  const problems = new Problems();
  const tree = parseYaml(sourceOf(file, text, null), problems);
  const map = tree?.kind === 'map' ? tree : null;
  const has = (field: string) => map !== null && valueAt(map, field) !== null;
  const isScenario = has('scenario') && (has('protocol') || has('extends'));
  const isForeign = tree === null ? !FIELDS.some((field) => text.includes(`${field}:`)) : !FIELDS.some(has);
  if (!isRequired && (isScenario || isForeign)) return {};
  if (isScenario)
    throw new UsageError(`${file} is a scenario, not a project file.`, `To run it: ${invocation.program} run ${file}`);
  if (tree !== null && map === null)
    problems.error(tree.span, `expected settings, found ${described(tree)}`, {
      expected: "fields such as 'scenarios: [tests]'",
    });
  const project = map === null ? {} : readFields(map, dirname(file), problems);
  if (problems.errors.length > 0)
    throw new InvalidScenarioError(problems.errors.map((each) => formatProblem(each, text)));
  return project;
}

function readFields(map: MapTree, directory: string, problems: Problems): Project {
  checkKeys(map, FIELDS, '', problems);
  const given = (field: string, section = map) => {
    const tree = valueAt(section, field);
    return tree === null || isNothing(tree) ? null : tree;
  };
  const path = (text: string) =>
    isAbsolute(text) ? text : forwardSlashes(join(directory, text.replaceAll('\\', '/')));
  const scenario = ({ text }: ScalarTree) => (!existsSync(path(text)) && bundledFile(text)) || path(text);
  /** The value is validated by the parser of the corresponding flag. */
  const flag = (field: string, parse: (text: string, name: string) => unknown, tree = given(field)) => {
    if (tree === null) return undefined;
    const items = field === 'seeds' ? itemsOf(tree) : [tree];
    const text =
      scalars(items, problems)
        .map((item) => item.text)
        .join(',') + (tree.kind === 'list' ? ',' : '');
    try {
      if (items.every(({ kind }) => kind === 'scalar')) parse(text, `'${field}'`);
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      problems.error(tree.span, error.message.replace(/\.$/, ''), {
        suggestion: error.hint,
      });
    }
    return text;
  };
  const [scenarios, outputs, deny] = [given('scenarios'), given('reporters'), given('denyWarnings')];
  const outputDir = flag('outputDir', String);
  const [baseline, tolerance] = [flag('baseline', String), given('tolerance')];
  const readHunt = (section: MapTree) => {
    checkKeys(section, HUNT_FIELDS, 'hunt', problems);
    const hunted = given('scenarios', section);
    const corpus = flag('hunt.corpus', String, given('corpus', section));
    return withoutEmpty({
      scenarios: hunted && scalars(itemsOf(hunted), problems).map(scenario),
      seeds: flag('hunt.seeds', atLeastOne, given('seeds', section)),
      corpus: corpus && path(corpus),
    });
  };
  const hunt = asMap(
    given('hunt'),
    'hunt',
    problems,
    'settings such as { seeds: 1000, corpus: splitbrain-regressions }',
  );
  const project = {
    hunt: hunt && readHunt(hunt),
    baseline: baseline && path(baseline),
    tolerance: tolerance && itemsOf(tolerance).flatMap((item) => readTolerances(item, problems)),
    scenarios: scenarios && scalars(itemsOf(scenarios), problems).map(scenario),
    reporter: outputs && itemsOf(outputs).flatMap((item) => readReporters(item, path, problems)),
    outputDir: outputDir && path(outputDir),
    seeds: flag('seeds', parseRanges),
    jobs: flag('jobs', atLeastOne),
    timeBudget: flag('timeBudget', parseDuration),
    denyWarnings: deny && readLeaf(deny, { kind: 'flag', about: '', default: false }, problems),
  };
  return withoutEmpty(project);
}

function withoutEmpty(settings: object): object {
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value != null));
}

/** Accepts `5%`, `failover-time=5%` and `{ failover-time: 5% }`. Metric names are checked with the reports. */
function readTolerances(tree: Tree, problems: Problems): readonly string[] {
  const entries = tree.kind === 'map' ? tree.entries : [{ key: null, value: tree }];
  return entries.flatMap(({ key, value }) =>
    scalars([value], problems).map(({ text, span }) => {
      const tolerance = key === null ? text : `${key}=${text}`;
      if (!TOLERANCE.test(tolerance))
        problems.error(span, `'${text}' is not a tolerance`, {
          expected: 'a percentage, such as 5% or { failover-time: 5% }',
        });
      return tolerance;
    }),
  );
}

/** Accepts `junit=out.xml` and `{ junit: out.xml }`. */
function readReporters(tree: Tree, path: (text: string) => string, problems: Problems): readonly string[] {
  const pairs =
    tree.kind === 'map'
      ? tree.entries.map(({ key, keySpan, value }) => ({
          name: key,
          span: keySpan,
          file: isNothing(value) ? '' : (scalars([value], problems)[0]?.text ?? ''),
        }))
      : scalars([tree], problems).map(({ text, span }) => ({
          name: text.split('=')[0]!.trim(),
          span,
          file: text.replace(/^[^=]*=?/, '').trim(),
        }));
  const names = reporters.map(({ name }) => name);
  return pairs.map(({ name, span, file }) => {
    if (!names.includes(name)) unknownName('reporter', name, span, names, problems);
    return file === '' || file === '-' ? name : `${name}=${path(file)}`;
  });
}

function itemsOf(tree: Tree): readonly Tree[] {
  return tree.kind === 'list' ? tree.items.filter((item) => !isNothing(item)) : [tree];
}

function scalars(items: readonly Tree[], problems: Problems): readonly ScalarTree[] {
  for (const item of items)
    if (item.kind !== 'scalar') problems.error(item.span, `expected a single value, found ${described(item)}`);
  return items.filter((item) => item.kind === 'scalar');
}
