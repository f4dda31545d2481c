import module from 'node:module';
import { isAbsolute } from 'node:path';
import type { AnyNode, CallExpression, Program, VariableDeclarator } from 'acorn';
import { loadWalker } from '../../../io/build-tools.ts';
import { Bindings, hasFallback, nameOf, parse } from './bindings.ts';
import { type Edit, insertion, lineBreaksIn } from './edits.ts';
import { isSimulated } from './modules.ts';
import type { Resolve } from './node-imports.ts';
import { pathInProject } from './project.ts';

/** Only saves the parsing of files that cannot contain an idiom. */
export const MAY_HAVE_IDIOM = /createRequire|getBuiltinModule|require\s*\.resolve/;
/** Takes the place of `a = b` in a declaration, and declares nothing. */
export const NO_DECLARATOR = '{} = 0';

export interface IdiomOptions {
  readonly root: string;
  /** The modules for which the scenario has a substitute. */
  readonly replaced: readonly string[];
  /** Whether the modules that are loaded through `createRequire` are bundled. */
  readonly followsLoaders: boolean;
  readonly resolve: Resolve;
}

/**
 * Returns the edits that replace idioms of Node's loader by their equivalents in a bundle, or null if the code cannot be
 * parsed.
 */
export function editsForIdioms(
  code: string,
  path: string,
  { root, replaced, followsLoaders, resolve }: IdiomOptions,
  isCompiled = false,
): readonly Edit[] | null {
  const program = parseFile(code);
  if (program === null) return null;
  const bindings = new Bindings(program);
  const calls: CallExpression[] = [];
  const declarators: VariableDeclarator[] = [];
  const guarded = new Set<AnyNode>();
  const statementStarts = new Set<number>();
  loadWalker().ancestor(program, {
    CallExpression(node, _, ancestors) {
      calls.push(node);
      if (ancestors.some(hasFallback)) guarded.add(node);
    },
    VariableDeclarator: (node) => void declarators.push(node),
    ExpressionStatement: ({ start }) => void statementStarts.add(start),
  });
  const edits: Edit[] = [];
  const replace = ({ start, end }: AnyNode, text: string) =>
    edits.push({ start, end, text: text + lineBreaksIn(code.slice(start, end)) });
  // The bundler follows calls of `require` only if the file does not declare that name.
  // The compiler has added a number to it.
  const loaderName = isCompiled ? /^require\d*$/ : /^require$/;
  const isReassigned = (id: AnyNode) =>
    bindings.declarationOf(nameOf(id), id)!.references.some((use) => use.isWrite() && !use.init);
  const loaders = (followsLoaders ? declarators : [])
    .filter(({ id }) => loaderName.test(nameOf(id)) && !isReassigned(id))
    .filter(({ init }) => createsRequire(init));
  for (const each of loaders)
    replace(each, nameOf(each.id) === 'require' ? NO_DECLARATOR : `${nameOf(each.id)} = require`);
  const isLoader = (name: string, at: AnyNode) => {
    const declared = bindings.declarationOf(name, at);
    return declared === undefined ? name === 'require' : loaders.some(({ id }) => id === declared.identifiers[0]);
  };
  const isRequire = (node: AnyNode) =>
    node.type === 'Identifier'
      ? loaderName.test(node.name) && isLoader(node.name, node)
      : followsLoaders && createsRequire(node) && isLoader('require', node);
  for (const call of calls) {
    const [{ callee }, [argument, other]] = [call, call.arguments];
    if (loaders.some(({ start, end }) => start < call.start && call.end <= end)) continue;
    if (isRequire(callee)) replace(callee, 'require');
    if (argument?.type !== 'Literal' || typeof argument.value !== 'string' || other !== undefined) continue;
    if (callee.type === 'MemberExpression' && nameOf(callee) === 'resolve' && isRequire(callee.object)) {
      // The call is evaluated now, because the runtime does not know which file makes it.
      const found = resolve(argument.value, path);
      if (found !== null) replace(call, JSON.stringify(isAbsolute(found) ? pathInProject(found, root) : found));
    } else if (nameOf(callee) === 'getBuiltinModule' && isLoader('require', call)) {
      const name = argument.value.replace(/^node:/, '');
      const isProvided = isSimulated(name) || replaced.includes(name) || replaced.includes(`node:${name}`);
      const isProbe = guarded.has(call) && argument.value.startsWith('node:');
      if (!isProvided && !isProbe && !module.isBuiltin(argument.value)) continue;
      const required = `require(${argument.raw})`;
      if (bindings.originOf(callee) === 'process.getBuiltinModule') replace(call, required);
      else edits.push(...ifOfProcess(call, required, statementStarts.has(call.start)));
    }
  }
  return edits;
}

export function parseFile(code: string): Program | null {
  for (const sourceType of ['module', 'script'] as const) {
    try {
      return parse(code, sourceType);
    } catch {
      // The bundler reports a syntax error with its place.
    }
  }
  return null;
}

/** Only the run can tell whether a variable, such as a parameter, holds Node's `process` or an object of the program. */
function ifOfProcess(
  { callee, start, end }: CallExpression,
  required: string,
  startsStatement: boolean,
): readonly Edit[] {
  if (callee.type !== 'MemberExpression' || callee.object.type !== 'Identifier') return [];
  // A leading parenthesis would continue a previous statement that has no semicolon.
  const opening = startsStatement ? '0, (' : '(';
  return [
    insertion(start, `${opening}${callee.object.name} === globalThis.process ? ${required} : `),
    insertion(end, ')'),
  ];
}

/** Matches `createRequire(import.meta.url)`. */
function createsRequire(node: AnyNode | null | undefined): boolean {
  if (node?.type !== 'CallExpression') return false;
  const [base] = node.arguments;
  const isOwnFile = base?.type === 'MemberExpression' && base.object.type === 'MetaProperty' && nameOf(base) === 'url';
  return isOwnFile && nameOf(node.callee) === 'createRequire';
}
