// The bundle is in strict mode, as ES modules are. A CommonJS module without 'use strict' must run in sloppy mode, so
// its code is moved out of the bundle's function. Any variables that it needs from the bundle are passed as arguments.
import type { AnyNode, Statement } from 'acorn';
import { loadParser } from '../../../../io/build-tools.ts';
import type { ProgramInfo } from '../../port.ts';
import { nameOf } from '../bindings.ts';
import { applyEdits, type Edit } from '../edits.ts';
import { ASYNC_HELPERS } from './async-functions.ts';
import type { Layout } from './layout.ts';

/** Whether a CommonJS source opts in to strict mode. */
export function declaresStrictMode(source: string): boolean {
  const { tokenizer, tokTypes } = loadParser();
  for (const { type, start, end } of tokenizer(source, { ecmaVersion: 'latest' })) {
    if (type !== tokTypes.string && type !== tokTypes.semi) break;
    if (source.slice(start + 1, end - 1) === 'use strict') return true;
  }
  return false;
}

function namesDeclaredBy(statement: Statement): readonly string[] {
  const ids: readonly AnyNode[] =
    statement.type === 'VariableDeclaration' ? statement.declarations.map(({ id }) => id) : [];
  return ids.flatMap((id) => (id.type === 'Identifier' ? id.name : []));
}

/**
 * Applies the edits, and moves the functions of the modules in `sloppy` to the end. All other lines keep their numbers.
 */
export function withSloppyModules(
  code: string,
  edits: readonly Edit[],
  { outer, statements, wrappers }: Layout,
  sloppy: ReadonlySet<string>,
): Pick<ProgramInfo, 'moved'> & { readonly code: string } {
  // Only the bundler's own variables are visible to a CommonJS module.
  const isGenerated = (name: string) => /^(__|require_|init_|globRequire|globImport)|_exports\d*$/.test(name);
  const parameters = outer.params.map(nameOf);
  const visible = new Set([
    ...parameters,
    ...Object.keys(ASYNC_HELPERS),
    ...statements.flatMap(namesDeclaredBy).filter(isGenerated),
  ]);
  const pending = edits.toSorted((a, b) => a.start - b.start || a.end - b.end).reverse();
  const [kept, functions, moved]: [Edit[], string[], [number, number][]] = [[], [], []];
  let line = linesIn(code) + 1;
  for (const wrapper of wrappers.values()) {
    if (wrapper.kind !== '__commonJS' || !sloppy.has(wrapper.path)) continue;
    const { start, end, loc, body } = wrapper.body;
    // Remove the directives, because the bundler adds 'use strict' to every module if tsconfig.json has `strict`.
    const directives = body.body.filter((statement) => 'directive' in statement);
    const inner: Edit[] = directives.map((each) => ({ start: each.start - start, end: each.end - start, text: '' }));
    while (pending.length > 0 && pending.at(-1)!.start < end) {
      const edit = pending.pop()!;
      if (edit.start < start) kept.push(edit);
      else inner.push({ ...edit, start: edit.start - start, end: edit.end - start });
    }
    const text = applyEdits(code.slice(start, end), inner);
    const used = [...new Set(text.match(/[\w$]+/g))].filter((name) => visible.has(name));
    const [name, lines] = [`__sloppy${functions.length}`, linesIn(text)];
    // The bundler assigns a `glob` function only when the module has started, so it cannot be passed by value.
    const values = used.map((each) => (/^glob(Require|Import)/.test(each) ? `(path) => ${each}(path)` : each));
    // At the top level of a CommonJS module, `this` is its exports.
    kept.push({ start, end, text: `(...all) { ${name}(${values}).apply(all[0], all); ${'\n'.repeat(lines - 1)}}` });
    functions.push(`\nfunction ${name}(${used}) { return function ${text} }`);
    moved.push([line, loc!.start.line]);
    line += lines;
  }
  return { code: applyEdits(code, [...kept, ...pending.reverse()]) + functions.join(''), moved };
}

function linesIn(text: string): number {
  let count = 1;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count += 1;
  return count;
}
