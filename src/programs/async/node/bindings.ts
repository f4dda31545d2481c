import type { AnyNode, AssignmentProperty, MemberExpression, Program, Property } from 'acorn';
import type { analyze } from 'eslint-scope';
import { loadParser, loadScopeAnalyser, loadWalker } from '../../../io/build-tools.ts';

type Scope = NonNullable<ReturnType<typeof analyze>['globalScope']>['childScopes'][number];
type Variable = NonNullable<ReturnType<Scope['set']['get']>>;
type Definition = Variable['defs'][number];

/** A value that a variable receives, and the keys by which that value is destructured. */
interface Write {
  readonly value: AnyNode | undefined;
  readonly keys: readonly string[];
}

const UNKNOWN = '?';
const UNKNOWN_WRITE: Write = { value: undefined, keys: [] };
/** Variables may be assigned to each other in a cycle. */
const MAX_DEPTH = 12;
/** The analysis distinguishes only the versions before and after block scopes. */
const ECMA_VERSION = 2022;

/** Parses code for `Bindings`. All trees have nodes of the same shape, so that the parser stays optimised. */
export function parse(code: string, sourceType: 'module' | 'script'): Program {
  const options = { locations: true, ranges: true, allowReturnOutsideFunction: true };
  return loadParser().parse(code, { ecmaVersion: 'latest', sourceType, ...options });
}

/** Tells Node's globals and modules from a program's own variables of the same names. */
export class Bindings {
  private readonly program: Program;
  /** Most programs raise no question, so their scopes are never analysed. */
  private outermost: Scope | undefined;

  constructor(program: Program) {
    this.program = program;
  }

  /** Returns the variable that a name refers to at a node, unless it is a global. */
  declarationOf(name: string, { start }: AnyNode): Variable | undefined {
    const contains = ({ block }: Scope) => block.range![0] <= start && start < block.range![1];
    let found: Variable | undefined;
    this.outermost ??= this.analyse();
    for (let scope: Scope | undefined = this.outermost; scope; scope = scope.childScopes.find(contains))
      found = scope.set.get(name) ?? found;
    return found;
  }

  /** Returns what an expression refers to, such as `Map.groupBy` or `node:util.diff`. An unknown part is `?`. */
  originOf(node: AnyNode | undefined, depth = 0): string {
    if (node === undefined || depth > MAX_DEPTH) return UNKNOWN;
    const follow = (next: AnyNode | undefined) => this.originOf(next, depth + 1);
    if (node.type === 'ChainExpression') return follow(node.expression);
    if (node.type === 'AwaitExpression') return follow(node.argument);
    if (node.type === 'MemberExpression') return memberOf(follow(node.object), keyOf(node));
    if (node.type === 'ImportDeclaration' || node.type === 'ImportExpression') return moduleNamed(node.source);
    if (node.type === 'CallExpression') {
      const [first] = node.arguments;
      const name = nameOf(node.callee);
      if (name === 'require' || name === 'getBuiltinModule') return moduleNamed(first);
      // A bundle defines a module with `__commonJS({ 'virtual:node:fs'() {} })`, and calls the result to load it.
      if (name === '__commonJS' && first?.type === 'ObjectExpression')
        return moduleNamed((first.properties[0] as Property).key);
      if (name.startsWith('require_')) return follow(node.callee);
      return /^(__toESM|__import|_interop)/.test(name) ? follow(first) : UNKNOWN;
    }
    if (node.type !== 'Identifier') return UNKNOWN;
    // A bundle receives the global object as a parameter, which the compiler may have renamed.
    if (/^globalThis\d*$/.test(node.name)) return 'globalThis';
    const declaration = this.declarationOf(node.name, node);
    if (declaration === undefined) return node.name;
    const [only, other] = this.writesOf(declaration);
    return only === undefined || other !== undefined ? UNKNOWN : only.keys.reduce(memberOf, follow(only.value));
  }

  private analyse(): Scope {
    const { sourceType } = this.program;
    // Without `nodejsScope`, the uses of a script's top-level variables would not be resolved.
    const options = { ecmaVersion: ECMA_VERSION, sourceType, nodejsScope: sourceType === 'script', ignoreEval: true };
    return loadScopeAnalyser().analyze(this.program as never, options).globalScope!;
  }

  private writesOf({ defs, references }: Variable): readonly Write[] {
    const targets = new Set(references.filter((each) => each.isWrite()).map(({ identifier }) => identifier as AnyNode));
    const declared = defs.filter(({ type }) => type !== 'Variable').map(importedBy);
    return [...declared, ...[...targets].map((target) => this.writeTo(target))];
  }

  private writeTo(target: AnyNode): Write {
    const isWrite = (type: string) => type === 'AssignmentExpression' || type === 'VariableDeclarator';
    const write = loadWalker().findNodeAround(this.program, target.start, isWrite)?.node as AnyNode | undefined;
    if (write?.type === 'AssignmentExpression') return { value: write.right, keys: keysTo(target, write.left) };
    if (write?.type !== 'VariableDeclarator') return UNKNOWN_WRITE;
    return { value: write.init ?? undefined, keys: keysTo(target, write.id) };
  }
}

/** Returns the name of a variable, or the last name in `a.b.c`. */
export function nameOf(node: AnyNode): string {
  if (node.type === 'MemberExpression') return keyOf(node);
  return node.type === 'Identifier' ? node.name : UNKNOWN;
}

/** Whether a node catches errors, and does not just throw again. */
export function hasFallback(node: AnyNode): boolean {
  return (
    node.type === 'TryStatement' && node.handler?.body.body.every(({ type }) => type !== 'ThrowStatement') === true
  );
}

function keyOf(node: MemberExpression | Property | AssignmentProperty): string {
  const key = node.type === 'Property' ? node.key : node.property;
  if (key.type === 'Literal') return String(key.value);
  return node.computed ? UNKNOWN : nameOf(key);
}

function memberOf(owner: string, key: string): string {
  if (owner === 'global' || owner === 'globalThis') return key;
  return `${owner}.${key}`.replace(/\.default$/, '');
}

function moduleNamed(source: AnyNode | undefined): string {
  if (source?.type !== 'Literal') return UNKNOWN;
  const name = String(source.value).replace(/^(virtual:)?node:/, '');
  return name === 'process' ? name : `node:${name}`;
}

function importedBy({ type, node, parent }: Definition): Write {
  if (type !== 'ImportBinding') return UNKNOWN_WRITE;
  const specifier = node as AnyNode;
  return { value: parent as AnyNode, keys: specifier.type === 'ImportSpecifier' ? [nameOf(specifier.imported)] : [] };
}

/** Returns the keys that lead to a variable in a pattern. */
function keysTo(target: AnyNode, pattern: AnyNode): readonly string[] {
  if (pattern === target) return [];
  const property = pattern.type === 'ObjectPattern' ? pattern.properties.find(({ end }) => target.end <= end) : null;
  return property?.type === 'Property' ? [keyOf(property), ...keysTo(target, property.value)] : [UNKNOWN];
}
