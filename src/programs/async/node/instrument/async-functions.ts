// The compiler turns `async (a) => { await x }` into `(a) => __async(this, null, function* () { yield x })`.
import type { AnyNode, BlockStatement, CallExpression, FunctionExpression, Pattern, YieldExpression } from 'acorn';
import type { System } from '../../guest/system.ts';
import { ASYNC_MARKER, SHARED_GENERATOR } from '../../port.ts';
import { type Edit, insertion } from '../edits.ts';

/** The compiler's helper that runs the body of an async function. */
const ASYNC_HELPER = '__async';

/** The members of `System` that take the place of the compiler's helpers. */
export const ASYNC_HELPERS = {
  [ASYNC_HELPER]: 'callAsync',
  __asyncGenerator: 'callAsyncGenerator',
  __await: 'Awaiting',
  __yieldStar: 'delegateTo',
  __forAwait: 'asyncIteratorOf',
} as const satisfies Record<string, keyof System>;

/** Nodes that may evaluate their children many times. */
const REPEATING = /Function|^(For|While|DoWhile)|^PropertyDefinition$/;

export function isAsyncCall(node: AnyNode | undefined): node is CallExpression {
  return node?.type === 'CallExpression' && node.callee.type === 'Identifier' && node.callee.name === ASYNC_HELPER;
}

/** Makes a compiled `await` yield its position as well as its operand. */
export function locateAwait({ start, end, loc }: YieldExpression, ancestors: readonly AnyNode[]): readonly Edit[] {
  const body = ancestors.findLastIndex(({ type }) => type.startsWith('Function'));
  if (!isAsyncCall(ancestors[body - 1])) return [];
  const repeats = ancestors.slice(body).some(isOpenEndedLoop) ? ',1' : '';
  // The bracket replaces a space, so the operand keeps its column.
  const opening = { start: start + 'yield'.length, end: start + 'yield '.length, text: '[' };
  return [opening, insertion(end, `,${loc!.start.line},${loc!.start.column}${repeats}]`)];
}

/** Whether a loop neither counts to a limit nor visits a collection. `for await` has been compiled to such a loop. */
function isOpenEndedLoop(node: AnyNode): boolean {
  if (node.type === 'ForStatement') return node.update == null || node.test?.type !== 'BinaryExpression';
  return node.type === 'WhileStatement' || node.type === 'DoWhileStatement';
}

/**
 * Returns the `null` receivers of the enclosing async calls, which must be replaced by `this` for a use of `this` to
 * work. The compiler passes `null` if an async arrow function does not mention `this`, even though it compiles
 * `super.method()` to code that uses `this`.
 */
export function missingReceivers(ancestors: readonly AnyNode[]): readonly AnyNode[] {
  const at = ancestors.findLastIndex(({ type }) => /^(Function|ClassBody)/.test(type));
  const call = ancestors[at - 1];
  if (!isAsyncCall(call)) return [];
  const receivers = call.arguments.slice(0, 1).filter(({ type }) => type === 'Literal');
  return [...receivers, ...missingReceivers(ancestors.slice(0, at))];
}

/** Packages inspect `async function* () {}` to reach the built-in prototypes, which a compiled one lacks. */
export function withGeneratorPrototypes(operand: AnyNode | undefined): readonly Edit[] {
  if (operand?.type !== 'FunctionExpression' || operand.id || operand.params.length > 0) return [];
  const [first] = operand.body.body;
  const call = first?.type === 'ReturnStatement' ? first.argument : null;
  if (call?.type !== 'CallExpression' || nameOf(call.callee as Pattern) !== '__asyncGenerator') return [];
  if ((call.arguments[2] as FunctionExpression).body.body.length > 0) return [];
  return [insertion(operand.start, '__system.emptyAsyncGenerator('), insertion(operand.end, ')')];
}

/** Ends the source text of a compiled async function with the marker by which the runtime recognizes it. */
export function markAsync(ancestors: readonly AnyNode[]): readonly Edit[] {
  const { start, end, type } = ancestors.findLast((node) => node.type.includes('Function'))!;
  const marker = insertion(end - 1, ASYNC_MARKER);
  // Without parentheses, the text of `a => async b => c` would end with the marker too.
  return type === 'ArrowFunctionExpression' ? [insertion(start, '('), marker, insertion(end, ')')] : [marker];
}

/**
 * Makes all calls of an async function share one generator function, because the first call of a generator function is
 * about ten times as slow as later calls. The generator then receives the arguments instead of capturing them.
 */
export function reuseGenerator(call: CallExpression, ancestors: readonly AnyNode[]): readonly Edit[] {
  const ownerAt = ancestors.findLastIndex(({ type }) => type.includes('Function'));
  const owner = ancestors[ownerAt] as FunctionExpression;
  const isWholeBody = (owner.body as AnyNode) === call || owner.body.body?.length === 1;
  // The variable that holds the generator must not outlive any variable that the generator can access.
  const block = ancestors.slice(0, ownerAt).findLast(({ type }) => type === 'BlockStatement' || REPEATING.test(type));
  if (!isWholeBody || block?.type !== 'BlockStatement') return [];
  const passing = passArguments(owner, call);
  if (passing === null) return [];
  const variable = `${SHARED_GENERATOR}${call.start}`;
  return [
    insertion(afterDirectives(block), `let ${variable};`),
    insertion(call.arguments[2]!.start, `${variable} ??= `),
    ...passing,
  ];
}

/**
 * Returns the edits that pass the function's parameters to the generator as arguments, so that the generator does not
 * capture them. Returns null if that is impossible.
 */
function passArguments({ params }: FunctionExpression, call: CallExpression): readonly Edit[] | null {
  const [, args, generator] = call.arguments as unknown as [AnyNode, AnyNode, FunctionExpression];
  // If the generator has parameters, the compiler has already moved the function's parameters to it, because evaluating
  // them can throw.
  if (params.length === 0 || generator.params.length > 0) return [];
  const names = params.map(nameOf);
  if (args.type !== 'Literal' || names.includes(null)) return null;
  const parameters = { start: generator.start, end: generator.body.start, text: `function* (${names}) ` };
  return [{ start: args.start, end: args.end, text: `[${names}]` }, parameters];
}

function nameOf(parameter: Pattern): string | null {
  if (parameter.type === 'RestElement') return nameOf(parameter.argument);
  if (parameter.type === 'AssignmentPattern') return nameOf(parameter.left);
  return parameter.type === 'Identifier' ? parameter.name : null;
}

function afterDirectives({ start, body }: BlockStatement): number {
  return body.findLast((statement) => 'directive' in statement)?.end ?? start + 1;
}
