import type { AnyNode, AssignmentProperty, Identifier, MemberExpression, Property } from 'acorn';
import { appendTo } from '../../../collections/maps.js';

/** A place that declares a variable or assigns to it. */
interface Write {
  readonly id: Identifier;
  /** Where a declaration is visible. An assignment has no scope. */
  readonly scope: AnyNode | undefined;
  /** The node that supplies the value. A declaration without a value has none. */
  readonly value: AnyNode | null | undefined;
  /** The keys by which the value is destructured. */
  readonly keys: readonly string[];
}

const PATTERN = /Pattern$|^(Identifier|Property|RestElement)$/;
const FUNCTION_SCOPE = /Function|^(Program|StaticBlock)$/;
const BLOCK_SCOPE = /^(Program|StaticBlock|BlockStatement|SwitchStatement|For)/;
const UNKNOWN = '?';
/** Variables may be assigned to each other in a cycle. */
const MAX_DEPTH = 12;

/** Tells Node's globals and modules from a program's own variables of the same names. */
export class Bindings {
  private readonly writes = new Map<string, Write[]>();

  /** An ancestor walk with these visitors must precede all questions. */
  readonly visitors: object = Object.fromEntries(
    ['VariablePattern', 'ImportSpecifier', 'ImportDefaultSpecifier', 'ImportNamespaceSpecifier'].map((type) => [
      type,
      (node: AnyNode, _: unknown, ancestors: readonly AnyNode[]) => {
        const write = writeOf(node, ancestors);
        appendTo(this.writes, write.id.name, write);
      },
    ]),
  );

  /** Returns the innermost declaration of a name that is visible at a node. */
  declarationOf(name: string, { start }: AnyNode): Write | undefined {
    const visible = this.writes.get(name)?.filter(({ scope }) => scope && scope.start <= start && start < scope.end);
    return visible?.sort((a, b) => b.scope!.start - a.scope!.start || a.scope!.end - b.scope!.end)[0];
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
    const { start, end } = declaration.scope!;
    const inScope = this.writes.get(node.name)!.filter(({ id, value }) => value && start <= id.start && id.end <= end);
    const [only, other] = inScope.filter(({ id }) => this.declarationOf(id.name, id) === declaration);
    return only === undefined || other !== undefined ? UNKNOWN : only.keys.reduce(memberOf, follow(only.value!));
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

function writeOf(node: AnyNode, ancestors: readonly AnyNode[]): Write {
  if ('local' in node) {
    const keys = 'imported' in node ? [nameOf(node.imported)] : [];
    return { id: node.local as Identifier, scope: ancestors[0], value: ancestors.at(-2), keys };
  }
  const id = node as Identifier;
  const at = ancestors.findLastIndex(({ type }) => !PATTERN.test(type));
  const owner = ancestors[at]!;
  const keys = ancestors.slice(at + 1, -1).map((pattern) => {
    const property = pattern.type === 'ObjectPattern' ? pattern.properties.find(({ end }) => id.end <= end) : undefined;
    return property?.type === 'Property' ? keyOf(property) : UNKNOWN;
  });
  const enclosing = (kind: RegExp) => ancestors.findLast(({ type }) => kind.test(type));
  if (owner.type === 'AssignmentExpression') return { id, scope: undefined, value: owner.right, keys };
  if (owner.type === 'VariableDeclarator') {
    const isHoisted = Reflect.get(ancestors[at - 1]!, 'kind') === 'var';
    return { id, scope: enclosing(isHoisted ? FUNCTION_SCOPE : BLOCK_SCOPE), value: owner.init, keys };
  }
  const namesOwner = owner.type.endsWith('Declaration') && Reflect.get(owner, 'id') === id;
  return { id, scope: namesOwner ? enclosing(BLOCK_SCOPE) : owner, value: owner, keys };
}
