// Finds the programs that a scenario names, which must be loaded before the scenario can be validated. Every scenario is
// searched, so this file imports no plugin.
import type { AsyncPrograms, ProtocolDefinition } from '../../core/protocol/definition.ts';
import { type Override, rootField } from '../../core/scenario/load.ts';
import { Problems } from '../../core/scenario/text/problem.ts';
import { type ScenarioText, textsOf } from '../../core/scenario/text/scenario-text.ts';
import { asMap } from '../../core/scenario/text/section.ts';
import { dataOf, described, type MapTree, type Tree, textOf, valueAt } from '../../core/scenario/text/tree.ts';

const ROLE_NAME = /^[a-z][a-z\d]*([-_][a-z\d]+)*$/;
const FILE = 'a file such as ./server.ts';

/** Returns true if the scenario text might run external programs. False positives are allowed. */
export function mayRunPrograms(text: string): boolean {
  return /\bspeaks\b|\bsystem["']?\s*[:=]/.test(text);
}

/** Whether the nodes of a definition are programs, so that it needs a plugin. */
export function definesPrograms({ runsPrograms, asyncPrograms }: ProtocolDefinition): boolean {
  return Boolean(runsPrograms) || asyncPrograms !== undefined;
}

/** Returns the directory in which the paths of a scenario's executables start, relative to the scenario's own. */
export function programDirectoryOf(source: ScenarioText, overrides: readonly Override[] = []): string {
  const isWritten = textsOf(source).some((text) => text.includes('directory'));
  if (!isWritten && !overrides.some(({ path }) => path === 'directory')) return '.';
  return textOf(rootField('directory', source, overrides)) ?? '.';
}

/**
 * Returns the program files of a scenario that has `protocol: { main }`. Returns null for any other scenario, or if the
 * file list is invalid.
 */
export function asyncProgramsOf(source: ScenarioText, overrides: readonly Override[] = []): AsyncPrograms | null {
  if (
    ![...textsOf(source), ...overrides.map(({ path, value }) => `${path}=${value}`)].some((each) =>
      /\bmain\b/.test(each),
    )
  )
    return null;
  const protocol = rootField('protocol', source, overrides);
  return protocol?.kind === 'map' && namesAsyncPrograms(protocol) ? readProgramFiles(protocol, new Problems()) : null;
}

/** Whether nodes are async programs without a definition file: `{ main: ./server.ts }`. */
export function namesAsyncPrograms(protocol: MapTree): boolean {
  return valueAt(protocol, 'use') === null && valueAt(protocol, 'main') !== null;
}

/** Reads `main` and `replace`. Returns null if either is invalid. */
export function readProgramFiles(protocol: MapTree, problems: Problems): AsyncPrograms | null {
  const before = problems.errors.length;
  const fileOf = (tree: Tree, expected: string) => {
    if (tree.kind === 'scalar' && typeof tree.value === 'string') return tree.value;
    problems.error(tree.span, `${described(tree)} is not a file name`, {
      expected,
      // A function in a scenario object arrives here as an empty map.
      suggestion:
        tree.kind === 'map'
          ? "To define nodes as functions, use `simulation` from 'splitbrain/vitest' or 'splitbrain/node-test'."
          : null,
    });
    return '';
  };
  const given = valueAt(protocol, 'main')!;
  const roles = given.kind === 'map' ? given.entries : [];
  const main =
    roles.length > 0
      ? Object.fromEntries(roles.map(({ key, value }) => [key, fileOf(value, FILE)]))
      : fileOf(given, `${FILE}, or one file per role`);
  checkRoleNames(roles, problems);
  const replaced = asMap(valueAt(protocol, 'replace'), 'replace', problems)?.entries ?? [];
  const substitute = (tree: Tree): string | null | false => {
    const value = dataOf(tree);
    return value === null || value === false ? value : fileOf(tree, `${FILE}, null, or false`);
  };
  const replace = Object.fromEntries(replaced.map(({ key, value }) => [key, substitute(value)]));
  return problems.errors.length > before ? null : { main, replace };
}

export function checkRoleNames(roles: MapTree['entries'], problems: Problems): void {
  for (const { key, keySpan } of roles.filter((role) => !ROLE_NAME.test(role.key))) {
    problems.error(keySpan, `invalid role name '${key}'`, {
      expected: 'lowercase words, such as api-server, order_db or s3',
    });
  }
}
