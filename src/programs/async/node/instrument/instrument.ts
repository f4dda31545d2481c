import { TraceMap } from '@jridgewell/trace-mapping';
import type {
  AnyNode,
  AssignmentExpression,
  CallExpression,
  Node,
  Statement,
  VariableDeclarator,
  YieldExpression,
} from 'acorn';
import { loadWalker } from '../../../../io/build-tools.ts';
import type { ProgramInfo } from '../../port.ts';
import { Bindings, nameOf, parse } from '../bindings.ts';
import { type Edit, insertion } from '../edits.ts';
import {
  ASYNC_HELPERS,
  isAsyncCall,
  locateAwait,
  markAsync,
  missingReceivers,
  reuseGenerator,
  withGeneratorPrototypes,
} from './async-functions.ts';
import { DeadZones } from './dead-zones.ts';
import { FeatureTests } from './feature-tests.ts';
import { Layout } from './layout.ts';
import type { Modules } from './module-facts.ts';
import { ModuleObjects } from './module-objects.ts';
import { DEFAULT_EXPORT_NAME, OwnStart } from './own-start.ts';
import { withSloppyModules } from './sloppy-mode.ts';

/**
 * Turns the compiler's output into an expression of the type `ProgramCode`, in one pass over its syntax tree. Every loop
 * calls `__loop`, which detects endless loops, async functions run through the runtime, and modules load as in Node.
 * Line numbers do not change, so the source map still applies.
 */
export function instrument(
  { code, map }: Record<'code' | 'map', string>,
  modules: Modules,
): Pick<ProgramInfo, 'moved'> & { readonly code: string } {
  const program = parse(code, 'script');
  const layout = new Layout(program, new TraceMap(map));
  const bindings = new Bindings(program);
  const featureTests = new FeatureTests(layout);
  const deadZones = new DeadZones(layout, modules.withDeadZones);
  const moduleObjects = new ModuleObjects(layout, modules);
  const ownStart = new OwnStart(layout, modules.entry);
  const receivers = new Set<Node>();
  const edits = [insertion(layout.expression.start, 'return '), withRuntimeHelpers(layout)];
  const count = ({ body }: Node & { readonly body: Statement }) => {
    if (body.type === 'BlockStatement') edits.push(insertion(body.start + 1, '__loop();'));
    else edits.push(insertion(body.start, '{__loop();'), insertion(body.end, '}'));
  };
  const onWrite = (node: AssignmentExpression | VariableDeclarator) => {
    ownStart.onWrite(node);
    featureTests.onWrite(node);
  };
  loadWalker().ancestor(layout.expression, {
    Identifier(node, _, ancestors) {
      deadZones.onRead(node, ancestors.at(-2)!);
      moduleObjects.onRead(node, ancestors, bindings);
      featureTests.onRead(node, ancestors);
    },
    MemberExpression(node, _, ancestors) {
      edits.push(...withGeneratorPrototypes(node.object));
      featureTests.onRead(node, ancestors);
    },
    Property: (node) => ownStart.onProperty(node),
    AssignmentExpression: onWrite,
    VariableDeclarator: onWrite,
    WhileStatement: count,
    DoWhileStatement: count,
    ForStatement: count,
    ForOfStatement: count,
    YieldExpression(node, _, ancestors) {
      edits.push(...locateAwait(node, ancestors), ...withoutCircularWait(node, ancestors, layout));
    },
    ThisExpression(_node, _, ancestors) {
      for (const receiver of missingReceivers(ancestors)) receivers.add(receiver);
    },
    CallExpression(node, _, ancestors) {
      edits.push(
        ...withoutNaming(node, code),
        ...withNodeResolution(node),
        ...withRequiredExports(node),
        ...asImport(node, ancestors),
        ...refusingResolve(node),
        ...withGeneratorPrototypes(node.arguments.at(-1)),
      );
      moduleObjects.onCall(node, ancestors);
      ownStart.onCall(node, ancestors);
      if (isAsyncCall(node)) edits.push(...reuseGenerator(node, ancestors), ...markAsync(ancestors));
    },
  });
  for (const { start, end } of receivers) edits.push({ start, end, text: 'this' });
  const all = [edits, featureTests.edits, ownStart.edits(), deadZones.edits, moduleObjects.edits].flat();
  const { code: body, moved } = withSloppyModules(code, all, layout, modules.sloppy);
  return { code: `(() => { ${body}\n})()`, moved };
}

