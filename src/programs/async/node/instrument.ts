import type { CallExpression, FunctionExpression, Node, Statement } from 'acorn';
import { loadParser, loadWalker } from '../../../environment/build-tools.js';
import type { ProgramInfo } from '../port.js';
import {
  ASYNC_HELPER,
  isAsyncCall,
  locateAwait,
  markAsync,
  missingReceivers,
  reuseGenerator,
  withGeneratorPrototypes,
} from './async-functions.js';
import { Bindings } from './bindings.js';
import { type Edit, insertion } from './edits.js';
import { NewerMembers } from './newer-members.js';
import { withSloppyModules } from './sloppy-mode.js';

/**
 * Makes every loop call `__loop`, which detects endless loops, and makes async functions run through the runtime's
 * `callAsync`. Line numbers do not change, so the source map still applies.
 *
 * @param sloppy the paths of the modules that are not in strict mode
 */
export function instrument(
  code: string,
  sloppy: ReadonlySet<string>,
): Pick<ProgramInfo, 'moved' | 'newerUses'> & { readonly code: string } {
  // Shadow the compiler's async helper with the runtime's `callAsync` inside the program's function.
  const edits = [insertion(code.indexOf('{', programStart(code)) + 1, `const ${ASYNC_HELPER} = __system.callAsync;`)];
  const count = ({ body }: Node & { readonly body: Statement }) => {
    if (body.type === 'BlockStatement') edits.push(insertion(body.start + 1, '__loop();'));
    else edits.push(insertion(body.start, '{__loop();'), insertion(body.end, '}'));
  };
  let statements: readonly Statement[] = [];
  const receivers = new Set<Node>();
  const bindings = new Bindings();
  const newer = new NewerMembers();
  loadWalker().ancestor(loadParser().parse(code, { ecmaVersion: 'latest', locations: true }), {
    ...bindings.visitors,
    MemberExpression(node) {
      edits.push(...withGeneratorPrototypes(node.object));
      newer.onMember(node);
    },
    Class: (node) => newer.onClass(node),
    WhileStatement: count,
    DoWhileStatement: count,
    ForStatement: count,
    ForOfStatement: count,
    YieldExpression(node, _, ancestors) {
      edits.push(...locateAwait(node, ancestors));
    },
    ThisExpression(_node, _, ancestors) {
      for (const receiver of missingReceivers(ancestors)) receivers.add(receiver);
    },
    CallExpression(node, _, ancestors) {
      edits.push(
        ...withoutNaming(node, code),
        ...withNodeResolution(node),
        ...withGeneratorPrototypes(node.arguments.at(-1)),
      );
      newer.onCall(node, ancestors);
      if (!isAsyncCall(node)) return;
      edits.push(...reuseGenerator(node, ancestors), ...markAsync(ancestors));
      // The program's function encloses all others, so it is visited last.
      statements = (node.arguments[2] as FunctionExpression).body.body;
    },
  });
  for (const { start, end } of receivers) edits.push({ start, end, text: 'this' });
  // Read the parameter names from the compiled code, because the compiler may have renamed one.
  const start = programStart(code) + '(function('.length;
  const parameters = code.slice(start, code.indexOf(')', start)).split(', ');
  edits.push(...finishCleanup(code), ...disposableGenerators(code), ...newer.stubs(bindings));
  return { ...withSloppyModules(code, edits, { parameters, statements }, sloppy), newerUses: newer.uses(bindings) };
}

/**
 * While an async generator is being closed, the compiler's helper resumes every `await` with `return`, which skips the
 * rest of a `finally` block. This edit restricts that behaviour to `yield*`, the only case that needs it. The helper
 * sets `v[1]` for `yield*`.
 */
function finishCleanup(code: string): readonly Edit[] {
  const condition = 'isAwait ? resume(k === "return"';
  const at = code.lastIndexOf(condition, programStart(code));
  return at < 0 ? [] : [insertion(at + condition.length, ' && v[1]')];
}

/** The compiler's helper for async generators lacks the method that `await using` calls. */
function disposableGenerators(code: string): readonly Edit[] {
  const at = code.lastIndexOf('method("throw"), method("return")', programStart(code));
  return at < 0 ? [] : [insertion(at, 'it[Symbol.asyncDispose] = () => it.return(), ')];
}

/** The bundler's helper for a `require` of a partly computed path finds only exact file names. */
function withNodeResolution({ callee }: CallExpression): readonly Edit[] {
  const isHelper = callee.type === 'Identifier' && callee.name === '__glob';
  return isHelper ? [{ start: callee.start, end: callee.end, text: '__system.requireAmong' }] : [];
}

/** Where the program's function starts in the compiler's output. Helper declarations precede it. */
export function programStart(code: string): number {
  return code.search(/^\(function\(__node, /m);
}

/**
 * The bundler inserts calls that restore the names of renamed classes and functions. This function removes those calls
 * for closures, where they are slow and rarely matter.
 */
function withoutNaming({ callee, arguments: [target, name] }: CallExpression, code: string): readonly Edit[] {
  const isClosure = target?.type === 'ArrowFunctionExpression' || target?.type === 'FunctionExpression';
  if (callee.type !== 'Identifier' || !/^__name\d*$/.test(callee.name) || !isClosure || name === undefined) return [];
  const blank = (start: number, end: number) => ({ start, end, text: code.slice(start, end).replace(/./g, ' ') });
  return [blank(callee.start, callee.end), blank(code.lastIndexOf(',', name.start), name.end)];
}
