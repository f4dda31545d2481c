import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import type { AnyNode } from 'acorn';
import { forwardSlashes, isFile } from '../../io/files.ts';
import { dependenciesOf, scenarioFiles } from '../../operations/load/project/dependencies.ts';

const ENTRY_POINTS = ['splitbrain/vitest', 'splitbrain/check', 'splitbrain/node'];

/** The part of Vite's plugin interface that is used here. */
export interface ScenarioPlugin {
  readonly name: string;
  readonly enforce: 'post';
  transform(code: string, id: string): Promise<{ code: string; map: null } | null>;
}

/**
 * A Vitest plugin that makes scenario files, and the files that they depend on, dependencies of the tests that name them.
 * Watch mode, `vitest related` and `--changed` then notice them.
 *
 * `vitest related` never runs a test file, so paths are found among its string literals.
 */
export function splitbrain(): ScenarioPlugin {
  const dependencies = new Set<string>();
  return {
    name: 'splitbrain',
    enforce: 'post',
    async transform(this: { addWatchFile(file: string): void; parse(code: string): unknown }, code, id) {
      // Vitest parses every dependency as JavaScript. Vite or another plugin may already have converted this file.
      if (dependencies.has(id) && !/\.([cm]?[jt]sx?|json)$/.test(id)) {
        const isConverted = code !== readFileSync(id, 'utf8') && errorOf(() => this.parse(code)) === null;
        return isConverted ? null : { code: 'export {};', map: null };
      }
      const syntaxError = dependencies.has(id) ? errorOf(() => this.parse(code)) : null;
      // CommonJS permits more than Vite does, such as a top-level `return`. Only a test that imports the file should fail.
      if (syntaxError !== null)
        return { code: `throw new SyntaxError(${JSON.stringify(`${id}: ${syntaxError}`)});`, map: null };
      const literals =
        id.includes('/node_modules/') || !code.includes('splitbrain/') ? [] : stringsIn(this.parse(code));
      if (!literals.some((text) => ENTRY_POINTS.includes(text))) return null;
      const found = await dependenciesOf(scenarioFiles(pathsAmong(literals, dirname(id))));
      const files = [...new Set(found.flatMap((each) => each.files))].filter(isFile).map(forwardSlashes);
      for (const file of files) {
        dependencies.add(file);
        this.addWatchFile(file);
      }
      // The generated function is never called. Its imports exist only to add the files to Vite's module graph.
      const imports = files.map((file) => `import(${JSON.stringify(file)})`);
      return { code: `${code}\n;void (() => [${imports.join(', ')}]);\n`, map: null };
    },
  };
}

function errorOf(attempt: () => unknown): string | null {
  try {
    attempt();
    return null;
  } catch (error) {
    return (error as Error).message;
  }
}

/** Returns the string literals in a syntax tree. */
function stringsIn(tree: unknown): readonly string[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const node = tree as AnyNode;
  if (node.type === 'Literal') return typeof node.value === 'string' ? [node.value] : [];
  if (node.type === 'TemplateLiteral' && node.quasis.length === 1) return [node.quasis[0]!.value.cooked ?? ''];
  return Object.values(tree).flatMap(stringsIn);
}

/** Treats every short string literal as a possible path, relative to either the working directory or the test file. */
function pathsAmong(strings: readonly string[], directory: string): readonly string[] {
  const literals = strings.filter((text) => text.length <= 250 && !/[\n\0]/.test(text));
  // Strings such as '/' or '*' would select far too much.
  const paths = literals.filter((text) => /^(\.{1,2}\/)*[\w-]|\.ya?ml$/.test(text) && !text.includes('node_modules'));
  const candidates = [...new Set(paths)].flatMap((path) => [resolve(path), resolve(directory, path)]);
  return candidates.filter((path) => !isFile(path) || /\.ya?ml$/i.test(path));
}