/** Shadows the compiler's async helpers inside the program's function. */
function withRuntimeHelpers({ outer }: Layout): Edit {
  const names = Object.entries(ASYNC_HELPERS).map(([helper, member]) => `${member}: ${helper}`);
  return insertion(outer.body.start + 1, `const { ${names.join(', ')} } = __system;`);
}

/** The bundler's helper for a `require` of a partly computed path finds only exact file names. */
function withNodeResolution({ callee }: CallExpression): readonly Edit[] {
  const isHelper = callee.type === 'Identifier' && callee.name === '__glob';
  return isHelper ? [{ start: callee.start, end: callee.end, text: '__system.requireAmong' }] : [];
}

/** The bundler's helper for a `require` of an ES module always returns its namespace. */
function withRequiredExports({ callee, start, end }: CallExpression): readonly Edit[] {
  return nameOf(callee) === '__toCommonJS' ? [insertion(start, '__system.requiredExports('), insertion(end, ')')] : [];
}

/** In a module that `import()` loads, the bundler awaits each static import, which never ends if they form a cycle. */
function withoutCircularWait(
  { argument }: YieldExpression,
  ancestors: readonly AnyNode[],
  layout: Layout,
): readonly Edit[] {
  if (argument?.type !== 'CallExpression' || argument.callee.type !== 'Identifier') return [];
  const { start, end, callee } = argument;
  const importer = layout.esLoaders.has(callee.name) ? layout.wrapperAround(ancestors) : undefined;
  return importer === undefined
    ? []
    : [{ start, end, text: `__system.importInto(${importer.loader}, ${callee.name})` }];
}

/** The bundler turns an `import()` that it cannot resolve into `Promise.resolve().then(() => __toESM(__require(name)))`. */
function asImport({ callee }: CallExpression, ancestors: readonly AnyNode[]): readonly Edit[] {
  if (nameOf(callee) !== '__require') return [];
  const [outer, , inner] = ancestors
    .slice(-4)
    .map((node) => (node.type === 'CallExpression' ? nameOf(node.callee) : ''));
  const isImport = outer === 'then' && inner === '__toESM';
  return isImport ? [{ start: callee.start, end: callee.end, text: '__system.import' }] : [];
}

/** The bundler turns `import.meta` into plain data, under names such as `define_import_meta_default`. */
function refusingResolve({ callee }: CallExpression): readonly Edit[] {
  if (callee.type !== 'MemberExpression' || nameOf(callee) !== 'resolve') return [];
  if (!/^(define_import_meta|import_meta|__importMeta)/.test(nameOf(callee.object))) return [];
  return [{ start: callee.start, end: callee.end, text: "__system.missing('import.meta.resolve', null)" }];
}

/**
 * The bundler inserts calls that restore the names of renamed classes and functions. This function removes those calls
 * for closures, where they are slow and rarely matter. A default export is created only once, and needs its call.
 */
function withoutNaming({ callee, arguments: [target, name] }: CallExpression, code: string): readonly Edit[] {
  const isClosure = target?.type === 'ArrowFunctionExpression' || target?.type === 'FunctionExpression';
  if (callee.type !== 'Identifier' || !/^__name\d*$/.test(callee.name) || !isClosure || name === undefined) return [];
  if (name.type === 'Literal' && name.value === DEFAULT_EXPORT_NAME) return [];
  const blank = (start: number, end: number) => ({ start, end, text: code.slice(start, end).replace(/./g, ' ') });
  return [blank(callee.start, callee.end), blank(code.lastIndexOf(',', name.start), name.end)];
}
