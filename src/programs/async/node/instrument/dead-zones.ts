// The bundler declares the top-level `const`, `let` and `class` of an ES module with `var`, so a read before the
// declaration would give undefined. These edits make such a read throw, as it does in Node.
import type { AnyNode, Identifier, Statement } from 'acorn';
import { isTypeScript } from '../../../../io/imports.ts';
import { nameOf } from '../bindings.ts';
import { type Edit, insertion, replaceReference } from '../edits.ts';
import { type Layout, statementsOf, stemOf } from './layout.ts';

const LEXICAL_DECLARATION = /^(export\s+)?(default\s+)?(abstract\s+)?(const(?!\s+enum\b)|let|class)\b/;
/** The bundler gives `export default VALUE` a variable. A function declaration needs none, and stays hoisted. */
const DEFAULT_EXPORT = /^(export\s+)?default(?![\w$\P{ASCII}])/u;
/** The bundler's variable for `import * as`. The source map places it at the first statement of its module. */
const NAMESPACE_OBJECT = /_exports\d*$/;
const LEXICAL_KEYWORD = /\b(const|let)[ \t]*$/;
const CLASS_KEYWORD = /\bclass[ \t]+$/;
const NAME = /^[\p{ID_Continue}$]+/u;
/** A comma that continues a declaration, unless it follows the bare names of a new one, as in `var a, b,`. */
const NEXT_DECLARATOR = /(?<!\bvar\s[\w$\s,]*),\s*$/;
/** Only this many characters before a node matter. A minified file is one long line. */
const CONTEXT_LENGTH = 1_000;

export class DeadZones {
  readonly edits: Edit[] = [];
  /** The variables of wrapped modules. The bundler declares them outside the wrapper, so their reads need a test. */
  private readonly guarded = new Set<string>();
  private readonly layout: Layout;
  private readonly wrapped: ReadonlySet<string>;
  private readonly lines: ReadonlyMap<string, readonly string[]>;

  /** @param sources the text of each module whose early reads throw in Node */
  constructor(layout: Layout, sources: ReadonlyMap<string, string>) {
    this.layout = layout;
    this.wrapped = new Set(layout.wrappers.values().map(({ path }) => path));
    this.lines = new Map([...sources].map(([path, text]) => [path, text.split(/\r\n|[\r\n\u2028\u2029]/)]));
    for (const statement of layout.statements) {
      const wrapper = layout.wrappers.get(statement);
      if (wrapper === undefined) this.restoreDeclaration(statement);
      else if (wrapper.kind === '__esm' && sources.has(wrapper.path)) this.guard(statementsOf(wrapper.body), statement);
    }
  }

  /** The bundler gives no inner variable the name of a top-level one, so the name identifies the variable. */
  onRead(node: Identifier, parent: AnyNode): void {
    const { name } = node;
    if (!this.guarded.has(name) || isWritten(node, parent) || throwsIfUndefined(node, parent)) return;
    this.edits.push(replaceReference(node, parent, `(${flagOf(name)} ? ${name} : __system.readsTooEarly('${name}'))`));
  }

  private restoreDeclaration(statement: Statement): void {
    if (statement.type !== 'VariableDeclaration' || statement.kind !== 'var') return;
    if (NAMESPACE_OBJECT.test(nameOf(statement.declarations[0]!.id))) return;
    if (!LEXICAL_DECLARATION.test(this.sourceAround(statement).after) && !this.isDefaultExport(statement)) return;
    // One statement declares all variables of a wrapped module, and repeats a `var` that the module declares twice.
    if (this.wrapped.has(this.layout.originOf(statement)!.path)) return;
    this.edits.push({ start: statement.start, end: statement.start + 'var'.length, text: 'let' });
  }

  /** In a wrapper, `const a = 1, b = 2` has become `a = 1; b = 2`. */
  private guard(statements: readonly Statement[], wrapper: Statement): void {
    let isLexical = false;
    for (const statement of statements) {
      const assignment = statement.type === 'ExpressionStatement' ? statement.expression : null;
      if (assignment?.type !== 'AssignmentExpression') {
        isLexical = false;
        continue;
      }
      const { left } = assignment;
      const { before } = this.sourceAround(left);
      const startsDeclaration = LEXICAL_KEYWORD.test(before) || this.isDefaultExport(left);
      isLexical = startsDeclaration || (isLexical && NEXT_DECLARATOR.test(before));
      for (const name of isLexical || this.isClass(left) ? namesIn(left) : []) {
        const flag = flagOf(name);
        this.guarded.add(name);
        this.edits.push(insertion(wrapper.start, `var ${flag};`), insertion(assignment.end, `, ${flag} = true`));
      }
    }
  }

  /** Skips the variable `_A` in which the bundler may build a class `A`, because the class reads it before it is assigned. */
  private isClass(node: AnyNode): boolean {
    const { before, after } = this.sourceAround(node);
    return CLASS_KEYWORD.test(before) && stemOf(NAME.exec(after)?.[0] ?? '') === stemOf(nameOf(node));
  }

  /** tsx compiles a default export to a `var`, so TypeScript may read one early. */
  private isDefaultExport(node: AnyNode): boolean {
    return DEFAULT_EXPORT.test(this.sourceAround(node).after) && !isTypeScript(this.layout.originOf(node)!.path);
  }

  /** Returns the source before a node, from the previous line on, and the rest of its own line. */
  private sourceAround(node: AnyNode): Record<'before' | 'after', string> {
    const { path = '', line = 0, column = 0 } = this.layout.originOf(node) ?? {};
    const lines = this.lines.get(path) ?? [];
    const own = lines[line] ?? '';
    const parts = [lines[line - 1] ?? '', own.slice(0, column)];
    return { before: parts.map((part) => part.slice(-CONTEXT_LENGTH)).join('\n'), after: own.slice(column) };
  }
}

const flagOf = (name: string) => `__has$${name}`;

/** Returns the variables of a pattern. One with a default value is skipped, because that value may read the others. */
function namesIn(pattern: AnyNode): readonly string[] {
  if (pattern.type === 'Identifier') return [pattern.name];
  if (pattern.type !== 'ObjectPattern' && pattern.type !== 'ArrayPattern') return [];
  const parts = pattern.type === 'ArrayPattern' ? pattern.elements : pattern.properties;
  const targets = parts.map((part) => (part?.type === 'Property' ? part.value : part));
  return targets.every((each) => each?.type === 'Identifier') ? targets.map(({ name }) => name) : [];
}

function isWritten(node: Identifier, parent: AnyNode): boolean {
  const isLoop = parent.type === 'ForInStatement' || parent.type === 'ForOfStatement';
  return isLoop ? parent.left === node : parent.type === 'UpdateExpression';
}

/** These uses need no test, and the engine's messages about them go on naming the variable. */
function throwsIfUndefined(node: Identifier, parent: AnyNode): boolean {
  if (Reflect.get(parent, 'optional') === true) return false;
  return ['callee', 'object', 'tag', 'superClass'].some((key) => Reflect.get(parent, key) === node);
}
