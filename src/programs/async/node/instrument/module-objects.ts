// The bundler gives a CommonJS module a `module` that has only `exports`, and gives none to TypeScript with an `export`.
// These edits take that object from the runtime.
import type { AnyNode, CallExpression, Identifier } from 'acorn';
import { type Bindings, nameOf } from '../bindings.ts';
import { type Edit, insertion, replaceReference } from '../edits.ts';
import type { Layout } from './layout.ts';
import type { Modules } from './module-facts.ts';

export class ModuleObjects {
  readonly edits: Edit[] = [];
  private readonly loaders = new Set<string>();
  private readonly layout: Layout;
  private readonly modules: Modules;

  constructor(layout: Layout, modules: Modules) {
    this.layout = layout;
    this.modules = modules;
    for (const { kind, path, loader, call } of layout.wrappers.values()) {
      if (kind !== '__commonJS' || !modules.filenames.has(path)) continue;
      this.loaders.add(loader);
      this.edits.push(
        { start: call.callee.start, end: call.callee.end, text: '__system.commonJs' },
        insertion(call.end - 1, `, ${this.argumentsFor(path)}`),
      );
    }
  }

  /** Tells a module which file has required it. As in Node, a module that an ES module imports has no parent. */
  onCall({ callee, end }: CallExpression, ancestors: readonly AnyNode[]): void {
    if (callee.type !== 'Identifier' || !this.loaders.has(callee.name) || isImportOfEsModule(ancestors.at(-2)!)) return;
    const { filenames, entry } = this.modules;
    const parent = filenames.get(this.layout.moduleAround(ancestors) ?? entry) ?? filenames.get(entry);
    this.edits.push(insertion(end - 1, JSON.stringify(parent)));
  }

  onRead(node: Identifier, ancestors: readonly AnyNode[], bindings: Bindings): void {
    if (node.name !== 'module') return;
    const path = this.layout.moduleAround(ancestors) ?? '';
    if (!this.modules.needModuleObject.has(path) || bindings.declarationOf(node.name, node) !== undefined) return;
    this.edits.push(replaceReference(node, ancestors.at(-2)!, `__system.moduleAt(${this.argumentsFor(path)})`));
  }

  private argumentsFor(path: string): string {
    return `${JSON.stringify(this.modules.filenames.get(path))}, ${path === this.modules.entry}`;
  }
}

/** The bundler passes a second argument to `__toESM` if Node would treat the importing file as an ES module. */
function isImportOfEsModule(parent: AnyNode): boolean {
  return parent.type === 'CallExpression' && nameOf(parent.callee) === '__toESM' && parent.arguments.length === 2;
}
