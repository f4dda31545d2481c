// An entry point may export its main function and also call it. These edits report such calls to the runtime, which
// then does not call the function a second time.
import type { AnyNode, AssignmentExpression, CallExpression, Identifier, VariableDeclarator } from 'acorn';
import { nameOf } from '../bindings.ts';
import { type Edit, insertion } from '../edits.ts';
import type { Layout } from './layout.ts';

export const DEFAULT_EXPORT_NAME = 'default';
/** The functions that call their argument unless an error occurs. */
const SCHEDULERS = ['then', 'finally', 'setTimeout', 'setImmediate', 'nextTick', 'queueMicrotask'];
/** The nodes that keep a function for later use, instead of running it as part of the start. */
const DEFINITION = /^(FunctionDeclaration|Class.*|VariableDeclarator|AssignmentExpression)$/;

interface Use {
  readonly callee: Identifier;
  readonly isStartUp: boolean;
}

export class OwnStart {
  /** The variables that may hold a default export. Only the run shows which of them is the entry point's. */
  private readonly exported = new Set<string>();
  private readonly aliases = new Map<string, string>();
  private readonly uses: Use[] = [];
  private readonly layout: Layout;
  private readonly entry: string;

  constructor(layout: Layout, entry: string) {
    this.layout = layout;
    this.entry = entry;
  }

  /** The bundler lists the exports of an ES module as `{ default: () => main }`. */
  onProperty({ key, value }: Record<'key' | 'value', AnyNode>): void {
    if (
      nameOf(key) === DEFAULT_EXPORT_NAME &&
      value.type === 'ArrowFunctionExpression' &&
      value.body.type === 'Identifier'
    )
      this.exported.add(value.body.name);
  }

  /** Finds `module.exports = main`, `exports.default = main`, and the bundler's `a_default = main`. */
  onWrite(node: AssignmentExpression | VariableDeclarator): void {
    const [target, value] = node.type === 'VariableDeclarator' ? [node.id, node.init] : [node.left, node.right];
    if (value?.type !== 'Identifier') return;
    const name = nameOf(target);
    if (target.type === 'MemberExpression' && (name === 'exports' || name === DEFAULT_EXPORT_NAME))
      this.exported.add(value.name);
    else if (target.type === 'Identifier' && /_default\d*$/.test(name)) this.aliases.set(name, value.name);
  }

  onCall({ callee, arguments: [first] }: CallExpression, ancestors: readonly AnyNode[]): void {
    const called = SCHEDULERS.includes(nameOf(callee)) ? first : callee;
    if (called?.type !== 'Identifier' || this.layout.moduleAround(ancestors) !== this.entry) return;
    const isStartUp = !this.layout.withinModule(ancestors).some(({ type }) => DEFINITION.test(type));
    this.uses.push({ callee: called, isStartUp });
  }

  edits(): readonly Edit[] {
    const names = new Set([...this.exported].map((name) => this.aliases.get(name) ?? name));
    return this.uses
      .filter(({ callee }) => names.has(callee.name))
      .flatMap(({ callee, isStartUp }) => [
        insertion(callee.start, '__system.startsItself('),
        insertion(callee.end, `, ${isStartUp})`),
      ]);
  }
}
