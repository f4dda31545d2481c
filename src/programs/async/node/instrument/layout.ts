// The shape of the bundler's output: helper declarations, followed by the program's function. The body of that function
// has the code of all modules. A module that may be loaded later than the entry point is wrapped in a function.
import { type TraceMap, traceSegment } from '@jridgewell/trace-mapping';
import type { AnyNode, CallExpression, FunctionExpression, Program, Statement } from 'acorn';
import { isAsyncCall } from './async-functions.ts';

/** The bundler's function around a module, as in `var require_a = __commonJS({ "a.js"(exports) { … } })`. */
export interface Wrapper {
  readonly kind: '__commonJS' | '__esm';
  /** The module, as the bundler names it. */
  readonly path: string;
  /** The variable whose call loads the module. */
  readonly loader: string;
  readonly call: CallExpression;
  readonly body: FunctionExpression;
}

/** The place in a source from which a node was compiled. Lines and columns count from 0. */
export interface Origin {
  readonly path: string;
  readonly line: number;
  readonly column: number;
}

export class Layout {
  /** The program's function. */
  readonly outer: FunctionExpression;
  /** The statement that contains that function. */
  readonly expression: Statement;
  /** The top-level statements of the modules. */
  readonly statements: readonly Statement[];
  readonly wrappers: ReadonlyMap<AnyNode, Wrapper>;
  /** The loaders of the wrapped ES modules. */
  readonly esLoaders: ReadonlySet<string>;
  private readonly map: TraceMap;
  private readonly topLevel: ReadonlySet<AnyNode>;

  /** @throws Error if the bundler's output has another shape, which a new version of the bundler could cause */
  constructor(program: Program, map: TraceMap) {
    const last = program.body.at(-1);
    if (last?.type !== 'ExpressionStatement' || last.expression.type !== 'FunctionExpression')
      throw new Error("The bundle does not end with the program's function.");
    this.expression = last;
    this.outer = last.expression;
    this.statements = statementsOf(this.outer);
    this.topLevel = new Set(this.statements);
    this.wrappers = new Map(this.statements.flatMap((each) => wrapperIn(each).map((wrapper) => [each, wrapper])));
    const esModules = this.wrappers.values().filter(({ kind }) => kind === '__esm');
    this.esLoaders = new Set(esModules.map(({ loader }) => loader));
    this.map = map;
  }

  /** Returns null for code that the bundler has generated. */
  originOf({ loc }: AnyNode): Origin | null {
    const [, source, line, column] = traceSegment(this.map, loc!.start.line - 1, loc!.start.column) ?? [];
    if (source === undefined) return null;
    return { path: decodeURIComponent(this.map.sources[source]!), line: line!, column: column! };
  }

  /** Returns the wrapper of the module in which a node is, if it has one. */
  wrapperAround(ancestors: readonly AnyNode[]): Wrapper | undefined {
    return this.wrappers.get(ancestors.find((each) => this.topLevel.has(each))!);
  }

  /** Returns the module in which the last of these nodes is. */
  moduleAround(ancestors: readonly AnyNode[]): string | undefined {
    return this.wrapperAround(ancestors)?.path ?? this.originOf(ancestors.at(-1)!)?.path;
  }

  /** Returns the ancestors that are part of the module's own code. */
  withinModule(ancestors: readonly AnyNode[]): readonly AnyNode[] {
    const wrapper = this.wrapperAround(ancestors);
    if (wrapper !== undefined) return ancestors.slice(ancestors.indexOf(wrapper.body) + 1);
    return ancestors.slice(ancestors.findIndex((each) => this.topLevel.has(each)));
  }
}

/** The bundler adds a number to a name that several modules declare. */
export const stemOf = (name: string) => name.replace(/\d+$/, '');

/** Returns the statements of a function that may have been async. */
export function statementsOf({ body }: FunctionExpression): readonly Statement[] {
  const last = body.body.at(-1);
  const returned = last?.type === 'ReturnStatement' ? (last.argument ?? undefined) : undefined;
  return isAsyncCall(returned) ? (returned.arguments[2] as FunctionExpression).body.body : body.body;
}

function wrapperIn(statement: Statement): readonly Wrapper[] {
  const { id, init: call } = (statement.type === 'VariableDeclaration' && statement.declarations[0]) || {};
  if (id?.type !== 'Identifier' || call?.type !== 'CallExpression' || call.callee.type !== 'Identifier') return [];
  const kind = call.callee.name;
  if (kind !== '__commonJS' && kind !== '__esm') return [];
  const property = call.arguments[0]?.type === 'ObjectExpression' ? call.arguments[0].properties[0] : undefined;
  if (property?.type !== 'Property' || property.key.type !== 'Literal') return [];
  return [
    { kind, path: String(property.key.value), loader: id.name, call, body: property.value as FunctionExpression },
  ];
}
