// The bundler gives every file `require` and `__dirname`. Node gives them to no ES module, and a module may test for that.
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Program } from 'acorn';
import { loadWalker } from '../../../io/build-tools.ts';
import { isFile } from '../../../io/files.ts';
import { Bindings } from './bindings.ts';
import { applyEdits, type Edit, insertion } from './edits.ts';
import { parseFile } from './idioms.ts';
import { projectRoot } from './project.ts';

export const COMMON_JS_NAMES = ['require', 'module', 'exports', '__dirname', '__filename'];

/** These two patterns only save the parsing of other files, such as the many packages in the UMD format. */
const MAY_TEST_NAME = new RegExp(String.raw`\btypeof[\s(]+(${COMMON_JS_NAMES.join('|')})\b`);
const MAY_HAVE_MODULE_SYNTAX = /(^|[;}]|\*\/)[ \t]*(import|export)\b/m;

/** Makes `typeof require` and similar tests in a JavaScript ES module see only what the program has made global. */
export function withoutCommonJsNames(source: string, path: string): string {
  if (path.endsWith('.cjs') || !MAY_TEST_NAME.test(source)) return source;
  const isDeclared = isDeclaredEsModule(path);
  const program = isDeclared || MAY_HAVE_MODULE_SYNTAX.test(source) ? parseFile(source) : null;
  if (program === null || !(isDeclared || hasModuleSyntax(program))) return source;
  const bindings = new Bindings(program);
  const edits: Edit[] = [];
  loadWalker().simple(program, {
    UnaryExpression({ operator, argument }) {
      if (operator !== 'typeof' || argument.type !== 'Identifier' || !COMMON_JS_NAMES.includes(argument.name)) return;
      if (bindings.declarationOf(argument.name, argument) === undefined)
        edits.push(insertion(argument.start, 'globalThis.'));
    },
  });
  return applyEdits(source, edits);
}

function isDeclaredEsModule(path: string): boolean {
  if (path.endsWith('.mjs')) return true;
  const manifest = join(projectRoot(dirname(path)), 'package.json');
  return isFile(manifest) && JSON.parse(readFileSync(manifest, 'utf8').trim()).type === 'module';
}

function hasModuleSyntax({ body }: Program): boolean {
  return body.some(({ type }) => type.startsWith('Import') || type.startsWith('Export'));
}
