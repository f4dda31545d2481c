// Every member of Node's API exists in a simulation, at least as a stub. A package that supports older versions of Node
// tests for a recent member, and would then call its stub. Such a test is made to find nothing, so that the package uses
// its fallback. The program's own tests are left alone, because its fallback is not the code that would run on Node.
import type { AnyNode, AssignmentExpression, Identifier, MemberExpression, VariableDeclarator } from 'acorn';
import type { Shape } from '../../guest/missing.ts';
import { packageOf } from '../../port.ts';
import { nameOf } from '../bindings.ts';
import { type Edit, insertion } from '../edits.ts';
import { globalShape, moduleShapes } from '../modules.ts';
import { type Layout, stemOf } from './layout.ts';

const HIDE = '__system.unlessRecentStub';

function recentIn({ recent, parts = {} }: Partial<Shape>): readonly string[] {
  return [...(recent?.split(' ') ?? []), ...Object.values(parts).flatMap(recentIn)];
}

export class FeatureTests {
  readonly edits: Edit[] = [];
  private readonly layout: Layout;
  /** The recent members, and the variables that have received one. An edit changes no other value, so names suffice. */
  private readonly names = new Set([globalShape(), ...Object.values(moduleShapes())].flatMap(recentIn).map(stemOf));

  constructor(layout: Layout) {
    this.layout = layout;
  }

  onWrite(node: VariableDeclarator | AssignmentExpression): void {
    const [target, value] = node.type === 'VariableDeclarator' ? [node.id, node.init] : [node.left, node.right];
    if (value?.type === 'MemberExpression' && this.isRecent(value)) this.addAlias(target);
    if (target.type !== 'ObjectPattern') return;
    for (const property of target.properties)
      if (property.type === 'Property' && this.isRecent(property.key)) this.addAlias(property.value);
  }

  onRead(node: Identifier | MemberExpression, ancestors: readonly AnyNode[]): void {
    if (!this.isRecent(node) || !isTested(ancestors) || isRequirement(ancestors)) return;
    if (packageOf(this.layout.moduleAround(ancestors) ?? '') === null) return;
    const parent = ancestors.at(-2)!;
    if (node.type === 'Identifier' && parent.type === 'UnaryExpression' && parent.operator === 'typeof') {
      // The variable may be undeclared.
      const isHidden = `typeof ${node.name} === "function" && !${HIDE}(${node.name})`;
      this.edits.push(insertion(parent.start, `(${isHidden} ? "undefined" : `), insertion(parent.end, ')'));
    } else this.edits.push(insertion(node.start, `${HIDE}(`), insertion(node.end, ')'));
  }

  private isRecent(node: AnyNode): boolean {
    return this.names.has(stemOf(nameOf(node)));
  }

  private addAlias(target: AnyNode): void {
    if (target.type === 'Identifier') this.names.add(stemOf(target.name));
  }
}

/** Whether the last of these nodes is evaluated to learn whether it exists. */
function isTested(ancestors: readonly AnyNode[]): boolean {
  const [parent, node] = ancestors.slice(-2) as [AnyNode, AnyNode];
  switch (parent.type) {
    case 'UnaryExpression':
      return parent.operator === 'typeof' || parent.operator === '!';
    case 'BinaryExpression':
      return /^[=!]==?$/.test(parent.operator) && [parent.left, parent.right].some(isNothing);
    case 'IfStatement':
      return true;
    case 'LogicalExpression':
      return parent.left === node || isTested(ancestors.slice(0, -1));
    case 'ConditionalExpression':
      return parent.test === node || isTested(ancestors.slice(0, -1));
    // The compiler turns `a.b?.()` into `(_a = a.b) == null ? void 0 : _a.call(a)`.
    case 'AssignmentExpression':
      return parent.right === node && isTested(ancestors.slice(0, -1));
    case 'CallExpression':
      return nameOf(parent.callee) === 'Boolean';
    default:
      return false;
  }
}

function isNothing(node: AnyNode): boolean {
  return node.type === 'Literal' ? node.raw === 'null' : node.type === 'UnaryExpression' && node.operator === 'void';
}

/** Whether a test belongs to an `if` statement that throws, and so has no fallback. */
function isRequirement(ancestors: readonly AnyNode[]): boolean {
  const statement = ancestors.findLast(({ type }) => type.endsWith('Statement'));
  return statement?.type === 'IfStatement' && [statement.consequent, statement.alternate].some(throws);
}

function throws(node: AnyNode | null | undefined): boolean {
  return node?.type === 'BlockStatement' ? throws(node.body.at(-1)) : node?.type === 'ThrowStatement';
}
