// TypeScript with an `export` is often compiled to CommonJS, and may therefore test `require.main === module`. The
// bundler gives such a file no `module`, so the test is decided here.
import type { AnyNode, Program } from 'acorn';
import { loadWalker } from '../../../io/build-tools.ts';
import { hasFallback, nameOf } from './bindings.ts';
import { lineBreaksIn } from './edits.ts';
import { parseFile } from './idioms.ts';
import { hasGuardedMain } from './skipped-main.ts';

const MAIN_TEST = /\b(?:require\.main\s*[!=]==?\s*module|module\s*[!=]==?\s*require\.main)\b(?!\??\.|\[)/g;

/** @param compile turns TypeScript into code that the parser reads */
export async function withMainTests(
  text: string,
  isEntry: boolean,
  compile: (text: string) => Promise<string>,
  onGuardedMain: () => void,
): Promise<string> {
  if (text.search(MAIN_TEST) < 0 || !/\bexport\b/.test(text)) return text;
  // A compiled copy shows which matches are code, and not strings or comments.
  const markAt = (at: number) => `__mainTest${at}`;
  const code = await compile(text.replace(MAIN_TEST, (_, at) => markAt(at)));
  const program = parseFile(code);
  if (program === null) return text;
  const { used, usedInTry } = variablesIn(program);
  const exported = isEntry ? defaultExportOf(program) : undefined;
  const marks = [...text.matchAll(MAIN_TEST)].filter(([test]) => !test.includes('!')).map(({ index }) => markAt(index));
  if (isEntry && exported === undefined && hasGuardedMain(program, code, marks)) onGuardedMain();
  return text.replace(MAIN_TEST, (test, at) => {
    // A file that catches the error is written to run as an ES module too, and starts through its default export.
    const handlesError = exported !== undefined && usedInTry.has(markAt(at));
    if (!used.has(markAt(at)) || handlesError) return test;
    const isNegated = test.includes('!');
    const decided =
      exported === undefined
        ? constantTest(isEntry !== isNegated, isEntry)
        : `${isNegated ? '!' : ''}__system.passesMainTest(${used.has(exported)})`;
    return decided + lineBreaksIn(test);
  });
}

/** The expression still mentions the names that decide how the bundler wraps the file. */
function constantTest(holds: boolean, isEntry: boolean): string {
  const types = isEntry ? 'typeof module' : 'typeof require + typeof module';
  return `${types} ${holds ? '!==' : '==='} ''`;
}

/** Returns the variables that a file reads, other than by exporting them. */
function variablesIn(program: Program): Record<'used' | 'usedInTry', ReadonlySet<string>> {
  const used = new Set<string>();
  const usedInTry = new Set<string>();
  loadWalker().ancestor(program, {
    Identifier({ name }, _, ancestors) {
      if (!ancestors.at(-2)!.type.startsWith('Export')) used.add(name);
      if (ancestors.some(hasFallback)) usedInTry.add(name);
    },
  });
  return { used, usedInTry };
}

/** Returns the name of the default export, or a placeholder if it is anonymous. */
function defaultExportOf({ body }: Program): string | undefined {
  const [exported] = body.flatMap((statement): AnyNode[] => {
    if (statement.type === 'ExportDefaultDeclaration')
      return [Reflect.get(statement.declaration, 'id') ?? statement.declaration];
    const specifiers = statement.type === 'ExportNamedDeclaration' ? statement.specifiers : [];
    return specifiers.filter((each) => nameOf(each.exported) === 'default').map(({ local }) => local);
  });
  return exported && nameOf(exported);
}
