// In an import cycle, a file may read an enum before its declaration has run. That works only if the bundler inlines the
// values, for which it needs the TypeScript source and not a compiled copy. Other files keep the compiled copy, in which
// an enum is an ordinary object, as it is in Node.
import { resolve } from 'node:path';
import type { Metafile } from 'esbuild';
import { inlineMapOf } from '../../../io/compile/error-places.ts';
import { applyEdits, type Edit, lineBreaksIn } from './edits.ts';
import { NO_DECLARATOR } from './idioms.ts';

export const MAY_HAVE_ENUM = /\benum\s+[\w$]+\s*\{/;
/** An idiom from its start, such as `require: NodeRequire = createRequire(import.meta.url)`. */
const IDIOM = /^[\w$\s.?!:=]*\b(createRequire|resolve|getBuiltinModule)(\?\.)?\([^()]*\)/;

/** Returns those of the files that import themselves through others. */
export function filesInCycles(
  files: ReadonlySet<string>,
  { inputs }: Metafile,
  directory: string,
): ReadonlySet<string> {
  const importsOf = (name: string) => inputs[name]?.imports.map(({ path }) => path) ?? [];
  const isInCycle = (name: string) => {
    const reached = new Set(importsOf(name));
    for (const each of reached) for (const next of importsOf(each)) reached.add(next);
    return reached.has(name);
  };
  const names = Object.keys(inputs).filter((name) => files.has(resolve(directory, name)) && isInCycle(name));
  return new Set(names.map((name) => resolve(directory, name)));
}

/** Applies the edits for a compiled copy to its source. Returns null if an idiom has an unusual spelling there. */
export function applyToSource(source: string, compiled: string, edits: readonly Edit[]): string | null {
  const moved: Edit[] = [];
  for (const edit of edits) {
    const start = offsetInSource(source, compiled, edit.start);
    if (start === null || edit.start === edit.end) return null;
    const rest = source.slice(start);
    const startsWithRequire = /^require\b/.test(rest);
    // Such an edit only restores a name that the compiler has changed.
    if (edit.text === 'require' && startsWithRequire) continue;
    const [idiom, callee] = IDIOM.exec(rest) ?? [];
    const isLoader = callee === 'createRequire';
    if (idiom === undefined || (isLoader && !startsWithRequire)) return null;
    const text = isLoader ? NO_DECLARATOR : edit.text.trimEnd();
    moved.push({ start, end: start + idiom.length, text: text + lineBreaksIn(idiom) });
  }
  return applyEdits(source, moved);
}

function offsetInSource(source: string, compiled: string, offset: number): number | null {
  const lines = compiled.slice(0, offset).split('\n');
  const found = inlineMapOf(compiled)?.findEntry(lines.length - 1, lines.at(-1)!.length);
  if (found === undefined || !('originalLine' in found)) return null;
  const earlierLines = source.split(/(?<=\n)/, found.originalLine);
  return earlierLines.join('').length + found.originalColumn;
}
